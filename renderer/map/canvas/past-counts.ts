/** A status is written after the pods that it counts, so a picture of one past instant can contradict itself. */
import type { StoryStep } from '../../../preload/contract/story.ts'
import { objectKey } from '../../../main/api/machinery/component-record.ts'
import { conditionsOf } from '../../../main/explain/objects/health.ts'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import { isPast } from '../../shared/bridge/past.ts'

export const behindText = 'not caught up yet'

export const isReady = (pod: ApiObject): boolean =>
  !pod.metadata.deletionTimestamp && conditionsOf(pod).some(({ type, status }) => type === 'Ready' && status === 'True')

function owns({ kind, metadata: { name, namespace } }: ApiObject, { metadata }: ApiObject): boolean {
  const [ownerKind, ownerName] =
    kind === 'Deployment' ? ['ReplicaSet', `${name}-${metadata.labels?.['pod-template-hash']}`] : [kind, name]
  const isOwned = metadata.ownerReferences?.some((owner) => owner.kind === ownerKind && owner.name === ownerName)
  return metadata.namespace === namespace && isOwned === true
}

export const readyCount = (workload: ApiObject, pods: readonly ApiObject[]): number =>
  pods.filter((pod) => owns(workload, pod) && isReady(pod)).length

/** Counts a workload's ready pods. Undefined if its status has the same count, or has none. */
export function differingReadyCount(workload: ApiObject, pods: readonly ApiObject[]): number | undefined {
  if (!['Deployment', 'StatefulSet', 'DaemonSet'].includes(workload.kind)) return undefined
  const { readyReplicas, numberReady } = (workload.status ?? {}) as Record<string, number | undefined>
  const count = readyCount(workload, pods)
  return count === (readyReplicas ?? numberReady ?? 0) ? undefined : count
}

/** Compares a count with the pods only in the past. In the present, a count catches up before anyone can read it. */
export const inPastOnly = <T>(compare: () => T): T | undefined => (isPast.value ? compare() : undefined)

/**
 * Whether a chapter shows the count of the pods in place of the workload's status. No chapter tells a status, so its
 * writes stand wherever they fell among the others. A status that the story never writes is stale, and stays.
 */
export function followsPods({ kind, metadata }: ApiObject, steps: readonly StoryStep[]): boolean {
  const key = objectKey(kind, `${metadata.namespace}/${metadata.name}`)
  return steps.some(({ type, about }) => type === 'status' && about.includes(key))
}
