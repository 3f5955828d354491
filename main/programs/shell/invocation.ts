import { invalidOption } from './builtins/builtin.ts'
import { optionOfLetter } from './options.ts'
import { BuiltinError, refusal } from './shell-error.ts'
import type { ShellFlavour } from './state.ts'

/** A shell's command line. */
export interface Invocation {
  /** bash's long options, with their values. `-l` is `login`. */
  readonly long: Map<string, string>
  /** Options by name, in order. `list` says which builtin knows the name; a letter's name needs no check. */
  readonly options: { readonly name: string; readonly on: boolean; readonly list?: 'set' | 'shopt' }[]
  readonly operands: string[]
}

const longOptions = {
  simulated: ['init-file', 'login', 'noprofile', 'norc', 'posix', 'rcfile', 'verbose', 'version'],
  withoutEffect: ['debug'],
  refused: ['debugger', 'dump-po-strings', 'dump-strings', 'help', 'noediting', 'pretty-print', 'restricted'],
}

/** Throws BuiltinError or NotSimulatedError. */
export function readInvocation(flavour: ShellFlavour, argv: readonly string[]): Invocation {
  const invocation: Invocation = { long: new Map(), options: [], operands: [] }
  const bash = flavour === 'bash'
  let at = 1
  for (; bash && /^-./.test(argv[at] ?? '') && argv[at] !== '--'; at++) {
    const name = argv[at]!.replace(/^--?/, '')
    if (longOptions.refused.includes(name)) throw refusal(`bash --${name}`)
    if (!Object.values(longOptions).flat().includes(name)) {
      if (argv[at]!.startsWith('--')) throw new BuiltinError(invalidOption(flavour, argv[at]!))
      break
    }
    const value = name.endsWith('file') && name !== 'noprofile' ? argv[++at] : ''
    if (value === undefined) throw new BuiltinError(`${name}: option requires an argument`)
    invocation.long.set(name === 'init-file' ? 'rcfile' : name, value)
    if (name === 'posix' || name === 'verbose') invocation.options.push({ name, on: true, list: 'set' })
  }
  while (/^[-+]/.test(argv[at] ?? '')) {
    const word = argv[at++]!
    if (word === '--' || word === '-') break
    if (flavour === 'ash' && word === '--help') throw refusal('sh --help')
    // ash skips the long options that it does not know.
    if (flavour === 'ash' && word.startsWith('--')) {
      if (word === '--login') invocation.long.set('login', '')
      continue
    }
    const on = word.startsWith('-')
    for (const letter of word.slice(1)) {
      if (letter === 'l') invocation.long.set('login', '')
      else if (letter === 'c' || letter === 's')
        invocation.options.push({ name: letter === 'c' ? 'command' : 'stdin', on: true })
      else if (bash && (letter === 'r' || letter === 'D')) throw refusal(`bash -${letter}`)
      else if (letter === 'o' || (bash && letter === 'O')) {
        const name = argv[at++]
        if (name === undefined) throw refusal(`${flavour} -${letter} without a name`)
        invocation.options.push({ name, on, list: letter === 'o' ? 'set' : 'shopt' })
      } else {
        const name = optionOfLetter(flavour, letter)
        if (!name) throw new BuiltinError(invalidOption(flavour, word[0]! + letter))
        invocation.options.push({ name, on })
      }
    }
  }
  invocation.operands.push(...argv.slice(at))
  return invocation
}
