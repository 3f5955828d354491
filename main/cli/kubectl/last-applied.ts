import type { KubeObject } from '../../api/machinery/object.ts'
import { isObject, type JsonObject } from '../../api/machinery/json-value.ts'
import { goJson } from '../../api/machinery/go-text.ts'
import { compactJson } from './printing/go-json.ts'
import { metadataMap } from './metadata-maps.ts'

export const lastAppliedAnnotation = 'kubectl.kubernetes.io/last-applied-configuration'

/**
 * Returns the value of the last-applied annotation: the object without that annotation, as one line of JSON and a
 * newline.
 */
export function configurationOf(object: KubeObject): string {
  const { [lastAppliedAnnotation]: _, ...annotations } = object.metadata?.annotations ?? {}
  return `${compactJson({ ...object, metadata: { ...object.metadata, annotations } })}\n`
}

/** Returns a copy with the last-applied annotation set to the object's own configuration. */
export function withLastApplied<T extends KubeObject>(object: T): T {
  const metadata = { ...object.metadata, annotations: metadataMap(object, 'annotations') }
  const annotations = { ...metadata.annotations, [lastAppliedAnnotation]: configurationOf({ ...object, metadata }) }
  return { ...object, metadata: { ...metadata, annotations } }
}

/**
 * Like `withLastApplied`, for an object that kubectl builds as a Go struct: fields are in struct order, and empty
 * annotations are omitted.
 */
export function withStructConfiguration<T extends KubeObject>(object: T, ordered: T): T {
  return {
    ...object,
    metadata: {
      ...object.metadata,
      annotations: { ...object.metadata?.annotations, [lastAppliedAnnotation]: `${goJson(ordered)}\n` },
    },
  }
}

/** Sets the last-applied annotation if --save-config is given, or if the object already has one. */
export function saveConfiguration<T extends KubeObject>(object: T, save: boolean): T {
  return save || object.metadata?.annotations?.[lastAppliedAnnotation] !== undefined ? withLastApplied(object) : object
}

/** Reads the configuration that was last applied to a live object. It is empty if there was none. */
export function lastApplied(live: KubeObject): JsonObject {
  const text = live.metadata?.annotations?.[lastAppliedAnnotation]
  return (text ? JSON.parse(text) : {}) as JsonObject
}

/** A null in a manifest deletes a field, so nulls are dropped when creating an object. */
export function withoutNulls(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withoutNulls)
  if (!isObject(value)) return value
  return Object.fromEntries(
    Object.entries(value).flatMap(([key, inner]) => (inner === null ? [] : [[key, withoutNulls(inner)]])),
  )
}
