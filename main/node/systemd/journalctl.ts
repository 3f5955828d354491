import { perlPattern } from '../../api/machinery/linear-regexp.ts'
import { MatchLimit } from '../../api/machinery/regexp/bounded-regexp.ts'
import { sha256 } from '../../api/machinery/sha256.ts'
import type { LogLine } from '../../kernel/journal.ts'
import type { Machine } from '../../kernel/machine.ts'
import { entryOf, longTime, outputFormats, timeOfEntry, type Entry } from './journal-format.ts'
import { CommandError, namesUnit, readArguments, systemdVersion, type Arguments } from './options.ts'
import type { CommandResult } from './systemctl.ts'
import type { Systemd } from './systemd.ts'
import { noteText, NotSimulatedError } from '../../kernel/not-simulated.ts'

const help = `journalctl [OPTIONS...] [FIELD=VALUE...]

Show the logs of this node's services. Each keeps its newest lines; the kernel logs nothing.

Filters:
  -u --unit=UNIT          Of this unit, or of those that match a pattern with *
  -t --identifier=NAME    Of this program
  -S --since=TIME         Not before: 10:30, 2026-01-02 10:30, today, -5m, "1 hour ago"
  -U --until=TIME         Not after
  -b --boot[=OFFSET]      Of this boot; -1 is the one before
  -p --priority=RANGE     At least this severe: err, warning, info, or FROM..TO
  -g --grep=PATTERN       Whose message matches; case is ignored if the pattern has no capital
  -k --dmesg              Of the kernel
     --system             Of system services (all are)
  -m --merge              From all journals (there is one)

Output:
  -f --follow             Keep printing new lines
  -n --lines[=N]          Only the last N lines (10 if N is left out)
  -e --pager-end          Only the last 1000 lines
     --no-tail            All lines, also with -f
  -r --reverse            Newest first
  -o --output=FORMAT      ${[...outputFormats.keys()].join(', ')}
     --no-hostname        Leave out the host name
  -q --quiet              Leave out "-- No entries --"
  -x --catalog            Add explanations (these messages have none)
  -a --all                Do not shorten lines (the default)
  -l --full               The same
     --utc                Times in UTC (the default)
     --no-pager           Use no pager (the default)

Commands:
     --list-boots         List the boots
     --disk-usage         Show the size of the logs
     --vacuum-size=SIZE   Not simulated
     --vacuum-time=TIME   Not simulated
  -N --fields             List the field names
  -F --field=FIELD        List the values of a field
  -h --help               Show this help
     --version            Show the version
`
export const priorities = ['emerg', 'alert', 'crit', 'err', 'warning', 'notice', 'info', 'debug']

export interface JournalResult extends CommandResult {
  /** With -f: passes on each new line until the returned function is called. */
  readonly follow?: (print: (text: string) => void) => () => void
}

export function journalctl(machine: Machine, systemd: Systemd, argv: readonly string[]): JournalResult {
  try {
    return { stderr: '', exitCode: 0, ...query(machine, systemd, readArguments('journalctl', help, argv)) }
  } catch (error) {
    if (!(error instanceof CommandError)) throw error
    return { stdout: '', stderr: `${error.message}\n`, exitCode: error.exitCode }
  }
}

