/** Durations and timestamps. */
import { Duration, EvaluationError, Timestamp } from '../values.ts'

const secondNanos = 1_000_000_000n
const int64Max = 2n ** 63n - 1n
/** 0001-01-01 and 9999-12-31T23:59:59.999999999, in nanoseconds. */
const timestampMin = -62_135_596_800n * secondNanos
const timestampMax = 253_402_300_799n * secondNanos + 999_999_999n

export function durationOf(nanos: bigint): Duration | EvaluationError {
  return nanos > int64Max || nanos < -int64Max - 1n ? new EvaluationError('integer overflow') : new Duration(nanos)
}

/** Parses RFC 3339 with nanoseconds. Returns undefined for invalid input. */
export function parseTimestampNanos(text: string): bigint | undefined {
  const match = /^(\d{4})-(\d{2})-(\d{2})T(\d{2}):(\d{2}):(\d{2})(?:\.(\d+))?(Z|[+-]\d{2}:\d{2})$/.exec(text)
  if (!match) return undefined
  const [, year, month, day, hour, minute, second] = match.map(Number) as number[]
  if (month! < 1 || month! > 12 || day! < 1 || hour! > 23 || minute! > 59 || second! > 59) return undefined
  const date = new Date(Date.UTC(2000, month! - 1, day!, hour!, minute!, second!))
  date.setUTCFullYear(year!, month! - 1, day!)
  if (date.getUTCDate() !== day || date.getUTCMonth() !== month! - 1) return undefined
  const zone = match[8]!
  const offset =
    zone === 'Z' ? 0 : (zone.startsWith('-') ? -1 : 1) * (Number(zone.slice(1, 3)) * 60 + Number(zone.slice(4, 6)))
  const seconds = BigInt(date.getTime() / 1000) - BigInt(offset * 60)
  return seconds * secondNanos + BigInt((match[7] ?? '').slice(0, 9).padEnd(9, '0') || '0')
}

/** The UTC offset of a timestamp string, in minutes. */
export function zoneMinutesOf(text: string): number {
  return offsetOf(/[+-]\d{2}:\d{2}$/.exec(text)?.[0] ?? '') ?? 0
}

export function timestampOf(nanos: bigint, zoneMinutes = 0): Timestamp | EvaluationError {
  return nanos < timestampMin || nanos > timestampMax
    ? new EvaluationError('timestamp overflow')
    : new Timestamp(nanos, zoneMinutes)
}

/** Formats a duration in seconds, like cel-go: `1.5s`. */
export function durationText({ nanos }: Duration): string {
  const sign = nanos < 0n ? '-' : ''
  const size = nanos < 0n ? -nanos : nanos
  const fraction = (size % secondNanos).toString().padStart(9, '0').replace(/0+$/, '')
  return `${sign}${size / secondNanos}${fraction === '' ? '' : `.${fraction}`}s`
}

export function timestampText({ nanos, zoneMinutes }: Timestamp): string {
  const { date, rest } = dateOf(nanos + BigInt(zoneMinutes) * 60n * secondNanos)
  const offset = Math.abs(zoneMinutes)
  const zone =
    zoneMinutes === 0
      ? 'Z'
      : `${zoneMinutes < 0 ? '-' : '+'}${String(Math.floor(offset / 60)).padStart(2, '0')}:${String(offset % 60).padStart(2, '0')}`
  const fraction = rest.toString().padStart(9, '0').replace(/0+$/, '')
  return `${date.toISOString().slice(0, 19)}${fraction === '' ? '' : `.${fraction}`}${zone}`
}

function dateOf(nanos: bigint): { readonly date: Date; readonly rest: bigint } {
  let seconds = nanos / secondNanos
  let rest = nanos % secondNanos
  if (rest < 0n) {
    seconds -= 1n
    rest += secondNanos
  }
  return { date: new Date(Number(seconds) * 1000), rest }
}

/** A component of a timestamp in a time zone. Offsets (`+02:00`) and UTC are supported; IANA names return an error. */
export function timestampPart({ nanos }: Timestamp, part: string, zone?: string): bigint | EvaluationError {
  const offset = zone === undefined || zone === '' || zone === 'UTC' ? 0 : offsetOf(zone)
  if (offset === undefined) return new EvaluationError(`unknown time zone ${zone}`)
  const { date, rest } = dateOf(nanos + BigInt(offset) * 60n * secondNanos)
  switch (part) {
    case 'getFullYear':
      return BigInt(date.getUTCFullYear())
    case 'getMonth':
      return BigInt(date.getUTCMonth())
    case 'getDate':
      return BigInt(date.getUTCDate())
    case 'getDayOfMonth':
      return BigInt(date.getUTCDate() - 1)
    case 'getDayOfWeek':
      return BigInt(date.getUTCDay())
    case 'getDayOfYear':
      return BigInt(
        Math.floor((Date.UTC(2000, date.getUTCMonth(), date.getUTCDate()) - Date.UTC(2000, 0, 1)) / 86_400_000) -
          (date.getUTCMonth() > 1 && !isLeap(date.getUTCFullYear()) ? 1 : 0),
      )
    case 'getHours':
      return BigInt(date.getUTCHours())
    case 'getMinutes':
      return BigInt(date.getUTCMinutes())
    case 'getSeconds':
      return BigInt(date.getUTCSeconds())
    default:
      return rest / 1_000_000n
  }
}

function isLeap(year: number): boolean {
  return (year % 4 === 0 && year % 100 !== 0) || year % 400 === 0
}

function offsetOf(zone: string): number | undefined {
  const match = /^([+-]?)(\d{2}):(\d{2})$/.exec(zone)
  if (!match) return undefined
  return (match[1] === '-' ? -1 : 1) * (Number(match[2]) * 60 + Number(match[3]))
}
