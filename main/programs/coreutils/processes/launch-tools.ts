import { parseSignal, type Signal } from '../../../node/runtime/processes/signals.ts'
import { readOptions } from '../../lib/options.ts'
import {
  ExecError,
  type ChildProcess,
  type ProcessContext,
  type Program,
} from '../../../node/runtime/processes/program.ts'
import { fail, hint, isBusybox, usageError } from '../../lib/distribution.ts'
import { sendSignal } from '../../lib/send-signal.ts'
import { printError, nameOf } from '../../lib/text-input.ts'
import { checkOption } from '../../lib/option-scan.ts'
import {
  chrtOptions,
  envOptions,
  ioniceOptions,
  killOptions,
  niceOptions,
  nohupOptions,
  runPartsOptions,
  setsidOptions,
  stdbufOptions,
  tasksetOptions,
  timeOptions,
  timeoutOptions,
} from './options.ts'

/**
 * Programs that launch another program: env, nice, nohup, setsid, timeout, time, taskset, chrt, ionice and
 * run-parts.
 */

/** Replaces this process with a command (exec), or prints why that failed. */
export async function startOrReport(
  context: ProcessContext,
  command: readonly string[],
  environment: ReadonlyMap<string, string> = context.env,
): Promise<number> {
  try {
    return await context.replace(command, environment)
  } catch (error) {
    if (!(error instanceof ExecError)) throw error
    const name = nameOf(context)
    // glibc's execvp passes a script without a `#!` line to sh.
    if (error.inScript && error.reason === 'not-executable' && !isBusybox(context))
      return startOrReport(
        context,
        ['/bin/sh', context.which(command[0]!) ?? command[0]!, ...command.slice(1)],
        environment,
      )
    const why = error.systemText
    const gnu =
      name === 'nohup'
        ? `failed to run command '${command[0]}': ${why}`
        : name === 'setsid' || name === 'taskset' || name === 'chrt'
          ? `failed to execute ${command[0]}: ${why}`
          : `'${command[0]!.replaceAll('\r', '\\r')}': ${why}`
    await printError(context, isBusybox(context) ? `can't execute '${command[0]}': ${why}` : gnu)
    return error.reason === 'not-found' ? 127 : 126
  }
}

export const env: Program = async (context) => {
  const words = context.argv.slice(1)
  if (words[0] === '-') words[0] = '-i'
  const options = await readOptions(context, envOptions, { stop: true, words })
  const { flags } = options
  const environment = new Map(flags.has('i') ? [] : context.env)
  for (const name of options.all.get('u') ?? []) environment.delete(name)
  const rest = [...(options.values.get('S')?.match(/\S+/g) ?? []), ...options.operands]
  while (rest[0]?.includes('=')) {
    const word = rest.shift()!
    environment.set(word.slice(0, word.indexOf('=')), word.slice(word.indexOf('=') + 1))
  }
  const directory = options.values.get('C')
  if (directory !== undefined) {
    if (context.files.find(context.path(directory))?.kind !== 'directory')
      return fail(context, `cannot change directory to '${directory}': No such file or directory`, undefined, 125)
    context.cwd = context.path(directory)
  }
  if (rest.length > 0) return startOrReport(context, rest, environment)
  await context.stdout.write(
    [...environment].map(([name, value]) => `${name}=${value}${flags.has('0') ? '\0' : '\n'}`).join(''),
  )
  return 0
}

export const nohup: Program = async (context) => {
  const { operands: command } = await readOptions(context, nohupOptions, { stop: true })
  if (command.length === 0) return usageError(context, 'missing operand', 125, 127)
  context.onSignal('HUP', 'ignore')
  return startOrReport(context, command)
}

export const nice: Program = async (context) => {
  const words = context.argv.slice(1).map((word) => (/^--?\d+$/.test(word) ? `-n${word.slice(1)}` : word))
  const options = await readOptions(context, niceOptions, { stop: true, words })
  if (options.operands.length > 0) return startOrReport(context, options.operands)
  await context.stdout.write('0\n')
  return 0
}

