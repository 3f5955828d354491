import { apiVersionOf, type Kind } from '../../../api/kinds/kind.ts'
import { declaredKinds } from '../../../api/kinds/registry.ts'
import { canonicalObject } from '../../../api/machinery/codec/typed.ts'
import { jsonEqual } from '../../../api/machinery/equality.ts'
import { cloneJson, getOwn, isObject, setOwn } from '../../../api/machinery/json-value.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import { schemaOf } from '../../../api/machinery/schema.ts'

/** Each trial copies the object, and runs between the cluster's events. Beyond this, the remaining defaults stay. */
const trialCharactersMax = 2_000_000
/** Defaults without which a reader would take the manifest for incomplete. */
const alwaysShown = new Set(['apiVersion', 'kind', 'replicas', 'emptyDir', 'podSelector'])

/**
 * Removes, in place, each field that the kind's own defaulting puts back. A value stays if the user typed it, or if
 * the command changed it from `before`.
 */
export function withoutDefaults(
  object: KubeObject,
  before: KubeObject | undefined,
  typedValues: readonly string[],
): KubeObject {
  const kind = declaredKinds.find((each) => each.kind === object.kind && apiVersionOf(each) === object.apiVersion)
  if (!kind) return object
  const wanted = defaulted(object, kind)
  let trials = trialCharactersMax / JSON.stringify(object).length

  function isChosen(value: unknown, previous: unknown): boolean {
    if (Array.isArray(value)) return value.some(isObject)
    if (isObject(value)) return Object.keys(value).length > 0
    return typedValues.includes(String(value)) || (previous !== undefined && previous !== value)
  }

  function prune(value: unknown, old: unknown): void {
    if (Array.isArray(value)) value.forEach((item, index) => prune(item, Array.isArray(old) ? old[index] : undefined))
    if (!isObject(value)) return
    for (const [field, child] of Object.entries(value)) {
      const previous = isObject(old) ? getOwn(old, field) : undefined
      prune(child, previous)
      if (isChosen(child, previous) || alwaysShown.has(field) || trials-- < 0) continue
      delete value[field]
      if (!kind || !jsonEqual(defaulted(object, kind), wanted)) setOwn(value, field, child)
    }
  }

  prune(object, before)
  return object
}

function defaulted(object: KubeObject, { schema, strategy }: Kind): KubeObject {
  const definition = schemaOf(schema)
  const decode = (value: KubeObject): KubeObject => (definition ? canonicalObject(value, definition) : value)
  const copy = cloneJson(decode(object))
  strategy.defaults?.(copy)
  return decode(copy)
}
