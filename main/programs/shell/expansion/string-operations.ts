import type { ParameterOperation, ParameterReplaceOperation } from 'unbash'
import { normalizeBytes } from '../../../kernel/byte-text.ts'
import { checkTextLength } from '../../../node/runtime/processes/budget/limits.ts'
import { ansiValue } from './escapes.ts'
import { escaped } from './fields.ts'
import { charactersOf, escapeGlob, Glob, type Characters } from './glob.ts'
import type { Interpreter } from '../execution/interpreter.ts'
import { quoteAlways } from './quoting.ts'
import { FatalError, refusal } from '../shell-error.ts'

/** The operators of `${…}` that change a string, or each element of a list. */

type Change = (value: string) => string

export function slice(characters: Characters, start: number, end?: number): string {
  const part = characters.slice(start, end)
  return typeof part === 'string' ? part : part.join('')
}

/** `ß` has no upper-case form of one character, so it stays. */
const upper: Change = (text) => text.replace(/[^ß]+/g, (run) => run.toUpperCase())
const lower: Change = (text) => text.toLowerCase()

const transformations = new Map<string, Change>([
  ['U', upper],
  ['L', lower],
  ['u', (text) => text.replace(/^./su, upper)],
  ['Q', quoteAlways],
  ['E', ansiValue],
])

/** Expands an operator's operands, and returns the function that applies it. */
export async function stringOperation(
  shell: Interpreter,
  operation: ParameterOperation,
  source: string,
): Promise<Change> {
  const change = await localizedOperation(shell, operation, source)
  return (value) => normalizeBytes(change(shell.expansion.localized(value)))
}

async function localizedOperation(shell: Interpreter, operation: ParameterOperation, source: string): Promise<Change> {
  if (operation.type === 'Replace') return replacer(shell, operation)
  if (operation.type === 'Remove') {
    const glob = await shell.expansion.pattern(operation.operand)
    const choice = operation.operator.length === 2 ? -1 : 0
    return (value) => {
      const characters = charactersOf(value)
      return operation.operator.startsWith('%')
        ? slice(characters, 0, glob.starts(characters).at(choice))
        : slice(characters, glob.ends(characters, 0).at(choice) ?? 0)
    }
  }
  if (operation.type === 'CaseModification') {
    const glob = operation.operand?.text ? await shell.expansion.pattern(operation.operand) : undefined
    const convert = operation.operator.startsWith('^') ? upper : lower
    if (!glob && operation.operator.length === 2) return convert
    const range = operation.operator.length === 2 ? /./gsu : /^./su
    return (value) => value.replace(range, (each) => (!glob || glob.matches(each) ? convert(each) : each))
  }
  const letter = operation.type === 'Transform' ? operation.operand.text : ''
  if (letter === 'P') throw refusal('${name@P}')
  const transformation = transformations.get(letter)
  if (!transformation) throw new FatalError(`${source}: bad substitution`, 2, 127)
  return transformation
}

async function replacer({ expansion, state }: Interpreter, operation: ParameterReplaceOperation): Promise<Change> {
  const { options } = state
  let pattern = expansion.localized(escaped(await expansion.field(operation.pattern), escapeGlob))
  let { operator } = operation
  // An expansion can also supply the anchor.
  if (operator === '/' && /^[#%]/.test(pattern) && operation.pattern.text.startsWith('$')) {
    operator = pattern.startsWith('#') ? '/#' : '/%'
    pattern = pattern.slice(1)
  }
  const syntax = { extended: options.has('extglob'), ignoreCase: options.has('nocasematch') }
  const glob = new Glob(pattern, syntax)
  const field = await expansion.field(operation.replacement)
  const template = escaped(field, (text) => text.replace(/[\\&]/g, '\\$&'))
  const replacement: Change = (match) =>
    options.has('patsub_replacement')
      ? template.replace(/\\([\\&])|&/g, (_, literal?: string) => literal ?? match)
      : field.text
  return (value) => {
    const text = charactersOf(value)
    if (operator === '/%') {
      const start = glob.starts(text).at(-1)
      return start === undefined ? value : slice(text, 0, start) + replacement(slice(text, start))
    }
    if (operator === '/#' || (value === '' && pattern !== '')) {
      const end = glob.ends(text, 0).at(-1)
      return end === undefined ? value : replacement(slice(text, 0, end)) + slice(text, end)
    }
    let result = ''
    let from = 0
    for (let start = 0; start < text.length; start++) {
      const end = glob.ends(text, start).at(-1) ?? start
      // If a pattern that begins with `*` does not match here, it cannot match later.
      if (end === start && /^\*(?!\()/.test(pattern)) break
      if (end === start) continue
      result += slice(text, from, start) + replacement(slice(text, start, end))
      checkTextLength(result.length)
      from = end
      start = end - 1
      if (operator === '/') break
    }
    return result + slice(text, from)
  }
}