function query(machine: Machine, systemd: Systemd, given: Arguments): Pick<JournalResult, 'stdout' | 'follow'> {
  const { options } = given
  const last = (name: string): string | undefined => options.get(name)?.at(-1)
  const lines = (texts: Iterable<string>): { stdout: string } => ({
    stdout: [...texts].map((text) => `${text}\n`).join(''),
  })
  if (options.has('help') || options.has('version')) return { stdout: options.has('help') ? help : systemdVersion }
  if (options.has('vacuum-size') || options.has('vacuum-time'))
    throw new NotSimulatedError('vacuuming the journal', 'it keeps only its newest lines', {
      manual: 'differences.md#node-tools',
    })
  if (options.has('list-boots')) return lines(bootList(machine, systemd))
  const format = outputFormats.get(last('output') ?? 'short')
  if (
    !format &&
    /^(?:short-(?:precise|iso|iso-precise|full|monotonic|delta|unix)|verbose|export|json-\w+|with-unit)$/.test(
      last('output')!,
    )
  )
    throw new NotSimulatedError(`journalctl --output=${last('output')}`, 'the command fails', {
      manual: 'differences.md#node-tools',
    })
  if (!format) throw new CommandError(`Unknown output format '${last('output')}'.`)
  const print = (entry: Entry): string => format(entry, !options.has('no-hostname'))
  const pattern = patternOf(last('grep'))
  const tests = filters(given, systemd, machine.kernel.now())
  const isWanted = (entry: Entry): boolean =>
    tests.every((test) => test(entry)) && (pattern?.test(entry.MESSAGE) ?? true)
  for (const unit of options.get('unit') ?? []) systemd.load(unit)
  const units = systemd.names().filter((name) => options.get('unit')?.some((unit) => namesUnit(unit, name)) ?? true)
  const entriesOf = (unit: string, lines: readonly LogLine[]): Entry[] => {
    const { declaration, pidAt } = systemd.status(unit)
    return lines.map((line) => entryOf(machine.name, declaration, pidAt(line.time), line))
  }
  const entries = units
    .flatMap((unit) => entriesOf(unit, systemd.status(unit).journal.lines()))
    .filter(isWanted)
    .sort((a, b) => timeOfEntry(a) - timeOfEntry(b))
  if (options.has('fields')) return lines(Object.keys(entries[0] ?? {}).slice(1))
  if (options.has('field')) return lines(new Set(entries.flatMap((each) => each[last('field')!] ?? [])))
  if (options.has('disk-usage')) {
    const kibibytes = entries.reduce((sum, { MESSAGE }) => sum + MESSAGE.length, 0) / 1_024
    return lines([`Archived and active journals take up ${kibibytes.toFixed(1)}K in the file system.`])
  }
  const count = last('lines') ?? (options.has('pager-end') ? '1000' : options.has('follow') ? '10' : 'all')
  if (!/^(\+?\d*|all)$/.test(count)) throw new CommandError(`Failed to parse lines '${count}'`)
  const from = count === 'all' || options.has('no-tail') ? 0 : Math.max(0, entries.length - Number(count || 10))
  const shown = entries.slice(from).map(print)
  if (options.has('reverse')) shown.reverse()
  if (!options.has('follow')) return lines(shown.length > 0 || options.has('quiet') ? shown : ['-- No entries --'])
  const follow = (write: (text: string) => void): (() => void) => {
    const stops = units.map((unit) =>
      systemd.status(unit).journal.onLine((line) => {
        const added = entriesOf(unit, [line])[0]!
        try {
          if (isWanted(added)) write(`${print(added)}\n`)
        } catch (error) {
          // This runs in the unit that logs, which must not get the error.
          if (!(error instanceof MatchLimit)) throw error
          write(`${noteText(error)}\n`)
        }
      }),
    )
    return () => stops.forEach((stop) => stop())
  }
  return { ...lines(shown), follow }
}

function patternOf(text: string | undefined): RegExp | undefined {
  try {
    return text === undefined ? undefined : perlPattern(text, text === text.toLowerCase() ? 'i' : '')
  } catch {
    throw new CommandError('Failed to compile pattern')
  }
}

