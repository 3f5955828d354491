import type { Pod, ReplicaSet } from '../../../../main/api/generated/types.ts'
import { conditionOf } from '../../../../main/api/machinery/conditions.ts'
import { isPodActive, isPodAvailable } from '../../../../main/api/machinery/pod.ts'
import { planReplicas } from '../../../../main/api/workloads/replica-set/plan.ts'
import { counted } from '../../../../main/text/number.ts'
import { availableText, awaitAvailable, nextStep, refused, unplanned, type Progress } from './progress.ts'

/** Set while the number of pods differs from `replicas`. Also takes a ReplicationController. */
export function replicaGap(set: ReplicaSet, pods: readonly Pod[], now: number): Progress | undefined {
  const replicas = set.spec?.replicas ?? 1
  const active = pods.filter(isPodActive)
  const { create, remove } = planReplicas({ replicas }, active, () => active, now)
  if (create + remove.length === 0) return undefined
  const actor = `${set.kind} ${set.metadata.name}`
  const [verb, count] = create > 0 ? ['create', replicas - active.length] : ['delete', active.length - replicas]
  const failure = conditionOf(set.status?.conditions, 'ReplicaFailure')
  if (failure) return refused(`${actor} cannot ${verb} ${counted(count, 'pod')}`, failure.message ?? '')
  return nextStep(
    `${actor} wants ${counted(replicas, 'pod')} and has ${active.length}, so its next step is to ${verb} ${count}.`,
  )
}

export function replicaSetProgress(set: ReplicaSet, pods: readonly Pod[], now: number): Progress {
  const gap = unplanned(set) ?? replicaGap(set, pods, now)
  if (gap) return gap
  const { replicas = 1, minReadySeconds = 0 } = set.spec ?? {}
  if (replicas === 0) return { wait: 'nothing', mark: 'completed', sentence: 'It is scaled to 0, and wants no pods.' }
  const unavailable = pods.filter((pod) => isPodActive(pod) && !isPodAvailable(pod, minReadySeconds, now))
  if (unavailable.length > 0)
    return awaitAvailable('It has as many pods as it wants, so it creates none, and', unavailable, minReadySeconds, now)
  const sentence = `${availableText(replicas, replicas)}. If one is deleted, the ${set.kind} creates another with a new name.`
  return { wait: 'nothing', mark: 'running', sentence }
}