export const setsid: Program = async (context) => {
  const options = await readOptions(context, setsidOptions, { stop: true })
  if (options.operands.length === 0) return usageError(context, 'no command specified')
  try {
    const child = context.spawn(options.operands, { newGroup: true })
    return options.flags.has('f') ? 0 : await child.wait()
  } catch (error) {
    if (!(error instanceof ExecError)) throw error
    await printError(
      context,
      isBusybox(context)
        ? `can't execute '${options.operands[0]}': ${error.systemText}`
        : `failed to execute ${options.operands[0]}: ${error.systemText}`,
    )
    return error.reason === 'not-found' ? 127 : 126
  }
}

export const timeout: Program = async (context) => {
  const busybox = isBusybox(context)
  const options = await readOptions(context, timeoutOptions, { stop: true })
  const { flags, values } = options
  const [limit, ...command] = options.operands
  if (limit === undefined || command.length === 0) {
    await context.stderr.write(hint(context))
    return busybox ? 1 : 125
  }
  const milliseconds = async (text: string): Promise<number> => {
    const match = /^(\d+(?:\.\d*)?|\.\d+)([smhd]?)$/.exec(text)
    if (!match) return fail(context, `invalid time interval '${text}'`, `invalid number '${text}'`, 125)
    return Number(match[1]) * { '': 1, s: 1, m: 60, h: 3600, d: 86_400 }[match[2] as 's']! * 1000
  }
  const signal = parseSignal(values.get('s') ?? 'TERM')
  if (!signal) return fail(context, `'${values.get('s')}': invalid signal`, `unknown signal '${values.get('s')}'`, 125)
  const ms = await milliseconds(limit)
  const killAfterMs = values.has('k') ? await milliseconds(values.get('k')!) : 0
  let child: ChildProcess
  try {
    child = context.spawn(command)
  } catch (error) {
    if (!(error instanceof ExecError)) throw error
    await printError(
      context,
      busybox
        ? `can't execute '${command[0]}': ${error.systemText}`
        : `failed to run command '${command[0]}': ${error.systemText}`,
    )
    return error.reason === 'not-found' ? 127 : 126
  }
  // GNU timeout signals its whole process group, so the command's children are terminated too.
  const pass = (sent: Signal): void => {
    const pids = busybox || flags.has('foreground') ? [child.pid] : withDescendants(context, child.pid)
    for (const each of [sent, 'CONT'] as const) for (const pid of pids) context.find(pid)?.kill(each)
  }
  // Ctrl-C reaches the command directly, since it stays in this process group.
  for (const each of ['TERM', 'HUP'] as const) if (!context.ignores(each)) context.onSignal(each, pass)
  let timedOut = false
  let killed = signal === 'KILL'
  const timers = []
  if (ms > 0) {
    timers.push(
      context.clock.after(ms, () => {
        timedOut = true
        if (flags.has('v')) void printError(context, `sending signal ${signal} to command '${command[0]}'`)
        pass(signal)
        if (killAfterMs > 0) {
          timers.push(
            context.clock.after(killAfterMs, () => {
              killed = true
              pass('KILL')
            }),
          )
        }
      }),
    )
  }
  const code = await child.wait()
  for (const timer of timers) timer.cancel()
  if (!timedOut) return code
  // BusyBox timeout execs the command, so the caller must see this process die of the signal.
  if (busybox && child.endSignal) {
    context.onSignal(signal, 'default')
    context.kill(killed ? 'KILL' : signal)
  }
  return busybox || flags.has('preserve-status') ? code : killed ? 137 : 124
}

function withDescendants(context: ProcessContext, root: number): number[] {
  const entries = context.processes()
  const pids = [root]
  for (const parent of pids) pids.push(...entries.filter((entry) => entry.parentPid === parent).map(({ pid }) => pid))
  return pids
}

