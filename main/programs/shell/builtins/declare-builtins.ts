import { arrayItems, assignArray, parseAssignment, type ArrayItem } from '../variables/assignments.ts'
import { builtinError, invalidName, out, type Arguments, type Builtin } from './builtin.ts'
import { functionText } from '../syntax/function-text.ts'
import type { Interpreter } from '../execution/interpreter.ts'
import { arrayText, declarationText, quoteIfNeeded, quoteWord } from '../expansion/quoting.ts'
import { ArithmeticError, BuiltinError, FatalError, ReadOnlyError, refusal, ShellError } from '../shell-error.ts'
import { attributesOf, parseReference, setAttribute, type Reference } from '../variables/variable.ts'

/** `declare`, `typeset`, `local`, `export` and `readonly`. */

interface Request {
  /** The attributes to set, and those to clear. */
  readonly on: string
  readonly off: string
  /** `visible` changes the variable that a name has now, as `export` does. */
  readonly scope: 'local' | 'global' | 'visible'
}

export const declare: Builtin = async (shell, words, given) => {
  const { flavour, variables } = shell.state
  const { flags, operands } = given
  const command = words[0]!
  if (command === 'local' && variables.functionDepth === 0)
    throw new BuiltinError(flavour === 'bash' ? 'can only be used in a function' : 'not in a function')
  if (command === 'local' && operands.includes('-')) throw refusal('local -')
  const letters = [...flags.keys()]
  const marks = { export: 'x', readonly: 'r' }[command]
  const request: Request = marks
    ? {
        on: (flags.has('n') ? '' : marks) + letters.filter((letter) => 'aA'.includes(letter)).join(''),
        off: flags.has('n') && marks === 'x' ? marks : '',
        scope: 'visible',
      }
    : {
        on: letters.filter((letter) => 'aAiIlnrtux'.includes(letter)).join(''),
        off: letters.map((letter) => letter.slice(1)).join(''),
        scope: flags.has('g') ? 'global' : 'local',
      }
  if (flags.has('f') || flags.has('F')) return declareFunctions(shell, words, given, request)
  if (operands.length === 0) return listVariables(shell, command, request.on, flags.size > 0 || marks !== undefined)
  let status = 0
  for (const [index, operand] of operands.entries()) {
    try {
      if (flags.has('p') && !marks) await printVariable(shell, command, operand)
      else await declareVariable(shell, operand, given.arrays.get(index), request)
    } catch (error) {
      if (!(error instanceof ShellError) || error instanceof FatalError || error instanceof ArithmeticError) throw error
      if (flavour !== 'bash' || (marks && shell.state.isPosix)) throw error
      await shell.printError(error.message, marks && error instanceof ReadOnlyError ? undefined : command)
      status = 1
    }
  }
  return status
}

async function printVariable(shell: Interpreter, command: string, name: string): Promise<void> {
  const { variables } = shell.state
  const variable = command === 'local' && !variables.isLocal(name) ? undefined : variables.find(name)
  if (!variable) throw new BuiltinError(`${name}: not found`)
  await out(shell, `${declarationText(name, variable)}\n`)
}

/** Prints variables as `declare` commands, or as the assignments that `set` prints. */
export async function listVariables(
  shell: Interpreter,
  command: string,
  wanted: string,
  asCommands: boolean,
): Promise<number> {
  const { variables, flavour, functions, isPosix } = shell.state
  const lines = variables.names().flatMap((name) => {
    const variable = variables.find(name)!
    const { value } = variable
    if (command === 'local' && !variables.isLocal(name)) return []
    const attributes = attributesOf(variable)
    const kinds = wanted.replace(/[^aA]/g, '')
    const others = wanted.replace(/[aA]/g, '')
    if (!attributes.startsWith(kinds) || (others && ![...others].some((letter) => attributes.includes(letter))))
      return []
    if (flavour !== 'bash') {
      const assignment = typeof value === 'string' ? `=${quoteWord(value)}` : ''
      return asCommands ? [`${command} ${name}${assignment}\n`] : assignment ? [`${name}${assignment}\n`] : []
    }
    if (asCommands || command === 'local') return [`${declarationText(name, variable)}\n`]
    if (value === undefined || variable.unassigned) return []
    return [`${name}=${typeof value === 'string' ? value && quoteIfNeeded(value) : arrayText(variable)}\n`]
  })
  if (!asCommands && !isPosix && command !== 'local')
    for (const name of [...functions.keys()].sort()) lines.push(functionText(name, functions.get(name)!))
  await out(shell, lines.join(''))
  return 0
}

