import type { ApiObject } from '../../../main/explain/objects/object.ts'

/** The desired and actual fields that a controller reconciles. */
export interface Comparison {
  readonly path: string
  readonly desired: string
  readonly actual: Readonly<Record<string, string>>
}

const replicas = { Current: 'status.replicas', Ready: 'status.readyReplicas' }
const rollout = { ...replicas, Updated: 'status.updatedReplicas' }

/** Keyed by controller name, without hyphens or the `controller` suffix. */
const comparisons: Readonly<Record<string, Comparison>> = {
  deployment: { path: '/apis/apps/v1/deployments', desired: 'spec.replicas', actual: rollout },
  statefulset: { path: '/apis/apps/v1/statefulsets', desired: 'spec.replicas', actual: rollout },
  replicaset: { path: '/apis/apps/v1/replicasets', desired: 'spec.replicas', actual: replicas },
  replicationcontroller: { path: '/api/v1/replicationcontrollers', desired: 'spec.replicas', actual: replicas },
  daemonset: {
    path: '/apis/apps/v1/daemonsets',
    desired: 'status.desiredNumberScheduled',
    actual: {
      Current: 'status.currentNumberScheduled',
      Ready: 'status.numberReady',
      Updated: 'status.updatedNumberScheduled',
    },
  },
  job: { path: '/apis/batch/v1/jobs', desired: 'spec.completions', actual: { Succeeded: 'status.succeeded' } },
  horizontalpodautoscaler: {
    path: '/apis/autoscaling/v2/horizontalpodautoscalers',
    desired: 'status.desiredReplicas',
    actual: { Current: 'status.currentReplicas' },
  },
}

export const comparisonOf = (controller: string): Comparison | undefined =>
  comparisons[controller.replace(/-controller$|-/g, '')]

export function countAt(object: ApiObject, field: string): number {
  const [part, name] = field.split('.') as ['spec' | 'status', string]
  // A Job without completions needs one success.
  return (object[part] as Record<string, number> | undefined)?.[name] ?? (name === 'completions' ? 1 : 0)
}

export function hasConverged(object: ApiObject, { desired, actual }: Comparison): boolean {
  const wanted = countAt(object, desired)
  return Object.values(actual).every((field) =>
    field === 'status.succeeded' ? countAt(object, field) >= wanted : countAt(object, field) === wanted,
  )
}
