/** A time in which something ran. */
export interface Span {
  readonly from: number
  to: number
}

/** For how long at least one of the spans lasted between two times. */
export function coveredMs(spans: readonly Span[], from: number, to: number): number {
  const edges = [...new Set([from, to, ...spans.flatMap((span) => [span.from, span.to])])]
    .filter((time) => time >= from && time <= to)
    .sort((a, b) => a - b)
  const isCovered = (time: number) => spans.some((span) => span.from <= time && time < span.to)
  return edges.slice(1).reduce((sum, end, index) => sum + (isCovered(edges[index]) ? end - edges[index] : 0), 0)
}

export const between = <T extends { at: number }>(events: readonly T[], from: number, to: number): T[] =>
  events.filter(({ at }) => at >= from && at < to)

export function countsBy<T>(items: readonly T[], keyOf: (item: T) => string): Record<string, number> {
  const counts: Record<string, number> = {}
  for (const item of items) counts[keyOf(item)] = (counts[keyOf(item)] ?? 0) + 1
  return counts
}

/** The figures that are not zero. */
export const shownCounts = (groups: readonly { key: string; count: number }[]): Record<string, number> =>
  Object.fromEntries(groups.filter(({ count }) => count > 0).map(({ key, count }) => [key, count]))

/** The 40 steps of 15 seconds before `to`, with null for those in which nothing ran. */
export function trendOf(events: readonly { at: number }[], spans: readonly Span[], to: number): (number | null)[] {
  return Array.from({ length: 40 }, (_, index) => {
    const from = to - (to % 15_000) - (40 - index) * 15_000
    return coveredMs(spans, from, from + 15_000) > 0 ? between(events, from, from + 15_000).length : null
  })
}
