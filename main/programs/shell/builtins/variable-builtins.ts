import { evaluate } from '../expansion/arithmetic.ts'
import { builtinError, invalidName, type Builtin } from './builtin.ts'
import type { Interpreter } from '../execution/interpreter.ts'
import { BuiltinError, ReadOnlyError } from '../shell-error.ts'
import { isAll, isName, parseReference } from '../variables/variable.ts'

/** Builtins that change variables and positional parameters: unset, shift, let and getopts. */

export const unset: Builtin = async (shell, words, { flags, operands }) => {
  const { functions, variables, flavour, isPosix } = shell.state
  let status = 0
  for (const word of operands) {
    const isFunction =
      flags.has('f') || (flavour === 'bash' && flags.size === 0 && !variables.find(word) && functions.has(word))
    try {
      if (!isFunction) unsetVariable(shell, word, flags)
      else if (functions.get(word)?.readOnly) throw new BuiltinError(`${word}: cannot unset: readonly function`)
      else functions.delete(word)
    } catch (error) {
      if (isPosix || !(error instanceof BuiltinError || error instanceof ReadOnlyError)) throw error
      status = await builtinError(
        shell,
        words,
        error instanceof BuiltinError ? error.message : `${word}: cannot unset: readonly variable`,
      )
    }
  }
  return status
}

function unsetVariable(shell: Interpreter, word: string, flags: ReadonlyMap<string, string>): void {
  const { variables, flavour } = shell.state
  const written = flavour === 'bash' || isName(word) ? parseReference(word) : undefined
  if (!written && (flavour !== 'bash' || flags.has('v'))) throw invalidName(shell, word)
  if (!written) return
  if (flags.has('n')) return variables.find(word)?.attributes.includes('n') ? variables.unset(word) : undefined
  const { name, subscript: inherited } = variables.resolve(written.name) ?? written
  const subscript = written.subscript ?? inherited
  if (subscript === undefined) return variables.unset(name)
  if (variables.find(name)?.value === undefined) return
  const { value } = variables.writable(name)
  if (value instanceof Map) return void value.delete(variables.expandSubscript(subscript))
  if (isAll(subscript) && Array.isArray(value)) return void (value.length = 0)
  const key = isAll(subscript) ? -1 : Number(variables.key(name, variables.expandSubscript(subscript)))
  if (!Array.isArray(value)) {
    if (key !== 0) throw new BuiltinError(`${name}: not an array variable`)
    return variables.unset(name)
  }
  if (key < -value.length) throw new BuiltinError(`[${subscript}]: bad array subscript`)
  Reflect.deleteProperty(value, key < 0 ? value.length + key : key)
  value.length = value.findLastIndex((element) => element !== undefined) + 1
}

export const shift: Builtin = (shell, words) => {
  const { state } = shell
  const bash = state.flavour === 'bash'
  const [given = '1', extra] = words.slice(bash && words[1] === '--' ? 2 : 1)
  if (!(bash ? /^\s*[-+]?\d+\s*$/ : /^\d+$/).test(given))
    throw new BuiltinError(bash ? `${given}: numeric argument required` : `Illegal number: ${given}`)
  if (bash && extra !== undefined) return shell.tooManyArguments(words)
  const count = Number(given)
  if (count < 0 || count > state.positional.length) {
    if (state.flavour === 'dash') throw new BuiltinError("can't shift that many")
    const reports = count < 0 || state.options.has('shift_verbose') || state.options.has('posix')
    return reports ? builtinError(shell, words, `${given}: shift count out of range`) : 1
  }
  state.positional = state.positional.slice(count)
  return 0
}

export const letBuiltin: Builtin = ({ state }, words) => {
  const expressions = words.slice(words[1] === '--' ? 2 : 1)
  if (expressions.length === 0) throw new BuiltinError('expression expected')
  return expressions.map((text) => evaluate(state, text)).at(-1) === 0n ? 1 : 0
}

export const getopts: Builtin = async (shell, _, { operands }) => {
  const [options, name, ...given] = operands
  const { state, context } = shell
  const bash = state.flavour === 'bash'
  if (options === undefined || name === undefined)
    throw new BuiltinError('usage: getopts optstring name [arg ...]', 2, 2)
  const list = given.length > 0 ? given : state.positional
  const silent = options.startsWith(':')
  let index = Math.max(1, Number(state.get('OPTIND')) || 1)
  let offset = state.optionOffset < (list[index - 1]?.length ?? 0) ? state.optionOffset : 1
  const finish = (option: string, value: string | undefined, status: number): number => {
    state.set('OPTIND', String(index))
    state.optionOffset = offset
    if (value !== undefined) state.set('OPTARG', value)
    else if (bash || option === '?') state.variables.unset('OPTARG')
    else state.set('OPTARG', '')
    if (!isName(name)) throw invalidName(shell, name)
    state.set(name, option)
    return status
  }
  const fail = async (bashText: string, otherText: string): Promise<number> => {
    if (!bash || state.get('OPTERR') !== '0')
      await context.stderr.write(bash ? `${state.name}: ${bashText}\n` : `${otherText}\n`)
    return finish('?', undefined, 0)
  }
  const word = list[index - 1]
  if (word === undefined || !/^-./.test(word) || word === '--') {
    index = Math.min(index + (word === '--' ? 1 : 0), list.length + 1)
    return finish('?', undefined, 1)
  }
  const letter = word[offset++]!
  const known = letter !== ':' && options.includes(letter)
  const takesValue = known && options.includes(`${letter}:`)
  const rest = word.slice(offset)
  if (rest === '' || takesValue) [index, offset] = [index + 1, 1]
  if (!known) return silent ? finish('?', letter, 0) : fail(`illegal option -- ${letter}`, `Illegal option -${letter}`)
  if (!takesValue) return finish(letter, undefined, 0)
  if (rest !== '') return finish(letter, rest, 0)
  if (index <= list.length) return finish(letter, list[index++ - 1], 0)
  return silent
    ? finish(':', letter, 0)
    : fail(`option requires an argument -- ${letter}`, `No arg for -${letter} option`)
}
