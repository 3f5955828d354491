/** The first of the items that are alike, with how many there are. */
export type Repeated<T> = T & { readonly likeness: string; readonly times: number }

/** Counts the repeats in a list. Items are alike if `factsOf` gives the same for them. */
export function withRepeats<T>(items: readonly T[], factsOf: (item: T) => readonly unknown[]): Repeated<T>[] {
  const lines = new Map<string, Repeated<T>>()
  for (const item of items) {
    const likeness = JSON.stringify(factsOf(item))
    const known = lines.get(likeness)
    lines.set(likeness, { ...(known ?? item), likeness, times: (known?.times ?? 0) + 1 })
  }
  return [...lines.values()]
}
