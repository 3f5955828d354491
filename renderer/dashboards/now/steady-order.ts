import { computed, type Ref } from 'vue'

interface Ranked {
  readonly key: string
  readonly count: number
}

/** A few more or fewer in a minute are chance. */
const leadsClearly = (a: Ranked, b: Ranked): boolean => a.count > b.count * 1.3 + 2

/** Keeps the earlier order, except where an item now leads clearly. */
export function steadyOrder<T extends Ranked>(items: readonly T[], earlier: readonly Ranked[]): T[] {
  const places = new Map(earlier.map(({ key }, index) => [key, index]))
  const placeOf = ({ key }: Ranked): number => places.get(key) ?? places.size
  const ordered: T[] = []
  for (const item of items.toSorted((a, b) => placeOf(a) - placeOf(b) || b.count - a.count)) {
    const index = ordered.findIndex((other) => leadsClearly(item, other))
    ordered.splice(index < 0 ? ordered.length : index, 0, item)
  }
  return ordered
}

/** Roughly largest first, so that rows do not trade places with each new count. */
export const useSteadyOrder = <T extends Ranked>(items: () => readonly T[]): Readonly<Ref<readonly T[]>> =>
  computed((earlier?: readonly T[]) => steadyOrder(items(), earlier ?? []))
