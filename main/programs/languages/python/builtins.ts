import { evaluate } from './evaluate.ts'
import { baseException, exceptions, object, raise } from './exceptions.ts'
import { noteStub } from './limits.ts'
import { execute } from './execute.ts'
import { ExpressionParser } from './expressions.ts'
import type { Machine } from './machine.ts'
import { collectionMethods } from './collection-methods.ts'
import { binary, ordered } from './operators.ts'
import { parsePython } from './parser.ts'
import { sorted } from './sorting.ts'
import { stringMethods } from './string-methods.ts'
import { format, repr, str } from './text.ts'
import { bool, type, typeOf, types } from './types.ts'
import {
  SuperProxy,
  Dict,
  Instance,
  keyOf,
  Module,
  Native,
  PythonClass,
  PythonFunction,
  PythonSet,
  Range,
  Scope,
  Slice,
  Stream,
  Tuple,
  type Arguments,
  type Named,
  type Steps,
  type Value,
} from './values.ts'
import { bigintBytes, unbackedSizes } from '../../../node/runtime/processes/budget/reachable-size.ts'
import { spendOnProduct } from '../../lib/metered-values.ts'
import { spend } from '../../../node/runtime/processes/budget/operation.ts'

type Act = Native['act']

/** Converts a value to an integer, as int() does. */
function wholeNumber(machine: Machine, value: Value, base: Value | undefined): Value {
  if (typeof value === 'bigint' || typeof value === 'boolean') return BigInt(value)
  if (typeof value === 'number') {
    if (!Number.isFinite(value))
      raise(
        Number.isNaN(value) ? 'ValueError' : 'OverflowError',
        `cannot convert float ${Number.isNaN(value) ? 'NaN' : 'infinity'} to integer`,
      )
    return BigInt(Math.trunc(value))
  }
  const text = value instanceof Uint8Array ? new TextDecoder().decode(value) : value
  if (typeof text !== 'string')
    return raise(
      'TypeError',
      `int() argument must be a string, a bytes-like object or a real number, not '${machine.typeName(value)}'`,
    )
  const radix = Number(base ?? 10)
  const digits = text
    .trim()
    .replaceAll('_', '')
    .toLowerCase()
    .replace(/^([-+]?)0[xob]/, radix === 10 ? '$&' : '$1')
  const letters = '0123456789abcdefghijklmnopqrstuvwxyz'.slice(0, radix)
  if (!new RegExp(`^[-+]?[${letters}]+$`).test(digits))
    raise(
      'ValueError',
      `invalid literal for int() with base ${radix}: ${typeof value === 'string' ? `'${value}'` : String(value)}`,
    )
  spend(digits.length ** 2 / 5_000_000)
  const size = [...digits.replace(/^[-+]/, '')].reduce(
    (sum, digit) => sum * BigInt(radix) + BigInt(letters.indexOf(digit)),
    0n,
  )
  return digits.startsWith('-') ? -size : size
}

function fraction(machine: Machine, value: Value = 0n): Value {
  if (typeof value === 'number' || typeof value === 'bigint' || typeof value === 'boolean') return Number(value)
  if (typeof value !== 'string')
    return raise('TypeError', `float() argument must be a string or a real number, not '${machine.typeName(value)}'`)
  const text = value.trim().toLowerCase()
  const special = { inf: Infinity, '+inf': Infinity, '-inf': -Infinity, infinity: Infinity, nan: NaN }[text]
  if (special !== undefined) return special
  return /^[-+]?(?:\d[\d_]*\.?\d*|\.\d+)(?:e[-+]?\d+)?$/.test(text)
    ? Number(text.replaceAll('_', ''))
    : raise('ValueError', `could not convert string to float: '${value}'`)
}

function* dictOf(machine: Machine, [from]: Arguments, named: Named): Steps<Dict> {
  const dict = new Dict()
  if (from instanceof Dict) for (const { key, value } of from.entries.values()) dict.set(key, value)
  else if (from !== undefined) {
    for (const pair of yield* machine.list(from)) {
      const [key, value] = yield* machine.list(pair)
      dict.set(key!, value!)
    }
  }
  for (const [name, value] of named) dict.set(name, value)
  return dict
}

