import { raise } from './exceptions.ts'
import type { Machine } from './machine.ts'
import { percentFormat } from './text.ts'
import { Dict, Instance, keyOf, PythonClass, PythonSet, Range, Slice, Tuple, type Steps, type Value } from './values.ts'
import { joinBytes } from '../../../kernel/bytes.ts'
import { bigintBytes } from '../../../node/runtime/processes/budget/reachable-size.ts'
import { concatenate, power, spendOnBytes, spendOnItems, spendOnProduct } from '../../lib/metered-values.ts'
import { shallowBytes } from './costs.ts'

/** Python's operators, such as `+`, `<`, `in` and indexing. */

const specials: Readonly<Record<string, string>> = {
  '+': 'add',
  '-': 'sub',
  '*': 'mul',
  '/': 'truediv',
  '//': 'floordiv',
  '%': 'mod',
  '**': 'pow',
  '&': 'and',
  '|': 'or',
  '^': 'xor',
  '<<': 'lshift',
  '>>': 'rshift',
  '@': 'matmul',
}
const comparisons: Readonly<Record<string, string>> = {
  '==': 'eq',
  '!=': 'ne',
  '<': 'lt',
  '<=': 'le',
  '>': 'gt',
  '>=': 'ge',
}

type Numeric = bigint | number | boolean
const isNumeric = (value: Value): value is Numeric =>
  typeof value === 'bigint' || typeof value === 'number' || typeof value === 'boolean'

/** A fast path for arithmetic and comparisons on numbers. Returns undefined for other operands. */
export function quickly(operator: string, left: Value, right: Value): Value | undefined {
  if (!isNumeric(left) || !isNumeric(right)) return undefined
  switch (operator) {
    case '<':
      return left < right
    case '<=':
      return left <= right
    case '>':
      return left > right
    case '>=':
      return left >= right
    case '==':
      return Number(left) === Number(right) && (typeof left !== typeof right || left === right)
    case '!=':
    case 'is':
    case 'is not':
    case 'in':
    case 'not in':
      return undefined
    default:
      return arithmetic(operator, left, right)
  }
}

export function* binary(machine: Machine, operator: string, left: Value, right: Value): Steps {
  if (isNumeric(left) && isNumeric(right)) return arithmetic(operator, left, right)
  for (const [self, other, prefix] of [
    [left, right, '__'],
    [right, left, '__r'],
  ] as const) {
    const own = self instanceof Instance ? self.class.find(`${prefix}${specials[operator]}__`) : undefined
    if (own !== undefined) return yield* machine.call(own, [self, other])
  }
  if (operator === '%' && typeof left === 'string') return machine.made(yield* percentFormat(machine, left, right))
  if (operator !== '*') machine.reserve(shallowBytes(left) + shallowBytes(right))
  if (operator === '+') {
    if (typeof left === 'string' && typeof right === 'string') return concatenate(left, right)
    if (Array.isArray(left) && Array.isArray(right)) return left.concat(right)
    if (left instanceof Tuple && right instanceof Tuple) return new Tuple([...left.items, ...right.items])
    if (left instanceof Uint8Array && right instanceof Uint8Array) return joinBytes([left, right])
    if (typeof left === 'string')
      raise('TypeError', `can only concatenate str (not "${machine.typeName(right)}") to str`)
  }
  if (operator === '*') {
    const [many, count] = isNumeric(left) ? [right, left] : [left, right]
    if (isNumeric(count) && typeof count !== 'number') {
      const times = Math.max(0, Number(count))
      machine.reserve(shallowBytes(many) * times)
      if (typeof many === 'string') return many.repeat(times)
      if (Array.isArray(many)) return repeated(many, times)
      if (many instanceof Tuple) return new Tuple(repeated(many.items, times))
    }
  }
  if (left instanceof PythonSet && right instanceof PythonSet) {
    const [a, b] = [left.items, right.items]
    if (operator === '|') return new PythonSet([...a.values(), ...b.values()])
    if (operator === '&') return new PythonSet([...a].filter(([key]) => b.has(key)).map(([, value]) => value))
    if (operator === '-') return new PythonSet([...a].filter(([key]) => !b.has(key)).map(([, value]) => value))
    if (operator === '^')
      return new PythonSet(
        [...[...a].filter(([key]) => !b.has(key)), ...[...b].filter(([key]) => !a.has(key))].map(([, value]) => value),
      )
  }
  if (operator === '|' && left instanceof Dict && right instanceof Dict)
    return Dict.of([...left.entries.values(), ...right.entries.values()].map(({ key, value }) => [key, value] as const))
  return raise(
    'TypeError',
    `unsupported operand type(s) for ${operator}: '${machine.typeName(left)}' and '${machine.typeName(right)}'`,
  )
}

function repeated(items: readonly Value[], times: number): Value[] {
  const all = new Array<Value>(items.length * times)
  for (let at = 0; at < all.length; at++) all[at] = items[at % items.length]!
  return all
}

