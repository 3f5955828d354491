import { quote } from '../../../api/machinery/go-text.ts'
import { durationError, parseDuration } from '../../../api/machinery/time.ts'
import { isMap } from '../../../api/machinery/go-template/values.ts'
import { formatTime, layouts } from '../time.ts'
import { refusal } from '../unsimulated.ts'
import { fn, withMethods, type Functions } from './define.ts'

function timeObject(timeMs: number): object {
  const date = new Date(timeMs)
  const methods = {
    Format: fn('s', (layout) => formatTime(timeMs, layout)),
    UTC: fn('', () => timeObject(timeMs)),
    Unix: fn('', () => BigInt(Math.floor(timeMs / 1_000))),
    Year: fn('', () => BigInt(date.getUTCFullYear())),
    Day: fn('', () => BigInt(date.getUTCDate())),
  }
  return withMethods({ UnixMilli: BigInt(Math.floor(timeMs)) }, methods, formatTime(timeMs, layouts.string))
}

function durationText(seconds: number): string {
  const size = Math.abs(seconds)
  const larger = size < 60 ? '' : `${size < 3_600 ? '' : `${Math.floor(size / 3_600)}h`}${Math.floor(size / 60) % 60}m`
  return `${seconds < 0 ? '-' : ''}${larger}${size % 60}s`
}

const unitSeconds = { y: 365 * 86_400, mo: 30 * 86_400, d: 86_400, h: 3_600, m: 60, s: 1 }

function roundedDuration(durationMs: number): string {
  const seconds = Math.abs(durationMs) / 1_000
  const [unit, size] = Object.entries(unitSeconds).find(([, each]) => seconds > each) ?? []
  return size ? `${Math.floor(seconds / size)}${unit}` : '0s'
}

const toDate = (must: boolean) =>
  fn('ss', (layout, text) => {
    if (!/^2006-01-02(T15:04:05(Z|Z07:00))?$/.test(layout))
      throw refusal(`the Helm function toDate with the layout ${layout}`)
    const form = layout.includes('T')
      ? /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?(Z|[-+]\d\d:\d\d)$/
      : /^\d{4}-\d\d-\d\d$/
    const day = text.slice(0, 10)
    const isValid =
      form.test(text) && !Number.isNaN(Date.parse(text)) && formatTime(Date.parse(day), '2006-01-02') === day
    if (!isValid && must) throw new Error(`parsing time ${quote(text)} as ${quote(layout)}: cannot parse`)
    return timeObject(Date.parse(isValid ? text : '0001-01-01'))
  })

export function dateFunctions(now: number, note: (feature: string, instead: string) => void): Functions {
  /** Sprig reads only an int64 or a decimal string. Any other value, even an int, counts as 0. */
  const secondsOf = (value: unknown): number => {
    if (typeof value === 'string') return /^[-+]?\d+$/.test(value) ? Number(value) : 0
    if (typeof value !== 'bigint' || value === 0n) return 0
    note(
      'the type of an integer in the Helm function duration',
      'it counts as int64; Helm gives 0s for an int, such as a literal',
    )
    return Number(value)
  }
  const timeOf = (value: unknown): number =>
    typeof value === 'bigint'
      ? Number(value) * 1_000
      : isMap(value) && 'UnixMilli' in value
        ? Number(value['UnixMilli'])
        : now
  const inZone = (layout: string, time: unknown, zone: string): string => {
    if (!['UTC', 'Local', ''].includes(zone)) throw refusal(`the time zone ${zone} in a Helm template`)
    return formatTime(timeOf(time), layout)
  }
  const dateModify = fn('sa', (duration, time) => timeObject(timeOf(time) + (parseDuration(duration) ?? 0)))
  const functions: Functions = {
    ago: fn('a', (time) => durationText(Math.round((now - timeOf(time)) / 1_000))),
    date: fn('sa', (layout, time) => inZone(layout, time, '')),
    dateInZone: fn('sas', inZone),
    date_in_zone: fn('sas', inZone),
    dateModify,
    date_modify: dateModify,
    duration: fn('a', (seconds) => durationText(secondsOf(seconds))),
    durationRound: fn('a', (value) =>
      roundedDuration(typeof value === 'string' ? (parseDuration(value) ?? 0) : isMap(value) ? now - timeOf(value) : 0),
    ),
    htmlDate: fn('a', (time) => inZone('2006-01-02', time, '')),
    htmlDateInZone: fn('as', (time, zone) => inZone('2006-01-02', time, zone)),
    mustDateModify: fn('sa', (duration, time) => {
      const durationMs = parseDuration(duration)
      if (durationMs === undefined) throw new Error(durationError(duration))
      return timeObject(timeOf(time) + durationMs)
    }),
    now: fn('', () => timeObject(now)),
    toDate: toDate(false),
    mustToDate: toDate(true),
    unixEpoch: fn('a', (time) => String(Math.floor(timeOf(time) / 1_000))),
  }
  return { ...functions, must_date_modify: functions['mustDateModify']! }
}
