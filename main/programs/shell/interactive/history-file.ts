import { FileError } from '../../../node/file-error.ts'
import type { Interpreter } from '../execution/interpreter.ts'

/** History in $HISTFILE. As in bash, a `#seconds` line starts each entry, which keeps multi-line commands whole. */

/** Older commands are forgotten. */
export const historyLimit = 500

/** Splits a command line into words with their quotes intact, for `!$` and the Alt-. key. */
export function historyWords(line: string): string[] {
  return line.match(/\d*[<>]+&?[\d-]*|[|&;]+|[()]|(?:\$\([^)]*\)|"(?:\\.|[^"\\])*"|'[^']*'|\\.|[^\s|&;()<>])+/gs) ?? []
}

export function loadHistory(shell: Interpreter): void {
  withHistoryFile(shell, (path) => {
    const records = shell.context.files
      .readExact(path)
      .replaceAll('\r\n', '\n')
      .split(/^(?=#\d{9,}\n)/m)
    const entries = records.flatMap((record) => {
      const command = record.replace(/^#\d{9,}\n/, '')
      return command === record ? record.split('\n') : [command.trimEnd()]
    })
    shell.state.history.push(...entries.filter((entry) => entry !== '').slice(-historyLimit))
    if (records.length > 2 * historyLimit) shell.context.files.write(path, records.slice(-historyLimit).join(''))
  })
}

/** Appends a command to $HISTFILE before it runs, because it may be `reboot` and other sessions share the file. */
export function appendHistory(shell: Interpreter, command: string): void {
  withHistoryFile(shell, (path) =>
    shell.context.files.write(path, recordOf(shell, command), { append: true, mode: 0o600 }),
  )
}

/** Replaces the file with this shell's history (`history -w`). */
export function writeHistory(shell: Interpreter): void {
  const text = shell.state.history.map((command) => recordOf(shell, command)).join('')
  withHistoryFile(shell, (path) => shell.context.files.write(path, text, { mode: 0o600 }))
}

function recordOf({ context }: Interpreter, command: string): string {
  return `#${Math.floor(context.clock.now() / 1_000)}\n${command}\n`
}

function withHistoryFile({ context, state }: Interpreter, use: (path: string) => void): void {
  const name = state.get('HISTFILE')
  if (!name || state.flavour !== 'bash') return
  try {
    use(context.path(name))
  } catch (error) {
    // The shell must stay usable on a full disk or without a home directory.
    if (!(error instanceof FileError)) throw error
  }
}
