import { builtinError, invalidOption, out, type Builtin } from './builtin.ts'
import { listVariables } from './declare-builtins.ts'
import type { Interpreter } from '../execution/interpreter.ts'
import { changeOption, optionNames, optionOfLetter, shoptNames } from '../options.ts'
import { BuiltinError, manual, refusal } from '../shell-error.ts'

/** `set` and `shopt`. */

export const set: Builtin = async (shell, words) => {
  const { state } = shell
  const { flavour } = state
  if (words.length === 1) return listVariables(shell, 'set', '', false)
  let at = 1
  for (; at < words.length && /^[-+]/.test(words[at]!); at++) {
    const word = words[at]!
    if (word === '--' || word === '-') {
      if (word === '-') for (const name of ['xtrace', 'verbose']) state.options.delete(name)
      if (word === '--' || at + 1 < words.length) state.positional = words.slice(at + 1)
      return 0
    }
    const on = word.startsWith('-')
    for (const letter of word.slice(1)) {
      const next = words[at + 1]
      if (flavour === 'bash' && letter === 'r') {
        if (on) throw refusal('set -r')
      } else if (letter === 'o' && (next === undefined || (flavour === 'bash' && /^(?:[-+]|$)/.test(next))))
        await listOptions(shell, on)
      else if (letter === 'o' && flavour === 'ash' && !optionNames(state).includes(next!))
        return builtinError(shell, words, invalidOption(flavour, `-o ${next}`))
      else if (letter === 'o') setOption(shell, words[++at]!, on)
      else {
        const name = flavour !== 'dash' && 'cis'.includes(letter) ? undefined : optionOfLetter(flavour, letter)
        if (!name) throw new BuiltinError(invalidOption(flavour, word[0]! + letter), 2, 2)
        changeOption(state, name, on)
      }
    }
  }
  if (at < words.length) state.positional = words.slice(at)
  return 0
}

/** `set -o NAME`. Throws BuiltinError or NotSimulatedError. */
export function setOption({ state, context }: Interpreter, name: string, on: boolean): void {
  if (!optionNames(state).includes(name))
    throw new BuiltinError(
      state.flavour === 'bash' ? `${name}: invalid option name` : invalidOption(state.flavour, `-o ${name}`),
      2,
      2,
    )
  if (name === 'posix' && on && !state.isPosix)
    context.notSimulated("all of bash's POSIX mode", 'it changes only special builtins, aliases and set -e', { manual })
  changeOption(state, name, on)
}

function listOptions(shell: Interpreter, asTable: boolean): Promise<void> {
  const { state } = shell
  const lines = optionNames(state).map((name) => optionLine(shell, name, asTable ? 'table' : 'set'))
  return out(shell, (asTable && state.flavour === 'dash' ? 'Current option settings\n' : '') + lines.join(''))
}

function optionLine({ state }: Interpreter, name: string, form: 'table' | 'set' | 'shopt'): string {
  const on = state.options.has(name)
  if (form === 'set') return `set ${on ? '-' : '+'}o ${name}\n`
  if (form === 'shopt') return `shopt -${on ? 's' : 'u'} ${name}\n`
  return `${name.padEnd(15)}${state.flavour === 'bash' ? '\t' : ' '}${on ? 'on' : 'off'}\n`
}

export const shopt: Builtin = async (shell, words, { flags, operands }) => {
  const { state } = shell
  if (flags.has('s') && flags.has('u')) throw new BuiltinError('cannot set and unset shell options simultaneously')
  const known = flags.has('o') ? optionNames(state) : shoptNames
  const wanted = flags.has('s') ? true : flags.has('u') ? false : undefined
  const form = !flags.has('p') ? 'table' : flags.has('o') ? 'set' : 'shopt'
  if (operands.length === 0) {
    const names = known.filter((name) => wanted === undefined || state.options.has(name) === wanted)
    if (!flags.has('q')) await out(shell, names.map((name) => optionLine(shell, name, form)).join(''))
    return 0
  }
  let status = 0
  for (const name of operands) {
    if (!known.includes(name))
      status = await builtinError(shell, words, `${name}: invalid ${flags.has('o') ? '' : 'shell '}option name`)
    else if (wanted === undefined) {
      if (!flags.has('q')) await out(shell, optionLine(shell, name, form))
      if (!state.options.has(name)) status = 1
    } else if (flags.has('o')) setOption(shell, name, wanted)
    else changeOption(state, name, wanted)
  }
  return status
}
