import type { HealthMark } from '../../../main/api/kinds/kind.ts'
import { formatYaml } from '../../../main/api/machinery/codec/yaml-format.ts'
import { isObject } from '../../../main/api/machinery/json-value.ts'
import { referenceTo, type ApiObject, type ObjectReference } from '../../../main/explain/objects/object.ts'
import { typeFrom, type TypeName } from '../../../main/explain/objects/relations/object-reader.ts'

export type RichValue =
  | { readonly type: 'link'; readonly reference: ObjectReference; readonly text?: string | undefined }
  | { readonly type: 'object'; readonly object: ApiObject }
  | { readonly type: 'words'; readonly text: string; readonly mark?: HealthMark | undefined }
  | { readonly type: 'chips'; readonly items: readonly string[] }
  | { readonly type: 'time'; readonly timestamp: string; readonly brief?: boolean }
  | { readonly type: 'code' | 'secret' | 'identifier' | 'kind'; readonly text: string }
  | {
      readonly type: 'meter'
      readonly used: number
      readonly total: number
      readonly text: string
      readonly progress?: boolean
    }
  | { readonly type: 'inline' | 'lines'; readonly items: readonly Value[] }

/** What a fact or a table cell shows. Plain values are cluster data, in monospace. */
export type Value = string | number | boolean | undefined | RichValue

export const isPresent = (value: Value): boolean => value !== undefined && value !== ''

export function link(type: TypeName, name: string | undefined, namespace = '', text?: string): Value {
  return name ? { type: 'link', reference: { ...typeFrom(type), namespace, name }, text } : undefined
}

export const linkTo = (object: ApiObject): Value => ({ type: 'link', reference: referenceTo(object) })

/** A link with the object's status mark. */
export const statusLink = (object: ApiObject): Value => ({ type: 'object', object })

/** Prose, optionally after a status mark. */
export function words(text: string | undefined, mark?: HealthMark): Value {
  return text ? { type: 'words', text, mark } : undefined
}

export function chips(items: readonly string[] | undefined): Value {
  return items?.length ? { type: 'chips', items } : undefined
}

export function labelChips(labels: Readonly<Record<string, unknown>> | undefined): Value {
  return chips(Object.entries(labels ?? {}).map(([key, value]) => (value === '' ? key : `${key}=${String(value)}`)))
}

export const time = (timestamp: string | null | undefined): Value =>
  timestamp ? { type: 'time', timestamp } : undefined
export const age = (timestamp: string | null | undefined): Value =>
  timestamp ? { type: 'time', timestamp, brief: true } : undefined
export const code = (text: string): Value => ({ type: 'code', text })

export const kindWord = (text: string): Value => ({ type: 'kind', text })
export const progress = (used: number, total: number, text: string): Value => ({
  type: 'meter',
  used,
  total,
  text,
  progress: true,
})

/** A long hash, kept to one line. */
export const identifier = (text: string | undefined): Value => (text ? { type: 'identifier', text } : undefined)

/** Stays out of the page until the user asks for it. */
export const secret = (text: string): Value => ({ type: 'secret', text })

function group(type: 'inline' | 'lines', values: readonly Value[]): Value {
  const items = values.filter(isPresent)
  return items.length > 1 ? { type, items } : items[0]
}
export const inline = (...values: readonly Value[]): Value => group('inline', values)
export const lines = (values: readonly Value[] | undefined): Value => group('lines', values ?? [])

const isScalar = (json: unknown): json is string | number | boolean => typeof json !== 'object'

/** Chooses a presentation for any JSON value. */
export function fromJson(json: unknown): Value {
  if (json === undefined || json === null) return undefined
  if (typeof json === 'string' && /^\d{4}-\d\d-\d\dT[\d:.]+Z$/.test(json) && Date.parse(json)) return time(json)
  if (isScalar(json)) return json
  if (Array.isArray(json) && json.every(isScalar)) return json.length === 1 ? json[0] : chips(json.map(String))
  if (isObject(json) && Object.values(json).every(isScalar)) return labelChips(json)
  return code(formatYaml(json).trimEnd())
}
