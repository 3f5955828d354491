import { parseSignal } from '../../../node/runtime/processes/signals.ts'
import { TopKeys } from './top-keys.ts'
import type { ProcessContext, ProcessEntry, Program } from '../../../node/runtime/processes/program.ts'
import { formatDate } from '../../lib/date-text.ts'
import { fail, hint, isBusybox, usageError, showHelp } from '../../lib/distribution.ts'
import { printError, nameOf } from '../../lib/text-input.ts'
import { MeteredRegExp } from '../../lib/regexp/metered-regexp.ts'

interface PsColumn {
  readonly title: string
  readonly width: number
  readonly right: boolean
  readonly of: (entry: ProcessEntry, context: ProcessContext) => string
}

const nameOfEntry = (entry: ProcessEntry): string => (entry.command[0] ?? '').split('/').at(-1)!.replace(/^-/, '')
const kib = (bytes: number): string => String(Math.round(bytes / 1024))

/** The columns of `ps -o`, with the header, width and alignment that procps uses. */
const psColumns: Readonly<Record<string, PsColumn>> = {
  pid: { title: 'PID', width: 7, right: true, of: (entry) => String(entry.pid) },
  ppid: { title: 'PPID', width: 7, right: true, of: (entry) => String(entry.parentPid) },
  pgid: { title: 'PGID', width: 7, right: true, of: (entry) => String(entry.pid) },
  user: { title: 'USER', width: 8, right: false, of: (entry) => entry.user },
  comm: { title: 'COMMAND', width: 15, right: false, of: nameOfEntry },
  args: { title: 'COMMAND', width: 27, right: false, of: commandText },
  cmd: { title: 'CMD', width: 27, right: false, of: commandText },
  time: { title: 'TIME', width: 8, right: true, of: (entry) => longTime(entry) },
  etime: {
    title: 'ELAPSED',
    width: 11,
    right: true,
    of: (entry, context) => longTime({ cpuMs: context.clock.now() - entry.startedAt }).replace(/^00:/, ''),
  },
  rss: { title: 'RSS', width: 5, right: true, of: (entry) => kib(entry.memoryBytes) },
  vsz: { title: 'VSZ', width: 6, right: true, of: (entry) => kib(entry.memoryBytes * 2.5) },
  stat: { title: 'STAT', width: 4, right: false, of: (entry) => (entry.stopped ? 'T' : 'S') },
  pcpu: { title: '%CPU', width: 4, right: true, of: (entry, context) => cpuShare(context, entry) },
  pmem: {
    title: '%MEM',
    width: 4,
    right: true,
    of: (entry, context) => ((entry.memoryBytes / context.limits.machineMemoryBytes) * 100).toFixed(1),
  },
  tty: { title: 'TT', width: 8, right: false, of: () => '?' },
  ni: { title: 'NI', width: 3, right: true, of: () => '0' },
  lstart: {
    title: 'STARTED',
    width: 24,
    right: true,
    of: (entry) => formatDate('%a %b %e %H:%M:%S %Y', entry.startedAt),
  },
}
const otherNames: Readonly<Record<string, string>> = {
  command: 'args',
  '%cpu': 'pcpu',
  '%mem': 'pmem',
  s: 'stat',
  state: 'stat',
  tt: 'tty',
  euser: 'user',
  ruser: 'user',
  uid: 'user',
  ucmd: 'comm',
  cputime: 'time',
  rssize: 'rss',
  vsize: 'vsz',
  nice: 'ni',
}
const busyboxWidths: Readonly<Record<string, number>> = {
  pid: 5,
  ppid: 5,
  pgid: 5,
  user: 8,
  comm: 16,
  args: 27,
  time: 5,
  etime: 7,
  rss: 4,
  vsz: 4,
  stat: 4,
  tty: 6,
  ni: 5,
}

