import type { Pod, ReplicaSet } from '../../../../main/api/generated/types.ts'
import { replicasOf } from '../../../../main/api/workloads/deployment/replicas.ts'
import type { PodLife, WorkloadHistory } from '../../../../preload/contract/topics/pod-lives.ts'
import { counted } from '../../../../main/text/number.ts'
import { clockText } from '../../../../main/text/time.ts'
import type { Progress } from '../../answers/rollout/progress.ts'
import { endText, latestReplacement, livesOf, lossText, replacementsIn, startOf, type DeleterOf } from './lives.ts'
import { activityScale, type TimeScale } from './time-scale.ts'

export interface PodTimeline {
  readonly lives: readonly PodLife[]
  readonly scale: TimeScale
  readonly now: number
}

/** A larger workload's time axis is made from its newest pods. */
const livesPerScale = 200
/** Replacements this close together are told as one. */
const batchMs = 2_000

export function podTimeline(
  history: WorkloadHistory | undefined,
  pods: readonly Pod[],
  minReadySeconds: number,
  shownAt: number,
): PodTimeline {
  // The window's clock can be a second behind the lab's.
  const now = Math.max(shownAt, history?.at ?? 0)
  const lives = livesOf(history, pods, minReadySeconds)
  const changes = lives.slice(-livesPerScale).flatMap(({ states }) => states.map(({ time }) => time))
  const from = history?.from ?? (lives[0] ? startOf(lives[0]) - 1_000 : now)
  return {
    lives,
    now,
    scale: activityScale([...changes, ...(history?.bounds.map(({ time }) => time) ?? [])], from, now),
  }
}

export const isMoving = ({ lives, scale, now }: PodTimeline): boolean =>
  !scale.isSettled || lives.some(({ states }) => (states.at(-1)?.time ?? 0) > now)

/** The verdict. A replacement comes first while it is the last thing that happened. `sets` own the pods. */
export function replicaVerdict(
  progress: Progress,
  lives: readonly PodLife[],
  deleterOf: DeleterOf,
  sets: readonly ReplicaSet[],
): string {
  const last = latestReplacement(lives)
  const set = sets.find(({ metadata }) => metadata.uid === last?.life.ownerUid)
  if (!last || !set) return (progress.wait === 'nothing' && recreationText(sets[0], lives)) || progress.sentence
  const batch = replacementsIn(lives).filter(
    ({ life }) => startOf(life) >= startOf(last.life) - batchMs && life.ownerUid === last.life.ownerUid,
  )
  const isOnlyWait = !!progress.pods?.every(({ metadata }) => batch.some(({ life }) => life.uid === metadata.uid))
  if (progress.wait !== 'nothing' && !isOnlyWait) return progress.sentence
  const how = endText(last.old, deleterOf)
  const alike = batch.filter(({ old }) => endText(old, deleterOf) === how).length
  const [loss, made] =
    alike > 1 ? [`${alike} pods were ${how}`, `${alike} new ones`] : [lossText(last.old, deleterOf), last.life.name]
  const replaced = `${loss}, so ${set.kind} ${set.metadata.name} created ${made} to keep ${counted(replicasOf(set), 'pod')}.`
  return isOnlyWait ? `${replaced} ${progress.sentence}` : replaced
}

/** For a ReplicaSet that has taken the place of a deleted one, until it loses a pod. */
function recreationText(set: ReplicaSet | undefined, lives: readonly PodLife[]): string | undefined {
  if (!set) return undefined
  const { name, uid, creationTimestamp } = set.metadata
  const hasPredecessor = lives.some(({ ownerName, ownerUid }) => ownerName === name && ownerUid !== uid)
  if (!hasPredecessor || lives.some(({ ownerUid, end }) => ownerUid === uid && end)) return undefined
  const createdAt = clockText(Date.parse(creationTimestamp ?? '') || 0)
  return `ReplicaSet ${name} was deleted, so the Deployment created it again at ${createdAt}. The new one keeps ${counted(replicasOf(set), 'pod')}.`
}
