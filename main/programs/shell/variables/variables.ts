import { caps, checkTextLength } from '../../../node/runtime/processes/budget/limits.ts'
import { concatenate } from '../../lib/metered-values.ts'
import { evaluate } from '../expansion/arithmetic.ts'
import { ReadOnlyError, refusal, ShellError } from '../shell-error.ts'
import { specialVariables, type SpecialVariable } from './special-variables.ts'
import type { ShellState } from '../state.ts'
import { copyOf, elementOf, elementsOf, isAll, parseReference, setAttribute } from './variable.ts'
import type { Reference, Variable } from './variable.ts'
import type { ExitTrail } from '../execution/exit-trail.ts'

interface Scope {
  /** A function's locals, or the prefix assignments of a function `call` or of another `command`. */
  readonly kind: 'function' | 'call' | 'command'
  /** The variables that this scope's own ones hide. */
  readonly hidden: Map<string, Variable | undefined>
}

const namerefDepthMax = 8

/** A shell's variables, with dynamic scope. Methods follow namerefs, except where they say otherwise. */
export class Variables {
  /** The visible variable of each name. */
  readonly visible = new Map<string, Variable>()
  /** The innermost scope is last. */
  readonly scopes: Scope[]
  /** Special variables that were unset, and so lost their meaning. */
  #ordinary: readonly string[]
  readonly #state: ShellState

  trail: ExitTrail | undefined

  constructor(state: ShellState, parent?: Variables) {
    this.#state = state
    this.#ordinary = parent ? parent.#ordinary : []
    for (const [name, variable] of parent?.visible ?? []) this.visible.set(name, copyOf(variable))
    this.scopes = (parent?.scopes ?? []).map(({ kind, hidden }) => ({
      kind,
      hidden: new Map([...hidden].map(([name, variable]) => [name, variable && copyOf(variable)])),
    }))
  }

  /** The approximate memory that forking a subshell copies. Strings are shared, not copied. */
  get copiedBytes(): number {
    let bytes = 256 * this.scopes.length
    for (const { value } of this.visible.values())
      bytes += 96 + (Array.isArray(value) ? 8 * value.length : value instanceof Map ? 64 * value.size : 0)
    return bytes
  }

  get functionDepth(): number {
    return this.scopes.filter((scope) => scope.kind === 'function').length
  }

  names(): string[] {
    return [...this.visible.keys()].filter((name) => /^[A-Za-z_]\w*$/.test(name)).sort()
  }

