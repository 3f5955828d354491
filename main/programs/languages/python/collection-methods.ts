import { exceptionOf, raise } from './exceptions.ts'
import { equals } from './operators.ts'
import { sorted } from './sorting.ts'
import {
  Dict,
  keyOf,
  PythonClass,
  PythonSet,
  Raised,
  Stream,
  Tuple,
  type Instance,
  type Native,
  type Value,
} from './values.ts'

type Methods = Readonly<Record<string, Native['act']>>

const list = (value: Value | undefined): Value[] =>
  Array.isArray(value) ? value : raise('TypeError', 'a list is required')
const dict = (value: Value | undefined): Dict =>
  value instanceof Dict ? value : raise('TypeError', 'a dict is required')
const set = (value: Value | undefined): PythonSet =>
  value instanceof PythonSet ? value : raise('TypeError', 'a set is required')

const stream = (value: Value | undefined): Stream =>
  value instanceof Stream ? value : raise('TypeError', 'a generator is required')

const index: Native['act'] = function* (machine, [self = null, value = null]) {
  for (const [at, each] of (yield* machine.list(self)).entries())
    if (yield* equals(machine, each, value)) return BigInt(at)
  return raise(
    'ValueError',
    self instanceof Tuple ? 'tuple.index(x): x not in tuple' : `${String(value)} is not in list`,
  )
}

const count: Native['act'] = function* (machine, [self = null, value = null]) {
  let found = 0n
  for (const each of yield* machine.list(self)) if (yield* equals(machine, each, value)) found++
  return found
}

/** Builds a set method that returns a new set from this one and others, such as `union`. */
function combined(keeps: (key: unknown, others: readonly PythonSet[]) => boolean, joins = false): Native['act'] {
  return function* (machine, [self, ...given]) {
    const others: PythonSet[] = []
    for (const each of given) others.push(each instanceof PythonSet ? each : new PythonSet(yield* machine.list(each)))
    const all = joins
      ? [set(self), ...others].flatMap((each) => [...each.items.values()])
      : [...set(self).items.values()]
    return new PythonSet(all.filter((value) => keeps(keyOf(value), others)))
  }
}

export const collectionMethods: Readonly<Record<'list' | 'tuple' | 'dict' | 'set' | 'generator', Methods>> = {
  list: {
    append: (_, [self, value = null]) => {
      list(self).push(value)
      return null
    },
    extend: function* (machine, [self, values = null]) {
      for (const value of yield* machine.list(values)) list(self).push(value)
      return null
    },
    insert: (_, [self, at, value = null]) => {
      list(self).splice(Number(at), 0, value)
      return null
    },
    pop: (_, [self, at = -1n]) => {
      const own = list(self)
      if (own.length === 0) raise('IndexError', 'pop from empty list')
      const place = Number(at) < 0 ? Number(at) + own.length : Number(at)
      return place < 0 || place >= own.length ? raise('IndexError', 'pop index out of range') : own.splice(place, 1)[0]!
    },
    remove: function* (machine, [self, value = null]) {
      for (const [at, each] of list(self).entries()) {
        if (!(yield* equals(machine, each, value))) continue
        list(self).splice(at, 1)
        return null
      }
      return raise('ValueError', 'list.remove(x): x not in list')
    },
    clear: (_, [self]) => {
      list(self).length = 0
      return null
    },
    copy: (_, [self]) => [...list(self)],
    reverse: (_, [self]) => {
      list(self).reverse()
      return null
    },
    sort: function* (machine, [self], named) {
      const own = list(self)
      own.splice(0, own.length, ...(yield* sorted(machine, own, named)))
      return null
    },
    index,
    count,
  },
  tuple: { index, count },
  dict: {
    get: (_, [self, key = null, otherwise = null]) => {
      const found = dict(self).get(key)
      return found === undefined ? otherwise : found
    },
    keys: (_, [self]) => [...dict(self).entries.values()].map(({ key }) => key),
    values: (_, [self]) => [...dict(self).entries.values()].map(({ value }) => value),
    items: (_, [self]) => [...dict(self).entries.values()].map(({ key, value }) => new Tuple([key, value])),
    pop: (_, [self, key = null, otherwise]) => {
      const found = dict(self).get(key)
      dict(self).entries.delete(keyOf(key))
      return found !== undefined ? found : otherwise !== undefined ? otherwise : raise('KeyError', key)
    },
    popitem: (_, [self]) => {
      const last = [...dict(self).entries].at(-1)
      if (!last) return raise('KeyError', 'popitem(): dictionary is empty')
      dict(self).entries.delete(last[0])
      return new Tuple([last[1].key, last[1].value])
    },
    setdefault: (_, [self, key = null, value = null]) => {
      const found = dict(self).get(key)
      if (found !== undefined) return found
      dict(self).set(key, value)
      return value
    },
    update: function* (machine, [self, ...given], named) {
      const other = (yield* machine.call(machine.builtins.get('dict')!, given, named)) as Dict
      for (const { key, value } of other.entries.values()) dict(self).set(key, value)
      return null
    },
    clear: (_, [self]) => {
      dict(self).entries.clear()
      return null
    },
    copy: (_, [self]) => Dict.of([...dict(self).entries.values()].map(({ key, value }) => [key, value] as const)),
    fromkeys: function* (machine, [keys = null, value = null]) {
      return Dict.of((yield* machine.list(keys)).map((key) => [key, value] as const))
    },
  },
  set: {
    add: (_, [self, value = null]) => {
      set(self).add(value)
      return null
    },
    discard: (_, [self, value = null]) => {
      set(self).items.delete(keyOf(value))
      return null
    },
    remove: (_, [self, value = null]) => (set(self).items.delete(keyOf(value)) ? null : raise('KeyError', value)),
    update: function* (machine, [self, values = null]) {
      for (const value of yield* machine.list(values)) set(self).add(value)
      return null
    },
    clear: (_, [self]) => {
      set(self).items.clear()
      return null
    },
    pop: (_, [self]) => {
      const first = set(self).items.entries().next()
      if (first.done) return raise('KeyError', 'pop from an empty set')
      set(self).items.delete(first.value[0])
      return first.value[1]
    },
    copy: (_, [self]) => new PythonSet(set(self).items.values()),
    union: combined(() => true, true),
    intersection: combined((key, others) => others.every((other) => other.items.has(key))),
    difference: combined((key, others) => !others.some((other) => other.items.has(key))),
    issubset: (_, [self, other]) => [...set(self).items.keys()].every((key) => set(other).items.has(key)),
    issuperset: (_, [self, other]) => [...set(other).items.keys()].every((key) => set(self).items.has(key)),
  },
  generator: {
    send: function* (_, [self, value = null]) {
      const next = yield* stream(self).next(value)
      return next === undefined ? raise('StopIteration') : next
    },
    __next__: function* (_, [self]) {
      const next = yield* stream(self).next(null)
      return next === undefined ? raise('StopIteration') : next
    },
    throw: function* (machine, [self, kind = null]) {
      const { fail } = stream(self)
      const error = new Raised((kind instanceof PythonClass ? yield* machine.call(kind) : kind) as Instance)
      if (!fail) throw error
      const next = yield* fail(error)
      return next === undefined ? raise('StopIteration') : next
    },
    close: function* (_, [self]) {
      try {
        yield* stream(self).fail?.(new Raised(exceptionOf('GeneratorExit'))) ?? []
      } catch (error) {
        if (!(error instanceof Raised && error.value.class.name === 'GeneratorExit')) throw error
      }
      return null
    },
  },
}
