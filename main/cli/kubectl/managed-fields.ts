import type { KubeObject } from '../../api/machinery/object.ts'
import { isObject } from '../../api/machinery/json-value.ts'
import { lastAppliedAnnotation } from './last-applied.ts'

interface Entry {
  readonly manager?: string
  readonly operation?: string
  readonly subresource?: string
  readonly fieldsV1?: object
}

/** managedFields with what client-side apply owned handed to the server-side manager, as client-go's csaupgrade does; undefined
 *  when there is nothing to hand over. */
export function migratedManagers(object: KubeObject, to: string): Entry[] | undefined {
  const entries = (object.metadata?.managedFields ?? []) as Entry[]
  const managers = annotationOwners(object, 'Update')
  const isOld = (entry: Entry): boolean =>
    managers.includes(entry.manager) && entry.operation === 'Update' && !entry.subresource
  const old = entries.filter(isOld)
  if (old.length === 0) return undefined
  const owned = old.reduce<object>((fields, entry) => union(fields, entry.fieldsV1 ?? {}), {})
  const kept = entries.filter((entry) => !isOld(entry))
  const at = kept.findIndex((entry) => entry.manager === to && entry.operation === 'Apply' && !entry.subresource)
  if (at < 0) return [{ ...old[0]!, manager: to, operation: 'Apply', fieldsV1: owned }, ...kept]
  return kept.map((entry, index) => (index === at ? { ...entry, fieldsV1: union(entry.fieldsV1 ?? {}, owned) } : entry))
}

/** The managers of the last-applied annotation; those that got it by an update use client-side apply. */
export function annotationOwners(object: KubeObject, operation: 'Update' | 'Apply'): (string | undefined)[] {
  type Fields = { 'f:metadata'?: { 'f:annotations'?: Record<string, object> } } | undefined
  return ((object.metadata?.managedFields ?? []) as Entry[])
    .filter((entry) => entry.operation === operation)
    .filter(({ fieldsV1 }) => (fieldsV1 as Fields)?.['f:metadata']?.['f:annotations']?.[`f:${lastAppliedAnnotation}`])
    .map(({ manager }) => manager)
}

function union(a: object, b: object): object {
  const result: Record<string, unknown> = { ...a }
  for (const [key, value] of Object.entries(b)) {
    const known = result[key]
    result[key] = isObject(known) && isObject(value) ? union(known, value) : value
  }
  return result
}
