import { FileError } from '../../node/file-error.ts'
import type { Program, ProcessContext } from '../../node/runtime/processes/program.ts'
import { signalNumbers, type Signal } from '../../node/runtime/processes/signals.ts'
import { nameOf, openInput, readAll } from '../lib/text-input.ts'
import { builtins } from './builtins.ts'
import { complete } from './completion.ts'
import { editCommandLine } from './external-editor.ts'
import { appendHistory, historyWords, loadHistory } from './history-file.ts'
import { readLine } from './input-builtins.ts'
import { Interpreter } from './interpreter.ts'
import { warnsOfStoppedJobs } from './job-builtins.ts'
import { endOfInput, lineCancelled, LineEditor } from './line-editor.ts'
import { isIncomplete, parseScript } from './parse.ts'
import { newlines, scriptText } from './source.ts'
import { optionLetters, ShellState, type ShellFlavour } from './state.ts'
import { FunctionReturn, Interrupted, LoopControl, ShellExit } from './control-flow.ts'
import { failureOf } from '../../node/runtime/processes/failure.ts'

/** sh, ash, dash and bash. They share one interpreter, which prints each shell's own error messages. */
export const shell: Program = async (context) => {
  const flavour = flavourOf(context)
  const options = readOptions(context.argv)
  if (options.version) {
    await context.stdout.write(
      flavour === 'bash'
        ? 'GNU bash, version 5.2.37(1)-release (x86_64-pc-linux-gnu)\n'
        : 'BusyBox v1.37.0 () multi-call binary.\n',
    )
    return 0
  }
  const state = new ShellState(flavour, options.name, options.positional, context.pid)
  state.startedAt = context.clock.now()
  // dash drops environment variables whose names are not valid identifiers; the other shells keep them.
  for (const [name, value] of context.env)
    if (flavour !== 'dash' || /^[A-Za-z_]\w*$/.test(name))
      state.variables.set(name, { value, exported: true, readOnly: false })
  if (flavour === 'bash')
    state.variables.set('BASH_VERSION', { value: '5.2.37(1)-release', exported: false, readOnly: false })
  state.variables.set('PWD', { value: context.cwd, exported: true, readOnly: false })
  state.variables.set('IFS', { value: ' \t\n', exported: false, readOnly: false })
  state.variables.set('OPTIND', { value: '1', exported: false, readOnly: false })
  for (const letter of options.letters) {
    const option = optionLetters[letter]
    if (option) state.options[option] = true
  }
  if (options.pipefail) state.options.pipefail = true
  const interpreter = new Interpreter(context, state)
  for (const signal of Object.keys(signalNumbers) as Signal[]) {
    if (!context.ignores(signal)) continue
    state.ignored.add(signal)
    state.ignoredOnEntry.add(signal)
  }
  if (options.command !== undefined) {
    state.runsArgument = true
    interpreter.traps.install()
    // BusyBox ash numbers the lines of a `-c` script from 0.
    return interpreter.runToEnd({ text: options.command, kind: 'argument', firstLine: flavour === 'ash' ? 0 : 1 })
  }
  if (options.script !== undefined) {
    let text: string
    try {
      text = scriptText(await readAll(openInput(context, options.script), 'text'))
    } catch (error) {
      if (!(error instanceof FileError)) throw error
      const shown =
        flavour === 'bash'
          ? `${context.argv[0]}: ${options.script}: ${error.message}`
          : flavour === 'ash'
            ? `${nameOf(context)}: can't open '${options.script}': ${error.message}`
            : `${nameOf(context)}: 0: cannot open ${options.script}: No such file`
      await context.stderr.write(`${shown}\n`)
      return flavour === 'bash' ? 127 : 2
    }
    state.runsFile = true
    return interpreter.runToEnd({ text, kind: 'script', firstLine: 1 })
  }
  const interactive =
    options.letters.includes('i') ||
    (context.descriptors[0]?.terminal !== undefined && context.descriptors[2]?.terminal !== undefined)
  return interactive && context.terminal ? runInteractively(context, interpreter) : runFromInput(interpreter)
}

interface ShellArguments {
  readonly name: string
  readonly letters: string
  readonly pipefail: boolean
  readonly version: boolean
  readonly command: string | undefined
  readonly script: string | undefined
  readonly positional: string[]
}

