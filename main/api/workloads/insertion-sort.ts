/**
 * A stable binary insertion sort, for a comparison that is not transitive. The result then depends on the algorithm,
 * and each JavaScript engine's own sort has another.
 */
export function insertionSorted<T>(items: readonly T[], compare: (a: T, b: T) => number): T[] {
  if (items.length < 2) return [...items]
  const descendsAt = (index: number): boolean => compare(items[index]!, items[index - 1]!) < 0
  const isDescending = descendsAt(1)
  let runLength = 2
  while (runLength < items.length && descendsAt(runLength) === isDescending) runLength++
  const sorted = items.slice(0, runLength)
  if (isDescending) sorted.reverse()
  for (const item of items.slice(runLength)) {
    let low = 0
    let high = sorted.length
    while (low < high) {
      const middle = (low + high) >> 1
      if (compare(item, sorted[middle]!) < 0) high = middle
      else low = middle + 1
    }
    sorted.splice(low, 0, item)
  }
  return sorted
}
