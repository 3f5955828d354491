import { assign, defaultsOf, evaluate, functionScope, givenTo } from './evaluate.ts'
import { baseException, exceptionOf, object, raise } from './exceptions.ts'
import type { Machine } from './machine.ts'
import { binary, positionOf, positions, quickly } from './operators.ts'
import type { Expression, Statement } from './syntax.ts'
import { str } from './text.ts'
import {
  Dict,
  Instance,
  keyOf,
  Module,
  PythonClass,
  PythonFunction,
  Raised,
  Scope,
  Slice,
  Tuple,
  type Steps,
  type Value,
} from './values.ts'
import { concatenate } from '../../lib/metered-values.ts'
import { noteMetaclass, noteMissingModule } from './limits.ts'

/** How a block exited: `break`, `continue`, a return value, or undefined if it ran to its end. */
export type Outcome = undefined | 'break' | 'continue' | { readonly value: Value }

export function* execute(machine: Machine, statements: readonly Statement[], scope: Scope): Steps<Outcome> {
  for (const statement of statements) {
    scope.line = statement.line
    if (machine.due()) yield* machine.yieldCpu()
    const outcome = yield* one(machine, statement, scope)
    if (outcome !== undefined) return outcome
  }
  return undefined
}

function* one(machine: Machine, node: Statement, scope: Scope): Steps<Outcome> {
  switch (node.type) {
    case 'expression':
      yield* evaluate(machine, node.value, scope)
      return
    case 'assign': {
      const value = yield* evaluate(machine, node.value, scope)
      for (const target of node.targets) yield* assign(machine, target, value, scope)
      return
    }
    case 'annotate': {
      if (scope.ofClass && node.target.type === 'name') {
        const kinds = (scope.names.get('__annotations__') as Dict | undefined) ?? new Dict()
        kinds.set(node.target.name, null)
        scope.names.set('__annotations__', kinds)
      }
      if (node.value) yield* assign(machine, node.target, yield* evaluate(machine, node.value, scope), scope)
      return
    }
    case 'update': {
      const before = yield* evaluate(machine, node.target, scope)
      const value = yield* evaluate(machine, node.value, scope)
      if (Array.isArray(before) && node.operator === '+') {
        for (const each of yield* machine.list(value)) before.push(each)
        return
      }
      if (typeof before === 'string' && typeof value === 'string' && node.operator === '+') {
        // As in CPython, appending costs only the length of the added text.
        machine.reserve(value.length)
        yield* assign(machine, node.target, concatenate(before, value), scope)
        return
      }
      if (typeof before === 'bigint') machine.made(before)
      yield* assign(
        machine,
        node.target,
        quickly(node.operator, before, value) ?? (yield* binary(machine, node.operator, before, value)),
        scope,
      )
      return
    }
    case 'return':
      return { value: node.value ? yield* evaluate(machine, node.value, scope) : null }
    case 'pass':
      return
    case 'break':
    case 'continue':
      return node.type
    case 'if':
      return yield* execute(
        machine,
        (yield* machine.truth(yield* evaluate(machine, node.test, scope))) ? node.then : node.otherwise,
        scope,
      )
    case 'while':
      while (yield* machine.truth(yield* evaluate(machine, node.test, scope))) {
        const outcome = yield* execute(machine, node.body, scope)
        if (outcome === 'break') return
        if (typeof outcome === 'object') return outcome
        scope.line = node.line
      }
      return yield* execute(machine, node.otherwise, scope)
    case 'for': {
      const stream = yield* machine.iterate(yield* evaluate(machine, node.source, scope))
      for (let next = yield* stream.next(null); next !== undefined; next = yield* stream.next(null)) {
        yield* assign(machine, node.target, next, scope)
        const outcome = yield* execute(machine, node.body, scope)
        if (outcome === 'break') return
        if (typeof outcome === 'object') return outcome
        scope.line = node.line
      }
      return yield* execute(machine, node.otherwise, scope)
    }
    case 'try':
      return yield* attempt(machine, node, scope)
    case 'with':
      return yield* within(machine, node, 0, scope)
    case 'raise':
      return yield* raising(machine, node, scope)
    case 'assert':
      if (!(yield* machine.truth(yield* evaluate(machine, node.test, scope))))
        raise('AssertionError', ...(node.message ? [yield* evaluate(machine, node.message, scope)] : []))
      return
    case 'global':
    case 'nonlocal':
      scope.outer ??= new Map()
      for (const name of node.names) scope.outer.set(name, node.type)
      return
    case 'delete':
      for (const target of node.targets) yield* remove(machine, target, scope)
      return
    case 'function': {
      const made = new PythonFunction({
        name: node.name,
        parameters: node.parameters,
        defaults: yield* defaultsOf(machine, node.parameters, scope),
        body: node.body,
        yields: node.yields,
        scope: functionScope(scope),
      })
      return yield* define(machine, node, made, scope)
    }
    case 'class':
      return yield* define(machine, node, yield* classOf(machine, node, scope), scope)
    case 'import':
      for (const { module, as } of node.names) {
        const loaded = yield* load(machine, module)
        const [first = module] = module.split('.')
        scope.names.set(as ?? first, as === undefined ? yield* load(machine, first) : loaded)
      }
      return
    case 'from':
      return yield* importFrom(machine, node, scope)
  }
}

