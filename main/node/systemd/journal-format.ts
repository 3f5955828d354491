import { formatLogLine } from '../../api/machinery/logs/format.ts'
import type { LogLine } from '../../kernel/journal.ts'
import { processOf, type UnitSummary } from './daemon.ts'

const months = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec']
const days = ['Sun', 'Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Sat']

/** A journal entry, by journald's field names. */
export type Entry = Readonly<Record<string, string>> & {
  readonly MESSAGE: string
  readonly __REALTIME_TIMESTAMP: string
}

export const timeOfEntry = (entry: Entry): number => Number(entry.__REALTIME_TIMESTAMP) / 1_000

const iso = (time: number): string => new Date(time).toISOString()
const shortTime = (time: number): string =>
  `${months[new Date(time).getUTCMonth()]} ${iso(time).slice(8, 19).replace('T', ' ')}`
const fraction = (time: number): string => `${iso(time).slice(19, 23)}000`

export function entryOf(host: string, unit: UnitSummary, pid: number, line: LogLine): Entry {
  const { time, level, text, raw } = line
  const identifier = raw?.identifier ?? processOf(unit)
  return {
    __REALTIME_TIMESTAMP: String(Math.floor(time * 1_000)),
    _HOSTNAME: host,
    _SYSTEMD_UNIT: `${unit.name}.service`,
    _PID: String(raw?.pid ?? (pid || 1)),
    _COMM: identifier,
    SYSLOG_IDENTIFIER: identifier,
    PRIORITY: { info: '6', warning: '4', error: '3' }[level],
    MESSAGE: raw ? text : formatLogLine(unit.log ?? 'klog', line, pid || 1),
  }
}

type Format = (entry: Entry, withHost: boolean) => string

const syslog =
  (stamp: (time: number) => string, source = 'SYSLOG_IDENTIFIER'): Format =>
  (entry, withHost) =>
    `${stamp(timeOfEntry(entry))} ${withHost ? `${entry._HOSTNAME} ` : ''}` +
    `${entry[source]}[${entry._PID}]: ${entry.MESSAGE}`

export const outputFormats: ReadonlyMap<string, Format> = new Map<string, Format>([
  ['short', syslog(shortTime)],
  ['short-precise', syslog((time) => shortTime(time) + fraction(time))],
  ['short-iso', syslog((time) => `${iso(time).slice(0, 19)}+0000`)],
  ['short-iso-precise', syslog((time) => `${iso(time).slice(0, 19)}${fraction(time)}+0000`)],
  ['short-full', syslog(longTime)],
  ['short-unix', syslog((time) => (time / 1_000).toFixed(6))],
  ['with-unit', syslog(longTime, '_SYSTEMD_UNIT')],
  ['cat', (entry) => entry.MESSAGE],
  ['json', (entry) => JSON.stringify(entry)],
  ['json-pretty', (entry) => JSON.stringify(entry, null, '\t').replace(/^(\t"\w+"):/gm, '$1 :')],
  [
    'verbose',
    (entry) =>
      [
        longTime(timeOfEntry(entry)),
        ...Object.entries(entry)
          .slice(1)
          .map((field) => `    ${field.join('=')}`),
      ].join('\n'),
  ],
])

/** `Mon 2026-11-23 04:58:01 UTC`. */
export function longTime(time: number): string {
  return `${days[new Date(time).getUTCDay()]} ${new Date(time).toISOString().slice(0, 19).replace('T', ' ')} UTC`
}

/** As systemd: `2min 5s`, `3h 12min`, `1 day 2h`. */
export function humanSpan(ms: number): string {
  const seconds = Math.floor(ms / 1_000)
  const parts = [
    [Math.floor(seconds / 86_400), ' day'],
    [Math.floor(seconds / 3_600) % 24, 'h'],
    [Math.floor(seconds / 60) % 60, 'min'],
    [seconds % 60, 's'],
  ] as const
  const shown = parts
    .filter(([value]) => value > 0)
    .slice(0, 2)
    .map(([value, unit]) => `${value}${unit === ' day' && value > 1 ? ' days' : unit}`)
  return shown.length > 0 ? shown.join(' ') : `${Math.floor(ms)}ms`
}
