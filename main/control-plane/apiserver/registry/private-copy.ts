import { cloneBeside, cloneJson, isObject } from '../../../api/machinery/json-value.ts'
import type { JsonObject } from '../../../api/machinery/json-value.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'

/**
 * A deep copy of an API object that shares its frozen managed field sets, whose decoded form and JSON are cached. If its
 * managedFields are those of `stored`, it shares them whole, so that they are not decoded and compared again.
 */
export function privateCopy<T>(object: T, stored?: KubeObject): T {
  if (!isObject(object) || !isObject(object.metadata)) return cloneJson(object)
  const { managedFields } = object.metadata
  if (!Array.isArray(managedFields)) return cloneJson(object)
  const copy = cloneJson({ ...object, metadata: { ...object.metadata, managedFields: [] as unknown[] } })
  copy.metadata.managedFields =
    managedFields === stored?.metadata?.managedFields ? managedFields : managedFields.map(copyEntry)
  return copy
}

/** A copy for a status write. It also shares the top-level fields of `stored`, which the write resets anyway. */
export function privateStatus(object: JsonObject, stored: KubeObject): JsonObject {
  const copied = privateCopy({ metadata: object['metadata'] }, stored)
  return cloneBeside({ ...object, ...copied }, { ...stored, ...copied })
}

function copyEntry(entry: unknown): unknown {
  return isObject(entry) && Object.isFrozen(entry.fieldsV1)
    ? cloneBeside(entry, { fieldsV1: entry.fieldsV1 })
    : cloneJson(entry)
}
