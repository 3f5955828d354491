/** Says what changed between two versions of an object, and which fields are only bookkeeping. */
import { jsonEqual } from './equality.ts'
import { getOwn, isObject } from './json-value.ts'

type Path = readonly (string | number)[]

/** One field that differs. A side is undefined where the field or list item is absent. */
export interface FieldDifference {
  readonly path: Path
  readonly before: unknown
  readonly after: unknown
}

/** Each level includes those before it. The whole path decides, because a user's key can have any name. */
const bookkeeping = {
  /** Changes with every write. */
  version: /^metadata (resourceVersion|managedFields)$/,
  /** Only records that something happened, or when. */
  record:
    /^metadata (uid|generation|creationTimestamp|annotations (kubectl\.kubernetes\.io\/last-applied-configuration|endpoints\.kubernetes\.io\/last-change-trigger-time))$|^status (.* )?(observedGeneration|last(Transition|Update|Probe|Heartbeat)Time)$/,
  /** Differs between two runs that did the same. */
  run: /^(metadata ownerReferences|status|endpoints|subsets) (.* )?(uid|resourceVersion|startTime|startedAt|finishedAt|containerID)$/,
}
export type Bookkeeping = keyof typeof bookkeeping

export function isBookkeeping(path: Path, level: Bookkeeping = 'record'): boolean {
  const text = path.join(' ')
  return (
    bookkeeping.version.test(text) ||
    (level !== 'version' && bookkeeping.record.test(text)) ||
    (level === 'run' && bookkeeping.run.test(text))
  )
}

/** A copy without bookkeeping, for a view that shows whole objects. `path` is where `value` is in its object. */
export function withoutBookkeeping(value: unknown, level: Bookkeeping = 'record', path: Path = []): unknown {
  if (Array.isArray(value)) return value.map((item, index) => withoutBookkeeping(item, level, [...path, index]))
  if (!isObject(value)) return value
  const entries = Object.entries(value).flatMap(([key, part]) => {
    if (isBookkeeping([...path, key], level)) return []
    const kept = withoutBookkeeping(part, level, [...path, key])
    return key === 'annotations' && isObject(kept) && Object.keys(kept).length === 0 ? [] : [[key, kept] as const]
  })
  return Object.fromEntries(entries)
}

export type Pair = readonly [key: string | number, before: unknown, after: unknown]
/** Pairs the parts of two values. Undefined if they are compared whole. */
export type Pairing = (before: unknown, after: unknown, path: Path) => readonly Pair[] | undefined

/** Pairs the keys of two objects, and the items of two lists by their indexes. */
export const byIndex: Pairing = (before, after, path) => {
  if (Array.isArray(before) && Array.isArray(after))
    return (before.length > after.length ? before : after).map((_, index) => [index, before[index], after[index]])
  // A map that comes or goes is compared key by key, so that bookkeeping and other users' keys stay out of it.
  const isMap = ['labels', 'annotations', 'data'].includes(String(path.at(-1)))
  const [left, right] = isMap ? [before ?? {}, after ?? {}] : [before, after]
  if (!isObject(left) || !isObject(right)) return undefined
  const keys = new Set([...Object.keys(left), ...Object.keys(right)])
  return [...keys].map((key) => [key, getOwn(left, key), getOwn(right, key)])
}

/** Pairs the items of two lists by the first of `fields` that identifies each. Undefined if none does. */
export function pairItems(before: unknown, after: unknown, fields: readonly string[]): readonly Pair[] | undefined {
  if (!Array.isArray(before) || !Array.isArray(after)) return undefined
  for (const field of fields) {
    const named = (list: readonly unknown[]): Map<string, unknown> =>
      new Map(list.flatMap((item) => (isObject(item) && field in item ? [[String(item[field]), item]] : [])))
    const [old, now] = [named(before), named(after)]
    if (old.size === before.length && now.size === after.length)
      return [...new Set([...old.keys(), ...now.keys()])].map((name) => [name, old.get(name), now.get(name)])
  }
  return undefined
}

/** Fields that identify a list item, most reliable first. */
const identities = ['uid', 'name', 'type', 'key', 'ip', 'containerPort', 'port', 'topologyKey', 'mountPath'] as const

/** Like `byIndex`, but pairs list items by an identifying field, under keys such as `[web]`. Lists of scalars are whole. */
export const byIdentity: Pairing = (before, after, path) => {
  const isScalarList = Array.isArray(before) && Array.isArray(after) && ![...before, ...after].some(isObject)
  if (isScalarList) return undefined
  const items = pairItems(before, after, identities)
  return items?.map(([name, old, now]) => [`[${name}]`, old, now]) ?? byIndex(before, after, path)
}

export interface Comparison {
  readonly pairing?: Pairing
  /** By default, bookkeeping up to the level `record`. */
  readonly isIgnored?: (path: Path) => boolean
}

/** The fields that differ, in document order. Null equals absent. `path` is where the two values are in their object. */
export function changesBetween(
  before: unknown,
  after: unknown,
  comparison: Comparison = {},
  path: Path = [],
): FieldDifference[] {
  const { pairing = byIndex, isIgnored = isBookkeeping } = comparison
  if (jsonEqual(before ?? undefined, after ?? undefined) || isIgnored(path)) return []
  const pairs = pairing(before, after, path)
  if (!pairs) return [{ path, before: before ?? undefined, after: after ?? undefined }]
  return pairs.flatMap(([key, old, now]) => changesBetween(old, now, comparison, [...path, key]))
}
