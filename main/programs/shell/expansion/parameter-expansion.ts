import type { ParameterExpansionPart, ParameterSliceOperation } from 'unbash'
import { normalizeBytes } from '../../../kernel/byte-text.ts'
import type { FieldBuilder } from './fields.ts'
import { charactersOf } from './glob.ts'
import type { Interpreter } from '../execution/interpreter.ts'
import { parseWord } from '../syntax/parse.ts'
import { declarationText, quoteAlways, quoteDouble, quoteKey } from './quoting.ts'
import { FatalError, ShellError } from '../shell-error.ts'
import type { ShellFlavour } from '../state.ts'
import { slice, stringOperation } from './string-operations.ts'
import { attributesOf, elementsOf, entriesOf, isAll, isName, parseReference } from '../variables/variable.ts'

/** `${…}`: finds the parameter's value, and applies the operator. */

interface Parameter {
  readonly name: string
  readonly key?: string | number
  /** A list for `@`, `*` and whole arrays. */
  readonly value: string | readonly string[] | undefined
  readonly star?: boolean
}

const isParameterName = (text: string): boolean => /^(?:[A-Za-z_]\w*|\d+|[-@*#?$!])$/.test(text)

function isValid(flavour: ShellFlavour, { parameter, prefix, index, operation }: ParameterExpansionPart): boolean {
  if (!isParameterName(parameter) || operation?.type === 'Unknown' || (prefix === '#' && operation)) return false
  if (operation?.type === 'Slice' && operation.offset.text === '' && !operation.length) return false
  if (flavour === 'bash') return !index || (isName(parameter) && index.text !== '')
  const operators = flavour === 'ash' ? ['Default', 'Remove', 'Replace', 'Slice'] : ['Default', 'Remove']
  return !index && prefix !== '!' && (!operation || operators.includes(operation.type))
}

export async function expandParameter(
  shell: Interpreter,
  part: ParameterExpansionPart,
  builder: FieldBuilder,
  quoted: boolean,
): Promise<void> {
  const { state, expansion } = shell
  const { variables, flavour } = state
  const { operation, prefix, index } = part
  if (!isValid(flavour, part))
    throw new ShellError(
      { bash: `${part.text}: bad substitution`, dash: 'Bad substitution', ash: 'syntax error: bad substitution' }[
        flavour
      ],
    )
  if (operation?.type === 'Names') {
    const names = variables.names().filter((name) => name.startsWith(part.parameter))
    const set = names.filter((name) => variables.find(name)?.value !== undefined)
    if (operation.operator === '*') return builder.value(set.join(state.separators.slice(0, 1)), quoted)
    return builder.list(set, false, quoted)
  }
  if (prefix === '!' && isAll(index?.text) && !operation) {
    const keys = entriesOf(variables.lookUp(part.parameter)).map(([key]) => key)
    return builder.list(keys, index!.text === '*', quoted)
  }
  let parameter = await parameterOf(shell, part.parameter, index)
  if (prefix === '!') parameter = await indirect(shell, parameter)
  const { name, key, value, star = false } = parameter
  const shown = key === undefined ? name : `${name}[${key}]`
  const append = (result: Parameter['value']): void =>
    typeof result === 'object' ? builder.list(result, star, quoted) : builder.value(result ?? '', quoted)
  if (operation?.type === 'Default') {
    const colon = operation.operator.startsWith(':')
    const joined = typeof value === 'object' ? value.join(star && quoted ? state.separators.slice(0, 1) : ' ') : value
    const missing = value === undefined || (typeof value === 'object' && value.length === 0) || (colon && joined === '')
    const operator = operation.operator.at(-1)
    if (operator === '+' ? missing : !missing) return append(operator === '+' && value?.length !== 0 ? '' : value)
    if (operator === '+' || operator === '-') return expansion.word(operation.operand, builder, quoted, 'operand')
    const text = await expansion.text(operation.operand, 'word', quoted)
    if (operator === '?') {
      const unset = !colon ? 'not set' : flavour === 'bash' ? 'null or not set' : 'not set or null'
      shell.context.causes?.meet({ type: 'variable', name })
      throw new FatalError(`${shown}: ${text || `parameter ${unset}`}`, 2, 127)
    }
    if (!isName(name))
      throw new ShellError(flavour === 'bash' ? `$${name}: cannot assign in this way` : `${name}: bad variable name`)
    if (typeof value === 'object') throw new ShellError(`${name}[${star ? '*' : '@'}]: bad array subscript`)
    if (key === undefined) state.set(name, text)
    else variables.setElement(name, key, text)
    return append(key === undefined ? state.get(name) : variables.element(name, key))
  }
  if (value === undefined && !(prefix === '#' && key !== undefined && variables.lookUp(name))) expansion.unbound(shown)
  if (prefix === '#')
    return append(String((typeof value === 'object' ? value : charactersOf(expansion.localized(value ?? ''))).length))
  if (!operation) return append(value)
  if (operation.type === 'Slice') return append(await sliced(shell, parameter, operation))
  if (operation.type === 'Transform' && /^[aAkK]$/.test(operation.operand.text))
    return append(described(shell, parameter, operation.operand.text))
  if (value === undefined) return
  const operate = await stringOperation(shell, operation, part.text)
  append(typeof value === 'object' ? value.map(operate) : operate(value))
}

async function parameterOf(
  shell: Interpreter,
  name: string,
  index: ParameterExpansionPart['index'],
): Promise<Parameter> {
  const { variables, positional } = shell.state
  if (isAll(name)) return { name, value: positional, star: name === '*' }
  if (!index) {
    const target = variables.resolve(name)
    if (!target) return { name, value: undefined }
    if (!isAll(target.subscript)) return { name, value: shell.expansion.lookUp(name) }
    return { name: target.name, value: elementsOf(variables.lookUp(target.name)), star: target.subscript === '*' }
  }
  if (isAll(index.text)) return { name, value: elementsOf(variables.lookUp(name)), star: index.text === '*' }
  const key = await shell.expansion.key(name, index)
  return { name, key, value: variables.element(name, key) }
}

/** `${!name}`: the parameter that the value names or, for a nameref, that name. */
async function indirect(shell: Interpreter, { name, key, value }: Parameter): Promise<Parameter> {
  const { variables } = shell.state
  const variable = variables.find(name)
  if (variable?.attributes.includes('n') && key === undefined) return { name, value: variables.resolve(name)?.name }
  const text = typeof value === 'object' ? (value.length > 0 ? value.join(' ') : undefined) : value
  if (text === undefined) {
    if (!variable && isName(name)) throw new ShellError(`${name}: invalid indirect expansion`)
    return { name: `!${name}`, value: undefined }
  }
  if (isParameterName(text)) return parameterOf(shell, text, undefined)
  const part = parseReference(text) && parseWord(`\${${text}}`)?.parts?.[0]
  if (part?.type !== 'ParameterExpansion' || part.operation) throw new ShellError(`${text}: invalid variable name`)
  return parameterOf(shell, part.parameter, part.index)
}

async function sliced(
  { state, expansion }: Interpreter,
  { name, value }: Parameter,
  operation: ParameterSliceOperation,
): Promise<Parameter['value']> {
  if (value === undefined) return undefined
  const offset = Number(await expansion.arithmetic(operation.offset.text))
  const length = operation.length ? Number(await expansion.arithmetic(operation.length.text)) : Infinity
  const negative = (): ShellError => new ShellError(`${operation.length!.text}: substring expression < 0`)
  const array = isAll(name) ? [state.name, ...state.positional] : state.variables.lookUp(name)?.value
  if (typeof value === 'string' || typeof array === 'string') {
    const characters = charactersOf(expansion.localized(typeof value === 'string' ? value : value[0]!))
    const start = offset < 0 ? characters.length + offset : offset
    if (start < 0 || start > characters.length) return ''
    const end = length < 0 ? characters.length + length : start + length
    if (end < start && state.flavour === 'bash') throw negative()
    return normalizeBytes(slice(characters, start, Math.max(start, end)))
  }
  // The offset into an indexed array counts its holes, and the length does not.
  const indexed = Array.isArray(array) ? array : value
  const start = offset < 0 ? indexed.length + offset : Array.isArray(array) ? offset : Math.max(0, offset - 1)
  if (start < 0 || start > indexed.length) return []
  if (length < 0) throw negative()
  return elementsOf({ value: indexed.slice(start), attributes: '' }).slice(0, length)
}

/** The transformations that describe the variable instead of changing its value. */
function described({ state }: Interpreter, { name: given, value }: Parameter, letter: string): Parameter['value'] {
  const name = state.variables.resolve(given)?.name ?? given
  const variable = state.variables.find(name)
  const attributes = variable ? attributesOf(variable) : ''
  if (letter === 'a') return typeof value === 'object' ? value.map(() => attributes) : attributes
  if (typeof value !== 'object') {
    if (letter !== 'A') return value === undefined ? '' : quoteAlways(value)
    const assignment = value === undefined ? '' : `=${quoteAlways(value)}`
    return attributes ? `declare -${attributes} ${name}${assignment}` : variable && assignment && name + assignment
  }
  if (typeof variable?.value !== 'object')
    return [...(letter === 'A' && value.length > 0 ? ['set', '--'] : []), ...value.map(quoteAlways)]
  if (letter === 'A') return /^(\S+) (\S+) (.*)$/s.exec(declarationText(name, variable))!.slice(1)
  if (letter === 'k') return entriesOf(variable).flat()
  const pairs = entriesOf(variable).map(([key, element]) => `${quoteKey(key)} ${quoteDouble(element)}`)
  return pairs.join(' ') + (variable.value instanceof Map && pairs.length > 0 ? ' ' : '')
}
