/** MySQL's date and time formats. Tables store them as strings, always in UTC. */

const two = (value: number): string => String(value).padStart(2, '0')

export function textOf(time: number): string {
  return new Date(time).toISOString().slice(0, 19).replace('T', ' ')
}

/** Parses a date or datetime into milliseconds since the epoch. Returns undefined if it is invalid. */
export function timeOf(value: unknown): number | undefined {
  const text = String(value as string)
  const match = /^(\d{4})-?(\d\d?)-?(\d\d?)(?:[ T]?(\d\d?):?(\d\d):?(\d\d)?(\.\d+)?)?/.exec(text)
  if (!match) return undefined
  const [, year, month, day, hour = '0', minute = '0', second = '0', fraction = '0'] = match
  const time =
    Date.UTC(Number(year), Number(month) - 1, Number(day), Number(hour), Number(minute), Number(second)) +
    Number(fraction) * 1_000
  return Number.isNaN(time) ? undefined : time
}

const lengths: Readonly<Record<string, number>> = {
  MICROSECOND: 0.001,
  SECOND: 1_000,
  MINUTE: 60_000,
  HOUR: 3_600_000,
  DAY: 86_400_000,
  WEEK: 604_800_000,
}
const months: Readonly<Record<string, number>> = { MONTH: 1, QUARTER: 3, YEAR: 12 }

export function added(value: unknown, count: number, unit: string): string | null {
  const time = timeOf(value)
  if (time === undefined) return null
  const date = new Date(time)
  if (months[unit]) {
    const day = date.getUTCDate()
    date.setUTCDate(1)
    date.setUTCMonth(date.getUTCMonth() + count * months[unit])
    date.setUTCDate(Math.min(day, new Date(Date.UTC(date.getUTCFullYear(), date.getUTCMonth() + 1, 0)).getUTCDate()))
  } else date.setTime(time + count * (lengths[unit] ?? 0))
  const text = textOf(date.getTime())
  return /^\d{4}-\d\d-\d\d$/.test(String(value as string)) && (months[unit] || unit === 'DAY' || unit === 'WEEK')
    ? text.slice(0, 10)
    : text
}

export function difference(unit: string, from: unknown, to: unknown): number | null {
  const [start, end] = [timeOf(from), timeOf(to)]
  if (start === undefined || end === undefined) return null
  if (!months[unit]) return Math.trunc((end - start) / (lengths[unit] ?? 1))
  const [a, b] = [new Date(start), new Date(end)]
  let count = (b.getUTCFullYear() - a.getUTCFullYear()) * 12 + b.getUTCMonth() - a.getUTCMonth()
  const [inA, inB] = [a, b].map((date) => date.getTime() - Date.UTC(date.getUTCFullYear(), date.getUTCMonth(), 1))
  if (count > 0 && inB! < inA!) count--
  if (count < 0 && inB! > inA!) count++
  return Math.trunc(count / months[unit])
}

const monthNames = [
  'January',
  'February',
  'March',
  'April',
  'May',
  'June',
  'July',
  'August',
  'September',
  'October',
  'November',
  'December',
]
const dayNames = ['Sunday', 'Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday']

/** Implements MySQL's `DATE_FORMAT()`. */
export function formatted(value: unknown, format: string): string | null {
  const time = timeOf(value)
  if (time === undefined) return null
  const date = new Date(time)
  const [month, day, hour] = [date.getUTCMonth(), date.getUTCDate(), date.getUTCHours()]
  const twelve = hour % 12 || 12
  const parts: Readonly<Record<string, string>> = {
    Y: String(date.getUTCFullYear()),
    y: two(date.getUTCFullYear() % 100),
    m: two(month + 1),
    c: String(month + 1),
    M: monthNames[month]!,
    b: monthNames[month]!.slice(0, 3),
    d: two(day),
    e: String(day),
    D: `${day}${day > 10 && day < 14 ? 'th' : (['th', 'st', 'nd', 'rd'][day % 10] ?? 'th')}`,
    W: dayNames[date.getUTCDay()]!,
    a: dayNames[date.getUTCDay()]!.slice(0, 3),
    w: String(date.getUTCDay()),
    H: two(hour),
    k: String(hour),
    h: two(twelve),
    I: two(twelve),
    l: String(twelve),
    i: two(date.getUTCMinutes()),
    s: two(date.getUTCSeconds()),
    S: two(date.getUTCSeconds()),
    f: `${String(date.getUTCMilliseconds()).padStart(3, '0')}000`,
    p: hour < 12 ? 'AM' : 'PM',
    T: textOf(time).slice(11),
    r: `${two(twelve)}:${textOf(time).slice(14)} ${hour < 12 ? 'AM' : 'PM'}`,
    j: String(Math.floor((time - Date.UTC(date.getUTCFullYear(), 0, 1)) / 86_400_000) + 1).padStart(3, '0'),
  }
  return format.replace(/%(.)/g, (_, letter: string) => parts[letter] ?? letter)
}

export { dayNames, monthNames }
