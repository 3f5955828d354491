import { durationError, parseDuration } from '../../../api/machinery/time.ts'
import { isMap } from '../../../api/machinery/go-template/values.ts'
import { formatTime, layouts } from '../time.ts'
import { fn, withMethods, withMust, type Functions } from './define.ts'
import { integerOf } from './numbers.ts'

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

export function dateFunctions(now: number): Functions {
  const timeOf = (value: unknown): number =>
    typeof value === 'bigint'
      ? Number(value) * 1_000
      : isMap(value) && 'UnixMilli' in value
        ? Number(value['UnixMilli'])
        : now
  const inZone = (layout: string, time: unknown, zone: string): string => {
    if (!['UTC', 'Local', ''].includes(zone)) throw new Error(`the time zone ${zone} is not simulated`)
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
    duration: fn('a', (seconds) => durationText(typeof seconds === 'number' ? 0 : Number(integerOf(seconds)))),
    htmlDate: fn('a', (time) => inZone('2006-01-02', time, '')),
    htmlDateInZone: fn('as', (time, zone) => inZone('2006-01-02', time, zone)),
    mustDateModify: fn('sa', (duration, time) => {
      const durationMs = parseDuration(duration)
      if (durationMs === undefined) throw new Error(durationError(duration))
      return timeObject(timeOf(time) + durationMs)
    }),
    now: fn('', () => timeObject(now)),
    toDate: fn('ss', (layout, text) => {
      if (!/^2006-01-02(T15:04:05(Z|Z07:00))?$/.test(layout))
        throw new Error(`parsing the layout ${layout} is not simulated`)
      return timeObject(Date.parse(text) || Date.parse('0001-01-01'))
    }),
    unixEpoch: fn('a', (time) => String(Math.floor(timeOf(time) / 1_000))),
  }
  return withMust(functions, 'toDate')
}
