import type { ManagedFieldsEntry, ObjectMeta } from '../../api/generated/types.ts'
import { isObject, type JsonObject } from '../../api/machinery/json-value.ts'
import { fieldAt, type FieldPath } from './field-path.ts'
import type { ApiObject } from './object.ts'

export const managedFieldsOf = (object: ApiObject): readonly ManagedFieldsEntry[] =>
  (object.metadata as ObjectMeta).managedFields ?? []

/** A list item is named by its key fields, its value or its index. */
function itemNode(node: JsonObject, item: unknown, index: number): unknown {
  if (!isObject(item)) return node[`v:${JSON.stringify(item)}`] ?? node[`i:${index}`]
  const matches = (element: string): boolean =>
    element.startsWith('k:') &&
    Object.entries(JSON.parse(element.slice(2)) as JsonObject).every(([key, value]) => item[key] === value)
  return node[`k:${JSON.stringify({ name: item['name'] })}`] ?? node[Object.keys(node).find(matches) ?? `i:${index}`]
}

/** Steps from a FieldsV1 node to that of a field or list item, whose value is `value`. */
export function childNode(node: JsonObject, step: string | number, value: unknown): JsonObject | undefined {
  const child = typeof step === 'number' ? itemNode(node, value, step) : node[`f:${step}`]
  return isObject(child) ? child : undefined
}

/** Finds the managers of a field or of a part of it. If it has none, they are those of an atomic map or list around it. */
export function managersOf(object: ApiObject, path: FieldPath): ManagedFieldsEntry[] {
  if (fieldAt(object, path) === undefined) return []
  let claims = managedFieldsOf(object).map((entry) => ({ entry, node: (entry.fieldsV1 ?? {}) as JsonObject }))
  for (const [index, step] of path.entries()) {
    const value = fieldAt(object, path.slice(0, index + 1))
    const inner = claims.flatMap(({ entry, node }) => {
      const child = childNode(node, step, value)
      return child ? [{ entry, node: child }] : []
    })
    if (inner.length === 0)
      return claims.flatMap(({ entry, node }) => (index > 0 && Object.keys(node).length === 0 ? [entry] : []))
    claims = inner
  }
  return claims.map(({ entry }) => entry)
}
