import { userName } from '../../../node/runtime/files/accounts.ts'
import { failureOf } from '../../../node/runtime/processes/failure.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { complete, offerChoices } from './completion.ts'
import { partialCommand } from './completion-words.ts'
import { FunctionReturn, Interrupted, LoopControl, ShellExit } from '../execution/control-flow.ts'
import { editCommandLine } from './external-editor.ts'
import { appendHistory, historyWords, loadHistory } from './history-file.ts'
import type { Interpreter } from '../execution/interpreter.ts'
import type { Invocation } from '../invocation.ts'
import { warnsOfStoppedJobs } from '../builtins/job-builtins.ts'
import { endOfInput, lineCancelled, LineEditor } from './line-editor.ts'
import { restoreInherited } from './shell-place.ts'
import { isIncomplete } from '../syntax/parse.ts'
import { newlines } from '../execution/source.ts'
import { readStartupFiles } from '../startup.ts'
import type { ShellFlavour, ShellState } from '../state.ts'
import { noteWaitingShell } from './waiting-shells.ts'

const plainPrompts: Readonly<Record<ShellFlavour, string>> = { bash: '\\u@\\h:\\w\\$ ', ash: '\\w \\$ ', dash: '\\$ ' }
const colouredPrompt = String.raw`\[\e[1;32m\]\u@\h\[\e[0m\]:\[\e[1;34m\]\w\[\e[0m\]\$ `

/** The read-and-run loop of a shell at a terminal. */
export async function runInteractively(interpreter: Interpreter, invocation: Invocation): Promise<number> {
  const { context, state } = interpreter
  const terminal = context.terminal!
  state.interactive = true
  const bashOptions = state.flavour === 'bash' ? ['histexpand', 'history', 'emacs', 'expand_aliases'] : []
  for (const name of ['interactive', 'monitor', ...bashOptions]) state.options.add(name)
  // A shell that was started in the background waits for `fg`.
  if (terminal.foreground !== 0 && terminal.foreground !== context.group) await context.suspend()
  interpreter.traps.install()
  terminal.foreground = context.group
  const editor = new LineEditor(context, terminal, state.history)
  const isModern = state.flavour === 'bash' && terminal.isInWindow
  if (state.get('PS1') === undefined) state.set('PS1', isModern ? colouredPrompt : plainPrompts[state.flavour])
  if (state.flavour === 'ash' && context.files.exists('/etc/profile') === false) state.set('PS1', '\\w \\$ ')
  state.set('PS2', '> ')
  state.set('PS4', '+ ')
  await readStartupFiles(interpreter, invocation)
  restoreInherited(interpreter)
  interpreter.interrupted = false
  loadHistory(interpreter)
  const shell = `${context.stack.machine}:${context.pid}`
  let linesRead = 0
  /** The rest of a pasted block. As in bash, each of its commands runs, and enters the history, by itself. */
  let unread: string[] = []
  const nextLine = async (pending: string): ReturnType<LineEditor['readLine']> => {
    if (unread.length > 0) return unread.pop()!
    noteWaitingShell(shell, interpreter, pending)
    const text = await editor.readLine(prompt(context, state.get(pending === '' ? 'PS1' : 'PS2') ?? '$ ', state), {
      bracketedPaste: isModern,
      mark: {
        type: 'prompt',
        shell,
        machine: context.stack.machine,
        isContinued: pending !== '',
        kubeconfig: terminal.takesMarks ? terminal.kubeconfigOf?.(state.environment(), context.cwd) : undefined,
      },
      complete: (before) => complete(interpreter, pending + before),
      choices: { earlierLines: pending, offer: (line) => offerChoices(interpreter, line) },
      ...(state.flavour === 'bash' ? { edit: (line) => editCommandLine(interpreter, line) } : {}),
    })
    if (typeof text !== 'string') return text
    unread = text.split('\n').reverse()
    return unread.pop()!
  }
  for (;;) {
    const notifications = interpreter.jobs.notifications()
    if (notifications !== '') await context.stderr.write(notifications)
    let pending = ''
    let interrupted = false
    for (;;) {
      const line = await nextLine(pending)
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
      // A `!` in a here-document, or in quotes that an earlier line opened, is text.
      const isQuoted = (): boolean => /(?<!<)<<(?!<)/.test(pending) || partialCommand(pending).quote === "'"
      const typed =
        state.options.has('histexpand') && line.includes('!') && !isQuoted() ? recalled(line, state.history) : line
      if (typed === undefined) {
        await interpreter.printError(`${/!\S*/.exec(line)![0]}: event not found`)
        interrupted = true
        break
      }
      if (typed !== line) await context.stderr.write(`${typed}\n`)
      pending += `${typed}\n`
      if (!isIncomplete(pending)) break
    }
    if (interrupted || pending.trim() === '') continue
    terminal.commandLine = { text: pending.trim() }
    terminal.onCommandLine?.(pending.trim())
    terminal.mark({ type: 'run', shell, text: pending.trim() })
    if (state.flavour !== 'bash' || state.options.has('history')) {
      if (state.history.at(-1) !== pending.trimEnd()) appendHistory(interpreter, pending.trimEnd())
      editor.remember(pending.trimEnd())
    }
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
    terminal.mark({ type: 'end', shell, status: state.status })
    terminal.onCommandLineEnd?.(state.status, context.cwd)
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
  const user = context.userId === 0 ? 'root' : userName(context.files, context.userId)
  return text.replace(/\\([\\$uhHwWnt\[\]e]|033)/g, (_, letter: string) => {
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
      case '033':
        return '\x1b'
      case '\\':
        return '\\'
      default:
        return ''
    }
  })
}
