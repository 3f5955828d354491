import { parseYaml } from '../../api/machinery/codec/yaml.ts'
import { formatIndentedYaml, formatYaml } from '../../api/machinery/codec/yaml-format.ts'
import { absent, isMap, sortedKeys, stringOf } from '../../api/machinery/go-template/values.ts'
import { escapeHtml } from '../../api/machinery/go-text.ts'

/** Values as templates see them: a `number` is Go's float64, and a `bigint` is an integer. */
export type Values = Record<string, unknown>

export const own = (map: Values, key: string): unknown => (Object.hasOwn(map, key) ? map[key] : undefined)

/** Sets a key, treating `__proto__` as an ordinary key. */
export function put(map: Values, key: string, value: unknown): Values {
  if (key === '__proto__')
    Object.defineProperty(map, key, { value, enumerable: true, writable: true, configurable: true })
  else map[key] = value
  return map
}

const depthMax = 200
const itemsMax = 1_000_000

/**
 * Copies a value, mapping its leaves. Shared parts count against the budget each time, so a small value cannot expand
 * without limit.
 */
function mapDeep(value: unknown, leaf: (value: unknown) => unknown, depth = 0, budget = { items: itemsMax }): unknown {
  if (depth > depthMax || --budget.items < 0) throw new Error('the value is too large, or contains itself')
  if (stringOf(value) !== undefined) return leaf(value)
  if (Array.isArray(value)) return value.map((item) => mapDeep(item, leaf, depth + 1, budget))
  if (!isMap(value)) return leaf(value)
  const copy: Values = {}
  for (const key of Object.keys(value)) put(copy, key, mapDeep(value[key], leaf, depth + 1, budget))
  return copy
}

export const deepCopy = <T>(value: T): T => mapDeep(value, (leaf) => leaf) as T

const jsonLeaf = (leaf: unknown): unknown =>
  typeof leaf === 'bigint' ? Number(leaf) : leaf === absent ? null : (stringOf(leaf) ?? leaf)

export const asJson = (value: unknown): unknown => mapDeep(value, jsonLeaf)

/** Like `asJson`, but an integer that a double would round stays a bigint. */
const asExactJson = (value: unknown): unknown =>
  mapDeep(value, (leaf) => (typeof leaf === 'bigint' && !Number.isSafeInteger(Number(leaf)) ? leaf : jsonLeaf(leaf)))

export const toYaml = (value: unknown): string => formatYaml(asExactJson(value) ?? null)

/** Unlike `toYaml`, this does not go through JSON, so floats stay floats. */
export const toPrettyYaml = (value: unknown): string =>
  formatIndentedYaml(mapDeep(value, (leaf) => (leaf === absent ? null : (stringOf(leaf) ?? leaf))))

/** Serializes like Go's encoding/json, with keys in byte order. JSON.stringify would put numeric keys first. */
export function toJson(value: unknown, { indent = '', raw = false } = {}): string {
  const text = (item: unknown, margin: string): string => {
    if (typeof item === 'bigint') return String(item)
    if (typeof item !== 'object' || item === null) return JSON.stringify(item ?? null)
    const inner = margin + indent
    const parts = isMap(item)
      ? sortedKeys(item)
          .filter((key) => item[key] !== undefined)
          .map((key) => `${JSON.stringify(key)}:${indent && ' '}${text(item[key], inner)}`)
      : (item as unknown[]).map((each) => text(each, inner))
    const body = indent && parts.length > 0 ? `\n${inner}${parts.join(`,\n${inner}`)}\n${margin}` : parts.join(',')
    return isMap(item) ? `{${body}}` : `[${body}]`
  }
  const json = text(asExactJson(value), '')
  return raw ? json.replace(/[\u2028\u2029]/g, escapeHtml) : escapeHtml(json)
}

export function parseValues(text: string): Values {
  const value = parseYaml(text, 'last wins') ?? {}
  if (isMap(value)) return value
  const type = Array.isArray(value) ? 'array' : typeof value === 'boolean' ? 'bool' : typeof value
  throw new Error(
    `error unmarshaling JSON: while decoding JSON: json: cannot unmarshal ${type} into Go value of type map[string]interface {}`,
  )
}

export function valueAt(values: unknown, path: string): unknown {
  return path.split('.').reduce((value, key) => (isMap(value) ? own(value, key) : undefined), values)
}

/** Deep-merges `over` onto `base`, as a later values file overrides an earlier one. */
export function overlay(base: Values, over: Values): Values {
  const result = { ...base }
  for (const [key, value] of Object.entries(over)) {
    const below = own(result, key)
    put(result, key, isMap(value) && isMap(below) ? overlay(below, value) : value)
  }
  return result
}
