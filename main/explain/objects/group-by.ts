/** Groups items by key. An item with several keys is in several groups. */
export function groupBy<T>(items: Iterable<T>, keysOf: (item: T) => readonly string[]): Map<string, T[]> {
  const groups = new Map<string, T[]>()
  for (const item of items) {
    for (const key of keysOf(item)) {
      if (groups.has(key)) groups.get(key)!.push(item)
      else groups.set(key, [item])
    }
  }
  return groups
}