/** ps from BusyBox (PID USER TIME COMMAND) or procps (aux, -ef, -o). */
export const ps: Program = async (context) => {
  const busybox = isBusybox(context)
  const words = context.argv.slice(1)
  const fields: string[] = []
  let letters = ''
  let [sort, titled] = ['', true]
  const chosen: ((entry: ProcessEntry) => boolean)[] = []
  for (let at = 0; at < words.length; at++) {
    const word = words[at]!
    if (word.startsWith('--')) {
      const [name, value = ''] = word.slice(2).split('=')
      if (busybox) return rejectOption(context, `unrecognized option '${word}'`)
      if (name === 'sort') sort = value || (words[++at] ?? '')
      else if (/^no-?head/.test(name!)) titled = false
      else if (name === 'help') return showHelp(context)
      continue
    }
    const text = word.replace(/^-/, '')
    for (let index = 0; index < text.length; index++) {
      const letter = text[index]!
      if (busybox && word.startsWith('-') && !'aAdefloTx'.includes(letter))
        return rejectOption(
          context,
          context.files.exists('/etc/alpine-release')
            ? `unrecognized option: ${letter}`
            : `invalid option -- '${letter}'`,
        )
      const takes =
        letter === 'o' ||
        letter === 'O' ||
        (word.startsWith('-') && 'pCugUGt'.includes(letter)) ||
        (/^\d/.test(text) && index === 0)
      if (!takes) {
        letters += letter
        continue
      }
      const value = /^\d/.test(text) ? text : index + 1 < text.length ? text.slice(index + 1) : (words[++at] ?? '')
      const list = value.split(/[,\s]+/)
      if (letter === 'o' || letter === 'O') fields.push(...(value.includes('=') ? [value] : list))
      else if (letter === 'p' || /^\d/.test(text)) chosen.push((entry) => list.includes(String(entry.pid)))
      else if (letter === 'C') chosen.push((entry) => list.includes(nameOfEntry(entry)))
      else if (letter === 'u' || letter === 'U') chosen.push((entry) => list.includes(entry.user))
      break
    }
  }
  if (letters.includes('z') && !busybox) {
    await context.stderr.write(
      "error: unsupported SysV option\n\nUsage:\n ps [options]\n\n Try 'ps --help <simple|list|output|threads|misc|all>'\n  or 'ps --help <s|l|o|t|m|a>'\n for additional help text.\n\nFor more details see ps(1).\n",
    )
    return 1
  }
  const all = context.processes()
  const terminalOnly = !busybox && chosen.length === 0 && !/[eaxA]/.test(letters)
  const entries =
    chosen.length > 0
      ? all.filter((entry) => chosen.some((choose) => choose(entry)))
      : terminalOnly
        ? all.filter((entry) => entry.pid !== 1)
        : [...all]
  const sortKey = sort.replace(/^[-+]/, '')
  if (sortKey !== '') {
    const column = psColumns[otherNames[sortKey] ?? sortKey]
    if (column)
      entries.sort(
        (a, b) =>
          (column.right
            ? parseFloat(column.of(a, context)) - parseFloat(column.of(b, context))
            : column.of(a, context) < column.of(b, context)
              ? -1
              : 1) * (sort.startsWith('-') ? -1 : 1),
      )
  }
  const code = entries.length === 0 ? 1 : 0
  const write = async (title: string, rows: readonly string[]): Promise<number> => {
    await context.stdout.write([...(titled && title !== '' ? [title] : []), ...rows].map((row) => `${row}\n`).join(''))
    return code
  }
  if (fields.length > 0) {
    const columns: (PsColumn & { readonly shown: string })[] = []
    for (const field of fields) {
      const [name = '', title] = field.split('=')
      const known = otherNames[name] ?? name
      const column = busybox && name === 'cmd' ? undefined : psColumns[known]
      if (!column)
        return fail(
          context,
          `error: unknown user-defined format specifier "${name}"`,
          `bad -o argument '${name}', supported arguments: user,group,comm,args,pid,ppid,pgid,etime,nice,rgroup,ruser,time,tty,vsz,sid,stat,rss`,
          1,
          1,
        )
      columns.push({
        ...column,
        width: Math.max(
          busybox ? (busyboxWidths[known] ?? column.width) : column.width,
          (title ?? column.title).length,
        ),
        shown: title ?? column.title,
      })
    }
    const line = (cells: readonly string[], head: boolean): string =>
      cells
        .map((cell, index) =>
          columns[index]!.right && !(busybox && head)
            ? cell.padStart(columns[index]!.width)
            : index === cells.length - 1
              ? cell
              : cell.padEnd(columns[index]!.width),
        )
        .join(' ')
    const title = columns.every((column) => column.shown === '')
      ? ''
      : line(
          columns.map((column) => column.shown),
          true,
        )
    return write(
      title,
      entries.map((entry) =>
        line(
          columns.map((column) => column.of(entry, context)),
          false,
        ),
      ),
    )
  }
  if (busybox)
    return write(
      'PID   USER     TIME  COMMAND',
      entries.map(
        (entry) =>
          `${String(entry.pid).padStart(5)} ${entry.user.slice(0, 8).padEnd(8)} ${cpuTime(entry)} ${commandText(entry)}`,
      ),
    )
  if (letters.includes('u')) {
    const memory = context.limits.machineMemoryBytes
    return write(
      'USER         PID %CPU %MEM    VSZ   RSS TTY      STAT START   TIME COMMAND',
      entries.map(
        (entry) =>
          `${entry.user.padEnd(8)} ${String(entry.pid).padStart(7)} ${cpuShare(context, entry).padStart(4)} ${((entry.memoryBytes / memory) * 100).toFixed(1).padStart(4)} ${kib(entry.memoryBytes * 2.5).padStart(6)} ${kib(entry.memoryBytes).padStart(5)} ${'?'.padEnd(8)} ${(entry.stopped ? 'T' : 'S').padEnd(4)} ${startTime(entry)} ${cpuTime(entry).trim().padStart(6)} ${commandText(entry)}`,
      ),
    )
  }
  if (letters.includes('f'))
    return write(
      'UID          PID    PPID  C STIME TTY          TIME CMD',
      entries.map(
        (entry) =>
          `${entry.user.padEnd(8)} ${String(entry.pid).padStart(7)} ${String(entry.parentPid).padStart(7)}  0 ${startTime(entry)} ?        ${longTime(entry)} ${commandText(entry)}`,
      ),
    )
  if (letters.includes('x') && words.some((word) => !word.startsWith('-')))
    return write(
      '    PID TTY      STAT   TIME COMMAND',
      entries.map(
        (entry) =>
          `${String(entry.pid).padStart(7)} ?        S    ${cpuTime(entry).trim().padStart(6)} ${commandText(entry)}`,
      ),
    )
  return write(
    '    PID TTY          TIME CMD',
    entries.map((entry) => `${String(entry.pid).padStart(7)} ?        ${longTime(entry)} ${nameOfEntry(entry)}`),
  )
}

