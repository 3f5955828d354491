import { isMap, isTrue, sortedKeys, typeText } from '../../../api/machinery/go-template/values.ts'
import { deepCopy, own, put, type Values } from '../values.ts'
import { checkSize, fn, textOf, withMust, type Functions } from './define.ts'

function equal(a: unknown, b: unknown): boolean {
  if (a === b) return true
  if (Array.isArray(a) && Array.isArray(b)) return a.length === b.length && a.every((item, at) => equal(item, b[at]))
  if (!isMap(a) || !isMap(b) || Object.keys(a).length !== Object.keys(b).length) return false
  return Object.keys(a).every((key) => Object.hasOwn(b, key) && equal(a[key], b[key]))
}

const has = (item: unknown, list: readonly unknown[]): boolean => list.some((each) => equal(each, item))

function unique(list: readonly unknown[]): unknown[] {
  const [scalars, others] = [new Set<unknown>(), [] as unknown[]]
  return list.filter((item) =>
    typeof item === 'object' ? !has(item, others) && others.push(item) : !scalars.has(item) && scalars.add(item),
  )
}

/** Merges `source` into `target`. Without `overwrite`, only missing or empty values are set. */
function merge(target: Values, source: Values, overwrite: boolean): Values {
  for (const [key, value] of Object.entries(source)) {
    const present = own(target, key)
    if (isMap(value) && isMap(present)) merge(present, value, overwrite)
    else if (value === null ? overwrite : overwrite || !isTrue(present)) put(target, key, value)
  }
  return target
}

function dictionary(...items: unknown[]): Values {
  const map: Values = {}
  for (let at = 0; at < items.length; at += 2) put(map, textOf(items[at]), at + 1 < items.length ? items[at + 1] : '')
  return map
}

function dig(...items: unknown[]): unknown {
  if (items.length < 3) throw new Error('dig needs at least three arguments')
  let value = items.at(-1)
  for (const key of items.slice(0, -2)) {
    if (!isMap(value))
      throw new Error(`interface conversion: interface {} is ${typeText(value)}, not map[string]interface {}`)
    if (!Object.hasOwn(value, textOf(key))) return items.at(-2)
    value = value[textOf(key)]
  }
  return value
}

function steps(start: number, stop: number, step: number): bigint[] {
  const length = step === 0 ? 0 : Math.max(0, Math.ceil((stop - start) / step))
  checkSize(0, length)
  return Array.from({ length }, (_, at) => BigInt(start + at * step))
}

function sequence(...bounds: number[]): string {
  const [start, end] = bounds.length === 1 ? [1, bounds[0]!] : [bounds[0] ?? 0, bounds.at(-1) ?? 0]
  const direction = end < start ? -1 : 1
  return bounds.length === 0 || bounds.length > 3
    ? ''
    : steps(start, end + direction, bounds.length === 3 ? bounds[1]! : direction).join(' ')
}

function kindOf(value: unknown): string {
  return value === null ? 'invalid' : Array.isArray(value) ? 'slice' : isMap(value) ? 'map' : typeText(value)
}

/** Our integers do not distinguish Go's int from int64, so either type name matches. */
const isNamed = (wanted: string, actual: string): boolean =>
  wanted === actual || (wanted === 'int64' && actual === 'int')
const picked = (map: Values, keep: (key: string) => boolean): Values =>
  Object.fromEntries(Object.entries(map).filter(([key]) => keep(key)))

export function collectionFunctions(): Functions {
  const append = fn('la', (list, item) => [...list, item])
  const list = fn('a*', (...items) => items)
  const functions: Functions = {
    all: fn('a*', (...values) => values.every(isTrue)),
    any: fn('a*', (...values) => values.some(isTrue)),
    append,
    chunk: fn('il', (size, items) =>
      steps(0, items.length, size).map((at) => items.slice(Number(at), Number(at) + size)),
    ),
    coalesce: fn('a*', (...values) => values.find(isTrue)),
    compact: fn('l', (items) => items.filter(isTrue)),
    concat: fn('l*', (...lists) => lists.flat(1)),
    deepCopy: fn('a', deepCopy),
    deepEqual: fn('aa', equal),
    default: fn('aa*', (fallback, ...given) => (isTrue(given[0]) ? given[0] : fallback)),
    dict: fn('a*', dictionary),
    dig: fn('a*', dig),
    empty: fn('a', (value) => !isTrue(value)),
    first: fn('l', (items) => items[0]),
    get: fn('ms', (map, key) => (Object.hasOwn(map, key) ? map[key] : '')),
    has: fn('aa', (item, items) => {
      if (items !== null && !Array.isArray(items)) throw new Error(`Cannot find has on type ${kindOf(items)}`)
      return has(item, items ?? [])
    }),
    hasKey: fn('ms', (map, key) => Object.hasOwn(map, key)),
    initial: fn('l', (items) => items.slice(0, -1)),
    keys: fn('m*', (...maps) => maps.flatMap(sortedKeys)),
    kindIs: fn('sa', (kind, value) => isNamed(kind, kindOf(value))),
    kindOf: fn('a', kindOf),
    last: fn('l', (items) => items.at(-1)),
    list,
    merge: fn('mm*', (target, ...sources) => sources.reduce((all, source) => merge(all, source, false), target)),
    mergeOverwrite: fn('mm*', (target, ...sources) =>
      sources.reduce((all, source) => merge(all, source, true), target),
    ),
    omit: fn('ms*', (map, ...keys) => picked(map, (key) => !keys.includes(key))),
    pick: fn('ms*', (map, ...keys) => picked(map, (key) => keys.includes(key))),
    pluck: fn('sm*', (key, ...maps) => maps.filter((map) => Object.hasOwn(map, key)).map((map) => map[key])),
    prepend: fn('la', (items, item) => [item, ...items]),
    push: append,
    rest: fn('l', (items) => items.slice(1)),
    reverse: fn('l', (items) => items.toReversed()),
    seq: fn('i*', sequence),
    set: fn('msa', put),
    slice: fn('la*', (items, ...bounds) => {
      const [from = 0, to = items.length] = bounds.map(Number)
      if (items.length > 0 && (from < 0 || from > to || to > items.length))
        throw new Error('reflect.Value.Slice: slice index out of bounds')
      return items.length === 0 ? null : items.slice(from, to)
    }),
    ternary: fn('aab', (yes, no, condition) => (condition ? yes : no)),
    tuple: list,
    typeIs: fn('sa', (type, value) => isNamed(type, typeText(value))),
    typeIsLike: fn('sa', (type, value) => isNamed(type, typeText(value))),
    typeOf: fn('a', typeText),
    uniq: fn('l', unique),
    unset: fn('ms', (map, key) => (Reflect.deleteProperty(map, key), map)),
    until: fn('i', (count) => steps(0, count, count < 0 ? -1 : 1)),
    untilStep: fn('iii', steps),
    values: fn('m', (map) => sortedKeys(map).map((key) => map[key])),
    without: fn('la*', (items, ...unwanted) => items.filter((item) => !has(item, unwanted))),
  }
  return withMust(
    functions,
    `append chunk compact deepCopy first has initial last merge mergeOverwrite prepend push rest reverse slice uniq
    without`,
  )
}