function bytesOf(machine: Machine, [from]: Arguments): Value | Steps {
  if (from === undefined) return new Uint8Array()
  if (typeof from === 'string') return new TextEncoder().encode(from)
  if (typeof from === 'bigint') {
    const length = Number(from)
    if (length <= 50_000_000) return new Uint8Array(length)
    // A zero-filled buffer counts toward the container's memory, but is not allocated on the host.
    machine.heap.measure(0, length)
    const zeros = new Uint8Array(1)
    unbackedSizes.set(zeros, length)
    return zeros
  }
  return (function* (): Steps {
    return Uint8Array.from(yield* machine.list(from), Number)
  })()
}

const makers: Readonly<Record<string, Act>> = {
  int: (machine, [value = 0n, base], named) => {
    const own = value instanceof Instance ? value.class.find('__int__') : undefined
    return own === undefined ? wholeNumber(machine, value, base ?? named.get('base')) : machine.call(own, [value])
  },
  float: (machine, [value]) => fraction(machine, value),
  str: (machine, [value = '', encoding]) =>
    value instanceof Uint8Array && encoding !== undefined ? new TextDecoder().decode(value) : str(machine, value),
  bytes: bytesOf,
  list: (machine, [value = []]) => machine.list(value),
  tuple: function* (machine, [value = []]) {
    return new Tuple(yield* machine.list(value))
  },
  set: function* (machine, [value = []]) {
    return new PythonSet(yield* machine.list(value))
  },
  dict: dictOf,
  range: (_, given) => {
    const [from, to, step] = given.length === 1 ? [0n, given[0]!, 1n] : [given[0]!, given[1]!, given[2] ?? 1n]
    for (const each of [from, to, step])
      if (typeof each !== 'bigint' && typeof each !== 'boolean')
        raise('TypeError', `'${typeOf(each).name}' object cannot be interpreted as an integer`)
    return step === 0n
      ? raise('ValueError', 'range() arg 3 must not be zero')
      : new Range(Number(from), Number(to), Number(step))
  },
  slice: (_, given) =>
    given.length === 1 ? new Slice(null, given[0]!, null) : new Slice(given[0]!, given[1]!, given[2] ?? null),
  type: (_, [value = null]) => typeOf(value),
  property: (_, [get = null, set]) => wrapper('property', get, set),
  staticmethod: (_, [get = null]) => wrapper('staticmethod', get),
  classmethod: (_, [get = null]) => wrapper('classmethod', get),
}

function wrapper(kind: string, get: Value, set?: Value): Instance {
  const made = new Instance(type(kind))
  made.attributes.set('get', get)
  if (set !== undefined) made.attributes.set('set', set)
  made.attributes.set('setter', new Native('setter', (_, [other = null]) => wrapper(kind, get, other)))
  return made
}

function lengthOf(machine: Machine, [value = null]: Arguments): Value | Steps {
  if (typeof value === 'string') return BigInt(/[\ud800-\udfff]/.test(value) ? [...value].length : value.length)
  if (Array.isArray(value) || value instanceof Uint8Array || value instanceof Range) return BigInt(value.length)
  if (value instanceof Tuple) return BigInt(value.items.length)
  if (value instanceof Dict) return BigInt(value.entries.size)
  if (value instanceof PythonSet) return BigInt(value.items.size)
  const own = value instanceof Instance ? value.class.find('__len__') : undefined
  return own === undefined
    ? raise('TypeError', `object of type '${machine.typeName(value)}' has no len()`)
    : machine.call(own, [value])
}