export const time: Program = async (context) => {
  const { flags, operands: command } = await readOptions(context, timeOptions, { stop: true })
  if (command.length === 0) return usageError(context, '')
  const startedAt = context.clock.now()
  let child: ChildProcess
  try {
    child = context.spawn(command)
  } catch (error) {
    if (!(error instanceof ExecError)) throw error
    await printError(context, `can't execute '${command[0]}': ${error.systemText}`)
    return 127
  }
  const code = await child.wait()
  const seconds = (context.clock.now() - startedAt) / 1000
  context.notSimulated('the CPU time of a command', 'time shows 0')
  await context.stderr.write(
    flags.has('p')
      ? `real ${seconds.toFixed(2)}\nuser 0.00\nsys 0.00\n`
      : `real\t${Math.floor(seconds / 60)}m ${(seconds % 60).toFixed(2)}s\nuser\t0m 0.00s\nsys\t0m 0.00s\n`,
  )
  return code
}

/**
 * taskset, chrt and ionice. Their arguments are accepted but have no effect, because all processes are scheduled alike.
 */
export const scheduling: Program = async (context) => {
  const name = nameOf(context)
  const options = await readOptions(
    context,
    name === 'taskset' ? tasksetOptions : name === 'chrt' ? chrtOptions : ioniceOptions,
    { stop: true },
  )
  const { flags, operands } = options
  const cpus = context.limits.cpus?.count ?? context.limits.machineCpus
  if (name === 'ionice') {
    if (operands.length > 0) return startOrReport(context, operands)
    if (!flags.has('c')) await context.stdout.write('none: prio 0\n')
    return 0
  }
  if (name === 'chrt' && flags.has('m')) {
    await context.stdout.write(
      'SCHED_OTHER min/max priority\t: 0/0\nSCHED_FIFO min/max priority\t: 1/99\nSCHED_RR min/max priority\t: 1/99\nSCHED_BATCH min/max priority\t: 0/0\nSCHED_IDLE min/max priority\t: 0/0\n',
    )
    return 0
  }
  if (operands.length > 1) context.notSimulated(`the effect of ${name}`, 'all processes are scheduled alike')
  if (!flags.has('p')) return operands.length < 2 ? usageError(context, '') : startOrReport(context, operands.slice(1))
  const pid = operands.at(-1)
  if (pid === undefined) return usageError(context, '')
  if (!context.find(Number(pid)))
    return fail(
      context,
      `failed to get pid ${pid}'s ${name === 'taskset' ? 'affinity' : 'policy'}: No such process`,
      `can't get pid ${pid}'s ${name === 'taskset' ? 'affinity' : 'policy'}: No such process`,
    )
  if (name === 'chrt')
    await context.stdout.write(
      `pid ${pid}'s current scheduling policy: SCHED_OTHER\npid ${pid}'s current scheduling priority: 0\n`,
    )
  else
    await context.stdout.write(
      flags.has('c')
        ? `pid ${pid}'s current affinity list: ${cpus === 1 ? '0' : `0-${cpus - 1}`}\n`
        : `pid ${pid}'s current affinity mask: ${(2 ** cpus - 1).toString(16)}\n`,
    )
  return 0
}

/** run-parts: runs the executables in a directory, in order. */
export const runParts: Program = async (context) => {
  const busybox = isBusybox(context)
  const options = await readOptions(context, runPartsOptions)
  const [directory] = options.operands
  if (directory === undefined) return usageError(context, 'missing operand')
  const path = context.path(directory)
  if (context.files.find(path)?.kind !== 'directory')
    return fail(
      context,
      `failed to open directory ${directory}: No such file or directory`,
      `can't open '${directory}': No such file or directory`,
    )
  let code = 0
  for (const name of context.files.list(path)) {
    const inode = context.files.find(`${path}/${name}`)
    if (!/^[\w-]+$/.test(name) || inode?.kind !== 'file' || (inode.mode & 0o111) === 0) continue
    const shown = `${directory.replace(/\/$/, '')}/${name}`
    if (options.flags.has('test') || options.flags.has('list')) {
      await context.stdout.write(`${shown}\n`)
      continue
    }
    const status = await context.spawn([shown, ...(options.all.get('a') ?? [])]).wait()
    if (status === 0) continue
    await printError(
      context,
      busybox ? `${shown}: exit status ${status}` : `${shown} exited with return code ${status}`,
    )
    code = 1
    if (options.flags.has('exit-on-error')) break
  }
  return code
}

