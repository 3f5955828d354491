import type { Pod } from '../../../../main/api/generated/types.ts'
import { controllerOf } from '../../../../main/api/machinery/object.ts'
import { statesFromTimestamps } from '../../../../main/api/workloads/pod-states.ts'
import type { PodLife, PodState, WorkloadHistory } from '../../../../preload/contract/topics/pod-lives.ts'
import { clockText } from '../../../../main/text/time.ts'

/** Names the program with which a user deleted a pod. */
export type DeleterOf = (life: PodLife) => string | undefined

export interface Replacement {
  readonly old: PodLife
  readonly life: PodLife
}

const disruptions: Readonly<Record<string, string>> = {
  EvictionByEvictionAPI: 'evicted',
  PreemptionByScheduler: 'preempted',
  DeletionByTaintManager: 'evicted by a taint',
  DeletionByPodGC: 'deleted with its node',
  TerminationByKubelet: 'stopped by its kubelet',
}

/** The history's pods, and from their own timestamps those that it lacks. */
export function livesOf(
  history: WorkloadHistory | undefined,
  pods: readonly Pod[],
  minReadySeconds: number,
): PodLife[] {
  const known = new Set(history?.lives.map(({ uid }) => uid))
  const others = pods
    .filter(({ metadata }) => !known.has(metadata.uid ?? ''))
    .map((pod): PodLife => ({
      uid: pod.metadata.uid ?? '',
      name: pod.metadata.name,
      ownerUid: controllerOf(pod)?.uid ?? '',
      ownerName: controllerOf(pod)?.name ?? '',
      states: statesFromTimestamps(pod, minReadySeconds),
    }))
  return [...(history?.lives ?? []), ...others.sort((a, b) => startOf(a) - startOf(b))]
}

export const startOf = ({ states }: PodLife): number => states[0]?.time ?? 0

export const stateAt = ({ states }: PodLife, now: number): PodState =>
  (states.findLast(({ time }) => time <= now) ?? states[0])?.state ?? 'gone'

export function replacementsIn(lives: readonly PodLife[]): Replacement[] {
  const byUid = new Map(lives.map((life) => [life.uid, life]))
  return lives.flatMap((life) => {
    const old = byUid.get(life.replaces ?? '')
    return old ? { old, life } : []
  })
}

/** Follows "was", as in "deleted by kubectl delete". */
export function endText(life: PodLife, deleterOf: DeleterOf): string {
  const { how, disruption = '' } = life.end ?? {}
  if (how === 'released') return 'released by its owner'
  const deleter = deleterOf(life)
  if (deleter) return `deleted by ${deleter}`
  return disruptions[disruption] ?? (how === 'exited' ? 'stopped' : 'deleted')
}

/** Such as "web-x was deleted by kubectl delete at 09:00:12". */
export const lossText = (old: PodLife, deleterOf: DeleterOf): string =>
  `${old.name} was ${endText(old, deleterOf)} at ${clockText(old.end?.time ?? 0)}`

/** The replacement that is the last thing to have happened, if any. */
export function latestReplacement(lives: readonly PodLife[]): Replacement | undefined {
  const last = replacementsIn(lives).at(-1)
  if (!last) return undefined
  const since = startOf(last.life)
  return lives.some((life) => startOf(life) > since || (life.end?.time ?? 0) > since) ? undefined : last
}
