/** Counts the items with which two sequences both begin, and then those with which both end, up to `max` in all. */
export function sharedEnds<T>(
  a: ArrayLike<T>,
  b: ArrayLike<T>,
  max = Math.min(a.length, b.length),
): { readonly head: number; readonly tail: number } {
  let [head, tail] = [0, 0]
  while (head < max && a[head] === b[head]) head++
  while (head + tail < max && a[a.length - 1 - tail] === b[b.length - 1 - tail]) tail++
  return { head, tail }
}
