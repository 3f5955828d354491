import type { KubeObject } from '../../api/machinery/object.ts'

/** An object's annotations or labels as Go's accessors read them: a key without a value has an empty string. */
export function metadataMap(object: KubeObject, field: 'annotations' | 'labels'): Record<string, string> {
  return Object.fromEntries(Object.entries(object.metadata?.[field] ?? {}).map(([key, value]) => [key, value ?? '']))
}