async function rejectOption(context: ProcessContext, text: string): Promise<number> {
  await printError(context, text)
  await context.stderr.write(hint(context))
  return 1
}

export function commandText(entry: ProcessEntry): string {
  return entry.command.join(' ')
}

function cpuShare(context: ProcessContext, entry: ProcessEntry): string {
  return ((entry.cpuMs / Math.max(1, context.clock.now() - entry.startedAt)) * 100).toFixed(1)
}

function cpuTime(entry: ProcessEntry): string {
  const seconds = Math.floor(entry.cpuMs / 1000)
  return `${String(Math.floor(seconds / 60)).padStart(2)}:${String(seconds % 60).padStart(2, '0')}`
}

function longTime(entry: { readonly cpuMs: number }): string {
  const seconds = Math.floor(entry.cpuMs / 1000)
  return [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60, seconds % 60]
    .map((part) => String(part).padStart(2, '0'))
    .join(':')
}

function startTime(entry: ProcessEntry): string {
  return new Date(entry.startedAt).toISOString().slice(11, 16)
}

/** top: prints one screen in batch mode, or refreshes every few seconds until interrupted. */
export const top: Program = async (context) => {
  const words = context.argv.slice(1)
  const batch = words.some((word) => /^-\w*b/.test(word))
  const countAt = words.findIndex((word) => /^-\w*n$/.test(word))
  const inline = words.map((word) => /^-\w*n(\d+)$/.exec(word)?.[1]).find((value) => value !== undefined)
  const count = inline !== undefined ? Number(inline) : countAt >= 0 ? Number(words[countAt + 1]) : Infinity
  const { terminal } = context
  const keys = batch || !terminal ? undefined : new TopKeys(context, terminal)
  for (let page = 0; page < count; page++) {
    if (page > 0) await (keys?.pause(5000) ?? context.sleep(5000))
    if (keys?.quit) {
      await context.stdout.write('\n')
      break
    }
    const entries = [...context.processes()].sort((a, b) => b.cpuMs - a.cpuMs)
    const total = Math.round(context.limits.machineMemoryBytes / 1024)
    const used = Math.round(total * 0.38)
    const rows = entries.map(
      (entry) =>
        `${String(entry.pid).padStart(5)} ${String(entry.parentPid).padStart(5)} ${entry.user.slice(0, 8).padEnd(8)} S    ${String(Math.round(entry.memoryBytes / 400)).padStart(6)}   0%   0   0% ${commandText(entry)}`,
    )
    const text = !isBusybox(context)
      ? procpsPage(context, entries)
      : `Mem: ${used}K used, ${total - used}K free, 1204K shrd, 21480K buff, ${Math.round(total * 0.17)}K cached\nCPU:   2% usr   1% sys   0% nic  97% idle   0% io   0% irq   0% sirq\nLoad average: 0.08 0.06 0.01 1/214 ${context.pid}\n  PID  PPID USER     STAT   VSZ %VSZ CPU %CPU COMMAND\n${rows.join('\n')}\n`
    await context.stdout.write(batch || !terminal ? text : `\x1b[H\x1b[J${text}`)
  }
  if (keys && terminal) terminal.raw = false
  return 0
}