/** Applies the decorators of a function or class, then binds the result to its name. */
function* define(
  machine: Machine,
  node: Extract<Statement, { type: 'function' | 'class' }>,
  made: Value,
  scope: Scope,
): Steps<undefined> {
  let value = made
  for (const decorator of [...node.decorators].reverse())
    value = yield* machine.call(yield* evaluate(machine, decorator, scope), [value])
  yield* assign(machine, { type: 'name', name: node.name, line: node.line }, value, scope)
}

function* classOf(machine: Machine, node: Extract<Statement, { type: 'class' }>, scope: Scope): Steps<PythonClass> {
  const { values, named } = yield* givenTo(machine, node.bases, scope)
  const bases = values.map((base) => (base instanceof PythonClass ? base : raise('TypeError', 'bases must be types')))
  if (named.has('metaclass')) noteMetaclass(machine.context)
  const made = new PythonClass(node.name, bases.length === 0 ? [object] : bases)
  const inside = new Scope(scope.module, scope, true)
  inside.names.set('__module__', scope.module.name)
  yield* machine.framed(inside, node.name, execute(machine, node.body, inside))
  for (const [name, value] of inside.names) {
    made.attributes.set(name, value)
    const inner = value instanceof Instance ? [...value.attributes.values()] : [value]
    for (const each of inner) if (each instanceof PythonFunction) each.owner = made
  }
  const prepare = made.find('__init_subclass__', made)
  if (prepare !== undefined)
    yield* machine.call(prepare instanceof Instance ? prepare.attributes.get('get')! : prepare, [made], named)
  return made
}

function* raising(machine: Machine, node: Extract<Statement, { type: 'raise' }>, scope: Scope): Steps<never> {
  if (!node.value) {
    const current = machine.handled.at(-1)
    if (!current) raise('RuntimeError', 'No active exception to reraise')
    throw new Raised(current)
  }
  let value = yield* evaluate(machine, node.value, scope)
  if (value instanceof PythonClass && value.isA(baseException)) value = yield* machine.call(value)
  if (!(value instanceof Instance && value.class.isA(baseException)))
    raise('TypeError', 'exceptions must derive from BaseException')
  if (node.cause) value.attributes.set('__cause__', yield* evaluate(machine, node.cause, scope))
  throw new Raised(value)
}

