/** Converts between JSON and CEL values. Items and fields are converted lazily, without copying. */
import { isObject } from '../machinery/json-value.ts'
import type { JsonObject } from '../machinery/json-value.ts'
import { encodeBase64 } from '../machinery/codec/base64.ts'
import { durationText, timestampText } from './functions/time.ts'
import { CelList, CelMap, Duration, EvaluationError, Opaque, Optional, Timestamp, TypeValue, Uint } from './values.ts'
import type { CelValue } from './values.ts'

/** A JSON value without a schema: whole numbers are ints, others doubles. */
export function valueOfJson(json: unknown): CelValue {
  switch (typeof json) {
    case 'string':
    case 'boolean':
      return json
    case 'number':
      return Number.isInteger(json) ? BigInt(json) : json
    default:
      if (Array.isArray(json)) return new JsonList(json)
      return isObject(json) ? new JsonMap(json) : null
  }
}

/** A lazy view of a JSON array. Subclasses can convert the items differently. */
export class JsonList extends CelList {
  readonly #json: readonly unknown[]

  constructor(json: readonly unknown[]) {
    super()
    this.#json = json
  }

  get size(): number {
    return this.#json.length
  }

  at(index: number): CelValue {
    return this.valueFrom(this.#json[index])
  }

  protected valueFrom(json: unknown): CelValue {
    return valueOfJson(json)
  }
}

export class JsonMap extends CelMap {
  readonly #json: JsonObject

  constructor(json: JsonObject) {
    super()
    this.#json = json
  }

  get size(): number {
    return Object.keys(this.#json).length
  }

  has(key: CelValue): boolean {
    return typeof key === 'string' && Object.hasOwn(this.#json, key) && this.#json[key] !== undefined
  }

  get(key: CelValue): CelValue | undefined {
    const json = typeof key === 'string' && Object.hasOwn(this.#json, key) ? this.#json[key] : undefined
    return json === undefined ? undefined : this.valueFrom(json)
  }

  protected valueFrom(json: unknown): CelValue {
    return valueOfJson(json)
  }

  keys(): Iterable<CelValue> {
    return Object.keys(this.#json)
  }
}

/**
 * Converts a value to JSON, for apply configurations, JSON patches and audit annotations. Fails for values with no JSON
 * form.
 */
export function jsonOfValue(value: CelValue): unknown {
  if (value === null || typeof value === 'string' || typeof value === 'boolean' || typeof value === 'number')
    return value
  if (typeof value === 'bigint') return Number(value)
  if (value instanceof Uint) return Number(value.value)
  if (value instanceof Uint8Array) return encodeBase64(value)
  if (value instanceof Duration) return durationText(value)
  if (value instanceof Timestamp) return timestampText(value)
  if (value instanceof CelList) return [...value].map(jsonOfValue)
  if (value instanceof CelMap) {
    const object: JsonObject = {}
    for (const key of value.keys()) {
      if (typeof key !== 'string') throw new Error('JSON object keys must be strings')
      Object.defineProperty(object, key, {
        value: jsonOfValue(value.get(key)!),
        enumerable: true,
        configurable: true,
        writable: true,
      })
    }
    return object
  }
  if (value instanceof Optional) return value.value === undefined ? null : jsonOfValue(value.value)
  if (value instanceof TypeValue) return value.type.name
  if (value instanceof EvaluationError) throw new Error(value.message)
  if (value instanceof Opaque) return value.toJson()
  return null
}
