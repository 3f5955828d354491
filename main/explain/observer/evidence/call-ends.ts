import type { PodName, Split } from '../../../../preload/contract/evidence.ts'

export type CallPods = { readonly [End in Split['end']]?: PodName | undefined }

const ends = ['server', 'caller'] as const
const podsMax = 16
/** Fewer results in a row may be chance, or depend on the pod at the other end. */
const runMin = 4

interface Streak {
  readonly pod: PodName
  readonly hasFailed: boolean
  readonly count: number
}

/** Finds the end of a call whose pod decides whether it works. */
export class CallEnds {
  /** Least recently used first. */
  readonly #streaks = { caller: new Map<string, Streak>(), server: new Map<string, Streak>() }

  count(pods: CallPods | undefined, hasFailed: boolean): void {
    for (const end of ends) {
      const pod = pods?.[end]
      if (!pod) continue
      const streaks = this.#streaks[end]
      const last = streaks.get(pod.name)
      streaks.delete(pod.name)
      streaks.set(pod.name, { pod, hasFailed, count: last?.hasFailed === hasFailed ? last.count + 1 : 1 })
      if (streaks.size > podsMax) streaks.delete(streaks.keys().next().value!)
    }
  }

  split(): Split | undefined {
    const splits = ends.flatMap((end) => {
      const steady = [...this.#streaks[end].values()].filter(({ count }) => count >= runMin)
      const failing = steady.flatMap(({ pod, hasFailed }) => (hasFailed ? pod : []))
      const working = steady.flatMap(({ pod, hasFailed }) => (hasFailed ? [] : pod))
      const weight = steady.reduce((sum, { count }) => sum + count, 0)
      return failing.length > 0 && working.length > 0 ? { split: { end, failing, working }, weight } : []
    })
    return splits.sort((a, b) => b.weight - a.weight)[0]?.split
  }
}