function* attempt(machine: Machine, node: Extract<Statement, { type: 'try' }>, scope: Scope): Steps<Outcome> {
  let outcome: Outcome
  try {
    try {
      outcome = yield* execute(machine, node.body, scope)
    } catch (error) {
      const raised = machine.raised(error)
      // If the exception is caught here, add this frame to its traceback. Otherwise the enclosing call adds it.
      const handler = yield* handlerOf(machine, node, raised.value, scope)
      if (!handler) throw raised
      if (!raised.value.attributes.has('__traceback__'))
        raised.value.attributes.set(
          '__traceback__',
          new Tuple(
            [...raised.lines, { file: scope.module.file, line: scope.line, name: scope.title }].map(
              ({ file, line, name }) => new Tuple([file, BigInt(line), name]),
            ),
          ),
        )
      if (handler.name !== undefined)
        yield* assign(machine, { type: 'name', name: handler.name, line: handler.line }, raised.value, scope)
      machine.handled.push(raised.value)
      try {
        return yield* execute(machine, handler.body, scope)
      } catch (next) {
        const other = machine.raised(next)
        if (other.value !== raised.value && !other.value.attributes.has('__context__'))
          other.value.attributes.set('__context__', raised.value)
        throw other
      } finally {
        machine.handled.pop()
        if (handler.name !== undefined) scope.names.delete(handler.name)
      }
    }
    return outcome ?? (yield* execute(machine, node.otherwise, scope))
  } finally {
    if (node.last.length > 0) {
      const { line } = scope
      const last = yield* execute(machine, node.last, scope)
      scope.line = line
      // As in Python, a return from `finally` overrides the earlier outcome.
      if (last !== undefined) return last
    }
  }
}

function* handlerOf(
  machine: Machine,
  node: Extract<Statement, { type: 'try' }>,
  value: Instance,
  scope: Scope,
): Steps<(typeof node.handlers)[number] | undefined> {
  const { line } = scope
  for (const handler of node.handlers) {
    if (!handler.kind) return handler
    const kind = yield* evaluate(machine, handler.kind, scope)
    for (const each of kind instanceof Tuple ? kind.items : [kind]) {
      if (!(each instanceof PythonClass))
        raise('TypeError', 'catching classes that do not inherit from BaseException is not allowed')
      if (value.class.isA(each)) return handler
    }
  }
  scope.line = line
  return undefined
}

function* within(
  machine: Machine,
  node: Extract<Statement, { type: 'with' }>,
  index: number,
  scope: Scope,
): Steps<Outcome> {
  const item = node.items[index]
  if (!item) return yield* execute(machine, node.body, scope)
  const manager = yield* evaluate(machine, item.value, scope)
  const enter = yield* machine.find(manager, '__enter__')
  if (enter === undefined)
    raise('TypeError', `'${machine.typeName(manager)}' object does not support the context manager protocol`)
  const exit = yield* machine.attribute(manager, '__exit__')
  const entered = yield* machine.call(enter)
  if (item.target) yield* assign(machine, item.target, entered, scope)
  let outcome: Outcome
  try {
    outcome = yield* within(machine, node, index + 1, scope)
  } catch (error) {
    const raised = machine.raised(error)
    if (yield* machine.truth(yield* machine.call(exit, [raised.value.class, raised.value, null]))) return undefined
    throw raised
  }
  yield* machine.call(exit, [null, null, null])
  return outcome
}

function* remove(machine: Machine, target: Expression, scope: Scope): Steps<void> {
  if (target.type === 'name') {
    if (!scope.names.delete(target.name)) raise('NameError', `name '${target.name}' is not defined`)
    return
  }
  if (target.type !== 'index' && target.type !== 'attribute') raise('SyntaxError', 'cannot delete expression')
  const from = yield* evaluate(machine, target.object, scope)
  if (target.type === 'attribute') {
    if (
      !(from instanceof Instance || from instanceof PythonClass || from instanceof Module) ||
      !from.attributes.delete(target.name)
    )
      raise('AttributeError', target.name)
    return
  }
  const index = yield* evaluate(machine, target.index, scope)
  if (from instanceof Dict) {
    if (!from.entries.delete(keyOf(index))) raise('KeyError', index)
  } else if (Array.isArray(from)) {
    const chosen =
      index instanceof Slice ? positions(from.length, index) : [positionOf(machine, from.length, index, 'list')]
    for (const at of chosen.sort((a, b) => b - a)) from.splice(at, 1)
  } else yield* machine.call(yield* machine.attribute(from, '__delitem__'), [index])
}

