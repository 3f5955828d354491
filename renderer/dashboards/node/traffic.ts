import { counted } from '../../../main/text/number.ts'
import { minuteMs, type TallyRow, type TallyView } from '../../../preload/contract/tally.ts'
import { workloadOfPod } from '../../shared/design/workload-colour.ts'
import { countedMs, flowWidth, groupOf, groupsOf, periodText, type Group } from '../now/counts.ts'
import { tense } from '../picture/tense.ts'
import type { Wire } from '../picture/wire.ts'

/** What callers asked for: a rule, or a name. */
export interface TrafficLine<Label extends string> {
  readonly key: string
  readonly count: number
  readonly served: Group<Label>
  readonly failed: Group<Label>
}

/** The pods of one workload are one caller, unless they have names of their own, as those of a StatefulSet do. */
export function callerOf(client: string): string {
  const [namespace, name] = client.split('/')
  return name === undefined || /-\d{1,4}$/.test(name) ? client : `${namespace}/${workloadOfPod(name)}`
}

export const rowsOf = <Label extends string>({ served, failed }: TrafficLine<Label>): TallyRow<Label>[] => [
  ...served.rows,
  ...failed.rows,
]

export const callersOf = <Label extends string>(
  lines: readonly TrafficLine<Label | 'client'>[],
): Group<Label | 'client'>[] => groupsOf(lines.flatMap(rowsOf), ({ labels }) => callerOf(labels.client))

/** The lines that fit, in their order. `kept` stays, then those that failed, then those that were used. */
export function fittingLines<Line extends TrafficLine<string>>(
  lines: readonly Line[],
  limit: number,
  kept?: Line,
): Line[] {
  const rank = (line: Line): number => (line === kept ? 0 : line.failed.count > 0 ? 1 : line.count > 0 ? 2 : 3)
  const shown = new Set(lines.toSorted((a, b) => rank(a) - rank(b)).slice(0, limit))
  return lines.filter((line) => shown.has(line))
}

/** From the anchors `caller KEY` to the anchors `line KEY`. */
export function callerWires(lines: readonly TrafficLine<'client'>[]): Wire[] {
  const largest = Math.max(0, ...lines.map(({ count }) => count))
  return lines.flatMap((line) => {
    const failures = new Map(callersOf([{ ...line, served: groupOf([]) }]).map(({ key, count }) => [key, count]))
    return callersOf([line]).map(({ key, count }): Wire => {
      const ends = { from: `caller ${key}`, to: `line ${line.key}`, plain: true }
      const mostlyFails = 2 * (failures.get(key) ?? 0) >= count
      return mostlyFails ? { ...ends, tone: 'failed' } : { ...ends, tone: 'flow', width: flowWidth(count, largest) }
    })
  })
}

/** The distance between rows in px, which spreads `count` of them over `room`. */
export const pitchFor = (room: number, count: number): number =>
  Math.max(30, Math.min(56, Math.floor(room / Math.max(1, count))))

/** Ends a sentence. These counts belong to no single process, which `periodText` would speak of. */
export function periodOf(view: TallyView): string {
  const ms = countedMs(view)
  return ms < minuteMs ? `in ${counted(Math.ceil(ms / 1_000), 'second')}` : periodText(view)
}

/** Heads a column of counts. */
export function periodHeading(view: TallyView | undefined): string {
  const ms = view ? countedMs(view) : 0
  if (ms === 0) return 'not counted'
  return ms < minuteMs ? `counted for ${Math.ceil(ms / 1_000)} s` : tense('last minute', 'the minute before')
}
