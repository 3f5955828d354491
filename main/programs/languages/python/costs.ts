import { spend } from '../../../node/runtime/processes/budget/operation.ts'
import { bigintBytes } from '../../../node/runtime/processes/budget/reachable-size.ts'
import { Dict, PythonSet, Tuple, type Arguments, type Value } from './values.ts'

/** Built-ins that neither scan their first argument nor allocate a large value. */
const constantTime = new Set(
  'append extend add discard update pop get setdefault len isinstance getattr next iter startswith endswith'.split(' '),
)
/** Built-ins that may allocate one value per character of input. */
const perCharacter = new Set('split rsplit splitlines replace count loads title swapcase base64 unbase64'.split(' '))

export function isConstantTime(name: string): boolean {
  return constantTime.has(name)
}

/** Charges in advance for the time that a built-in takes to scan its first argument. */
export function spendOnCall(name: string, [first = null, second = null]: Arguments): void {
  if (name === 'hash') spend((shallowBytes(first) + shallowBytes(second)) / 80_000)
  else spend(shallowBytes(first) / (perCharacter.has(name) ? 30_000 : name === 'find' ? 30_000_000 : 4_000_000))
}

/** Estimates a value's size in bytes, without descending into a collection's items. */
export function shallowBytes(value: Value): number {
  if (typeof value === 'bigint') return bigintBytes(value)
  if (typeof value === 'string' || value instanceof Uint8Array) return value.length
  if (Array.isArray(value)) return 16 * value.length
  if (value instanceof Tuple) return 16 * value.items.length
  if (value instanceof Dict) return 160 * value.entries.size
  return value instanceof PythonSet ? 80 * value.items.size : 0
}
