import type { Pod } from '../../../../main/api/generated/types.ts'
import type { PodLife } from '../../../../preload/contract/topics/pod-lives.ts'
import { clockText } from '../../../../main/text/time.ts'
import { unreadyText, type Progress } from '../../answers/rollout/progress.ts'
import { endText, replacementsIn, startOf, stateAt, type DeleterOf } from './lives.ts'
import type { TimeScale } from './time-scale.ts'

/** A pod's row, with a note on its state or its end. */
export interface Lane {
  readonly life: PodLife
  /** Undefined once it is gone. */
  readonly pod: Pod | undefined
  readonly note: string
  readonly isLit: boolean
}

export interface LaneSources {
  readonly lives: readonly PodLife[]
  readonly pods: readonly Pod[]
  readonly scale: TimeScale
  readonly now: number
  readonly progress: Pick<Progress, 'pods'>
  readonly deleterOf: DeleterOf
  /** The kind that creates the pods. */
  readonly creator: string
}

/** The `count` pods that tell most, in order of creation, with each replacement under the pod that it replaces. */
export function lanesOf(sources: LaneSources, count: number): Lane[] {
  const { lives, scale, now, progress, deleterOf, creator } = sources
  const pods = new Map(sources.pods.map((pod) => [pod.metadata.uid, pod]))
  const awaited = new Set(progress.pods?.map(({ metadata }) => metadata.uid))
  const replacements = replacementsIn(lives).filter(({ life }) => startOf(life) >= scale.start)
  const predecessors = new Map(replacements.map(({ old, life }) => [life, old]))
  const replaced = new Set(predecessors.values())
  const last = replacements.at(-1)
  function rank(life: PodLife): number {
    if (life === last?.life || life === last?.old) return 0
    if (awaited.has(life.uid)) return 1
    if (!pods.has(life.uid)) return replaced.has(life) ? 4 : 5
    return stateAt(life, now) === 'available' ? 3 : 2
  }
  function lineageOf(life: PodLife): number {
    const old = predecessors.get(life)
    return old ? lineageOf(old) : lives.indexOf(life)
  }
  function noteOf(life: PodLife, pod: Pod | undefined): string {
    const state = stateAt(life, now)
    if (!pod)
      return replaced.has(life) || deleterOf(life)
        ? endText(life, deleterOf)
        : `${endText(life, deleterOf)} at ${clockText(life.end?.time ?? now)}`
    if (state === 'terminating') return replaced.has(life) ? endText(life, deleterOf) : 'terminating'
    if (state === 'unready' || state === 'failed' || state === 'succeeded') return unreadyText(pod)
    if (state === 'ready') return `ready, available at ${clockText(life.states.at(-1)?.time ?? now)}`
    return predecessors.has(life) ? `replacement, by the ${creator}` : `on ${pod.spec?.nodeName}`
  }
  return lives
    .filter((life) => pods.has(life.uid) || (life.states.at(-1)?.time ?? 0) > scale.start)
    .map((life) => ({ life, rank: rank(life) }))
    .reverse()
    .sort((a, b) => a.rank - b.rank)
    .slice(0, count)
    .map(({ life }) => ({ life, lineage: lineageOf(life) }))
    .sort((a, b) => a.lineage - b.lineage || startOf(a.life) - startOf(b.life))
    .map(({ life }) => ({
      life,
      pod: pods.get(life.uid),
      note: noteOf(life, pods.get(life.uid)),
      isLit: awaited.has(life.uid) || life === last?.life,
    }))
}
