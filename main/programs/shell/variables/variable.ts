import { encodeBytes } from '../../../kernel/byte-text.ts'
import { spendOnBytes } from '../../lib/metered-values.ts'

/** One shell variable, and how to read it. Indexed arrays may have holes. */
export interface Variable {
  value: string | string[] | Map<string, string> | undefined
  /** The letters of `declare`, such as `rx`, except for `a` and `A`. */
  attributes: string
  /** Set for an array that was declared but never assigned. */
  unassigned?: boolean
}

/** A variable's name, and the text between its brackets. */
export interface Reference {
  readonly name: string
  readonly subscript?: string | undefined
}

export const isName = (text: string): boolean => /^[A-Za-z_]\w*$/.test(text)

export const isAll = (subscript: string | undefined): boolean => subscript === '@' || subscript === '*'

/** Reads `name` or `name[subscript]`. */
export function parseReference(text: string): Reference | undefined {
  const match = /^([A-Za-z_]\w*)(?:\[(.+)\])?$/s.exec(text)
  return match ? { name: match[1]!, subscript: match[2] } : undefined
}

export function elementOf(variable: Variable | undefined, key: string | number): string | undefined {
  const value = variable?.value
  if (value instanceof Map) return value.get(String(key))
  if (Array.isArray(value)) return value.at(Number(key))
  return key === 0 ? value : undefined
}

/** The keys and values, in the order in which bash lists them. */
export function entriesOf(variable: Variable | undefined): [key: string, value: string][] {
  const value = variable?.value
  if (value === undefined) return []
  if (typeof value === 'string') return [['0', value]]
  spendOnBytes(200 * (Array.isArray(value) ? value.length / 4 : value.size))
  if (Array.isArray(value)) return Object.entries(value)
  return [...value]
    .reverse()
    .map((entry) => ({ entry, bucket: bucketOf(entry[0]) }))
    .sort((one, other) => one.bucket - other.bucket)
    .map(({ entry }) => entry)
}

export function elementsOf(variable: Variable | undefined): string[] {
  const value = variable?.value
  if (!Array.isArray(value)) return entriesOf(variable).map(([, element]) => element)
  spendOnBytes(20 * value.length)
  return value.filter((each) => each !== undefined)
}

/** bash lists an associative array by FNV-1 hash, so a script that expects insertion order fails here too. */
function bucketOf(key: string): number {
  let hash = 0x811c9dc5
  for (const byte of encodeBytes(key)) hash = Math.imul(hash, 0x01000193) ^ ((byte << 24) >> 24)
  return hash & 1023
}

/** All attribute letters, in the order of `declare -p`. */
export function attributesOf({ value, attributes }: Variable): string {
  const kind = value instanceof Map ? 'A' : Array.isArray(value) ? 'a' : ''
  return kind + [...'inrtxlu'].filter((letter) => attributes.includes(letter)).join('')
}

export function setAttribute(variable: Variable, letter: string, on = true): void {
  variable.attributes = variable.attributes.replace(letter, '') + (on ? letter : '')
}

export function copyOf({ value, attributes, unassigned }: Variable): Variable {
  return {
    value: Array.isArray(value) ? value.slice() : value instanceof Map ? new Map(value) : value,
    attributes,
    unassigned,
  }
}