function readOptions(argv: readonly string[]): ShellArguments {
  const name = argv[0] ?? 'sh'
  let letters = ''
  let pipefail = false
  let at = 1
  let takesCommand = false
  let fromInput = false
  for (; at < argv.length; at++) {
    const word = argv[at]!
    if (word === '--') {
      at++
      break
    }
    if (word === '--version')
      return { name, letters, pipefail, version: true, command: undefined, script: undefined, positional: [] }
    if (word.startsWith('--')) continue
    if (!/^[-+]./.test(word)) break
    let optionName = false
    for (const letter of word.slice(1)) {
      if (letter === 'c') takesCommand = true
      else if (letter === 's') fromInput = true
      else if (letter === 'o') optionName = true
      else if (word.startsWith('-')) letters += letter
    }
    if (optionName) {
      const option = argv[++at]
      if (option === 'pipefail') pipefail = true
      if (option === 'errexit') letters += 'e'
      if (option === 'xtrace') letters += 'x'
      if (option === 'nounset') letters += 'u'
    }
  }
  const rest = argv.slice(at)
  if (takesCommand)
    return {
      name: rest[1] ?? name,
      letters,
      pipefail,
      version: false,
      command: rest[0] ?? '',
      script: undefined,
      positional: rest.slice(2),
    }
  if (fromInput || rest.length === 0)
    return { name, letters, pipefail, version: false, command: undefined, script: undefined, positional: rest }
  return {
    name: rest[0]!,
    letters,
    pipefail,
    version: false,
    command: undefined,
    script: rest[0]!,
    positional: rest.slice(1),
  }
}

function flavourOf(context: ProcessContext): ShellFlavour {
  const name = nameOf(context).replace(/^-/, '')
  if (name === 'bash' || name === 'zsh') return 'bash'
  return context.files.find('/bin/busybox') ? 'ash' : 'dash'
}

/**
 * Runs a script from standard input one complete command at a time, so that a command can read the input that follows
 * it.
 */
async function runFromInput(interpreter: Interpreter): Promise<number> {
  let pending = ''
  let firstLine = 1
  try {
    for (;;) {
      const line = await readLine(interpreter)
      if (line === undefined) break
      pending += `${line}\n`
      if (isIncomplete(pending, parseScript(pending))) continue
      await interpreter.run({ text: pending, kind: 'input', firstLine })
      firstLine += newlines(pending)
      pending = ''
    }
    if (pending.trim() !== '') await interpreter.run({ text: pending, kind: 'input', firstLine })
  } catch (error) {
    endOf(error, interpreter)
  }
  return interpreter.finish()
}

function endOf(error: unknown, interpreter: Interpreter): void {
  if (error instanceof ShellExit || error instanceof FunctionReturn) interpreter.state.status = error.status
  else throw error
}

async function runInteractively(context: ProcessContext, interpreter: Interpreter): Promise<number> {
  const { state } = interpreter
  const terminal = context.terminal!
  state.interactive = true
  // A shell that was started in the background waits for `fg`.
  if (terminal.foreground !== 0 && terminal.foreground !== context.group) await context.suspend()
  interpreter.traps.install()
  terminal.foreground = context.group
  const editor = new LineEditor(context, terminal, state.history)
  if (!state.variables.has('PS1'))
    state.set('PS1', state.flavour === 'bash' ? '\\u@\\h:\\w\\$ ' : state.flavour === 'ash' ? '\\w \\$ ' : '\\$ ')
  if (state.flavour === 'ash' && context.files.exists('/etc/profile') === false) state.set('PS1', '\\w \\$ ')
  state.set('PS2', '> ')
  state.set('PS4', '+ ')
  if (state.flavour === 'bash') await readStartupFiles(interpreter)
  interpreter.interrupted = false
  loadHistory(interpreter)
  let linesRead = 0
  for (;;) {
    const notifications = interpreter.jobs.notifications()
    if (notifications !== '') await context.stderr.write(notifications)
    let pending = ''
    let interrupted = false
    for (;;) {
      const line = await editor.readLine(prompt(context, state.get(pending === '' ? 'PS1' : 'PS2') ?? '$ ', state), {
        complete: (before) => complete(interpreter, pending + before),
        ...(state.flavour === 'bash' ? { edit: (text) => editCommandLine(interpreter, text) } : {}),
      })
      linesRead++
      if (line === lineCancelled) {
        interrupted = true
        state.status = 130
        break
      }
      if (line === endOfInput) {
        if (pending !== '') {
          await interpreter.printError('syntax error: unexpected end of file')
          interrupted = true
          state.status = 2
          break
        }
        if (state.flavour === 'bash') await context.stderr.write(state.name.startsWith('-') ? 'logout\n' : 'exit\n')
        state.commandCount++
        if (await warnsOfStoppedJobs(interpreter)) break
        return leave(interpreter)
      }
      const typed = state.flavour === 'bash' ? recalled(line, state.history) : line
      if (typed === undefined) {
        await interpreter.printError(`${/!\S*/.exec(line)![0]}: event not found`)
        interrupted = true
        break
      }
      if (typed !== line) await context.stderr.write(`${typed}\n`)
      pending += `${typed}\n`
      if (!isIncomplete(pending, parseScript(pending))) break
    }
    if (interrupted || pending.trim() === '') continue
    if (state.history.at(-1) !== pending.trimEnd()) appendHistory(interpreter, pending.trimEnd())
    editor.remember(pending.trimEnd())
    interpreter.interrupted = false
    try {
      state.commandCount++
      await interpreter.run({ text: pending, kind: 'input', firstLine: linesRead + 1 - newlines(pending) })
    } catch (error) {
      if (error instanceof ShellExit) {
        state.status = error.status
        return leave(interpreter)
      }
      const failure = failureOf(error)
      if (failure) {
        await interpreter.printError(failure.message)
        state.status = 2
      } else if (error instanceof Interrupted) {
        if (state.status !== 130) await context.stderr.write('\n')
        state.status = 130
      } else if (!(error instanceof LoopControl) && !(error instanceof FunctionReturn)) throw error
    }
    interpreter.interrupted = false
  }
}