function extreme(name: 'min' | 'max'): Act {
  return function* (machine, given, named) {
    const stream = yield* machine.iterate(given.length === 1 ? given[0]! : [...given])
    const key = named.get('key') ?? null
    let best: { readonly key: Value; readonly value: Value } | undefined
    for (let value = yield* stream.next(null); value !== undefined; value = yield* stream.next(null)) {
      const own = key === null ? value : yield* machine.call(key, [value])
      if (
        !best ||
        ((yield* ordered(machine, own, best.key)) < 0
          ? name === 'min'
          : name === 'max' && (yield* ordered(machine, own, best.key)) > 0)
      )
        best = { key: own, value }
    }
    return best
      ? best.value
      : named.has('default')
        ? named.get('default')!
        : raise('ValueError', `${name}() iterable argument is empty`)
  }
}

/** Creates an iterator from a function that returns the next value. */
function streamOf(kind: string, next: () => Steps<Value | undefined>): Stream {
  return new Stream(kind, next)
}

function isInstance(value: Value, kind: Value): boolean {
  if (kind instanceof Tuple) return kind.items.some((each) => isInstance(value, each))
  return kind instanceof PythonClass
    ? typeOf(value).isA(kind)
    : raise('TypeError', 'isinstance() arg 2 must be a type, a tuple of types, or a union')
}

