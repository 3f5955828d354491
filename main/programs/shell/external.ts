import type { Assignment, Command } from 'unbash'
import { encodeBytes } from '../../kernel/byte-text.ts'
import type { OpenFile } from '../../node/runtime/processes/open-file.ts'
import { ExecError, type ProcessContext } from '../../node/runtime/processes/program.ts'
import { assign } from './assignments.ts'
import { ShellExit } from './control-flow.ts'
import { waitForeground } from './foreground.ts'
import type { Interpreter } from './interpreter.ts'
import { redirect } from './redirections.ts'
import { scriptText } from './source.ts'
import { ForkError, type ShellFlavour } from './state.ts'

/** Runs external commands and the `exec` builtin. */

type Descriptors = readonly (OpenFile | undefined)[]

/** With `final`, the command replaces the shell process (exec) instead of running as a child. Throws ShellError. */
export async function runExternal(
  shell: Interpreter,
  node: Command,
  words: readonly string[],
  assignments: readonly Assignment[],
  final: boolean,
): Promise<void> {
  const env = await environmentFor(shell, assignments)
  const files = [...shell.context.descriptors]
  if (!(await redirect(shell, node.redirects, files))) return
  if (final) {
    setDescriptors(shell.context, files)
    try {
      return await shell.context.replace(words, withPath(shell, env))
    } catch (error) {
      // If exec fails, fall through to `runCommand`, which reports the error.
      if (!(error instanceof ExecError)) throw error
    }
  }
  await runCommand(shell, words, env, files)
}

/** Runs an executable in the foreground and sets the status. */
export async function runCommand(
  shell: Interpreter,
  words: readonly string[],
  env: ReadonlyMap<string, string>,
  files: Descriptors,
): Promise<void> {
  const { context, state } = shell
  const command = words[0]!
  let child: ProcessContext
  try {
    child = context.spawn(words, { env: withPath(shell, env), files, newGroup: state.interactive })
    for (const signal of state.ignored) child.onSignal(signal, 'ignore')
  } catch (error) {
    if (!(error instanceof ExecError)) throw error
    if (error.reason === 'no-process') throw new ForkError(state.flavour)
    const text = error.reason === 'not-executable' ? plainScript(shell, command) : undefined
    if (text === undefined) {
      const message = execMessage(state.flavour, error, command)
      await files[2]?.write(encodeBytes(`${shell.position.prefix(state)}${message}\n`))
      if (error.reason === 'not-executable') context.notSimulated('running a native binary', 'the command fails')
      state.status = error.reason === 'not-found' ? 127 : 126
      return
    }
    const runScript = (inner: Interpreter): Promise<void> => {
      Object.assign(inner.state, { name: command, positional: words.slice(1), runsFile: true })
      return inner.run({ text, kind: 'script', firstLine: 1 })
    }
    child = shell.fork(runScript, files, state.interactive)
  }
  state.status = (await waitForeground(shell, [child], [shell.command]))[0]!
}

export async function runExec(
  shell: Interpreter,
  node: Command,
  words: readonly string[],
  assignments: readonly Assignment[],
): Promise<void> {
  const { context, state } = shell
  const files = [...context.descriptors]
  if (!(await redirect(shell, node.redirects, files))) {
    if (!state.interactive) throw new ShellExit(1)
    return
  }
  // The redirections of `exec` are permanent.
  setDescriptors(context, files)
  let command = words.slice(1)
  if (command[0] === '--') command = command.slice(1)
  if (command[0] === '-a') command = command.slice(2)
  if (command[0] === '-c' || command[0] === '-l') command = command.slice(1)
  if (command.length === 0) {
    for (const assignment of assignments) await assign(shell, assignment)
    state.status = 0
    return
  }
  const env = await environmentFor(shell, assignments)
  try {
    context.cwd = state.get('PWD') ?? context.cwd
    // Reset the signals that the shell ignores only because it is interactive, so the command does not inherit that.
    for (const signal of ['TERM', 'QUIT', 'TSTP'] as const)
      if (!state.ignored.has(signal)) context.onSignal(signal, 'default')
    await context.replace(command, env)
  } catch (error) {
    if (!(error instanceof ExecError)) throw error
    shell.traps.install()
    await shell.printError(
      state.flavour === 'bash' && error.reason === 'not-found' && !command[0]!.includes('/')
        ? `${command[0]}: not found`
        : execMessage(state.flavour, error, command[0]!),
      'exec',
    )
    state.status = error.reason === 'not-found' ? 127 : 126
    if (!state.interactive) throw new ShellExit(state.status)
  }
}

async function environmentFor(shell: Interpreter, assignments: readonly Assignment[]): Promise<Map<string, string>> {
  const env = shell.state.environment()
  for (const { name, value, append } of assignments)
    if (value.type === 'Word')
      env.set(name, (append ? (shell.state.get(name) ?? '') : '') + (await shell.expansion.text(value)))
  return env
}

/** Commands are looked up in PATH even if it is not exported. */
function withPath(shell: Interpreter, env: ReadonlyMap<string, string>): ReadonlyMap<string, string> {
  const path = shell.state.get('PATH')
  return path === undefined || env.has('PATH') ? env : new Map([...env, ['PATH', path]])
}

function setDescriptors({ descriptors }: ProcessContext, files: Descriptors): void {
  const before = [...descriptors]
  for (const file of files) file?.retain()
  descriptors.splice(0, descriptors.length, ...files)
  for (const file of before) file?.release()
}

/** Returns the text of a script that has no shebang line, or undefined if the command is not a text file. */
function plainScript(shell: Interpreter, command: string): string | undefined {
  const path = command.includes('/') ? shell.context.path(command) : shell.context.which(command)
  const inode = path === undefined ? undefined : shell.context.files.find(path)
  if (inode?.kind !== 'file' || inode.program !== undefined) return undefined
  const text = scriptText(inode.bytes())
  return text.slice(0, 80).includes('\0') ? undefined : text
}

/** Returns each shell's error message for a command that cannot be executed. */
function execMessage(flavour: ShellFlavour, error: ExecError, command: string): string {
  switch (error.reason) {
    case 'not-found':
      if (command.includes('/'))
        return flavour === 'bash' ? `${command}: No such file or directory` : `${command}: not found`
      return flavour === 'bash' ? `${command}: command not found` : `${command}: not found`
    case 'is-directory':
      return flavour === 'bash' ? `${command}: Is a directory` : `${command}: Permission denied`
    case 'not-permitted':
      return `${command}: Permission denied`
    case 'not-executable':
      return flavour === 'bash'
        ? `${command}: cannot execute binary file: Exec format error`
        : `${command}: Exec format error`
    case 'no-process':
      return `${command}: Resource temporarily unavailable`
  }
}