function filters({ options, operands }: Arguments, { boots }: Systemd, now: number): ((entry: Entry) => boolean)[] {
  const time = (name: string, otherwise: number): number => {
    const text = options.get(name)?.at(-1)
    const value = text === undefined ? otherwise : timeOf(text, now)
    if (Number.isNaN(value)) throw new CommandError(`Failed to parse timestamp: ${text}`)
    return value
  }
  const [since, until] = [time('since', -Infinity), time('until', Infinity)]
  if (since > until) throw new CommandError('--since= must be before --until=.')
  const boot = options.get('boot')?.at(-1) ?? 'all'
  let [bootStart, bootEnd] = [-Infinity, Infinity]
  if (boot !== 'all') {
    const index = Number(boot) > 0 ? Number(boot) - 1 : boots.length - 1 + Number(boot)
    if (boots[index] === undefined)
      throw new CommandError(`Data from the specified boot (${boot}) is not available: No such boot ID in journal`)
    // Rounded as the entries' times are, so that a boot's first entries belong to it alone.
    bootStart = Math.floor(boots[index] * 1_000) / 1_000
    bootEnd = Math.floor((boots[index + 1] ?? Infinity) * 1_000) / 1_000
  }
  const levels = (options.get('priority')?.at(-1) ?? 'debug').split('..').map((level) => {
    if (!/^[0-7]$/.test(level) && !priorities.includes(level)) throw new CommandError(`Unknown log level ${level}`)
    return /\d/.test(level) ? Number(level) : priorities.indexOf(level)
  })
  const [least, most] = [levels.length > 1 ? Math.min(...levels) : 0, Math.max(...levels)]
  const matches = [
    ...operands.map((word) => (word.startsWith('/') ? `_COMM=${word.split('/').at(-1)}` : word)),
    ...[...(options.get('identifier') ?? []), ...(options.has('dmesg') ? ['kernel'] : [])].map(
      (name) => `SYSLOG_IDENTIFIER=${name}`,
    ),
  ]
  const odd = matches.find((match) => !/^[A-Z_][A-Z\d_]*=/.test(match))
  if (odd !== undefined) throw new CommandError(`Failed to add match '${odd}': Invalid argument`)
  // Matches on different fields are ANDed, and those on the same field are ORed.
  const fields = matches.map((match) => match.split('=')[0]!)
  return [
    (entry) => timeOfEntry(entry) >= since && timeOfEntry(entry) <= until,
    (entry) => timeOfEntry(entry) >= bootStart && timeOfEntry(entry) < bootEnd,
    (entry) => Number(entry.PRIORITY) >= least && Number(entry.PRIORITY) <= most,
    (entry) => fields.every((field) => matches.includes(`${field}=${entry[field]}`)),
  ]
}

function bootList(machine: Machine, { boots }: Systemd): string[] {
  const rows = boots.map((start, at) => {
    const id = sha256(new TextEncoder().encode(`${machine.name} ${start}`)).slice(0, 32)
    const end = boots[at + 1] ?? machine.kernel.now()
    return `${String(at + 1 - boots.length).padStart(3)} ${id} ${longTime(start)} ${longTime(end)}`
  })
  return [`IDX ${'BOOT ID'.padEnd(32)} ${'FIRST ENTRY'.padEnd(27)} LAST ENTRY`, ...rows]
}

/** Reads `2026-11-23 04:58:01`, `04:58`, `today`, `-1h`, `5 min ago` or `@1700000000`; NaN for anything else. */
function timeOf(text: string, now: number): number {
  const midnight = now - (now % 86_400_000)
  if (text === 'now') return now
  if (text === 'today') return midnight
  if (text === 'yesterday') return midnight - 86_400_000
  if (/^@\d+(\.\d+)?$/.test(text)) return Number(text.slice(1)) * 1_000
  const relative = /^(?:([-+])(.+)|(.+) ago)$/.exec(text)
  if (relative) {
    if (!/^\d[\d. ]*(?:[a-z]+(?: ?\d[\d. ]*[a-z]+)*)?$/.test(relative[2] ?? relative[3]!)) return NaN
    let span = 0
    const parts = (relative[2] ?? relative[3]!).matchAll(
      /(\d+(?:\.\d+)?)\s*(seconds?|secs?|s|minutes?|mins?|m|hours?|hr|h|days?|d|weeks?|w)?\s*/g,
    )
    for (const [, amount, unit = 's'] of parts)
      span += Number(amount) * { s: 1, m: 60, h: 3_600, d: 86_400, w: 604_800 }[unit[0]!]! * 1_000
    return relative[1] === '+' ? now + span : now - span
  }
  const clock = /^(\d{1,2}):(\d\d)(?::(\d\d))?$/.exec(text)
  if (clock) return midnight + (Number(clock[1]) * 3_600 + Number(clock[2]) * 60 + Number(clock[3] ?? 0)) * 1_000
  return /^\d{4}-\d\d-\d\d/.test(text)
    ? Date.parse(`${text.length === 10 ? `${text}T00:00:00` : text.replace(/ UTC$|Z$/, '').replace(' ', 'T')}Z`)
    : NaN
}
