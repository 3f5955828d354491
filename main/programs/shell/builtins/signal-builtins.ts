import { parseSignal, signalNumbers, type Signal } from '../../../node/runtime/processes/signals.ts'
import { sendSignal } from '../../lib/send-signal.ts'
import { builtinError, out, type Builtin } from './builtin.ts'
import type { Interpreter } from '../execution/interpreter.ts'
import { findJob } from './job-builtins.ts'
import type { Job } from '../execution/jobs.ts'
import { quoteWord } from '../expansion/quoting.ts'
import { BuiltinError, refusal } from '../shell-error.ts'
import type { Condition } from '../execution/traps.ts'

/** Signal builtins: trap and kill. */

function refuseRealTime(word: string): void {
  if (/^(?:(?:SIG)?RTM(?:IN|AX)(?:[-+]\d+)?|3[4-9]|[45]\d|6[0-4])$/i.test(word)) throw refusal('a real-time signal')
}

function parseCondition(shell: Interpreter, word: string): Condition | undefined {
  if (shell.state.flavour === 'bash' && /^(?:DEBUG|RETURN)$/i.test(word))
    throw refusal(`the ${word.toUpperCase()} trap`)
  refuseRealTime(word)
  // dash takes no `SIG` prefix.
  if (shell.state.flavour === 'dash' && /^SIG/i.test(word)) return undefined
  if (/^0+$/.test(word) || word.toUpperCase() === 'EXIT') return 'EXIT'
  return word.toUpperCase() === 'ERR' && shell.state.flavour !== 'dash' ? 'ERR' : parseSignal(word)
}

const orderOf = (condition: Condition): number =>
  condition === 'EXIT' ? 0 : condition === 'ERR' ? 100 : signalNumbers[condition]

export const trap: Builtin = async (shell, words, { flags, operands: given }) => {
  const { state } = shell
  if (flags.has('l')) {
    await out(shell, bashSignals())
    return 0
  }
  if (given.length === 0 || flags.has('p')) {
    const wanted = given.map((word) => parseCondition(shell, word))
    if (wanted.includes(undefined))
      throw new BuiltinError(`${given[wanted.indexOf(undefined)]}: invalid signal specification`)
    const prefix = state.flavour === 'bash' ? 'SIG' : ''
    const lines = [...(state.parentTraps ?? state.traps)]
      .filter(([name]) => wanted.length === 0 || wanted.includes(name))
      .sort(([one], [other]) => orderOf(one) - orderOf(other))
      .map(([name, action]) => `trap -- ${quoteWord(action)} ${name in signalNumbers ? prefix : ''}${name}\n`)
    await out(shell, lines.join(''))
    return 0
  }
  if (given.length === 1 && state.flavour === 'bash' && !parseCondition(shell, given[0]!))
    throw new BuiltinError('usage: trap [-lp] [[arg] signal_spec ...]', 2, 2)
  const bare = given.length === 1 || /^\d+$/.test(given[0]!)
  const action = bare || given[0] === '-' ? undefined : given[0]!
  let status = 0
  for (const word of bare ? given : given.slice(1)) {
    const condition = parseCondition(shell, word)
    if (condition === 'ERR') state.errorTrapDepth = state.variables.functionDepth
    if (condition) shell.traps.set(condition, action)
    else if (state.flavour === 'dash') {
      await shell.context.stderr.write(`trap: ${word}: bad trap\n`)
      return 1
    } else status = await builtinError(shell, words, `${word}: invalid signal specification`)
  }
  return status
}

const signalNames = Object.keys(signalNumbers)

/** bash's `kill -l` listing, with five signals per row. */
const bashSignals = (): string =>
  signalNames
    .map(
      (name, index) =>
        `${String(index + 1).padStart(2)}) SIG${name}${index % 5 === 4 || index === signalNames.length - 1 ? '\n' : '\t'}`,
    )
    .join('')

