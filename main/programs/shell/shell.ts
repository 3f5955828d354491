import { decodeBytes } from '../../kernel/byte-text.ts'
import { FileError } from '../../node/file-error.ts'
import type { Program } from '../../node/runtime/processes/program.ts'
import { nameOf, openInput, readAll } from '../lib/text-input.ts'
import { readLine } from './builtins/input-builtins.ts'
import { runInteractively } from './interactive/interactive.ts'
import { Interpreter } from './execution/interpreter.ts'
import { readInvocation, type Invocation } from './invocation.ts'
import { setOption } from './builtins/option-builtins.ts'
import { changeOption, shoptNames } from './options.ts'
import { isIncomplete } from './syntax/parse.ts'
import { BuiltinError, manual } from './shell-error.ts'
import { newlines, type Source } from './execution/source.ts'
import { bashVersion, machineType } from './variables/special-variables.ts'
import { dashHasPipefail, flavourOf, importEnvironment, readStartupFiles } from './startup.ts'
import { ShellState } from './state.ts'

/** sh, ash, dash and bash. They share one interpreter, which follows each shell's own syntax and error messages. */
export const shell: Program = async (context) => {
  const flavour = flavourOf(context)
  const state = new ShellState(flavour, context.argv[0] ?? 'sh', [], context.pid)
  const interpreter = new Interpreter(context, state)
  state.dashHasPipefail = flavour === 'dash' && dashHasPipefail(context)
  if (nameOf(context) === 'zsh') context.notSimulated('zsh', 'bash runs instead', { manual })
  importEnvironment(interpreter)
  let invocation: Invocation
  let source: Source | undefined
  try {
    invocation = readInvocation(flavour, context.argv)
    if (invocation.long.has('version')) {
      await context.stdout.write(`GNU bash, version ${bashVersion} (${machineType})\n`)
      return 0
    }
    applyOptions(interpreter, invocation)
    source = await sourceOf(interpreter, invocation.operands)
  } catch (error) {
    if (!(error instanceof BuiltinError)) throw error
    await context.stderr.write(`${state.name}: ${flavour === 'dash' ? '0: ' : ''}${error.message}\n`)
    return error.status
  }
  const asked = invocation.options.some(({ name, on }) => name === 'interactive' && on)
  const atTerminal = context.descriptors[0]?.terminal !== undefined && context.descriptors[2]?.terminal !== undefined
  if (!source && (asked || atTerminal) && context.terminal) return runInteractively(interpreter, invocation)
  if (asked)
    context.notSimulated(`${flavour} -i with a script or without a terminal`, 'the shell is not interactive', {
      manual,
    })
  if (state.runsArgument) interpreter.traps.install()
  return interpreter.runToEnd(async () => {
    await readStartupFiles(interpreter, invocation)
    if (source) interpreter.position.source = source
    await (source ? interpreter.run(source) : runFromInput(interpreter))
  })
}

function applyOptions(interpreter: Interpreter, { long, options }: Invocation): void {
  const { context, state } = interpreter
  if (long.has('login') || state.name.startsWith('-')) state.options.add('login_shell')
  if (state.flavour === 'bash' && /^-?sh$/.test(nameOf(context))) changeOption(state, 'posix', true)
  for (const { name, on, list } of options) {
    if (list === 'shopt' && !shoptNames.includes(name)) throw new BuiltinError(`${name}: invalid shell option name`)
    if (list === 'set') setOption(interpreter, name, on)
    else if (name !== 'interactive') changeOption(state, name, on)
  }
}

/** Sets $0 and the positional parameters, and returns the script. Undefined if it comes from standard input. */
async function sourceOf({ context, state }: Interpreter, operands: readonly string[]): Promise<Source | undefined> {
  const { flavour, options } = state
  const [first, ...rest] = operands
  if (options.has('command')) {
    if (first === undefined)
      throw new BuiltinError(flavour === 'bash' ? '-c: option requires an argument' : '-c requires an argument')
    state.name = rest[0] ?? state.name
    state.positional = rest.slice(1)
    state.runsArgument = true
    if (flavour === 'bash') state.set('BASH_EXECUTION_STRING', first)
    // BusyBox ash numbers the lines of a `-c` script from 0.
    return { text: first, kind: 'argument', firstLine: flavour === 'ash' ? 0 : 1 }
  }
  if (first === undefined || options.has('stdin')) {
    options.add('stdin')
    state.positional = operands
    return undefined
  }
  let text: string
  try {
    // bash also looks for the script in PATH.
    const path = flavour === 'bash' && !context.files.exists(context.path(first)) ? context.which(first) : undefined
    const inode = context.files.find(context.path(path ?? first))
    const compiled = inode?.kind === 'file' && inode.program !== undefined
    text = compiled ? '\0' : decodeBytes(await readAll(openInput(context, path ?? first), 'text'))
  } catch (error) {
    if (!(error instanceof FileError)) throw error
    if (flavour === 'bash') throw new BuiltinError(`${first}: ${error.message}`, error.code === 'ENOENT' ? 127 : 126)
    if (flavour === 'ash') throw new BuiltinError(`can't open '${first}': ${error.message}`)
    throw new BuiltinError(`cannot open ${first}: ${error.code === 'ENOENT' ? 'No such file' : error.message}`)
  }
  if (text.slice(0, 80).split('\n', 1)[0]!.includes('\0'))
    throw new BuiltinError(`${first}: cannot execute binary file`, 126)
  state.name = first
  state.positional = rest
  state.runsFile = true
  return { text: text.replaceAll('\0', ''), kind: 'script', firstLine: 1 }
}

/**
 * Runs a script from standard input one complete command at a time, so that a command can read the input that follows
 * it.
 */
async function runFromInput(interpreter: Interpreter): Promise<void> {
  let pending = ''
  let firstLine = 1
  for (let line = await readLine(interpreter); line !== undefined; line = await readLine(interpreter)) {
    pending += `${line}\n`
    if (isIncomplete(pending)) continue
    await interpreter.run({ text: pending, kind: 'input', firstLine })
    firstLine += newlines(pending)
    pending = ''
  }
  if (pending.trim() !== '') await interpreter.run({ text: pending, kind: 'input', firstLine })
}