async function declareFunctions(
  shell: Interpreter,
  words: readonly string[],
  { flags, operands }: Arguments,
  { on, off }: Request,
): Promise<number> {
  const { functions } = shell.state
  let status = 0
  for (const name of operands.length > 0 ? operands : [...functions.keys()].sort()) {
    const defined = functions.get(name)
    if (!defined) {
      const marks = words[0] === 'export' || words[0] === 'readonly'
      status =
        marks || flags.has('p') ? await builtinError(shell, words, `${name}: not ${marks ? 'a function' : 'found'}`) : 1
      continue
    }
    const attributes = `f${defined.readOnly ? 'r' : ''}${defined.exported ? 'x' : ''}`
    if (operands.length > 0 && on + off !== '') {
      const exported = on.includes('x') || (attributes.includes('x') && !off.includes('x'))
      functions.set(name, { ...defined, exported, readOnly: (on + attributes).includes('r') })
    } else if ([...on].every((letter) => attributes.includes(letter))) {
      const declaration = `declare -${attributes} ${name}\n`
      if (flags.has('F')) await out(shell, operands.length > 0 && !flags.has('p') ? `${name}\n` : declaration)
      else
        await out(shell, functionText(name, defined) + (operands.length === 0 && attributes !== 'f' ? declaration : ''))
    }
  }
  return status
}

async function declareVariable(
  shell: Interpreter,
  operand: string,
  compound: readonly ArrayItem[] | undefined,
  request: Request,
): Promise<void> {
  const { variables, flavour, options } = shell.state
  const { on, off, scope } = request
  const [, target = operand, plus, text] = /^(\w+(?:\[.*?\])?)(\+?)=(.*)$/s.exec(operand) ?? []
  const written = parseReference(target)
  if (!written || ((written.subscript !== undefined || plus) && flavour !== 'bash'))
    throw invalidName(shell, flavour === 'bash' ? operand : operand.split('=', 1)[0]!)
  if (written.subscript !== undefined && scope === 'visible') throw invalidName(shell, target)
  if (on.includes('n') && text !== undefined) {
    if (!parseReference(text)) throw new BuiltinError(`\`${text}': invalid variable name for name reference`)
    if (text === target && variables.functionDepth === 0)
      throw new BuiltinError(`${target}: nameref variable self references not allowed`)
  }
  const inherits = flavour !== 'bash' || on.includes('I') || options.has('localvar_inherit')
  if (scope === 'local') variables.declareLocal(written.name, inherits)
  const resolved = (on + off).includes('n') ? written : (variables.resolve(written.name) ?? written)
  const reference = { name: resolved.name, subscript: written.subscript ?? resolved.subscript }
  // A quoted `'(a b)'` is a compound assignment too, if the variable is an array.
  const existing = variables.find(reference.name)?.value
  const isArray = /[aA]/.test(on) || (typeof existing === 'object' && scope !== 'visible')
  const reparsed = isArray && /^\(.*\)$/s.test(text ?? '') ? parseAssignment(`_=${text}`)?.value : undefined
  const associative = on.includes('A') || existing instanceof Map
  const value = compound ?? (reparsed?.type === 'ArrayValue' ? await arrayItems(shell, reparsed, associative) : text)
  const change = (): void => changeVariable(shell, reference, value, plus === '+', request)
  if (scope === 'global') variables.withGlobal(reference.name, change)
  else change()
  if (/[rx]/.test(on)) variables.persist(reference.name)
}

function changeVariable(
  shell: Interpreter,
  reference: Reference,
  value: string | readonly ArrayItem[] | undefined,
  append: boolean,
  { on, off, scope }: Request,
): void {
  const { variables } = shell.state
  const { name, subscript } = reference
  if (variables.isComputed(name)) return typeof value === 'string' ? variables.set(name, value) : undefined
  const variable = value !== undefined || off.includes('r') ? variables.writable(name) : variables.declare(name)
  const before = variable.value
  if (typeof before === 'object' && /[aA]/.test(off))
    throw new BuiltinError(`${name}: cannot destroy array variables in this way`)
  if (on.includes('A') && Array.isArray(before))
    throw new BuiltinError(`${name}: cannot convert indexed to associative array`)
  if (on.includes('a') && before instanceof Map)
    throw new BuiltinError(`${name}: cannot convert associative to indexed array`)
  if (on.includes('n') && typeof before === 'object')
    throw new BuiltinError(`${name}: reference variable cannot be an array`)
  if (on.includes('n') && value === undefined && typeof before === 'string' && !parseReference(before))
    throw new BuiltinError(`\`${before}': invalid variable name for name reference`)
  const makesArray = (/[aA]/.test(on) && (scope !== 'visible' || value !== undefined)) || subscript !== undefined
  if (makesArray && typeof before !== 'object') {
    const elements = before === undefined ? [] : [before]
    variable.value = on.includes('A') ? new Map(elements.map((element) => ['0', element])) : elements
    variable.unassigned = before === undefined
  }
  for (const letter of off) setAttribute(variable, letter, false)
  for (const letter of on.replace(/[aAIr]/g, '')) setAttribute(variable, letter)
  if (/[lu]/.test(on)) setAttribute(variable, on.includes('l') ? 'u' : 'l', false)
  if (typeof value === 'object') assignArray(shell, name, value, append)
  else if (value !== undefined && on.includes('n')) variable.value = value
  else if (value !== undefined) variables.write(reference, value, append)
  if (on.includes('r')) setAttribute(variable, 'r')
}
