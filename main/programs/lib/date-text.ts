/** Date formatting and parsing for programs: strftime, and the inputs that `date -d` accepts. */

export const dayNames: readonly string[] = ['Sun', 'Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Sat']
export const monthNames: readonly string[] = [
  'Jan',
  'Feb',
  'Mar',
  'Apr',
  'May',
  'Jun',
  'Jul',
  'Aug',
  'Sep',
  'Oct',
  'Nov',
  'Dec',
]
const longDays = ['Sunday', 'Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday']
const longMonths = [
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
const minuteMs = 60_000
const dayMs = 86_400_000

export interface Zone {
  readonly name: string
  /** The offset from UTC in minutes, positive to the east. */
  readonly offset: number
}
export const utc: Zone = { name: 'UTC', offset: 0 }

/** Parses a TZ value such as `EST5` or `CET-1`. Names such as `Europe/Oslo` need tzdata, which the images lack. */
export function zoneOf(text: string | undefined): Zone {
  const found = /^:?([A-Za-z]{3,}|<[^>]+>)([-+]?)(\d{1,2})(?::(\d{2}))?/.exec(text ?? '')
  if (!found) return utc
  const minutes = Number(found[3]) * 60 + Number(found[4] ?? 0)
  return { name: found[1]!.replace(/[<>]/g, ''), offset: found[2] === '-' ? minutes : -minutes }
}

const two = (value: number): string => String(value).padStart(2, '0')

function offsetText(minutes: number, colon = ''): string {
  const size = Math.abs(minutes)
  return `${minutes < 0 ? '-' : '+'}${two(Math.floor(size / 60))}${colon}${two(size % 60)}`
}

/** Year and week of ISO 8601. */
function isoWeek(date: Date): readonly [number, number] {
  const day = new Date(Date.UTC(date.getUTCFullYear(), date.getUTCMonth(), date.getUTCDate()))
  day.setUTCDate(day.getUTCDate() + 4 - (day.getUTCDay() || 7))
  return [day.getUTCFullYear(), Math.ceil(((day.getTime() - Date.UTC(day.getUTCFullYear(), 0, 1)) / dayMs + 1) / 7)]
}

/** Formats a time as strftime does. */
export function formatDate(pattern: string, time: number, zone: Zone = utc): string {
  const date = new Date(time + zone.offset * minuteMs)
  const year = date.getUTCFullYear()
  const dayOfYear = Math.floor((Date.UTC(year, date.getUTCMonth(), date.getUTCDate()) - Date.UTC(year, 0, 0)) / dayMs)
  const blank = (value: number): string => String(value).padStart(2)
  const parts: Readonly<Record<string, () => string>> = {
    Y: () => String(year),
    C: () => two(Math.floor(year / 100)),
    y: () => two(year % 100),
    G: () => String(isoWeek(date)[0]),
    g: () => two(isoWeek(date)[0] % 100),
    V: () => two(isoWeek(date)[1]),
    U: () => two(Math.floor((dayOfYear + 6 - date.getUTCDay()) / 7)),
    W: () => two(Math.floor((dayOfYear + 6 - ((date.getUTCDay() + 6) % 7)) / 7)),
    m: () => two(date.getUTCMonth() + 1),
    d: () => two(date.getUTCDate()),
    e: () => blank(date.getUTCDate()),
    H: () => two(date.getUTCHours()),
    k: () => blank(date.getUTCHours()),
    I: () => two(date.getUTCHours() % 12 || 12),
    l: () => blank(date.getUTCHours() % 12 || 12),
    M: () => two(date.getUTCMinutes()),
    S: () => two(date.getUTCSeconds()),
    p: () => (date.getUTCHours() < 12 ? 'AM' : 'PM'),
    P: () => (date.getUTCHours() < 12 ? 'am' : 'pm'),
    s: () => String(Math.floor(time / 1000)),
    N: () =>
      `${String(Math.floor(((time % 1000) + 1000) % 1000)).padStart(3, '0')}${String(Math.floor((((time % 1) + 1) % 1) * 1e6)).padStart(6, '0')}`,
    a: () => dayNames[date.getUTCDay()]!,
    A: () => longDays[date.getUTCDay()]!,
    b: () => monthNames[date.getUTCMonth()]!,
    h: () => monthNames[date.getUTCMonth()]!,
    B: () => longMonths[date.getUTCMonth()]!,
    j: () => String(dayOfYear).padStart(3, '0'),
    q: () => String(Math.floor(date.getUTCMonth() / 3) + 1),
    u: () => String(date.getUTCDay() || 7),
    w: () => String(date.getUTCDay()),
    Z: () => zone.name,
    z: () => offsetText(zone.offset),
    n: () => '\n',
    t: () => '\t',
    '%': () => '%',
  }
  const whole: Readonly<Record<string, string>> = {
    T: '%H:%M:%S',
    R: '%H:%M',
    F: '%Y-%m-%d',
    D: '%m/%d/%y',
    c: '%a %b %e %H:%M:%S %Y',
    x: '%m/%d/%y',
    X: '%H:%M:%S',
    r: '%I:%M:%S %p',
  }
  return pattern.replace(
    /%([-_0^#]?)(\d*)(:?)([A-Za-z%])/g,
    (all, flag: string, width: string, colon: string, letter: string) => {
      if (colon !== '') return letter === 'z' ? offsetText(zone.offset, ':') : all
      const text = whole[letter] ? formatDate(whole[letter], time, zone) : parts[letter]?.()
      if (text === undefined) return all
      if (letter === 'N' && width !== '') return text.slice(0, Number(width))
      const shown =
        flag === '-'
          ? text.replace(/^[0 ]+(?=.)/, '')
          : flag === '_'
            ? text.replace(/^0+(?=.)/, (zeros) => ' '.repeat(zeros.length))
            : flag === '^'
              ? text.toUpperCase()
              : text
      return width === '' ? shown : shown.padStart(Number(width), /\d/.test(shown) && flag !== '_' ? '0' : ' ')
    },
  )
}

/**
 * Parses the input of GNU `date -d` and `touch -d`: a date, a time and relative offsets, in any order. Returns NaN if
 * it is invalid.
 */
export function parseDate(text: string, now: number, zone: Zone = utc): number {
  let rest = text
    .trim()
    .replace(/\([^)]*\)/g, ' ')
    .replace(/\s+/g, ' ')
  const seconds = /^@(-?\d+(?:\.\d+)?)$/.exec(rest)
  if (seconds) return Number(seconds[1]) * 1000
  const take = (pattern: RegExp): RegExpExecArray | null => {
    const found = pattern.exec(rest)
    if (found) rest = `${rest.slice(0, found.index)} ${rest.slice(found.index + found[0].length)}`
    return found
  }
  const local = new Date(now + zone.offset * minuteMs)
  let [year, month, day] = [local.getUTCFullYear(), local.getUTCMonth(), local.getUTCDate()]
  let dayMsGiven: number | undefined
  let offset = zone.offset
  let dated = false
  const setDate = (y: number, m: number, d: number): void => {
    ;[year, month, day] = [y, m, d]
    dated = true
  }
  const monthOf = (name: string): number =>
    monthNames.findIndex((each) => each.toLowerCase() === name.slice(0, 3).toLowerCase())
  const names =
    'jan(?:uary)?|feb(?:ruary)?|mar(?:ch)?|apr(?:il)?|may|june?|july?|aug(?:ust)?|sept?(?:ember)?|oct(?:ober)?|nov(?:ember)?|dec(?:ember)?'
  let found = take(/(?<![\d:])(\d{4})-(\d{1,2})-(\d{1,2})(?=[T\s]|$)[Tt]?/)
  if (found) setDate(Number(found[1]), Number(found[2]) - 1, Number(found[3]))
  else if ((found = take(/(?<!\d)(\d{1,2})\/(\d{1,2})\/(\d{4})/)))
    setDate(Number(found[3]), Number(found[1]) - 1, Number(found[2]))
  else if ((found = take(/(?<![\d:+-])(\d{4})(\d{2})(\d{2})(?!\d)/)))
    setDate(Number(found[1]), Number(found[2]) - 1, Number(found[3]))
  else if ((found = take(new RegExp(`(?<!\\d)(\\d{1,2})[ -](${names})(?:[ -](\\d{4}))?\\b`, 'i'))))
    setDate(Number(found[3] ?? year), monthOf(found[2]!), Number(found[1]))
  else if ((found = take(new RegExp(`\\b(${names})\\.? (\\d{1,2})(?!\\d|:)`, 'i')))) {
    const named = found
    const withYear = take(/(?<![\d:+-])(\d{4})(?![\d:])/)
    setDate(Number(withYear?.[1] ?? year), monthOf(named[1]!), Number(named[2]))
  }
  found = take(/(?<!\d)(\d{1,2}):(\d{2})(?::(\d{2})(?:[.,](\d+))?)?\s*([ap]m)?/i)
  if (found) {
    const hour = found[5] ? (Number(found[1]) % 12) + (found[5].toLowerCase() === 'pm' ? 12 : 0) : Number(found[1])
    dayMsGiven =
      ((hour * 60 + Number(found[2])) * 60 + Number(found[3] ?? 0)) * 1000 + Number(`0.${found[4] ?? 0}`) * 1000
    if (hour > 24 || Number(found[2]) > 59) return NaN
    const shift = take(/^\s*([-+])(\d{2}):?(\d{2})?(?=\s|$)|(?<=\s)([-+])(\d{2}):?(\d{2})(?=\s|$)/)
    if (shift)
      offset =
        (Number(shift[2] ?? shift[5]) * 60 + Number(shift[3] ?? shift[6] ?? 0)) *
        ((shift[1] ?? shift[4]) === '-' ? -1 : 1)
  }
  if (take(/\b(?:utc|gmt|z)\b/i)) offset = 0
  if (take(/\bmidnight\b/i)) dayMsGiven = 0
  if (take(/\bnoon\b/i)) dayMsGiven = dayMs / 2
  let shiftMs = 0
  let [years, months, days] = [0, 0, 0]
  if (take(/\byesterday\b/i)) days--
  if (take(/\btomorrow\b/i)) days++
  take(/\b(?:now|today)\b/i)
  const units: Readonly<Record<string, number>> = {
    sec: 1000,
    second: 1000,
    min: minuteMs,
    minute: minuteMs,
    hour: 3_600_000,
  }
  while (
    (found = take(
      /([-+]?\s*\d+|\bnext|\blast|\ban?\b)?\s*\b(seconds?|secs?|minutes?|mins?|hours?|days?|weeks?|fortnights?|months?|years?)\b(\s+ago\b)?/i,
    ))
  ) {
    const word = (found[1] ?? '1').replace(/\s/g, '').toLowerCase()
    const amount =
      (word === 'next' || word === 'a' || word === 'an' ? 1 : word === 'last' ? -1 : Number(word)) * (found[3] ? -1 : 1)
    const unit = found[2]!.toLowerCase().replace(/s$/, '')
    if (unit === 'day') days += amount
    else if (unit === 'week') days += 7 * amount
    else if (unit === 'fortnight') days += 14 * amount
    else if (unit === 'month') months += amount
    else if (unit === 'year') years += amount
    else shiftMs += amount * units[unit]!
  }
  found = take(/\b(next\s+|last\s+|this\s+)?(sun|mon|tue|wed|thu|fri|sat)(?:day|sday|nesday|rsday|urday)?\b,?/i)
  if (found && !dated) {
    const wanted = dayNames.findIndex((name) => name.toLowerCase() === found![2]!.toLowerCase())
    const today = new Date(Date.UTC(year, month, day)).getUTCDay()
    const ahead = (wanted - today + 7) % 7
    days += /^last/i.test(found[1] ?? '') ? ahead - 7 : /^next/i.test(found[1] ?? '') && ahead === 0 ? 7 : ahead
    dayMsGiven ??= 0
  }
  if (rest.replace(/[\s,]/g, '') !== '' || month < 0 || month > 11 || day < 1 || day > 31) return NaN
  const timeOfDay = dayMsGiven ?? (dated || text.trim() === '' ? 0 : (now + zone.offset * minuteMs) % dayMs)
  return Date.UTC(year + years, month + months, day + days) + timeOfDay + shiftMs - offset * minuteMs
}

/**
 * Parses BusyBox's date formats: `@seconds`, `hh:mm[:ss]`, `[YYYY.]MM.DD-hh:mm[:ss]`, `YYYY-MM-DD [hh:mm[:ss]]` and
 * `[[[[[YY]YY]MM]DD]hh]mm[.ss]`. Returns NaN if the text is invalid.
 */
export function parseBusyboxDate(text: string, now: number, zone: Zone = utc): number {
  if (/^@-?\d+$/.test(text)) return Number(text.slice(1)) * 1000
  const today = new Date(now + zone.offset * minuteMs)
  const time = (y: number, mo: number, d: number, h = '0', mi = '0', s = '0'): number =>
    mo > 12 || mo < 1 || d < 1 || d > 31 || Number(h) > 23 || Number(mi) > 59
      ? NaN
      : Date.UTC(y, mo - 1, d, Number(h), Number(mi), Number(s)) - zone.offset * minuteMs
  let found = /^(\d{1,2}):(\d{2})(?::(\d{2}))?$/.exec(text)
  if (found)
    return time(today.getUTCFullYear(), today.getUTCMonth() + 1, today.getUTCDate(), found[1], found[2], found[3])
  found = /^(?:(\d{4})\.)?(\d{1,2})\.(\d{1,2})-(\d{1,2}):(\d{2})(?::(\d{2}))?$/.exec(text)
  if (found)
    return time(
      Number(found[1] ?? today.getUTCFullYear()),
      Number(found[2]),
      Number(found[3]),
      found[4],
      found[5],
      found[6],
    )
  found = /^(\d{4})-(\d{1,2})-(\d{1,2})(?:[ T](\d{1,2})(?::(\d{2})(?::(\d{2}))?)?)?$/.exec(text)
  if (found) return time(Number(found[1]), Number(found[2]), Number(found[3]), found[4], found[5], found[6])
  found = /^(\d{4})(\d{2})(\d{2})$/.exec(text)
  if (found) return time(Number(found[1]), Number(found[2]), Number(found[3]))
  return stampDate(text, now, zone)
}

/** Parses `[[CC]YY]MMDDhhmm[.ss]`, the format for `touch -t` and for setting the clock. */
export function stampDate(text: string, now: number, zone: Zone = utc): number {
  const found = /^(?:(\d{2})?(\d{2}))?(\d{2})(\d{2})(\d{2})(\d{2})(?:\.(\d{2}))?$/.exec(text)
  if (!found) return NaN
  const [, century, short, month, day, hour, minute, second] = found
  const year =
    short === undefined
      ? new Date(now).getUTCFullYear()
      : Number(century ?? (Number(short) < 69 ? 20 : 19)) * 100 + Number(short)
  return Number(month) > 12 || Number(day) > 31 || Number(hour) > 23 || Number(minute) > 59
    ? NaN
    : Date.UTC(year, Number(month) - 1, Number(day), Number(hour), Number(minute), Number(second ?? 0)) -
        zone.offset * minuteMs
}
