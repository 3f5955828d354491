import type { Machine } from './machine.ts'
import type { Parameter, Expression, Statement } from './syntax.ts'
import { spend } from '../../../node/runtime/processes/budget/operation.ts'

/** A Python value. An int is a bigint and a float is a number, which keeps the two distinct. A list is an array. */
export type Value =
  | null
  | boolean
  | bigint
  | number
  | string
  | Uint8Array
  | Value[]
  | Tuple
  | Dict
  | PythonSet
  | Range
  | Slice
  | PythonFunction
  | Native
  | Method
  | PythonClass
  | Instance
  | Module
  | Stream
  | SuperProxy

/**
 * A value that suspends the interpreter: a promise to await or a Python `yield`. The interpreter resumes with its
 * result.
 */
export type Waits = Promise<unknown> | Yielded

/** A computation that can suspend, implemented as a JavaScript generator. */
export type Steps<T = Value> = Generator<Waits, T, unknown>

/** The value that a `yield` passes to the generator's caller. */
export class Yielded {
  readonly value: Value
  constructor(value: Value) {
    this.value = value
  }
}

export class Tuple {
  readonly items: readonly Value[]
  /** For a named tuple, its type name and field names. */
  readonly kind: { readonly name: string; readonly fields: readonly string[] } | undefined
  constructor(items: readonly Value[], kind?: Tuple['kind']) {
    this.items = items
    this.kind = kind
  }
}

export class Range {
  readonly from: number
  readonly to: number
  readonly step: number
  constructor(from: number, to: number, step: number) {
    this.from = from
    this.to = to
    this.step = step
  }
  get length(): number {
    return Math.max(0, Math.ceil((this.to - this.from) / this.step))
  }
}

export class Slice {
  readonly from: Value
  readonly to: Value
  readonly step: Value
  constructor(from: Value, to: Value, step: Value) {
    this.from = from
    this.to = to
    this.step = step
  }
}

/** The hash key of a value. Equal values, such as 1, 1.0 and True, have the same key. */
export function keyOf(value: Value): unknown {
  if (typeof value === 'boolean') return value ? 1 : 0
  if (typeof value === 'bigint')
    return value >= -9007199254740991n && value <= 9007199254740991n ? Number(value) : value
  spend(0.0001 + (typeof value === 'string' || value instanceof Uint8Array ? value.length / 500_000 : 0))
  if (typeof value === 'string') return `'${value}`
  if (value instanceof Tuple) return `(${value.items.map((item) => String(keyOf(item))).join(',')})`
  if (value instanceof Uint8Array) return `b${value.join(',')}`
  return value
}

export class Dict {
  readonly entries = new Map<unknown, { readonly key: Value; value: Value }>()
  /** A defaultdict's `default_factory`. */
  missing: Value | undefined
  get(key: Value): Value | undefined {
    return this.entries.get(keyOf(key))?.value
  }
  set(key: Value, value: Value): void {
    const id = keyOf(key)
    const entry = this.entries.get(id)
    if (entry) entry.value = value
    else this.entries.set(id, { key, value })
  }
  static of(values: Iterable<readonly [Value, Value]>): Dict {
    const dict = new Dict()
    for (const [key, value] of values) dict.set(key, value)
    return dict
  }
}

export class PythonSet {
  readonly items = new Map<unknown, Value>()
  constructor(values: Iterable<Value> = []) {
    for (const value of values) this.add(value)
  }
  add(value: Value): void {
    this.items.set(keyOf(value), value)
  }
}

/** The variables of a module, a function call or a class body. */
export class Scope {
  readonly names: Map<string, Value>
  readonly parent: Scope | undefined
  readonly module: Module
  /** The names declared `global` or `nonlocal` in this scope. */
  outer: Map<string, 'global' | 'nonlocal'> | undefined
  /** Whether this is a class body, whose names are not visible to its methods. */
  readonly ofClass: boolean
  /** The current line number and function name, for tracebacks. */
  line = 0
  title = '<module>'
  constructor(module: Module, parent: Scope | undefined, ofClass = false) {
    this.module = module
    this.parent = parent
    this.ofClass = ofClass
    this.names = parent ? new Map<string, Value>() : module.attributes
  }
}

