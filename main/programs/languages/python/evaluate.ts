import { raise } from './exceptions.ts'
import type { Machine } from './machine.ts'
import { binary, compare, itemOf, positionOf, positions, quickly } from './operators.ts'
import type { Clause, Expression, Given } from './syntax.ts'
import { format, repr, str } from './text.ts'
import {
  SuperProxy,
  Dict,
  Instance,
  PythonClass,
  PythonFunction,
  PythonSet,
  Scope,
  Slice,
  type Stream,
  Tuple,
  Yielded,
  type Named,
  type Steps,
  type Value,
} from './values.ts'

/** Evaluates an expression. */
export function* evaluate(machine: Machine, node: Expression, scope: Scope): Steps {
  switch (node.type) {
    case 'constant':
      return node.value
    case 'name':
      return lookUpName(machine, scope, node.name)
    case 'binary': {
      const left = plainly(machine, node.left, scope) ?? (yield* evaluate(machine, node.left, scope))
      const right = plainly(machine, node.right, scope) ?? (yield* evaluate(machine, node.right, scope))
      const made = quickly(node.operator, left, right) ?? (yield* binary(machine, node.operator, left, right))
      return typeof made === 'bigint' ? machine.made(made) : made
    }
    case 'compare': {
      let left = plainly(machine, node.first, scope) ?? (yield* evaluate(machine, node.first, scope))
      let result: Value = true
      for (const { operator, value } of node.rest) {
        const right = plainly(machine, value, scope) ?? (yield* evaluate(machine, value, scope))
        result = quickly(operator, left, right) ?? (yield* compare(machine, operator, left, right))
        if (result !== true && !(yield* machine.truth(result))) return result
        left = right
      }
      return result
    }
    case 'logic': {
      const left = yield* evaluate(machine, node.left, scope)
      return (yield* machine.truth(left)) === (node.operator === 'or')
        ? left
        : yield* evaluate(machine, node.right, scope)
    }
    case 'unary':
      return yield* unary(machine, node.operator, yield* evaluate(machine, node.value, scope))
    case 'choice':
      return yield* evaluate(
        machine,
        (yield* machine.truth(yield* evaluate(machine, node.test, scope))) ? node.then : node.otherwise,
        scope,
      )
    case 'attribute':
      return yield* machine.attribute(yield* evaluate(machine, node.object, scope), node.name)
    case 'index':
      return yield* itemOf(
        machine,
        yield* evaluate(machine, node.object, scope),
        yield* evaluate(machine, node.index, scope),
      )
    case 'call':
      return yield* call(machine, node, scope)
    case 'list':
      return yield* items(machine, node.items, scope)
    case 'tuple':
      return new Tuple(yield* items(machine, node.items, scope))
    case 'set':
      return new PythonSet(yield* items(machine, node.items, scope))
    case 'dict': {
      const dict = new Dict()
      for (const { key, value } of node.pairs) {
        if (key)
          dict.set(hashable(machine, yield* evaluate(machine, key, scope)), yield* evaluate(machine, value, scope))
        else
          for (const entry of ((yield* evaluate(machine, value, scope)) as Dict).entries.values())
            dict.set(entry.key, entry.value)
      }
      return dict
    }
    case 'joined': {
      let text = ''
      for (const part of node.parts) {
        if (typeof part === 'string') {
          text += part
          continue
        }
        const value = yield* evaluate(machine, part.value, scope)
        const shown =
          part.conversion === 'r' ||
          part.conversion === 'a' ||
          (part.label !== '' && part.conversion === '' && !part.format)
            ? yield* repr(machine, value)
            : part.conversion === 's'
              ? yield* str(machine, value)
              : value
        text +=
          part.label +
          (yield* format(machine, shown, part.format ? String(yield* evaluate(machine, part.format, scope)) : ''))
      }
      return machine.made(text)
    }
    case 'slice': {
      const parts: Value[] = []
      for (const part of [node.from, node.to, node.step])
        parts.push(part ? yield* evaluate(machine, part, scope) : null)
      return new Slice(parts[0]!, parts[1]!, parts[2]!)
    }
    case 'lambda':
      return new PythonFunction({
        name: '<lambda>',
        parameters: node.parameters,
        defaults: yield* defaultsOf(machine, node.parameters, scope),
        body: node.body,
        yields: false,
        scope: functionScope(scope),
      })
    case 'walrus': {
      const value = yield* evaluate(machine, node.value, scope)
      scope.names.set(node.name, value)
      return value
    }
    case 'comprehension':
      return yield* comprehension(machine, node, scope)
    case 'yield': {
      const value = node.value ? yield* evaluate(machine, node.value, scope) : null
      if (!node.from) return (yield new Yielded(value)) as Value
      const inner = yield* machine.iterate(value)
      for (
        let next = yield* inner.next(null);
        next !== undefined;
        next = yield* inner.next((yield new Yielded(next)) as Value)
      );
      return inner.result
    }
    case 'starred':
      return raise('SyntaxError', "can't use starred expression here")
  }
}

