import { FileError } from '../../../node/file-error.ts'
import type { ArrayItem } from '../variables/assignments.ts'
import { builtinInterfaces, ownSyntax, refusedBuiltin } from './builtin-interfaces.ts'
import type { Interpreter } from '../execution/interpreter.ts'
import { BuiltinError, refusal } from '../shell-error.ts'
import type { ShellFlavour } from '../state.ts'

/** Types and helpers shared by the shell's builtins. */

export interface Arguments {
  /** Each option's letter and value, in order. `+x` has the key `+x`. */
  readonly flags: ReadonlyMap<string, string>
  readonly operands: readonly string[]
  /** The expanded elements of each operand that is written as `name=(…)`, by the operand's index. */
  readonly arrays: ReadonlyMap<number, readonly ArrayItem[]>
}

/** A shell builtin. `words[0]` is its name. Returns the exit status. */
export type Builtin = (shell: Interpreter, words: readonly string[], given: Arguments) => Promise<number> | number

/** POSIX special builtins: prefix assignments persist after them, and their errors end the shell. */
export const specialBuiltins: ReadonlySet<string> = new Set(
  ': . source break continue eval exec exit export readonly return set shift times trap unset'.split(' '),
)

/** Declaration builtins, whose `name=value` arguments are parsed as assignments. */
export const declarations: ReadonlySet<string> = new Set(['export', 'readonly', 'local', 'declare', 'typeset'])

export function out({ context }: Interpreter, text: string): Promise<void> {
  if (!context.descriptors[1] && !context.ended && text !== '') throw new FileError('EBADF', '')
  return context.stdout.write(text)
}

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

export function invalidOption(flavour: ShellFlavour, option: string): string {
  return { bash: `${option}: invalid option`, dash: `Illegal option ${option}`, ash: `illegal option ${option}` }[
    flavour
  ]
}

export function invalidName({ state }: Interpreter, name: string): BuiltinError {
  return new BuiltinError(
    state.flavour === 'bash' ? `\`${name}': not a valid identifier` : `${name}: bad variable name`,
  )
}

const noFlags: Arguments['flags'] = new Map()
const noArrays: Arguments['arrays'] = new Map()

/** Reads a builtin's options as its entry in `builtinInterfaces` says. Throws BuiltinError or NotSimulatedError. */
export function readArguments(
  flavour: ShellFlavour,
  words: readonly string[],
  arrays: Arguments['arrays'] = noArrays,
): Arguments {
  const name = words[0]!
  const syntax = builtinInterfaces[flavour].get(name)!
  if (syntax === refusedBuiltin) throw refusal(`the ${name} builtin`)
  if (flavour === 'bash' && words[1] === '--help' && !/^(?:[:[]|echo|test|true|false)$/.test(name))
    throw refusal(`${name} --help`)
  if (arrays.size === 0 && (syntax === ownSyntax || !/^[-+]/.test(words[1] ?? '')))
    return { flags: noFlags, operands: words.slice(1), arrays }
  const flags = new Map<string, string>()
  const [known = '', refused = ''] = syntax.split('|')
  const option = flavour === 'bash' && /^(?:declare|typeset|local)$/.test(name) ? /^[-+]./ : /^-./
  let at = 1
  while (syntax !== ownSyntax && option.test(words[at] ?? '')) {
    const word = words[at++]!
    if (word === '--') break
    for (let index = 1; index < word.length; index++) {
      const letter = word[index]!
      if (letter !== ':' && refused.includes(letter)) throw refusal(`${name} -${letter}`)
      if (letter === ':' || !known.includes(letter))
        throw new BuiltinError(invalidOption(flavour, word[0]! + letter), 2, 2)
      const takesValue = known.includes(`${letter}:`)
      const value = takesValue ? word.slice(index + 1) || words[at++] : ''
      if (value === undefined)
        throw new BuiltinError(
          flavour === 'bash' ? `-${letter}: option requires an argument` : `No arg for -${letter} option`,
          2,
          2,
        )
      const key = word.startsWith('+') ? `+${letter}` : letter
      flags.delete(key)
      flags.set(key, value)
      if (takesValue) break
    }
  }
  return { flags, operands: words.slice(at), arrays: new Map([...arrays].map(([index, items]) => [index - at, items])) }
}
