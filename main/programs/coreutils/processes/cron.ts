import { joinPath } from '../../../node/runtime/files/path.ts'
import { parseSignal } from '../../../node/runtime/processes/signals.ts'
import { readOptions } from '../../lib/options.ts'
import { ExecError, type ProcessContext, type Program } from '../../../node/runtime/processes/program.ts'
import { fail, isBusybox, usageError } from '../../lib/distribution.ts'
import { printError, openInput, readText } from '../../lib/text-input.ts'
import { crondOptions, crontabOptions, startStopDaemonOptions } from './options.ts'

/** Scheduled and background jobs: crond, crontab and start-stop-daemon. */

const tablesOf = (context: ProcessContext): string =>
  context.files.exists('/etc/crontabs') ? '/etc/crontabs' : '/var/spool/cron/crontabs'

const nicknames: Readonly<Record<string, string>> = {
  '@hourly': '0 * * * *',
  '@daily': '0 0 * * *',
  '@midnight': '0 0 * * *',
  '@weekly': '0 0 * * 0',
  '@monthly': '0 0 1 * *',
  '@yearly': '0 0 1 1 *',
  '@annually': '0 0 1 1 *',
}
const names = ['jan', 'feb', 'mar', 'apr', 'may', 'jun', 'jul', 'aug', 'sep', 'oct', 'nov', 'dec']
const dayNames = ['sun', 'mon', 'tue', 'wed', 'thu', 'fri', 'sat']

function includes(field: string, value: number, least: number, most: number, words: readonly string[] = []): boolean {
  const number = (text: string): number =>
    words.includes(text.toLowerCase()) ? words.indexOf(text.toLowerCase()) + (words === names ? 1 : 0) : Number(text)
  return field.split(',').some((part) => {
    const [range = '*', step = '1'] = part.split('/')
    const [from, to] =
      range === '*'
        ? [least, most]
        : range.includes('-')
          ? (range.split('-').map(number) as [number, number])
          : [number(range), part.includes('/') ? most : number(range)]
    return (
      (value >= from && value <= to && (value - from) % Number(step) === 0) || (most === 7 && value === 0 && to === 7)
    )
  })
}

/** Returns the command of a crontab line if it is due in this minute. */
function dueCommand(line: string, time: Date): string | undefined {
  const text = line.trim().replace(/^@\w+/, (name) => nicknames[name] ?? name)
  const found = /^(\S+)\s+(\S+)\s+(\S+)\s+(\S+)\s+(\S+)\s+(.*)$/.exec(text)
  if (!found || text.startsWith('#')) return undefined
  const [, minute = '', hour = '', day = '', month = '', weekday = '', command = ''] = found
  if (
    !includes(minute, time.getUTCMinutes(), 0, 59) ||
    !includes(hour, time.getUTCHours(), 0, 23) ||
    !includes(month, time.getUTCMonth() + 1, 1, 12, names)
  )
    return undefined
  const [byDay, byWeekday] = [
    includes(day, time.getUTCDate(), 1, 31),
    includes(weekday, time.getUTCDay(), 0, 7, dayNames),
  ]
  // If both day of month and day of week are restricted, cron runs the job when either matches.
  return (day !== '*' && weekday !== '*' ? byDay || byWeekday : byDay && byWeekday) ? command : undefined
}

export const crond: Program = async (context) => {
  const options = await readOptions(context, crondOptions)
  const { flags, values } = options
  const run: Program = async (server) => {
    const loud = values.has('d') || values.has('L') || flags.has('f')
    const level = Number(values.get('d') ?? values.get('l') ?? 8)
    const log = async (text: string): Promise<void> => {
      if (values.has('L')) server.files.write(server.path(values.get('L')!), `${text}\n`, { append: true })
      else if (loud) await server.stderr.write(`${text}\n`)
    }
    await log(`crond: crond (busybox 1.37.0) started, log level ${level}`)
    for (;;) {
      const now = server.clock.now()
      await server.sleep(60_000 - (now % 60_000))
      const time = new Date(server.clock.now())
      const directory = values.has('c') ? server.path(values.get('c')!) : tablesOf(server)
      const users = server.files.find(directory)?.kind === 'directory' ? server.files.list(directory) : []
      for (const user of users) {
        for (const line of server.files.readText(joinPath(directory, user)).split('\n')) {
          const command = dueCommand(line, time)
          if (command === undefined) continue
          const child = server.spawn(['/bin/sh', '-c', command])
          if (level <= 8) await log(`crond: USER ${user} pid ${String(child.pid).padStart(3)} cmd ${command}`)
        }
      }
    }
  }
  if (flags.has('f')) return run(context)
  context.fork(run, { newGroup: true })
  return 0
}