/** Prints each shell's error message for a signal that cannot be sent, and returns the exit status. */
function refuseKill(
  shell: Interpreter,
  words: readonly string[],
  why: 'usage' | 'signal' | 'number' | 'process',
  word = '',
): Promise<number> {
  const text = {
    bash: {
      usage: 'usage: kill [-s sigspec | -n signum | -sigspec] pid | jobspec ... or kill -l [sigspec]',
      signal: `${word}: invalid signal specification`,
      number: `${word}: arguments must be process or job IDs`,
      process: `(${word}) - No such process`,
    },
    dash: {
      usage: 'Usage: kill [-s sigspec | -signum | -sigspec] [pid | job]... or\nkill -l [exitstatus]',
      signal: `Illegal option -${word[0]}`,
      number: `Illegal number: ${word}`,
      process: 'No such process',
    },
    ash: {
      usage: 'you need to specify whom to kill',
      signal: `bad signal name '${word}'`,
      number: `invalid number '${word}'`,
      process: `can't kill pid ${word}: No such process`,
    },
  }[shell.state.flavour][why]
  return builtinError(
    shell,
    words,
    text,
    shell.state.flavour === 'dash' && why !== 'process' ? 2 : shell.state.flavour === 'bash' && why === 'usage' ? 2 : 1,
  )
}

async function listSignals(shell: Interpreter, words: readonly string[]): Promise<number> {
  const { flavour } = shell.state
  if (words.length === 2) {
    const numbered = signalNames.map((name, index) => `${String(index + 1).padStart(2)}) ${name}\n`).join('')
    await out(shell, { ash: numbered, bash: bashSignals(), dash: `0\n${signalNames.join('\n')}\n` }[flavour])
  }
  let status = 0
  for (const word of words.slice(2)) {
    const isNumber = /^\d+$/.test(word)
    if (!isNumber && flavour === 'dash') return builtinError(shell, words, `Illegal number: ${word}`, 2)
    refuseRealTime(word)
    const signal = parseSignal(isNumber && Number(word) > 128 ? String(Number(word) - 128) : word)
    if (signal) await out(shell, `${isNumber ? signal : signalNumbers[signal]}\n`)
    else if (word === '0' || word === 'EXIT') await out(shell, isNumber ? 'EXIT\n' : '0\n')
    else status = await refuseKill(shell, words, 'signal', word)
  }
  return status
}

export const kill: Builtin = async (shell, words) => {
  const { context } = shell
  let at = 1
  /** Undefined for signal 0, which only checks that the process exists. */
  let signal: Signal | undefined = 'TERM'
  const first = words[1]
  if (first === '-l' || first === '-L') return listSignals(shell, words)
  if (first?.startsWith('-') && first !== '--') {
    const separate = first === '-s' || first === '-n'
    const name = separate ? (words[2] ?? '') : first.slice(1)
    refuseRealTime(name)
    signal = shell.state.flavour === 'dash' && /^SIG/i.test(name) ? undefined : parseSignal(name)
    if (!signal && name !== '0') return refuseKill(shell, words, 'signal', name)
    at = separate ? 3 : 2
  }
  if (words[at] === '--') at++
  if (at >= words.length) return refuseKill(shell, words, 'usage')
  if (signal) context.reportAction(words)
  let status = 0
  for (const word of words.slice(at)) {
    if (word.startsWith('%')) {
      const job = await findJob(shell, words, word)
      if (!job) status = shell.state.flavour === 'bash' ? 1 : 2
      else if (signal) signalJob(shell, job, signal)
    } else if (!/^-?\d+$/.test(word)) status = await refuseKill(shell, words, 'number', word)
    else {
      const result = sendSignal(context, Number(word), signal)
      if (result === 'absent') status = await refuseKill(shell, words, 'process', word)
      else if (result === 'denied') status = await builtinError(shell, words, `(${word}) - Operation not permitted`, 1)
    }
  }
  // Yield, so that a signal sent to the shell itself is delivered before the next command.
  if (signal) await context.sleep(0)
  return status
}

function signalJob({ context, state }: Interpreter, job: Job, signal: Signal): void {
  // bash also sends SIGCONT to a stopped job, which could not otherwise handle SIGTERM or SIGHUP.
  const wakes = state.flavour === 'bash' && job.state === 'stopped' && (signal === 'TERM' || signal === 'HUP')
  for (const each of wakes ? ([signal, 'CONT'] as const) : [signal]) {
    if (state.interactive) context.signalGroup(job.group, each)
    else for (const process of job.processes) process.kill(each)
  }
}
