/** A status is written after the pods that it counts, so a picture of one past instant can contradict itself. */
import { conditionsOf } from '../../../main/explain/objects/health.ts'
import type { ApiObject } from '../../../main/explain/objects/object.ts'

export const behindText = 'not caught up yet'

export interface PastPods {
  /** As they were at the instant. */
  readonly recorded: readonly ApiObject[]
  /** A chapter's picture leaves out what later chapters did meanwhile. */
  readonly drawn: readonly ApiObject[]
}

export const isReady = (pod: ApiObject): boolean =>
  !pod.metadata.deletionTimestamp && conditionsOf(pod).some(({ type, status }) => type === 'Ready' && status === 'True')

/** What to show beside the drawn pods: their own count, or a status that is behind them. */
export function agreedCount<T>(
  status: T,
  pods: PastPods,
  count: (pods: readonly ApiObject[]) => T,
  isSame: (a: T, b: T) => boolean = Object.is,
): { readonly value: T; readonly isBehind: boolean } {
  const drawn = count(pods.drawn)
  if (isSame(status, drawn)) return { value: status, isBehind: false }
  return isSame(status, count(pods.recorded)) ? { value: drawn, isBehind: false } : { value: status, isBehind: true }
}

function owns({ kind, metadata: { name, namespace } }: ApiObject, { metadata }: ApiObject): boolean {
  const [ownerKind, ownerName] =
    kind === 'Deployment' ? ['ReplicaSet', `${name}-${metadata.labels?.['pod-template-hash']}`] : [kind, name]
  const isOwned = metadata.ownerReferences?.some((owner) => owner.kind === ownerKind && owner.name === ownerName)
  return metadata.namespace === namespace && isOwned === true
}

/** Undefined unless a workload's count of ready pods differs from the picture's. */
export function readyInPast(workload: ApiObject, pods: PastPods): { value: number; isBehind: boolean } | undefined {
  if (!['Deployment', 'StatefulSet', 'DaemonSet'].includes(workload.kind)) return undefined
  const { readyReplicas, numberReady } = (workload.status ?? {}) as Record<string, number | undefined>
  const status = readyReplicas ?? numberReady ?? 0
  const agreed = agreedCount(status, pods, (all) => all.filter((pod) => owns(workload, pod) && isReady(pod)).length)
  return agreed.isBehind || agreed.value !== status ? agreed : undefined
}