/** A fast path for names and constants. Callers fall back to `evaluate` if the result is undefined or None. */
function plainly(machine: Machine, node: Expression, scope: Scope): Value | undefined {
  return node.type === 'constant'
    ? node.value
    : node.type === 'name'
      ? lookUpName(machine, scope, node.name)
      : undefined
}

function lookUpName(machine: Machine, scope: Scope, name: string): Value {
  for (let at: Scope | undefined = scope; at; at = at.parent) {
    const found = at.names.get(name)
    if (found !== undefined) return found
  }
  return machine.builtins.get(name) ?? missing(machine, name)
}

const wellKnown = new Set([
  'os',
  'sys',
  'time',
  'json',
  're',
  'math',
  'random',
  'socket',
  'datetime',
  'subprocess',
  'threading',
  'logging',
  'signal',
])

function missing(machine: Machine, name: string): Value {
  // None is represented as null.
  if (machine.builtins.has(name)) return null
  return raise(
    'NameError',
    `name '${name}' is not defined${wellKnown.has(name) ? `. Did you forget to import '${name}'?` : ''}`,
  )
}

/** The enclosing scope for a new function. Class scopes are skipped, because methods cannot see class-level names. */
export function functionScope(scope: Scope): Scope {
  return scope.ofClass && scope.parent ? functionScope(scope.parent) : scope
}

export function* defaultsOf(
  machine: Machine,
  parameters: Extract<Expression, { type: 'lambda' }>['parameters'],
  scope: Scope,
): Steps<Map<string, Value>> {
  const defaults = new Map<string, Value>()
  for (const { name, otherwise } of parameters)
    if (otherwise) defaults.set(name, yield* evaluate(machine, otherwise, scope))
  return defaults
}

function hashable(machine: Machine, key: Value): Value {
  if (Array.isArray(key) || key instanceof Dict || key instanceof PythonSet)
    raise('TypeError', `unhashable type: '${machine.typeName(key)}'`)
  return key
}

function* items(machine: Machine, nodes: readonly Expression[], scope: Scope): Steps<Value[]> {
  const found: Value[] = []
  for (const node of nodes) {
    if (node.type === 'starred') found.push(...(yield* machine.list(yield* evaluate(machine, node.value, scope))))
    else found.push(yield* evaluate(machine, node, scope))
  }
  return found
}

function* unary(machine: Machine, operator: string, value: Value): Steps {
  if (operator === 'not') return !(yield* machine.truth(value))
  if (typeof value === 'number')
    return operator === '-'
      ? -value
      : operator === '+'
        ? value
        : raise('TypeError', "bad operand type for unary ~: 'float'")
  if (typeof value === 'bigint' || typeof value === 'boolean')
    return operator === '-' ? -BigInt(value) : operator === '+' ? BigInt(value) : ~BigInt(value)
  const own =
    value instanceof Instance
      ? value.class.find({ '-': '__neg__', '+': '__pos__', '~': '__invert__' }[operator]!)
      : undefined
  return own === undefined
    ? raise('TypeError', `bad operand type for unary ${operator}: '${machine.typeName(value)}'`)
    : yield* machine.call(own, [value])
}

const noNames: Named = new Map()

/** Evaluates a call's positional and keyword arguments. */
export function* givenTo(
  machine: Machine,
  given: readonly Given[],
  scope: Scope,
): Steps<{ readonly values: Value[]; readonly named: Named }> {
  const values: Value[] = []
  let named: Map<string, Value> | undefined
  for (const each of given) {
    const value = plainly(machine, each.value, scope) ?? (yield* evaluate(machine, each.value, scope))
    if (each.name !== undefined) (named ??= new Map()).set(each.name, value)
    else if (each.spread === '*') values.push(...(yield* machine.list(value)))
    else if (each.spread === '**')
      for (const entry of (value as Dict).entries.values()) (named ??= new Map()).set(String(entry.key), entry.value)
    else values.push(value)
  }
  return { values, named: named ?? noNames }
}

function* call(machine: Machine, node: Extract<Expression, { type: 'call' }>, scope: Scope): Steps {
  if (node.callee.type === 'name' && node.callee.name === 'super' && node.given.length === 0) {
    const of = lookUpName(machine, scope, '__class__')
    return of instanceof PythonClass
      ? new SuperProxy(lookUpName(machine, scope, '__self__'), of)
      : raise('RuntimeError', 'super(): no arguments')
  }
  const callee = plainly(machine, node.callee, scope) ?? (yield* evaluate(machine, node.callee, scope))
  const { values, named } = yield* givenTo(machine, node.given, scope)
  return yield* machine.call(callee, values, named)
}