/** stdbuf: passes the buffering mode in the environment, as GNU stdbuf does. Only standard output is ever buffered. */
export const stdbuf: Program = async (context) => {
  const options = await readOptions(context, stdbufOptions, { stop: true })
  const mode = options.values.get('o')
  return options.operands.length === 0
    ? usageError(context, 'missing operand', 125)
    : startOrReport(
        context,
        options.operands,
        mode === undefined ? context.env : new Map([...context.env, ['_STDBUF_O', mode]]),
      )
}

/** The standalone kill program of BusyBox or procps, as opposed to the shell builtin. */
export const kill: Program = async (context) => {
  const busybox = isBusybox(context)
  const words = context.argv.slice(1)
  const [first = '', value] = words[0]?.split('=') ?? []
  if (!busybox && /^(--.|-[hqV]$)/.test(first)) {
    const { key } = await checkOption(context, killOptions, first)
    words.splice(0, 1, `-${key}`, ...(value === undefined ? [] : [value]))
  }
  const names =
    'HUP INT QUIT ILL TRAP ABRT BUS FPE KILL USR1 SEGV USR2 PIPE ALRM TERM STKFLT CHLD CONT STOP TSTP TTIN TTOU URG XCPU XFSZ VTALRM PROF WINCH POLL PWR SYS'.split(
      ' ',
    )
  if (words[0] === '-l' || words[0] === '-L') {
    if (words[1] !== undefined)
      await context.stdout.write(
        `${/^\d+$/.test(words[1]) ? (names[Number(words[1]) - 1] ?? words[1]) : names.indexOf(words[1].toUpperCase().replace(/^SIG/, '')) + 1}\n`,
      )
    else
      await context.stdout.write(
        busybox
          ? names.map((name, index) => `${String(index + 1).padStart(2)}) ${name}\n`).join('')
          : `${names.slice(0, 16).join(' ')}\n${names.slice(16).join(' ')}\n`,
      )
    return 0
  }
  let wanted = 'TERM'
  if (words[0] === '-s' || words[0] === '-n') wanted = words.splice(0, 2)[1] ?? ''
  else if (/^-[A-Za-z0-9]/.test(words[0] ?? '')) wanted = words.shift()!.slice(1)
  const signal = parseSignal(wanted)
  if (!signal && wanted !== '0') return fail(context, `unknown signal name ${wanted}`, `bad signal name '${wanted}'`)
  if (words[0] === '--') words.shift()
  if (words.length === 0) {
    await context.stderr.write(
      busybox ? 'kill: you need to specify whom to kill\n' : '\nUsage:\n kill [options] <pid> [...]\n',
    )
    return 1
  }
  let code = 0
  for (const word of words) {
    const result = /^-?\d+$/.test(word) ? sendSignal(context, Number(word), signal) : 'absent'
    if (result === 'sent') continue
    if (result === 'denied') {
      code = 1
      await printError(context, `(${word}): Operation not permitted`)
      continue
    }
    code = 1
    await printError(
      context,
      !/^-?\d+$/.test(word)
        ? busybox
          ? `invalid number '${word}'`
          : `failed to parse argument: '${word}'`
        : busybox
          ? `can't kill pid ${word}: No such process`
          : `(${word}): No such process`,
    )
  }
  return code
}
