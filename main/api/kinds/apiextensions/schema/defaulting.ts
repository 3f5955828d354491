/** Structural defaulting: missing fields and non-nullable nulls get the schema's defaults. Follows upstream. */
import { cloneJson, setOwn } from '../../../machinery/json-value.ts'
import type { JsonObject } from '../../../machinery/json-value.ts'
import { fieldSchemaOf, itemsOf, someSchema, valuesOf } from './structural.ts'
import type { Schema } from './structural.ts'

/**
 * Returns the value with defaults applied, sharing unchanged parts with the argument. Non-nullable nulls without a
 * default are removed, unless `keepsNulls` leaves them for validation.
 */
export function defaulted<T>(value: T, schema: Schema, keepsNulls = false): T {
  return (changesAnything(schema) ? fill(value, schema, keepsNulls) : value) as T
}

const cache = new WeakMap<Schema, boolean>()

/** Whether defaulting could change a value of this schema, including by removing nulls. If not, the walk is skipped. */
function changesAnything(schema: Schema): boolean {
  let known = cache.get(schema)
  if (known === undefined)
    cache.set(
      schema,
      (known = someSchema(
        schema,
        (each) =>
          each.default !== undefined ||
          each.properties !== undefined ||
          each.items !== undefined ||
          each.additionalProperties !== undefined,
      )),
    )
  return known
}

const withDefaults = new WeakMap<Schema, readonly { name: string; property: Schema }[]>()

function defaultedProperties(schema: Schema): readonly { name: string; property: Schema }[] {
  let known = withDefaults.get(schema)
  if (known) return known
  known = Object.entries(schema.properties ?? {}).flatMap(([name, property]) =>
    property.default === undefined ? [] : { name, property },
  )
  withDefaults.set(schema, known)
  return known
}

function fill(value: unknown, schema: Schema, keepsNulls: boolean): unknown {
  if (typeof value !== 'object' || value === null) return value
  if (Array.isArray(value)) {
    const items = itemsOf(schema)
    if (!items) return value
    let changed: unknown[] | undefined
    for (let index = 0; index < value.length; index++) {
      const before: unknown = value[index]
      const start = isForbiddenNull(before, items) && items.default !== undefined ? cloneJson(items.default) : before
      const after = fill(start, items, keepsNulls)
      if (after !== before) (changed ??= [...(value as unknown[])])[index] = after
    }
    return changed ?? value
  }
  const object = value as JsonObject
  let changed: JsonObject | undefined
  for (const { name, property } of defaultedProperties(schema)) {
    const present = Object.hasOwn(object, name) ? object[name] : undefined
    if (present === undefined || isForbiddenNull(present, property))
      setOwn((changed ??= extensibleCopy(object)), name, cloneJson(property.default))
  }
  const values = valuesOf(schema)
  const start = changed ?? object
  for (const key of Object.keys(start)) {
    const inner = typeof start[key] === 'object' && fieldSchemaOf(schema, key)
    if (!inner) continue
    let before = start[key]
    if (isForbiddenNull(before, inner)) {
      if (inner.default !== undefined && inner === values) before = cloneJson(inner.default)
      else if (inner.default === undefined && !keepsNulls) {
        delete (changed ??= { ...object })[key]
        continue
      }
    }
    const after = fill(before, inner, keepsNulls)
    if (after !== start[key]) setOwn((changed ??= { ...object }), key, after)
  }
  return changed ?? value
}

/** On Node 20, adding a field to a spread copy gives it a hidden class of its own, which slows all its readers. */
function extensibleCopy(object: JsonObject): JsonObject {
  const copy: JsonObject = {}
  for (const key of Object.keys(object)) setOwn(copy, key, object[key])
  return copy
}

function isForbiddenNull(value: unknown, schema: Schema): boolean {
  return value === null && schema.nullable !== true
}
