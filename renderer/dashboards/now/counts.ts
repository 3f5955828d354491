import { foldedValue, minuteMs, type Amount, type TallyRow, type TallyView } from '../../../preload/contract/tally.ts'
import { groupBy } from '../../../main/explain/objects/group-by.ts'
import { counted } from '../../../main/text/number.ts'
import { tense } from '../picture/tense.ts'

/** Rows that a picture counts as one figure. */
export interface Group<Label extends string = string> extends Amount {
  readonly key: string
  readonly rows: readonly TallyRow<Label>[]
}

export function groupOf<Label extends string>(rows: readonly TallyRow<Label>[], key = ''): Group<Label> {
  let [count, sum] = [0, 0]
  for (const row of rows) [count, sum] = [count + row.count, sum + row.sum]
  return { key, rows, count, sum }
}

/** Largest first. A row without a key is left out. */
export function groupsOf<Label extends string>(
  rows: readonly TallyRow<Label>[],
  keyOf: (row: TallyRow<Label>) => string | undefined,
): Group<Label>[] {
  const byKey = groupBy(rows, (row) => {
    const key = keyOf(row)
    return key === undefined ? [] : [key]
  })
  return [...byKey]
    .map(([key, members]) => groupOf(members, key))
    .sort((a, b) => b.count - a.count || a.key.localeCompare(b.key))
}

/** It stands for names that were too many to count apart. */
export const isFolded = ({ labels }: TallyRow): boolean => Object.values(labels).includes(foldedValue)

/** For how long the place counted in the view's minute, or else the place that counted longest. */
export const countedMs = ({ countedMs: byPlace }: TallyView, place?: string): number =>
  place === undefined ? Math.max(0, ...Object.values(byPlace).map((ms) => ms ?? 0)) : (byPlace[place] ?? 0)

/** Nothing counted, so the picture must not show a zero. */
export const isGap = (view: TallyView, place?: string): boolean => countedMs(view, place) === 0

/** `in the last minute`, or `in the 20 seconds that it ran`. */
export function periodText(view: TallyView, place?: string): string {
  const seconds = Math.ceil(countedMs(view, place) / 1_000)
  if (seconds < minuteMs / 1_000) return `in the ${counted(seconds, 'second')} that it ran`
  return tense('in the last minute', 'in the minute before')
}

/** The width of a wire in px. Its scale has a floor, so that a quiet cluster has thin wires. */
export const flowWidth = (count: number, largest: number): number =>
  Math.round(2 * (1.25 + 9 * Math.sqrt(count / Math.max(largest, 200)))) / 2
