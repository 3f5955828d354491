import type { Kernel } from '../../../kernel/kernel.ts'
import type { Series, TallyHistory } from '../../../kernel/tally-history.ts'
import { folded, foldedValue, keyOf, minuteMs, trendMs, trendStepMs } from '../../../kernel/tally-kind.ts'
import type { Labels, TallyKind, TallyQuery, TallyRow, TallyView } from '../../../kernel/tally-kind.ts'
import { trendEnd, trendSteps } from './trend-steps.ts'

export const rowsMax = 1_500

type Wanted = NonNullable<TallyQuery['trendOf']>

const unmetLabels = (labels: Labels, wanted: Wanted): string[] =>
  Object.keys(wanted).filter((name) => wanted[name]?.includes(labels[name]!) === false)

/** The last minute of one kind of work, and its trend. */
export function tallyView(kernel: Kernel, { kind, place, at = Infinity, trendOf = {} }: TallyQuery): TallyView {
  const histories = kernel.tallies.histories(kind).filter((each) => place === undefined || each.place === place)
  // With whole seconds, a heartbeat's count does not flicker.
  const to = Math.floor(Math.min(at, kernel.now()) / 1_000) * 1_000
  const from = to - minuteMs
  const counting = histories.filter((each) => each.countedMs(from, to) > 0)
  const rows = counting.flatMap((history) => history.series().flatMap((each) => rowOf(history.place, each, from, to)))
  const trendTo = trendEnd(to)
  return {
    from,
    to,
    countedMs: Object.fromEntries(counting.map((each) => [each.place, each.countedMs(from, to)])),
    rows: rows.length > rowsMax ? withSmallestFolded(rows, counting[0]!.kind) : rows,
    trendCount: rows.reduce((sum, row) => sum + (unmetLabels(row.labels, trendOf).length > 0 ? 0 : row.count), 0),
    trendTo,
    trend: trend(histories, trendOf, trendTo),
  }
}

function rowOf(place: string, { labels, buckets }: Series, from: number, to: number): TallyRow[] {
  const end = buckets.findLastIndex(({ at }) => at < to)
  let [count, sum] = [0, 0]
  for (let index = end; index >= 0 && buckets[index]!.at >= from; index--) {
    count += buckets[index]!.count
    sum += buckets[index]!.sum
  }
  return count === 0 ? [] : [{ place, labels, count, sum, lastAt: buckets[end]!.at, spanId: buckets[end]!.spanId }]
}

function withSmallestFolded(rows: TallyRow[], kind: TallyKind): TallyRow[] {
  const sorted = rows.toSorted((a, b) => b.count - a.count)
  const rest = new Map<string, TallyRow>()
  for (const row of sorted.slice(rowsMax)) {
    const key = keyOf(row.labels, kind.labels) + row.place
    const known = rest.get(key)
    rest.set(key, {
      ...(known && known.lastAt > row.lastAt ? known : row),
      labels: folded(row.labels, kind.names),
      count: row.count + (known?.count ?? 0),
      sum: row.sum + (known?.sum ?? 0),
    })
  }
  return [...sorted.slice(0, rowsMax), ...rest.values()]
}

function trend(histories: TallyHistory[], wanted: Wanted, trendTo: number): TallyView['trend'] {
  const from = trendTo - trendMs
  const steps = trendSteps(trendTo, (start, end) => {
    const countedMs = Math.max(0, ...histories.map((each) => each.countedMs(start, end)))
    return { count: 0, sum: 0, countedMs }
  })
  for (const { labels, buckets } of histories.flatMap((each) => each.series())) {
    const unmet = unmetLabels(labels, wanted)
    if (unmet.some((name) => labels[name] !== foldedValue)) continue
    for (const { at, count, sum } of buckets) {
      const step = steps[Math.floor((at - from) / trendStepMs)]
      if (!step) continue
      // Folded work may be what is wanted, so the step's count is not known.
      if (unmet.length > 0) step.countedMs = 0
      step.count += count
      step.sum += sum
    }
  }
  return steps.map((step) => (step.countedMs > 0 ? step : null))
}