const functions: Readonly<Record<string, Act>> = {
  print: function* (machine, given, named) {
    const parts: string[] = []
    for (const value of given) parts.push(yield* str(machine, value))
    const file = named.get('file') ?? machine.modules.get('sys')!.attributes.get('stdout')!
    yield* machine.call(yield* machine.attribute(file, 'write'), [
      parts.join(String(named.get('sep') ?? ' ')) + String(named.get('end') ?? '\n'),
    ])
    if (named.get('flush') === true) yield* machine.call(yield* machine.attribute(file, 'flush'))
    return null
  },
  len: lengthOf,
  repr: (machine, [value = null]) => repr(machine, value),
  ascii: (machine, [value = null]) => repr(machine, value),
  format: (machine, [value = null, spec = '']) => format(machine, value, String(spec)),
  isinstance: (_, [value = null, kind = null]) => isInstance(value, kind),
  issubclass: (_, [value = null, kind = null]) =>
    value instanceof PythonClass &&
    (kind instanceof Tuple ? kind.items : [kind]).some((each) => value.isA(each as PythonClass)),
  callable: (_, [value = null]) =>
    value instanceof PythonFunction ||
    value instanceof PythonClass ||
    ['builtin_function_or_method', 'method'].includes(typeOf(value).name) ||
    typeOf(value).find('__call__') !== undefined,
  getattr: function* (machine, [value = null, name = '', otherwise]) {
    const found = yield* machine.find(value, String(name))
    return found !== undefined
      ? found
      : otherwise !== undefined
        ? otherwise
        : yield* machine.attribute(value, String(name))
  },
  hasattr: function* (machine, [value = null, name = '']) {
    return (yield* machine.find(value, String(name))) !== undefined
  },
  setattr: function* (machine, [target = null, name = '', value = null]) {
    yield* machine.setAttribute(target, String(name), value)
    return null
  },
  iter: (machine, [value = null]) => machine.iterate(value),
  next: function* (machine, [value = null, otherwise]) {
    if (value instanceof Instance) return yield* machine.call(yield* machine.attribute(value, '__next__'))
    if (!(value instanceof Stream)) return raise('TypeError', `'${machine.typeName(value)}' object is not an iterator`)
    const next = yield* value.next(null)
    return next !== undefined ? next : otherwise !== undefined ? otherwise : raise('StopIteration')
  },
  enumerate: function* (machine, [values = null, start], named) {
    const stream = yield* machine.iterate(values)
    let index = BigInt((start ?? named.get('start') ?? 0n) as bigint)
    return streamOf('enumerate', function* () {
      const next = yield* stream.next(null)
      return next === undefined ? undefined : new Tuple([index++, next])
    })
  },
  zip: function* (machine, given) {
    const streams: Stream[] = []
    for (const each of given) streams.push(yield* machine.iterate(each))
    return streamOf('zip', function* () {
      const values: Value[] = []
      for (const stream of streams) {
        const next = yield* stream.next(null)
        if (next === undefined) return undefined
        values.push(next)
      }
      return values.length === 0 ? undefined : new Tuple(values)
    })
  },
  map: function* (machine, [act = null, ...given]) {
    const all = (yield* machine.call(machine.builtins.get('zip')!, given)) as Stream
    return streamOf('map', function* () {
      const next = yield* all.next(null)
      return next === undefined ? undefined : yield* machine.call(act, (next as Tuple).items)
    })
  },
  filter: function* (machine, [act = null, values = null]) {
    const stream = yield* machine.iterate(values)
    return streamOf('filter', function* () {
      for (;;) {
        const next = yield* stream.next(null)
        if (next === undefined || (yield* machine.truth(act === null ? next : yield* machine.call(act, [next]))))
          return next
      }
    })
  },
  sorted: function* (machine, [values = null], named) {
    return yield* sorted(machine, yield* machine.list(values), named)
  },
  reversed: function* (machine, [values = null]) {
    return yield* machine.iterate((yield* machine.list(values)).reverse())
  },
  sum: function* (machine, [values = null, start = 0n]) {
    let total = start
    const stream = yield* machine.iterate(values)
    for (let value = yield* stream.next(null); value !== undefined; value = yield* stream.next(null)) {
      total = yield* binary(machine, '+', total, value)
    }
    return total
  },
  min: extreme('min'),
  max: extreme('max'),
  any: function* (machine, [values = null]) {
    const stream = yield* machine.iterate(values)
    for (let next = yield* stream.next(null); next !== undefined; next = yield* stream.next(null))
      if (yield* machine.truth(next)) return true
    return false
  },
  all: function* (machine, [values = null]) {
    const stream = yield* machine.iterate(values)
    for (let next = yield* stream.next(null); next !== undefined; next = yield* stream.next(null))
      if (!(yield* machine.truth(next))) return false
    return true
  },
  abs: (machine, [value = null]) =>
    typeof value === 'number'
      ? Math.abs(value)
      : typeof value === 'bigint'
        ? value < 0n
          ? -value
          : value
        : raise('TypeError', `bad operand type for abs(): '${machine.typeName(value)}'`),
  round: (_, [value = null, digits = null]) => {
    if (typeof value === 'bigint') return value
    const factor = 10 ** Number(digits ?? 0)
    const scaled = Number(value) * factor
    // Round half to even, as Python does.
    const near = Math.abs(scaled % 1) === 0.5 ? 2 * Math.round(scaled / 2) : Math.round(scaled)
    return digits === null ? BigInt(near) : near / factor
  },
  pow: function* (machine, [base = null, exponent = null, modulus]) {
    if (modulus === undefined) return yield* binary(machine, '**', base, exponent)
    let [result, factor, left] = [1n, BigInt(base as bigint) % BigInt(modulus as bigint), BigInt(exponent as bigint)]
    for (; left > 0n; left >>= 1n) {
      spendOnProduct(2 * bigintBytes(factor) + bigintBytes(left))
      if (machine.due()) yield* machine.yieldCpu()
      if (left & 1n) result = (result * factor) % BigInt(modulus as bigint)
      factor = (factor * factor) % BigInt(modulus as bigint)
    }
    return result
  },
  divmod: function* (machine, [a = null, b = null]) {
    return new Tuple([yield* binary(machine, '//', a, b), yield* binary(machine, '%', a, b)])
  },
  chr: (_, [code = 0n]) => String.fromCodePoint(Number(code)),
  ord: (machine, [text = '']) =>
    typeof text === 'string' && [...text].length === 1
      ? BigInt(text.codePointAt(0)!)
      : raise(
          'TypeError',
          `ord() expected a character, but ${typeof text === 'string' ? `string of length ${[...text].length}` : machine.typeName(text)} found`,
        ),
  hex: (machine, [value = 0n]) => format(machine, value, '#x'),
  oct: (machine, [value = 0n]) => format(machine, value, '#o'),
  bin: (machine, [value = 0n]) => format(machine, value, '#b'),
  hash: (_, [value = null]) =>
    BigInt([...String(keyOf(value))].reduce((sum, letter) => (sum * 31 + letter.codePointAt(0)!) | 0, 7)),
  id: (machine) => {
    noteStub(machine.context, 'id()', 'every object has the same one')
    return 139_895_173_140_944n
  },
  dir: (_, [value = null]) => {
    const own = value instanceof Module || value instanceof Instance ? [...value.attributes.keys()] : []
    return [
      ...new Set([
        ...own,
        ...(value instanceof Module ? [] : typeOf(value).order.flatMap((each) => [...each.attributes.keys()])),
      ]),
    ].sort()
  },
  vars: (machine, [value = null]) => machine.attribute(value, '__dict__'),
  input: function* (machine, [prompt = '']) {
    const sys = machine.modules.get('sys')!
    yield* machine.call(yield* machine.attribute(sys.attributes.get('stdout')!, 'write'), [yield* str(machine, prompt)])
    yield* machine.call(yield* machine.attribute(sys.attributes.get('stdout')!, 'flush'))
    const line = String(yield* machine.call(yield* machine.attribute(sys.attributes.get('stdin')!, 'readline')))
    return line === '' ? raise('EOFError', 'EOF when reading a line') : line.replace(/\n$/, '')
  },
  open: function* (machine, given, named) {
    return yield* machine.call(yield* machine.attribute((yield* machine.load(machine, 'io'))!, 'open'), given, named)
  },
  exit: (_, given) => raise('SystemExit', ...given),
  quit: (_, given) => raise('SystemExit', ...given),
  super: (_, [of = null, self = null]) =>
    of instanceof PythonClass ? new SuperProxy(self, of) : raise('TypeError', 'super() argument 1 must be a type'),
  eval: (machine, [source = '']) =>
    evaluate(machine, new ExpressionParser(String(source).trim()).expressions(), mainScope(machine)),
  exec: function* (machine, [source = '']) {
    yield* execute(machine, parsePython(String(source)), mainScope(machine))
    return null
  },
  globals: (machine) => Dict.of(machine.modules.get('__main__')!.attributes),
}