/** Renders one screen of procps top. */
function procpsPage(context: ProcessContext, entries: readonly ProcessEntry[]): string {
  const now = context.clock.now()
  const mib = (bytes: number): string => (bytes / 1_048_576).toFixed(1).padStart(8)
  const total = context.limits.machineMemoryBytes
  const minutes = Math.floor((now - context.containerStartedAt) / 60_000)
  const up = minutes >= 60 ? `${Math.floor(minutes / 60)}:${String(minutes % 60).padStart(2, '0')}` : `${minutes} min`
  const rows = entries.map(
    (entry) =>
      `${String(entry.pid).padStart(7)} ${entry.user.slice(0, 8).padEnd(8)}  20   0 ${kib(entry.memoryBytes * 2.5).padStart(7)} ${kib(entry.memoryBytes).padStart(6)} ${kib(entry.memoryBytes * 0.8).padStart(6)} S ${cpuShare(context, entry).padStart(5)} ${((entry.memoryBytes / total) * 100).toFixed(1).padStart(5)} ${`${Math.floor(entry.cpuMs / 60_000)}:${((entry.cpuMs / 1000) % 60).toFixed(2).padStart(5, '0')}`.padStart(9)} ${nameOfEntry(entry)}`,
  )
  return `top - ${formatDate('%H:%M:%S', now)} up ${up},  0 users,  load average: 0.08, 0.06, 0.01
Tasks: ${String(entries.length).padStart(3)} total,   1 running, ${String(Math.max(0, entries.length - 1)).padStart(3)} sleeping,   0 stopped,   0 zombie
%Cpu(s):  2.0 us,  1.0 sy,  0.0 ni, 97.0 id,  0.0 wa,  0.0 hi,  0.0 si,  0.0 st
MiB Mem : ${mib(total)} total, ${mib(total * 0.43)} free, ${mib(total * 0.38)} used, ${mib(total * 0.19)} buff/cache
MiB Swap: ${mib(0)} total, ${mib(0)} free, ${mib(0)} used. ${mib(total * 0.61)} avail Mem

    PID USER      PR  NI    VIRT    RES    SHR S  %CPU  %MEM     TIME+ COMMAND
${rows.join('\n')}
`
}

/** pgrep, pkill, pidof and killall: find or signal processes by name. */
export const processesByName: Program = async (context) => {
  const name = nameOf(context)
  const words = context.argv.slice(1)
  const full = words.includes('-f') || words.includes('-lf') || words.includes('-fl')
  const exact = words.includes('-x') || name === 'pidof' || name === 'killall'
  const signalWord = words.find((word) => /^-(?:\d+|[A-Z]+\d?)$/.test(word) && word !== '-f' && word !== '-x')
  const patterns = words.filter((word) => !word.startsWith('-'))
  if (patterns.length === 0) {
    if (name === 'killall') return fail(context, 'no process name specified', 'you need to specify whom to kill')
    return name === 'pidof' ? 1 : usageError(context, 'no matching criteria specified', 2)
  }
  const found = context.processes().filter((entry) => {
    if (entry.pid === context.pid) return false
    const short = (entry.command[0] ?? '').split('/').at(-1)!.replace(/:$/, '').split(':')[0]!
    return patterns.some((pattern) =>
      exact ? short === pattern : new MeteredRegExp(pattern).test(full ? commandText(entry) : short),
    )
  })
  if (found.length === 0) {
    if (name === 'killall') await context.stderr.write(`killall: ${patterns[0]}: no process killed\n`)
    return 1
  }
  if (name === 'pkill' || name === 'killall') {
    const signal = signalWord === undefined ? 'TERM' : (parseSignal(signalWord.slice(1)) ?? 'TERM')
    const denied = found.filter(({ pid }) => context.find(pid)?.denied)
    for (const { pid } of denied)
      await context.stderr.write(`${name}: can't kill pid ${pid}: Operation not permitted\n`)
    for (const entry of found) context.find(entry.pid)?.kill(signal)
    return denied.length === found.length ? 1 : 0
  }
  if (name === 'pidof')
    await context.stdout.write(
      `${found
        .map((entry) => entry.pid)
        .reverse()
        .join(' ')}\n`,
    )
  else
    await context.stdout.write(
      found
        .map(
          (entry) =>
            `${entry.pid}${words.some((word) => /^-\w*a/.test(word)) && !isBusybox(context) ? ` ${commandText(entry)}` : words.some((word) => /^-\w*[la]/.test(word)) ? ` ${nameOfEntry(entry)}` : ''}\n`,
        )
        .join(''),
    )
  return 0
}