export const crontab: Program = async (context) => {
  const options = await readOptions(context, crontabOptions)
  const { flags, values, operands } = options
  const user = values.get('u') ?? 'root'
  const directory = values.get('c') ?? tablesOf(context)
  const path = joinPath(directory, user)
  if (flags.has('l')) {
    if (!context.files.exists(path))
      return fail(context, `no crontab for ${user}`, `can't open '${user}': No such file or directory`)
    await context.stdout.write(context.files.read(path).slice())
    return 0
  }
  if (flags.has('r') || flags.has('d')) {
    if (context.files.exists(path)) context.files.remove(path)
    return 0
  }
  context.files.makeDirectory(directory, { parents: true })
  if (flags.has('e')) {
    if (!context.files.exists(path)) context.files.write(path, '', { mode: 0o600 })
    return context.spawn([context.env.get('VISUAL') ?? context.env.get('EDITOR') ?? 'vi', path]).wait()
  }
  if (operands.length === 0 && context.descriptors[0]?.terminal) return usageError(context, '')
  context.files.write(path, await readText(openInput(context, operands[0] ?? '-')), { mode: 0o600 })
  return 0
}

export const startStopDaemon: Program = async (context) => {
  const options = await readOptions(context, startStopDaemonOptions, { stop: true })
  const { flags, values, operands } = options
  if (flags.has('S') === flags.has('K')) return usageError(context, 'need one of --start or --stop')
  const pidFile = values.get('p')
  const recorded =
    pidFile !== undefined && context.files.exists(context.path(pidFile))
      ? Number(context.files.readText(context.path(pidFile)).trim())
      : undefined
  const matches = context.processes().filter((entry) => {
    if (entry.pid === context.pid) return false
    if (pidFile !== undefined && entry.pid !== recorded) return false
    if (values.has('n') && (entry.command[0] ?? '').split('/').at(-1) !== values.get('n')) return false
    return !values.has('x') || context.which(entry.command[0] ?? '') === context.which(values.get('x')!)
  })
  const found = (pidFile !== undefined || values.has('n') || values.has('x')) && matches.length > 0
  if (flags.has('K')) {
    const signal = parseSignal(values.get('s') ?? 'TERM')
    if (!signal) return fail(context, `invalid signal '${values.get('s')}'`)
    if (!found) {
      if (!flags.has('q'))
        await context.stdout.write(`no ${values.get('x') ?? values.get('n') ?? 'process'} found; none killed\n`)
      return flags.has('o') ? 0 : 1
    }
    if (!flags.has('t')) for (const entry of matches) context.find(entry.pid)?.kill(signal)
    if (!flags.has('q'))
      await context.stdout.write(
        `stopped process${matches.length > 1 ? 'es' : ''} ${values.get('x') ?? values.get('n') ?? ''} (pid ${matches.map((entry) => entry.pid).join(' ')})\n`,
      )
    return 0
  }
  const program = values.get('a') ?? values.get('x')
  if (program === undefined) return usageError(context, 'need at least one of --exec or --startas')
  if (found) {
    if (!flags.has('q'))
      await context.stdout.write(`${program} is already running\n${matches.map((entry) => entry.pid).join(' ')}\n`)
    return flags.has('o') ? 0 : 1
  }
  if (flags.has('t')) return 0
  if (values.has('d')) context.cwd = context.path(values.get('d')!)
  try {
    const child = context.spawn([program, ...operands], { newGroup: flags.has('b') })
    if (flags.has('m') && pidFile !== undefined) context.files.write(context.path(pidFile), `${child.pid}\n`)
    return flags.has('b') ? 0 : await child.wait()
  } catch (error) {
    if (!(error instanceof ExecError)) throw error
    await printError(
      context,
      isBusybox(context)
        ? `can't execute '${program}': No such file or directory`
        : `unable to start ${program} (No such file or directory)`,
    )
    return 1
  }
}