function arithmetic(operator: string, left: Numeric, right: Numeric): Value {
  if (
    typeof left === 'number' ||
    typeof right === 'number' ||
    operator === '/' ||
    (operator === '**' && Number(right) < 0)
  )
    return fractions(operator, Number(left), Number(right))
  if (typeof left === 'boolean' && typeof right === 'boolean' && '&|^'.includes(operator))
    return operator === '&' ? left && right : operator === '|' ? left || right : left !== right
  const [a, b] = [BigInt(left), BigInt(right)]
  if (operator === '*' || operator === '//' || operator === '%') spendOnProduct(bigintBytes(a), bigintBytes(b))
  switch (operator) {
    case '+':
      return a + b
    case '-':
      return a - b
    case '*':
      return a * b
    case '//':
    case '%': {
      if (b === 0n)
        raise('ZeroDivisionError', operator === '%' ? 'integer modulo by zero' : 'integer division or modulo by zero')
      const rest = ((a % b) + b) % b
      return operator === '%' ? rest : (a - rest) / b
    }
    case '**':
      return power(a, b)
    case '&':
      return a & b
    case '|':
      return a | b
    case '^':
      return a ^ b
    case '<<':
      if (b > 4_000_000n) raise('OverflowError', 'too large')
      spendOnProduct(bigintBytes(a), 8)
      return a << b
    case '>>':
      return a >> b
    default:
      return raise('TypeError', `unsupported operand type(s) for ${operator}: 'int' and 'int'`)
  }
}

function fractions(operator: string, a: number, b: number): number {
  if (b === 0 && ['/', '//', '%'].includes(operator))
    raise(
      'ZeroDivisionError',
      operator === '/' ? 'division by zero' : operator === '%' ? 'float modulo' : 'float floor division by zero',
    )
  switch (operator) {
    case '+':
      return a + b
    case '-':
      return a - b
    case '*':
      return a * b
    case '/':
      return a / b
    case '//':
      return Math.floor(a / b)
    case '%':
      return ((a % b) + b) % b
    case '**':
      return a ** b
    default:
      return raise('TypeError', `unsupported operand type(s) for ${operator}: 'float' and 'float'`)
  }
}

export function* equals(machine: Machine, left: Value, right: Value): Steps<boolean> {
  if (machine.due()) yield* machine.yieldCpu()
  if (left === right) return true
  if (left instanceof Instance || right instanceof Instance) {
    const [self, other] = left instanceof Instance ? [left, right] : [right as Instance, left]
    const own = self.class.find('__eq__')
    return own === undefined ? false : yield* machine.truth(yield* machine.call(own, [self, other]))
  }
  const items = (value: Value): readonly Value[] | undefined =>
    Array.isArray(value) ? value : value instanceof Tuple ? value.items : undefined
  const [a, b] = [items(left), items(right)]
  if (a && b) {
    if (a.length !== b.length || Array.isArray(left) !== Array.isArray(right)) return false
    for (const [index, item] of a.entries()) if (!(yield* equals(machine, item, b[index]!))) return false
    return true
  }
  if (left instanceof Dict && right instanceof Dict) {
    if (left.entries.size !== right.entries.size) return false
    for (const { key, value } of left.entries.values()) {
      const other = right.get(key)
      if (other === undefined || !(yield* equals(machine, value, other))) return false
    }
    return true
  }
  if (left instanceof PythonSet && right instanceof PythonSet)
    return left.items.size === right.items.size && [...left.items.keys()].every((key) => right.items.has(key))
  return keyOf(left) === keyOf(right)
}

export function* compare(machine: Machine, operator: string, left: Value, right: Value): Steps {
  switch (operator) {
    case 'is':
      return (
        left === right ||
        (left instanceof Tuple && right instanceof Tuple && left.items.length + right.items.length === 0)
      )
    case 'is not':
      return left !== right
    case 'in':
      return yield* contains(machine, right, left)
    case 'not in':
      return !(yield* contains(machine, right, left))
    case '==':
      return yield* equals(machine, left, right)
    case '!=':
      return !(yield* equals(machine, left, right))
  }
  const own = left instanceof Instance ? left.class.find(`__${comparisons[operator]}__`) : undefined
  if (own !== undefined) return yield* machine.call(own, [left, right])
  if (left instanceof PythonSet && right instanceof PythonSet) {
    const [small, large] = operator.startsWith('<') ? [left, right] : [right, left]
    return (
      [...small.items.keys()].every((key) => large.items.has(key)) &&
      (operator.length === 2 || small.items.size < large.items.size)
    )
  }
  const order = yield* ordered(machine, left, right, operator)
  return { '<': order < 0, '<=': order <= 0, '>': order > 0, '>=': order >= 0 }[operator]!
}

