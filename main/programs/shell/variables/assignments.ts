import type { ArrayValue, Assignment } from 'unbash'
import type { Interpreter } from '../execution/interpreter.ts'
import { parseScript } from '../syntax/parse.ts'
import { quoteIfNeeded } from '../expansion/quoting.ts'
import { ReadOnlyError, ShellError } from '../shell-error.ts'
import { trace } from '../execution/trace.ts'
import { elementOf, isAll } from './variable.ts'

/** An expanded element of `name=(…)`. */
export interface ArrayItem {
  readonly subscript?: string
  readonly append?: boolean
  readonly value: string
}

/** Performs one assignment. Throws ShellError. */
export async function assign(shell: Interpreter, assignment: Assignment): Promise<void> {
  const { state, expansion } = shell
  const { value, name, index, append = false } = assignment
  if (value.type === 'ArrayValue') {
    if (index) throw new ShellError(`${name}[${index.text}]: cannot assign list to array member`)
    if (state.options.has('xtrace')) await trace(shell, assignment.text)
    const associative = state.variables.lookUp(name)?.value instanceof Map
    return assignArray(shell, name, await arrayItems(shell, value, associative), append)
  }
  const text = await expansion.text(value, 'assignment')
  if (state.options.has('xtrace')) await traceAssignment(shell, assignment, text)
  if (!index) return state.variables.set(name, text, append)
  if (index.text === '' || (isAll(index.text) && !(state.variables.lookUp(name)?.value instanceof Map)))
    throw new ShellError(`${name}[${index.text}]: bad array subscript`)
  state.variables.setElement(name, await expansion.key(name, index), text, append)
}

function traceAssignment(shell: Interpreter, { name, index, append }: Assignment, text: string): Promise<void> {
  const value = shell.state.flavour === 'dash' || text === '' ? text : quoteIfNeeded(text)
  return trace(shell, `${name}${index ? `[${index.text}]` : ''}${append ? '+' : ''}=${value}`)
}

export async function arrayItems(shell: Interpreter, array: ArrayValue, associative: boolean): Promise<ArrayItem[]> {
  const { expansion } = shell
  const items: ArrayItem[] = []
  for (const element of array.elements) {
    const keyed = element.text.startsWith('[') ? parseAssignment(`_${element.text}`) : undefined
    const braced = !associative && element.parts?.some((part) => part.type === 'BraceExpansion')
    if (keyed?.index && keyed.value.type === 'Word' && !braced) {
      const subscript = await (associative ? expansion.text(keyed.index) : expansion.arithmeticText(keyed.index.text))
      items.push({ subscript, append: keyed.append ?? false, value: await expansion.text(keyed.value, 'assignment') })
    } else if (associative) items.push({ value: await expansion.text(element) })
    else for (const value of await expansion.fields(element)) items.push({ value })
  }
  return items
}

/** Parses text that is exactly one assignment. */
export function parseAssignment(text: string): Assignment | undefined {
  const { commands, errors } = parseScript(text, 'bash').script
  const command = errors?.length ? undefined : commands[0]?.command
  const first = command?.type === 'Command' ? command.prefix[0] : undefined
  return first?.type === 'Assignment' && first.end === text.length ? first : undefined
}

export function assignArray(shell: Interpreter, name: string, items: readonly ArrayItem[], append: boolean): void {
  const { variables } = shell.state
  const variable = variables.array(name)
  const before = { ...variable }
  if (!append) variable.value = variable.value instanceof Map ? new Map() : []
  if (variable.value instanceof Map) {
    if (items[0]?.subscript === undefined) {
      for (let at = 0; at < items.length; at += 2)
        variables.setElement(name, items[at]!.value, items[at + 1]?.value ?? '')
      return
    }
    for (const { subscript, value, append: extends_ } of items) {
      if (subscript === undefined) shell.warn(`${name}: ${value}: must use subscript when assigning associative array`)
      else variables.setElement(name, subscript, (extends_ ? (elementOf(before, subscript) ?? '') : '') + value)
    }
    return
  }
  let next = variable.value.length
  for (const item of items) {
    if (item.subscript !== undefined) next = Number(variables.key(name, item.subscript))
    if (next < -variable.value.length) {
      shell.warn(`[${item.subscript}]=${item.value}: bad array subscript`)
      next = variable.value.length
      continue
    }
    if (next < 0) next += variable.value.length
    variables.setElement(name, next++, item.value, item.append)
  }
}

/** Performs the prefix assignments of `A=1 command` in the innermost scope. Throws ShellError. */
export async function assignTemporarily(shell: Interpreter, assignments: readonly Assignment[]): Promise<void> {
  const { state } = shell
  for (const assignment of assignments) {
    const { name, value, index, append = false } = assignment
    if (index) {
      await shell.printError(`\`${name}[${index.text}]': not a valid identifier`)
      continue
    }
    const text =
      value.type === 'Word'
        ? await shell.expansion.text(value, 'assignment')
        : assignment.text.slice(assignment.text.indexOf('=') + 1)
    if (state.options.has('xtrace')) await traceAssignment(shell, assignment, text)
    try {
      state.variables.setTemporary(name, text, append)
    } catch (error) {
      if (!(error instanceof ReadOnlyError) || state.isPosix) throw error
      await shell.printError(error.message)
    }
  }
}
