import { jsonEqual } from '../../api/machinery/equality.ts'
import { isObject, type JsonObject } from '../../api/machinery/json-value.ts'
import type { Definition } from '../../api/machinery/schema.ts'

/** Whether two merge patches set one field to different values. Lists with a merge key are compared item by item. */
export function patchesConflict(a: JsonObject, b: JsonObject, definition: Definition | undefined): boolean {
  return Object.keys(a).some((key) => {
    if (key.startsWith('$') || !Object.hasOwn(b, key)) return false
    const [left, right] = [a[key], b[key]]
    const field = definition?.fields.get(key)
    const type = field?.type.is === 'list' ? field.type.items : field?.type
    const inner = type?.is === 'object' ? type.target : undefined
    if (isObject(left) && isObject(right)) return patchesConflict(left, right, inner)
    const mergeKey = field?.patch?.key
    if (!mergeKey || !Array.isArray(left) || !Array.isArray(right)) return !jsonEqual(left, right)
    return (left as JsonObject[]).some((item) => {
      const other = (right as JsonObject[]).find((candidate) => candidate[mergeKey] === item[mergeKey])
      return other !== undefined && (other.$patch !== item.$patch || patchesConflict(item, other, inner))
    })
  })
}
