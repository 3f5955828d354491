/** Takes one edit back, and keeps those that were made since. */
import { applyPatch, structuredPatch } from 'diff'
import { jsonEqual } from '../../api/machinery/equality.ts'
import { isObject } from '../../api/machinery/json-value.ts'

const nameOf = (item: unknown): unknown => (isObject(item) ? item.name : undefined)
const byName = (list: readonly unknown[]): object =>
  Object.fromEntries(list.map((item) => [String(nameOf(item)), item]))
const hasNames = (list: readonly unknown[]): boolean =>
  list.every((item) => typeof nameOf(item) === 'string') && new Set(list.map(nameOf)).size === list.length

function revertedList(before: readonly unknown[], after: readonly unknown[], current: readonly unknown[]): unknown[] {
  if ([before, after, current].every(hasNames)) {
    const isIn = (list: readonly unknown[], item: unknown): boolean => list.map(nameOf).includes(nameOf(item))
    // An added item goes whole, with what later edits put into it.
    const kept = current.filter((item) => isIn(before, item) || !isIn(after, item))
    return Object.values(reverted(byName(before), byName(after), byName(kept)) ?? {})
  }
  if (before.length === after.length && after.length === current.length)
    return current.map((item, index) => reverted(before[index], after[index], item))
  const has = (list: readonly unknown[], item: unknown): boolean => list.some((each) => jsonEqual(each, item))
  return [
    ...current.filter((item) => has(before, item) || !has(after, item)),
    ...before.filter((item) => !has(after, item) && !has(current, item)),
  ]
}

/** A value that has changed again also returns to `before`. */
export function reverted(before: unknown, after: unknown, current: unknown): unknown {
  if (jsonEqual(before, after)) return current
  if (jsonEqual(after, current)) return before
  const [old = [], next = []] = [before, after]
  if (Array.isArray(old) && Array.isArray(next) && Array.isArray(current)) return revertedList(old, next, current)
  const [oldMap = {}, nextMap = {}] = [before, after]
  if (!isObject(oldMap) || !isObject(nextMap) || !isObject(current)) return before
  const own = (map: Record<string, unknown>, key: string): unknown => (Object.hasOwn(map, key) ? map[key] : undefined)
  const keys = new Set([...Object.keys(current), ...Object.keys(oldMap)])
  const entries = [...keys].map((key) => [key, reverted(own(oldMap, key), own(nextMap, key), own(current, key))])
  return Object.fromEntries(entries.filter(([, value]) => value !== undefined))
}

/** Undefined stands for no file. */
export function revertedText(
  before: string | undefined,
  after: string | undefined,
  current: string | undefined,
): string | undefined {
  if (before === undefined || after === undefined || current === undefined || after === current) return before
  const patch = structuredPatch('', '', after, before, '', '', { context: 2 })
  return applyPatch(current, patch, { fuzzFactor: 2 }) || before
}
