/** What a capture says about its workloads. */
import type { ControllerRevision, CronJob, Pod, PodTemplateSpec, ReplicaSet } from '../../api/generated/types.ts'
import { cloneJson } from '../../api/machinery/json-value.ts'
import { controllerOf, isBeingDeleted, type Unstructured } from '../../api/machinery/object.ts'
import { isPodReady } from '../../api/machinery/pod.ts'
import { workloadKey } from '../../api/machinery/workloads.ts'
import type { LabCapture } from '../../cluster/console/lab-capture.ts'
import { groupOf, portable } from './objects.ts'

const rollingKinds = ['Deployment', 'StatefulSet', 'DaemonSet']
const otherKinds = ['Pod', 'Job', 'CronJob', 'ReplicaSet', 'ReplicationController']
const earlierRevisionsKept = 2
const changeCause = 'kubernetes.io/change-cause'

export const isRolling = (object: Unstructured): boolean =>
  groupOf(object) === 'apps' && rollingKinds.includes(object.kind ?? '')

export const isWorkload = (object: Unstructured): boolean =>
  isRolling(object) || (!groupOf(object).includes('.') && otherKinds.includes(object.kind ?? ''))

/** The `workloadKey` of its pods. */
export const keyOfWorkload = ({ kind, metadata }: Unstructured): string =>
  `${metadata.namespace}/${kind}/${metadata.name}`

export function podsOf(workload: Unstructured, { objects }: LabCapture): Pod[] {
  const pods = objects.filter((object) => object.kind === 'Pod' && !isBeingDeleted(object)) as Pod[]
  return pods.filter(({ metadata }) => workloadKey(metadata) === keyOfWorkload(workload))
}

export function desiredPods({ spec, status }: Unstructured): number {
  const { replicas } = (spec ?? {}) as { replicas?: number }
  return replicas ?? (status as { desiredNumberScheduled?: number } | undefined)?.desiredNumberScheduled ?? 0
}

export function hasCondition({ status }: Unstructured, type: string): boolean {
  const { conditions } = (status ?? {}) as { conditions?: unknown }
  return (
    Array.isArray(conditions) &&
    (conditions as { type?: string; status?: string }[]).some((each) => each.type === type && each.status === 'True')
  )
}

export function isWorking(workload: Unstructured): boolean {
  if (workload.kind === 'Job') return hasCondition(workload, 'Complete')
  if (workload.kind === 'Pod') return isPodReady(workload as Pod) || (workload as Pod).status?.phase === 'Succeeded'
  if (workload.kind === 'CronJob') {
    const { spec, status: { lastScheduleTime = '', lastSuccessfulTime = '' } = {} } = workload as unknown as CronJob
    return !spec.suspend && lastSuccessfulTime >= lastScheduleTime
  }
  const status = (workload['status'] ?? {}) as Readonly<Record<string, number | undefined>>
  const ready = status['readyReplicas'] ?? status['numberReady'] ?? 0
  const updated = isRolling(workload) ? (status['updatedReplicas'] ?? status['updatedNumberScheduled'] ?? 0) : ready
  return [ready, updated, status['replicas'] ?? ready].every((count) => count === desiredPods(workload))
}

interface Revision {
  readonly number: number
  readonly template: PodTemplateSpec
  readonly cause: string | undefined
  readonly hasPods: boolean
}

export interface EarlierVersion {
  readonly object: Unstructured
  readonly hasPods: boolean
}

/** The workload as it was before its current revision, oldest first: the last revisions, and any that still has pods. */
export function earlierVersions(workload: Unstructured, capture: LabCapture): EarlierVersion[] {
  const revisions = capture.objects
    .filter((object) => object.kind !== 'Pod' && controllerOf(object)?.uid === workload.metadata.uid)
    .flatMap((object) => (isRolling(workload) && revisionOf(object, podsOf(workload, capture))) || [])
    .sort((a, b) => a.number - b.number)
    .slice(0, -1)
  return revisions
    .filter(({ hasPods }, index) => hasPods || index >= revisions.length - earlierRevisionsKept)
    .map(({ template, cause, hasPods }) => {
      const { metadata, spec, ...rest } = portable(workload)
      const annotations = { ...metadata.annotations, [changeCause]: cause } as Record<string, string>
      const object = {
        ...rest,
        metadata: { ...metadata, annotations },
        spec: { ...(spec as object), template, paused: undefined },
      }
      return { object, hasPods }
    })
}

function revisionOf(object: Unstructured, pods: readonly Pod[]): Revision | undefined {
  const { kind, metadata } = object
  const isSet = kind === 'ReplicaSet'
  const { spec } = (isSet ? object : ((object as unknown as ControllerRevision).data ?? {})) as ReplicaSet
  if (!spec?.template) return undefined
  const template = cloneJson(spec.template)
  Reflect.deleteProperty(template, '$patch')
  delete template.metadata?.labels?.['pod-template-hash']
  const hashOf = ({ labels = {} }: Pod['metadata']): string =>
    labels['pod-template-hash'] ?? labels['controller-revision-hash'] ?? '/'
  return {
    number: Number(isSet ? metadata.annotations?.['deployment.kubernetes.io/revision'] : object['revision']),
    template,
    cause: metadata.annotations?.[changeCause],
    hasPods: pods.some((pod) => metadata.name?.endsWith(hashOf(pod.metadata))),
  }
}