/** Exits an interactive shell. Stopped jobs get SIGHUP, because no shell would be left to resume them. */
function leave(interpreter: Interpreter): Promise<number> {
  for (const job of interpreter.jobs.all.filter((each) => each.state === 'stopped'))
    for (const signal of ['HUP', 'CONT'] as const) interpreter.context.signalGroup(job.group, signal)
  return interpreter.finish()
}

/** bash history expansion of `!!`, `!$`, `!5`, `!-2` and `!ls`. Returns undefined if no history entry matches. */
function recalled(line: string, history: readonly string[]): string | undefined {
  let missing = false
  const text = line.replace(/'[^']*'|\\.|!(!|\$|-?\d+|[A-Za-z][^\s;|&]*)/g, (whole, event: string | undefined) => {
    if (event === undefined) return whole
    const last = history.at(-1)
    const found =
      event === '!'
        ? last
        : event === '$'
          ? historyWords(last ?? '').at(-1)
          : /^-?\d+$/.test(event)
            ? Number(event) < 0
              ? history.at(Number(event))
              : history[Number(event) - 1]
            : [...history].reverse().find((each) => each.startsWith(event))
    if (found === undefined) missing = true
    return found ?? ''
  })
  return missing ? undefined : text
}

function prompt(context: ProcessContext, text: string, state: ShellState): string {
  const home = state.get('HOME')
  const cwd =
    home !== undefined && home !== '/' && (context.cwd === home || context.cwd.startsWith(`${home}/`))
      ? `~${context.cwd.slice(home.length)}`
      : context.cwd
  const user = context.userId === 0 ? 'root' : (context.processes()[0]?.user ?? 'user')
  return text.replace(/\\([\\$uhHwWnt\[\]e])/g, (_, letter: string) => {
    switch (letter) {
      case '$':
        return context.userId === 0 ? '#' : '$'
      case 'u':
        return /^\d+$/.test(user) ? 'I have no name!' : user
      case 'h':
        return context.hostname.split('.')[0]!
      case 'H':
        return context.hostname
      case 'w':
        return cwd
      case 'W':
        return cwd === '/' ? '/' : cwd.split('/').at(-1)!
      case 'n':
        return '\n'
      case 't':
        return new Date(context.clock.now()).toISOString().slice(11, 19)
      case 'e':
        return '\x1b'
      case '\\':
        return '\\'
      default:
        return ''
    }
  })
}

async function readStartupFiles(interpreter: Interpreter): Promise<void> {
  const { context, state } = interpreter
  const profile = context.argv[0]!.startsWith('-') ? ['/etc/profile'] : []
  const own = context.argv.includes('--norc') ? [] : [`${state.get('HOME') ?? ''}/.bashrc`]
  for (const path of [...profile, ...own]) {
    try {
      if (context.files.exists(path)) await builtins.get('source')!(interpreter, ['source', path])
    } catch (error) {
      // A broken start-up file must not lock the user out of the shell that can repair it.
      if (!(
        error instanceof ShellExit ||
        error instanceof LoopControl ||
        error instanceof Interrupted ||
        failureOf(error)
      ))
        throw error
    }
  }
}
