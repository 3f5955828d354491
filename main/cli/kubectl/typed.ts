import { definitionOf } from '../common/built-in-schema.ts'
import type { KubeObject } from '../../api/machinery/object.ts'
import type { Definition, SchemaType } from '../../api/machinery/schema.ts'
import { isObject, type JsonObject } from '../../api/machinery/json-value.ts'
import { asStruct } from './printing/go-json.ts'

/**
 * Reorders an object's fields to match upstream's Go struct (kind before apiVersion), as commands that use typed
 * objects print them. Fields outside the schema are unchanged.
 */
export function inStructOrder<T extends KubeObject>(object: T): T {
  const definition = definitionOf(object.apiVersion ?? '', object.kind ?? '')
  return definition ? asStruct(order(object as unknown as JsonObject, definition, true) as unknown as T) : object
}

/** Types whose Go declaration order differs from their protobuf field numbers. */
const declaredOutOfOrder: Readonly<Record<string, readonly string[]>> = {
  'io.k8s.api.networking.v1.HTTPIngressPath': ['path', 'pathType'],
}

function order(object: JsonObject, definition: Definition, top: boolean): JsonObject {
  const result: JsonObject = {}
  if (top) for (const key of ['kind', 'apiVersion']) if (object[key] !== undefined) result[key] = object[key]
  const numbered = [...definition.fields.values()].sort((a, b) => compareWire(a.wire, b.wire))
  const declaredFirst = declaredOutOfOrder[definition.name] ?? []
  for (const field of [...declaredFirst.flatMap((name) => definition.fields.get(name) ?? []), ...numbered]) {
    const value = object[field.name]
    if (value === undefined || field.name in result) continue
    result[field.name] = orderValue(value, field.type)
  }
  return result
}

function orderValue(value: unknown, type: SchemaType): unknown {
  if (type.is === 'object') return isObject(value) ? order(value, type.target, false) : value
  if (type.is === 'list') return Array.isArray(value) ? value.map((item) => orderValue(item, type.items)) : value
  if (type.is === 'map')
    return isObject(value)
      ? Object.fromEntries(
          Object.keys(value)
            .sort()
            .map((key) => [key, orderValue(value[key], type.values)]),
        )
      : value
  return value
}

/** Compares protobuf field numbers, which match the declaration order in nearly every type. */
function compareWire(a: readonly number[], b: readonly number[]): number {
  for (let index = 0; index < Math.max(a.length, b.length); index++) {
    const difference = (a[index] ?? 0) - (b[index] ?? 0)
    if (difference !== 0) return difference
  }
  return 0
}
