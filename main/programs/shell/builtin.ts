import type { Command } from 'unbash'
import type { Interpreter } from './interpreter.ts'

/** Types and helpers shared by the shell's builtins. */

/** A shell builtin. `words[0]` is its name. Returns the exit status. */
export type Builtin = (shell: Interpreter, words: readonly string[], node?: Command) => Promise<number>

/** POSIX special builtins: prefix assignments persist after them, and functions cannot override them. */
export const specialBuiltins: ReadonlySet<string> = new Set([
  ':',
  '.',
  'source',
  'break',
  'continue',
  'eval',
  'exec',
  'exit',
  'export',
  'readonly',
  'return',
  'set',
  'shift',
  'times',
  'trap',
  'unset',
])

export const out = (shell: Interpreter, text: string): Promise<void> => shell.context.stdout.write(text)

/** BusyBox applets that ash runs as builtins. Their errors use the applet's format, prefixed with the shell's name. */
const applets = new Set(['[', '[[', 'echo', 'kill', 'printf', 'test'])

export async function builtinError(
  shell: Interpreter,
  words: readonly string[],
  text: string,
  status = 1,
): Promise<number> {
  const { flavour, name } = shell.state
  if (flavour === 'ash' && applets.has(words[0]!))
    await shell.context.stderr.write(`${name.replace(/^-/, '').split('/').at(-1)}: ${text}\n`)
  else await shell.printError(text, words[0])
  return status
}