/** Compares two values. Returns a negative number, zero or a positive number, like a sort comparator. */
export function* ordered(machine: Machine, left: Value, right: Value, operator = '<'): Steps<number> {
  if (machine.due()) yield* machine.yieldCpu()
  if (isNumeric(left) && isNumeric(right)) return left < right ? -1 : left > right ? 1 : 0
  if (typeof left === 'string' && typeof right === 'string') return left < right ? -1 : left > right ? 1 : 0
  const items = (value: Value): readonly Value[] | undefined =>
    Array.isArray(value) ? value : value instanceof Tuple ? value.items : undefined
  const [a, b] = [items(left), items(right)]
  if (a && b) {
    for (let index = 0; index < Math.min(a.length, b.length); index++)
      if (!(yield* equals(machine, a[index]!, b[index]!)))
        return yield* ordered(machine, a[index]!, b[index]!, operator)
    return a.length - b.length
  }
  if (left instanceof Instance && left.class.find('__lt__') !== undefined) {
    if (yield* machine.truth(yield* machine.call(left.class.find('__lt__')!, [left, right]))) return -1
    return (yield* equals(machine, left, right)) ? 0 : 1
  }
  return raise(
    'TypeError',
    `'${operator}' not supported between instances of '${machine.typeName(left)}' and '${machine.typeName(right)}'`,
  )
}

function* contains(machine: Machine, where: Value, value: Value): Steps<boolean> {
  if (typeof where === 'string') spendOnBytes(where.length)
  if (typeof where === 'string')
    return typeof value === 'string'
      ? where.includes(value)
      : raise('TypeError', `'in <string>' requires string as left operand, not ${machine.typeName(value)}`)
  if (where instanceof Dict) return where.entries.has(keyOf(value))
  if (where instanceof PythonSet) return where.items.has(keyOf(value))
  const own = where instanceof Instance ? where.class.find('__contains__') : undefined
  if (own !== undefined) return yield* machine.truth(yield* machine.call(own, [where, value]))
  const stream = yield* machine.iterate(where)
  for (let each = yield* stream.next(null); each !== undefined; each = yield* stream.next(null))
    if (yield* equals(machine, each, value)) return true
  return false
}

/** Evaluates `value[index]`. */
export function* itemOf(machine: Machine, value: Value, index: Value): Steps {
  if (value instanceof Dict) {
    const found = value.get(index)
    if (found !== undefined) return found
    if (value.missing === undefined) raise('KeyError', index)
    const made = yield* machine.call(value.missing, [])
    value.set(index, made)
    return made
  }
  if (value instanceof Instance) {
    const own = value.class.find('__getitem__')
    return own === undefined
      ? raise('TypeError', `'${value.class.name}' object is not subscriptable`)
      : yield* machine.call(own, [value, index])
  }
  // A generic alias such as `list[int]` is only a type hint, so it evaluates to the class.
  if (value instanceof PythonClass) return value
  if (value instanceof Range && !(index instanceof Slice))
    return BigInt(value.from + positionOf(machine, value.length, index, 'range') * value.step)
  const items =
    typeof value === 'string' || Array.isArray(value) || value instanceof Uint8Array
      ? value
      : value instanceof Tuple
        ? value.items
        : value instanceof Range
          ? yield* machine.list(value)
          : undefined
  if (items === undefined) return raise('TypeError', `'${machine.typeName(value)}' object is not subscriptable`)
  if (index instanceof Slice) {
    if (index.step === null) {
      const part = items.slice(Number(index.from ?? 0), Number(index.to ?? items.length))
      // Substrings are not charged, because V8 shares their characters with the original string.
      if (typeof part === 'string') return part
      return machine.made(value instanceof Tuple ? new Tuple(part as Value[]) : part)
    }
    const chosen = positions(items.length, index)
    machine.reserve(16 * chosen.length)
    if (typeof items === 'string') return chosen.map((at) => items[at]).join('')
    if (items instanceof Uint8Array) return Uint8Array.from(chosen, (at) => items[at]!)
    const picked = chosen.map((at) => (items as readonly Value[])[at]!)
    return value instanceof Tuple ? new Tuple(picked) : picked
  }
  const at = positionOf(machine, items.length, index, machine.typeName(value))
  return items instanceof Uint8Array ? BigInt(items[at]!) : (items[at] as Value)
}

export function positionOf(machine: Machine, length: number, index: Value, type: string): number {
  if (typeof index !== 'bigint' && typeof index !== 'boolean')
    raise('TypeError', `${type} indices must be integers or slices, not ${machine.typeName(index)}`)
  const at = Number(index) < 0 ? Number(index) + length : Number(index)
  if (at < 0 || at >= length) raise('IndexError', `${type === 'str' ? 'string' : type} index out of range`)
  return at
}

/** The indexes that a slice selects. */
export function positions(length: number, { from, to, step }: Slice): number[] {
  const by = step === null ? 1 : Number(step)
  if (by === 0) raise('ValueError', 'slice step cannot be zero')
  const place = (value: Value, otherwise: number): number => {
    if (value === null) return otherwise
    const at = Number(value) < 0 ? Number(value) + length : Number(value)
    return by > 0 ? Math.min(Math.max(at, 0), length) : Math.min(Math.max(at, -1), length - 1)
  }
  const [start, end] = by > 0 ? [place(from, 0), place(to, length)] : [place(from, length - 1), place(to, -1)]
  spendOnItems(Math.max(0, (end - start) / by))
  const found: number[] = []
  for (let at = start; by > 0 ? at < end : at > end; at += by) found.push(at)
  return found
}