export class PythonFunction {
  readonly name: string
  readonly parameters: readonly Parameter[]
  /** The default values of parameters, by name. */
  readonly defaults: ReadonlyMap<string, Value>
  readonly body: readonly Statement[] | Expression
  readonly yields: boolean
  readonly scope: Scope
  readonly attributes = new Map<string, Value>()
  /** The class that defines this method. `super()` starts its lookup after that class. */
  owner: PythonClass | undefined
  constructor(about: Pick<PythonFunction, 'name' | 'parameters' | 'defaults' | 'body' | 'yields' | 'scope'>) {
    this.name = about.name
    this.parameters = about.parameters
    this.defaults = about.defaults
    this.body = about.body
    // Make the body non-enumerable, so that the heap meter does not count the syntax tree.
    Object.defineProperty(this, 'body', { enumerable: false })
    this.yields = about.yields
    this.scope = about.scope
  }
}

export type Arguments = readonly Value[]
export type Named = ReadonlyMap<string, Value>

export class Native {
  readonly name: string
  readonly act: (machine: Machine, given: Arguments, named: Named) => Value | Steps
  constructor(name: string, act: Native['act']) {
    this.name = name
    this.act = act
  }
}

/** A bound method: a function and its `self`. */
export class Method {
  readonly self: Value
  readonly callee: Value
  constructor(self: Value, callee: Value) {
    this.self = self
    this.callee = callee
  }
}

export class PythonClass {
  readonly name: string
  readonly bases: readonly PythonClass[]
  readonly attributes = new Map<string, Value>()
  /** The method resolution order (MRO), starting with this class. */
  readonly order: readonly PythonClass[]
  /** The native constructor of a built-in type. */
  make: Native['act'] | undefined
  constructor(name: string, bases: readonly PythonClass[]) {
    this.name = name
    this.bases = bases
    const inherited = bases.flatMap((base) => base.order)
    this.order = [this, ...inherited.filter((each, index) => inherited.lastIndexOf(each) === index)]
  }
  find(name: string, after?: PythonClass): Value | undefined {
    const from = after ? this.order.indexOf(after) + 1 : 0
    for (let index = from; index < this.order.length; index++) {
      const found = this.order[index]!.attributes.get(name)
      if (found !== undefined) return found
    }
    return undefined
  }
  isA(other: PythonClass): boolean {
    return this.order.includes(other)
  }
}

export class Instance {
  readonly class: PythonClass
  readonly attributes = new Map<string, Value>()
  constructor(of: PythonClass) {
    this.class = of
  }
}

export class Module {
  readonly name: string
  readonly attributes: Map<string, Value>
  readonly file: string
  constructor(name: string, file = '', attributes = new Map<string, Value>()) {
    this.name = name
    this.file = file
    this.attributes = attributes
  }
}

/** The result of `super()`. It looks up attributes of `self` in the classes that follow `after` in the MRO. */
export class SuperProxy {
  readonly self: Value
  readonly after: PythonClass
  constructor(self: Value, after: PythonClass) {
    this.self = self
    this.after = after
  }
}

/** An iterator or generator. */
export class Stream {
  readonly kind: string
  readonly next: (sent: Value) => Steps<Value | undefined>
  /** For a generator, raises an exception at the suspended `yield`, as `throw()` does. */
  fail: ((error: Raised) => Steps<Value | undefined>) | undefined
  /** A finished generator's return value. */
  result: Value = null
  /** The values that the iterator's closure keeps alive, for the heap meter. */
  holds: unknown
  constructor(kind: string, next: Stream['next']) {
    this.kind = kind
    this.next = next
  }
}

/** A propagating Python exception. `lines` is its traceback, innermost frame first. */
export class Raised extends Error {
  readonly value: Instance
  readonly lines: { readonly file: string; readonly line: number; readonly name: string }[] = []
  constructor(value: Instance) {
    super(value.class.name)
    spend(0.01)
    this.value = value
  }
}
