import type { Assignment } from 'unbash'
import { checkTextLength } from '../../node/runtime/processes/budget/limits.ts'
import { concatenate } from '../lib/metered-values.ts'
import { evaluateText } from './arithmetic.ts'
import type { Interpreter } from './interpreter.ts'
/** Performs one assignment. Throws ShellError. */
export async function assign(shell: Interpreter, assignment: Assignment): Promise<void> {
  const { state } = shell
  const { value, name } = assignment
  if (value.type === 'ArrayValue') {
    const previous = state.variables.get(name)?.value
    if (previous instanceof Map) {
      const map = assignment.append ? previous : new Map<string, string>()
      for (const element of value.elements) {
        const match = /^\[(.+?)\]=([\s\S]*)$/.exec(await shell.expansion.text(element))
        if (match) map.set(match[1]!.replace(/^["']|["']$/g, ''), match[2]!)
      }
      state.setArray(name, map)
      return
    }
    const values: string[] = assignment.append ? [...state.elements(name)] : []
    for (const element of value.elements) {
      const indexed = /^\[(\d+)\]=/.exec(element.text)
      if (indexed) values[Number(indexed[1])] = (await shell.expansion.text(element)).slice(indexed[0].length)
      else for (const field of await shell.expansion.fields(element)) values.push(field)
    }
    state.setArray(name, values)
    return
  }
  let text = await shell.expansion.text(value)
  if (assignment.index) {
    const isMap = state.variables.get(name)?.value instanceof Map
    const index = isMap
      ? await shell.expansion.text(assignment.index)
      : await evaluateText(shell.expansion, await shell.expansion.text(assignment.index))
    state.setElement(name, index, text)
    return
  }
  if (state.variables.get(name)?.integer)
    text = String(await evaluateText(shell.expansion, assignment.append ? `${state.get(name) ?? 0}+(${text})` : text))
  else if (assignment.append) text = concatenate(state.get(name) ?? '', text)
  checkTextLength(text.length)
  state.set(name, text)
}

/**
 * Runs a command with its prefix assignments (`A=1 command`), which are undone afterwards unless `lasting` is set.
 * Throws ShellError.
 */
export async function withAssignments(
  shell: Interpreter,
  assignments: readonly Assignment[],
  lasting: boolean,
  run: () => Promise<void>,
): Promise<void> {
  if (assignments.length === 0) return run()
  const { state } = shell
  const before = lasting ? [] : assignments.map(({ name }) => [name, state.variables.get(name)] as const)
  for (const assignment of assignments) {
    const known = state.variables.get(assignment.name)
    if (!lasting && known) state.variables.set(assignment.name, { ...known, readOnly: false })
    await assign(shell, assignment)
    if (!lasting) state.export(assignment.name)
  }
  try {
    await run()
  } finally {
    for (const [name, variable] of before) {
      if (variable) state.variables.set(name, variable)
      else state.variables.delete(name)
    }
  }
}