function* comprehension(machine: Machine, node: Extract<Expression, { type: 'comprehension' }>, outer: Scope): Steps {
  const scope = new Scope(outer.module, outer)
  const [first, ...clauses] = node.clauses as readonly [Clause, ...Clause[]]
  const source = yield* machine.iterate(yield* evaluate(machine, first.source, outer))
  if (node.makes === 'generator') {
    const values = each(machine, node, first, source, clauses, scope)
    return machine.generator(values, scope)
  }
  const made = node.makes === 'list' ? [] : node.makes === 'set' ? new PythonSet() : new Dict()
  yield* machine.holding(made, each(machine, node, first, source, clauses, scope, made))
  return made
}

/** Runs the loops of a comprehension. Results are added to `made`, or yielded. */
function* each(
  machine: Machine,
  node: Extract<Expression, { type: 'comprehension' }>,
  { target, conditions }: Clause,
  source: Stream,
  inner: readonly Clause[],
  scope: Scope,
  made?: Value[] | PythonSet | Dict,
): Steps<undefined> {
  next: for (let next = yield* source.next(null); next !== undefined; next = yield* source.next(null)) {
    if (machine.due()) yield* machine.yieldCpu()
    yield* assign(machine, target, next, scope)
    for (const condition of conditions)
      if (!(yield* machine.truth(yield* evaluate(machine, condition, scope)))) continue next
    const [clause, ...rest] = inner
    if (clause) {
      yield* each(
        machine,
        node,
        clause,
        yield* machine.iterate(yield* evaluate(machine, clause.source, scope)),
        rest,
        scope,
        made,
      )
      continue
    }
    const key = node.key ? hashable(machine, yield* evaluate(machine, node.key, scope)) : null
    const value = yield* evaluate(machine, node.value, scope)
    if (made === undefined) yield new Yielded(value)
    else if (made instanceof Dict) made.set(key, value)
    else if (made instanceof PythonSet) made.add(hashable(machine, value))
    else made.push(value)
  }
}

/** Assigns a value to a target, such as a name, an attribute or a subscript. */
export function* assign(machine: Machine, target: Expression, value: Value, scope: Scope): Steps<void> {
  switch (target.type) {
    case 'name': {
      const outer = scope.outer?.get(target.name)
      if (outer === undefined) scope.names.set(target.name, value)
      else if (outer === 'global') scope.module.attributes.set(target.name, value)
      else {
        let at = scope.parent
        while (at && !at.names.has(target.name)) at = at.parent
        ;(at ?? scope).names.set(target.name, value)
      }
      return
    }
    case 'attribute':
      return yield* machine.setAttribute(yield* evaluate(machine, target.object, scope), target.name, value)
    case 'index':
      return yield* setItem(
        machine,
        yield* evaluate(machine, target.object, scope),
        yield* evaluate(machine, target.index, scope),
        value,
      )
    case 'tuple':
    case 'list': {
      const values = yield* machine.list(value)
      const star = target.items.findIndex((item) => item.type === 'starred')
      const { length } = target.items
      if (star < 0 ? values.length !== length : values.length < length - 1)
        raise(
          'ValueError',
          values.length > length
            ? `too many values to unpack (expected ${length})`
            : `not enough values to unpack (expected ${star < 0 ? length : `at least ${length - 1}`}, got ${values.length})`,
        )
      for (const [index, item] of target.items.entries()) {
        if (item.type === 'starred')
          yield* assign(machine, item.value, values.slice(star, values.length - (length - 1 - star)), scope)
        else
          yield* assign(
            machine,
            item,
            values[star >= 0 && index > star ? values.length - (length - index) : index]!,
            scope,
          )
      }
      return
    }
    default:
      return raise('SyntaxError', 'cannot assign to this')
  }
}

function* setItem(machine: Machine, into: Value, index: Value, value: Value): Steps<void> {
  if (into instanceof Dict) {
    into.set(hashable(machine, index), value)
  } else if (Array.isArray(into)) {
    if (index instanceof Slice) {
      const from = positions(into.length, index)
      into.splice(
        from[0] ?? Math.min(Number(index.from ?? 0), into.length),
        from.length,
        ...(yield* machine.list(value)),
      )
    } else into[positionOf(machine, into.length, index, 'list')] = value
  } else if (into instanceof Uint8Array) into[positionOf(machine, into.length, index, 'bytearray')] = Number(value)
  else {
    const own = into instanceof Instance ? into.class.find('__setitem__') : undefined
    if (own === undefined) raise('TypeError', `'${machine.typeName(into)}' object does not support item assignment`)
    yield* machine.call(own, [into, index, value])
  }
}