export function* load(machine: Machine, name: string): Steps<Module> {
  const known = machine.modules.get(name)
  if (known) return known
  const dot = name.lastIndexOf('.')
  const parent = dot < 0 ? undefined : yield* load(machine, name.slice(0, dot))
  const loaded = machine.modules.get(name) ?? (yield* machine.load(machine, name))
  if (!loaded) noteMissingModule(machine.context, name)
  if (!loaded)
    throw new Raised(
      exceptionOf(
        'ModuleNotFoundError',
        `No module named '${name}'${parent && !parent.file.endsWith('__init__.py') ? `; '${parent.name}' is not a package` : ''}`,
      ),
    )
  parent?.attributes.set(name.slice(dot + 1), loaded)
  return loaded
}

function* importFrom(machine: Machine, node: Extract<Statement, { type: 'from' }>, scope: Scope): Steps<undefined> {
  const [, dots = '', rest = ''] = /^(\.*)(.*)$/.exec(node.module)!
  const around = scope.module.file.endsWith('__init__.py')
    ? scope.module.name
    : scope.module.name.split('.').slice(0, -1).join('.')
  const full = dots === '' ? rest : [around, rest].filter((part) => part !== '').join('.')
  const module = yield* load(machine, full)
  for (const { name, as } of node.names) {
    if (name === '*') {
      for (const [each, value] of module.attributes) if (!each.startsWith('_')) scope.names.set(each, value)
      continue
    }
    let value = module.attributes.get(name)
    if (value === undefined && module.file.endsWith('__init__.py'))
      value = yield* machine.load(machine, `${full}.${name}`)
    if (value === undefined)
      raise('ImportError', `cannot import name '${name}' from '${full}' (${module.file || 'unknown location'})`)
    scope.names.set(as, value)
  }
}

/** Formats the traceback of an uncaught exception, including chained exceptions. */
export function* traceback(machine: Machine, raised: Raised): Steps<string> {
  let text = ''
  const chain: { readonly value: Instance; readonly link: string }[] = []
  for (let value: Value = raised.value, links = 0; value instanceof Instance && links < 10; links++) {
    const cause: Value | undefined = value.attributes.get('__cause__')
    const next: Value | undefined = cause === undefined ? value.attributes.get('__context__') : cause
    if (!(next instanceof Instance)) break
    chain.unshift({
      value: next,
      link:
        cause === undefined
          ? 'During handling of the above exception, another exception occurred:'
          : 'The above exception was the direct cause of the following exception:',
    })
    value = next
  }
  for (const { value, link } of chain) {
    text += `${yield* described(machine, value, placesOf(value))}\n${link}\n\n`
  }
  return (
    text + (yield* described(machine, raised.value, raised.lines.length > 0 ? raised.lines : placesOf(raised.value)))
  )
}

/** The frames in a caught exception's `__traceback__`. */
function placesOf(value: Instance): Raised['lines'] {
  const places =
    (value.attributes.get('__traceback__') as Tuple | undefined)?.items.map((item) => (item as Tuple).items) ?? []
  return places.map(([file, line, name]) => ({ file: String(file), line: Number(line), name: String(name) }))
}

function* described(machine: Machine, value: Instance, lines: Raised['lines']): Steps<string> {
  const shown = lines
    .filter(({ file }) => !file.startsWith('<frozen'))
    .reverse()
    .map(({ file, line, name }) => {
      const source = machine.sources.get(file)?.split('\n')[line - 1]?.trim()
      return `  File "${file}", line ${line}, in ${name}\n${source ? `    ${source}\n` : ''}`
    })
  // Collapse long tracebacks, such as those of deep recursion.
  const all =
    shown.length > 30 ? [...shown.slice(0, 4), `  [Previous line repeated ${shown.length - 4} more times]\n`] : shown
  const message = yield* str(machine, value)
  const module = value.class.attributes.get('__module__')
  const kind = `${module === undefined || module === '__main__' ? '' : `${String(module)}.`}${value.class.name}`
  return `${all.length === 0 ? '' : `Traceback (most recent call last):\n${all.join('')}`}${kind}${message === '' ? '' : `: ${message}`}\n`
}
