import type { OpenFile } from '../../node/runtime/processes/open-file.ts'
import { ExecError, type ProcessContext } from '../../node/runtime/processes/program.ts'
import type { Interpreter } from './interpreter.ts'
import { parseScript } from './parse.ts'
import { ForkError, type ShellFlavour } from './state.ts'

/** Starts an executable; when that fails, says so, sets the status and answers undefined. */
export async function spawnCommand(
  shell: Interpreter,
  words: readonly string[],
  env: ReadonlyMap<string, string>,
  files: readonly (OpenFile | undefined)[],
): Promise<ProcessContext | undefined> {
  const command = words[0]!
  try {
    const path = shell.state.get('PATH')
    const child = shell.context.spawn(words, {
      env: path === undefined || env.has('PATH') ? env : new Map([...env, ['PATH', path]]),
      files,
      newGroup: shell.state.interactive,
    })
    if (shell.state.interactive) shell.context.terminal!.foreground = child.group
    return child
  } catch (error) {
    if (!(error instanceof ExecError)) throw error
    if (error.reason === 'no-process') throw new ForkError(shell.state.flavour)
    const said = execMessage(shell.state.flavour, error, command)
    if (error.reason === 'not-executable') {
      const script = scriptText(shell, command)
      if (script !== undefined) {
        const child = shell.fork(async (inner) => {
          inner.state.positional = words.slice(1)
          inner.state.name = command
          await inner.runScript(parseScript(script))
        }, files)
        return child
      }
    }
    const text = `${said}\n`
    const { name, flavour, interactive } = shell.state
    const plainName = name.startsWith('-') ? name.slice(1) : name
    const line = interactive || flavour === 'ash' ? '' : flavour === 'bash' ? 'line 1: ' : '1: '
    const bytes = new TextEncoder().encode(`${plainName}: ${line}${text}`)
    await files[2]?.write(bytes)
    shell.state.status = error.reason === 'not-found' ? 127 : 126
    return undefined
  }
}

const endings: Readonly<Record<number, string>> = {
  4: 'Illegal instruction',
  6: 'Aborted',
  9: 'Killed',
  11: 'Segmentation fault',
  15: 'Terminated',
}

/** Says that a signal ended a command, as shells do. */
export async function tellSignal(
  shell: Interpreter,
  child: Pick<ProcessContext, 'pid' | 'argv' | 'endSignal'>,
): Promise<void> {
  const text = endings[child.endSignal ?? 0]
  if (text === undefined) return
  const { flavour, interactive } = shell.state
  if (flavour === 'bash' && !interactive)
    await shell.complain(`${String(child.pid).padStart(5)} ${text.padEnd(23)} ${child.argv.join(' ')}`)
  else await shell.context.stderr.write(`${text}\n`)
}

/** The text of a file without a first line that says what runs it. */
function scriptText(shell: Interpreter, command: string): string | undefined {
  const path = command.includes('/') ? shell.context.path(command) : shell.context.which(command)
  const inode = path === undefined ? undefined : shell.context.files.find(path)
  if (inode?.kind !== 'file' || inode.program !== undefined) return undefined
  const bytes = inode.bytes()
  return bytes.subarray(0, 80).includes(0) ? undefined : new TextDecoder().decode(bytes)
}

/** Why a command could not be started, as each shell says it. */
export function execMessage(flavour: ShellFlavour, error: ExecError, command: string): string {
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
