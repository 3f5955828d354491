import { pathText, type FieldPath } from '../../../../main/explain/objects/field-path.ts'
import { keyOf, referenceTo, type ApiObject } from '../../../../main/explain/objects/object.ts'

/** A field of the pictured object, or of the one whose key is `of`. */
export interface Field {
  readonly path: string
  readonly of: string | undefined
}

export const sourceKey = (object: ApiObject): string => keyOf(referenceTo(object))

/**
 * Attributes for `v-bind` that tie a part of a picture to its field. `of` must be among the frame's `sources`, and is
 * left out for the pictured object.
 */
export function field(path: FieldPath, of?: ApiObject): Record<string, string | undefined> {
  return { 'data-yaml': pathText(path), 'data-yaml-of': of && sourceKey(of) }
}

export function fieldOf(element: Element | null): Field | undefined {
  const { yaml, yamlOf } = element?.closest<HTMLElement>('[data-yaml]')?.dataset ?? {}
  return yaml === undefined ? undefined : { path: yaml, of: yamlOf }
}

export const isWithin = (path: string, outer: string): boolean =>
  path === outer || path.startsWith(`${outer}.`) || path.startsWith(`${outer}[`)