  /** The variable itself, even if it is a nameref. */
  find(name: string): Variable | undefined {
    this.trail?.readVariable(name)
    const variable = this.visible.get(name)
    if (variable) return variable
    const special = this.#special(name)
    return special && { value: special.get(this.#state), attributes: special.attributes ?? '' }
  }

  #special(name: string): SpecialVariable | undefined {
    const special = specialVariables[this.#state.flavour].get(name)
    return special && !this.#ordinary.includes(name) ? special : undefined
  }

  /** Whether the shell computes this variable, as it does RANDOM. */
  isComputed(name: string): boolean {
    return !this.visible.has(name) && this.#special(name)?.set !== undefined
  }

  /** What a name refers to. Undefined, after a warning, if its namerefs form a circle. */
  resolve(name: string): Reference | undefined {
    let reference: Reference = { name }
    for (let depth = 0; depth <= namerefDepthMax; depth++) {
      const variable = this.visible.get(reference.name)
      if (!variable?.attributes.includes('n') || typeof variable.value !== 'string') return reference
      const next = parseReference(variable.value)
      if (!next || next.subscript !== undefined) return next ?? reference
      reference = next
    }
    this.#state.shell.warn(`warning: ${name}: circular name reference`)
    return undefined
  }

  lookUp(name: string): Variable | undefined {
    const reference = this.resolve(name)
    return reference && reference.subscript === undefined ? this.find(reference.name) : undefined
  }

  get(name: string): string | undefined {
    const variable = this.find(name)
    if (!variable?.attributes.includes('n')) return elementOf(variable, 0)
    const reference = this.resolve(name)
    if (reference?.subscript !== undefined) return this.read(reference)
    return reference && elementOf(this.find(reference.name), 0)
  }

  /** The value of a variable or element whose subscript is still to be expanded. */
  read({ name, subscript }: Reference): string | undefined {
    if (subscript === undefined) return this.get(name)
    if (!isAll(subscript)) return this.element(name, this.key(name, this.expandSubscript(subscript)))
    const elements = elementsOf(this.lookUp(name))
    return elements.length > 0 ? elements.join(' ') : undefined
  }

  element(name: string, key: string | number): string | undefined {
    const variable = this.lookUp(name)
    const length = Array.isArray(variable?.value) ? variable.value.length : 0
    if (key === '' || (typeof key === 'number' && key < -length)) this.#state.shell.warn(`${name}: bad array subscript`)
    return elementOf(variable, key)
  }

  /** Converts an expanded subscript to a key: text for an associative array, otherwise a number. */
  key(name: string, subscript: string): string | number {
    return this.lookUp(name)?.value instanceof Map ? subscript : Number(evaluate(this.#state, subscript))
  }

  /** Expands a subscript that reached the shell as data, as in `unset 'a[$key]'`. */
  expandSubscript(text: string): string {
    return text.replace(
      /\\(.)|'([^']*)'|"((?:\\.|[^"\\])*)"|\$(\d|[A-Za-z_]\w*)|\$\{(\w+)\}|\$[({]|`/gs,
      (_, escaped?: string, single?: string, double?: string, name?: string, braced?: string) => {
        if (double !== undefined) return this.expandSubscript(double.replaceAll("'", "\\'"))
        const parameter = name ?? braced
        if (parameter !== undefined) return this.#state.shell.expansion.lookUp(parameter) ?? ''
        const literal = escaped ?? single
        if (literal === undefined) throw refusal('a substitution inside a quoted array subscript')
        return literal
      },
    )
  }

  /** The variable itself, which is created without a value if necessary. */
  declare(name: string): Variable {
    let variable = this.visible.get(name)
    if (!variable) this.visible.set(name, (variable = this.find(name) ?? { value: undefined, attributes: '' }))
    return variable
  }

  /** Like `declare`, but throws ReadOnlyError. */
  writable(name: string): Variable {
    this.trail?.wroteVariable(name)
    if ((this.visible.get(name) ?? this.find(name))?.attributes.includes('r'))
      throw new ReadOnlyError(name, this.#state.flavour)
    return this.declare(name)
  }

  /** The array to assign to. A scalar becomes its first element. */
  array(name: string): Variable & { value: string[] | Map<string, string> } {
    const reference = this.#target(name)
    if (reference.subscript !== undefined)
      throw new ShellError(`\`${reference.name}[${reference.subscript}]': not a valid identifier`)
    const variable = this.writable(reference.name)
    const { value } = variable
    setAttribute(variable, 'n', false)
    variable.unassigned = false
    return Object.assign(variable, { value: typeof value === 'string' ? [value] : (value ?? []) })
  }

  #target(name: string): Reference {
    const reference = this.resolve(name)
    if (!reference) throw new ShellError(`${name}: circular name reference`)
    return reference
  }

  set(given: string, text: string, append = false): void {
    const reference = this.#target(given)
    if (reference.subscript !== undefined) return this.write(reference, text, append)
    const { name } = reference
    const assignSpecial = this.visible.has(name) ? undefined : this.#special(name)?.set
    if (assignSpecial) return assignSpecial(this.#state, text)
    const variable = this.writable(name)
    if (typeof variable.value === 'object') return this.setElement(name, 0, text, append)
    if (variable.attributes.includes('n') && !parseReference(text))
      throw new ShellError(`\`${text}': not a valid identifier`)
    variable.value = this.#converted(variable, text, append ? variable.value : undefined)
    if (this.#state.options.has('allexport')) setAttribute(variable, 'x')
    if (name === 'OPTIND') this.#state.optionOffset = 1
  }

  /** Assigns to a variable or element whose subscript is still to be expanded. */
  write({ name, subscript }: Reference, text: string, append = false): void {
    if (subscript === undefined) return this.set(name, text, append)
    if (isAll(subscript) && !(this.lookUp(name)?.value instanceof Map))
      throw new ShellError(`${name}[${subscript}]: bad array subscript`)
    this.setElement(name, this.key(name, this.expandSubscript(subscript)), text, append)
  }

  setElement(name: string, key: string | number, text: string, append = false): void {
    const variable = this.array(name)
    const { value } = variable
    const index = value instanceof Map ? 0 : Number(key) + (Number(key) < 0 ? value.length : 0)
    if (index < 0 || key === '') throw new ShellError(`${name}[${key}]: bad array subscript`)
    if (index > caps.items) throw refusal(`an array index above ${caps.items}`)
    const converted = this.#converted(variable, text, append ? elementOf(variable, key) : undefined)
    if (value instanceof Map) value.set(String(key), converted)
    else value[index] = converted
  }

  setArray(name: string, values: string[]): void {
    const variable = this.array(name)
    if (variable.value instanceof Map) throw new ShellError(`${name}: not an indexed array`)
    variable.value = values.map((value) => this.#converted(variable, value, undefined))
  }

  #converted({ attributes }: Variable, text: string, before: string | undefined): string {
    if (attributes.includes('i'))
      return String(BigInt.asIntN(64, evaluate(this.#state, before ?? '') + evaluate(this.#state, text)))
    const value = before === undefined ? text : concatenate(before, text)
    checkTextLength(value.length)
    return attributes.includes('l') ? value.toLowerCase() : attributes.includes('u') ? value.toUpperCase() : value
  }

  /** Removes the variable itself. A local of a calling function is popped, which uncovers the one that it hid. */
  unset(name: string): void {
    const { flavour, options } = this.#state
    if (this.find(name)?.attributes.includes('r')) throw new ReadOnlyError(name, flavour)
    const scope = this.scopes.findLast(({ hidden }) => hidden.has(name))
    if (!scope && this.#special(name)) this.#ordinary = [...this.#ordinary, name]
    if (!scope || flavour !== 'bash') this.visible.delete(name)
    else if (scope === this.#function() || (scope.kind === 'function' && options.has('localvar_unset')))
      this.visible.set(name, { value: undefined, attributes: '' })
    else {
      this.#restore(name, scope.hidden.get(name))
      scope.hidden.delete(name)
    }
  }

  #function(): Scope | undefined {
    return this.scopes.findLast((scope) => scope.kind === 'function')
  }

  #restore(name: string, variable: Variable | undefined): void {
    if (variable) this.visible.set(name, variable)
    else this.visible.delete(name)
  }

  enterScope(kind: Scope['kind']): void {
    this.scopes.push({ kind, hidden: new Map() })
  }

  leaveScope(): void {
    for (const [name, variable] of this.scopes.pop()!.hidden) this.#restore(name, variable)
  }

  /** Assigns and exports a variable until the innermost scope ends. */
  setTemporary(given: string, text: string, append: boolean): void {
    const { name } = this.#target(given)
    const before = this.find(name)
    if (before?.attributes.includes('r')) throw new ReadOnlyError(name, this.#state.flavour)
    const { hidden } = this.scopes.at(-1)!
    if (!hidden.has(name)) hidden.set(name, this.visible.get(name))
    const value = append && before ? this.#converted(before, text, elementOf(before, 0)) : text
    this.visible.set(name, { value, attributes: 'x' })
  }

  /** Keeps a prefix assignment after its command, as `x=1 export x` does. */
  persist(name: string): void {
    const scope = this.scopes.at(-1)
    if (scope && scope.kind !== 'function') scope.hidden.delete(name)
  }

  isLocal(name: string): boolean {
    return this.#function()?.hidden.has(name) ?? false
  }

  /** Makes a variable local to the current function, if there is one. */
  declareLocal(name: string, inherits: boolean): void {
    const scope = this.#function()
    if (!scope || scope.hidden.has(name)) return
    const outer = this.find(name)
    if (outer?.attributes.includes('r')) throw new ReadOnlyError(name, this.#state.flavour)
    const owner = this.scopes.findLast(({ hidden }) => hidden.has(name))
    const temporary = owner !== undefined && owner.kind !== 'function'
    // The prefix assignments of the function's call, or of `local` itself, become the local.
    if (temporary && this.scopes.indexOf(owner) >= this.scopes.indexOf(scope) - (owner.kind === 'call' ? 1 : 0)) {
      scope.hidden.set(name, owner.hidden.get(name))
      owner.hidden.delete(name)
      return
    }
    scope.hidden.set(name, this.visible.get(name))
    const attributes = outer?.attributes.includes('x') ? 'x' : ''
    this.visible.set(name, outer && (inherits || temporary) ? copyOf(outer) : { value: undefined, attributes })
  }

  /** Runs `change` with the global variable of this name visible, for `declare -g`. */
  withGlobal(name: string, change: () => void): void {
    const scope = this.scopes.find(({ hidden }) => hidden.has(name))
    if (!scope) return change()
    const local = this.visible.get(name)
    this.#restore(name, scope.hidden.get(name))
    try {
      change()
    } finally {
      scope.hidden.set(name, this.visible.get(name))
      this.#restore(name, local)
    }
  }

  environment(): Map<string, string> {
    const env = new Map<string, string>()
    for (const [name, variable] of this.visible) {
      if (!variable.attributes.includes('x')) continue
      // A local without a value does not hide an exported variable from commands.
      const { value } = variable.value === undefined ? (this.#function()?.hidden.get(name) ?? variable) : variable
      if (typeof value === 'string') env.set(name, value)
    }
    return env
  }
}