function mainScope(machine: Machine): Scope {
  return new Scope(machine.modules.get('__main__')!, undefined)
}

/** Python's built-in names. */
export const builtins: ReadonlyMap<string, Value> = (() => {
  for (const [name, make] of Object.entries(makers)) type(name).make = make
  bool.make = (machine, [value = false]) => machine.truth(value)
  object.attributes.set('__init__', new Native('__init__', () => null))
  object.attributes.set('__new__', new Native('__new__', (_, [of]) => new Instance(of as PythonClass)))
  object.attributes.set(
    '__setattr__',
    new Native('__setattr__', (_, [self, name, value = null]) => {
      ;(self as Instance).attributes.set(String(name), value)
      return null
    }),
  )
  baseException.attributes.set(
    '__init__',
    new Native('__init__', (_, [self, ...given]) => {
      ;(self as Instance).attributes.set('args', new Tuple(given))
      return null
    }),
  )
  baseException.attributes.set('with_traceback', new Native('with_traceback', (_, [self = null]) => self))
  for (const [kind, methods] of Object.entries({ ...stringMethods, ...collectionMethods }))
    for (const [name, act] of Object.entries(methods)) type(kind).attributes.set(name, new Native(name, act))
  type('float').attributes.set('is_integer', new Native('is_integer', (_, [value]) => Number.isInteger(value)))
  type('int').attributes.set(
    'bit_length',
    new Native('bit_length', (_, [value]) => BigInt((value as bigint).toString(2).replace('-', '').length)),
  )
  const found = new Map<string, Value>([
    ...exceptions,
    ['object', object],
    ['bool', bool],
    ['NotImplemented', null],
    ['Ellipsis', null],
    ['__debug__', true],
  ])
  for (const name of Object.keys(makers)) found.set(name, types.get(name)!)
  found.set('frozenset', type('set'))
  found.set('bytearray', type('bytes'))
  for (const [name, act] of Object.entries(functions)) found.set(name, new Native(name, act))
  return found
})()
