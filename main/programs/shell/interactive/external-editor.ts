import { FileError } from '../../../node/file-error.ts'
import { runExternal } from '../execution/external.ts'
import type { Interpreter } from '../execution/interpreter.ts'

/** Ctrl-X Ctrl-E: lets the user change a command line in $VISUAL or $EDITOR. Returns '' if the editor fails. */
export async function editCommandLine(shell: Interpreter, line: string): Promise<string> {
  const { context, state } = shell
  const path = `/tmp/bash-fc.${context.pid}`
  const editor = (state.get('VISUAL') || state.get('EDITOR') || 'vi').trim().split(/\s+/)
  try {
    context.files.write(path, `${line}\n`, { mode: 0o600 })
    shell.command = `${editor.join(' ')} ${path}`
    await runExternal(shell, [...editor, path])
    if (state.status !== 0) return ''
    const edited = context.files.readExact(path).replace(/\n+$/, '')
    context.files.remove(path)
    await context.stderr.write(`${edited}\n`)
    return edited
  } catch (error) {
    if (!(error instanceof FileError)) throw error
    await shell.printError(`${path}: ${error.message}`)
    return ''
  }
}
