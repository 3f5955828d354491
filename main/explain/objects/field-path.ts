import { isObject } from '../../api/machinery/json-value.ts'

/** The keys and list indexes that lead to a field. */
export type FieldPath = readonly (string | number)[]

/** For a path of plain keys, joined by dots. */
export function valueAt(source: unknown, path: string): unknown {
  return path.split('.').reduce((at, key) => (isObject(at) ? at[key] : undefined), source)
}

/** Such as `spec.ports[0].port` or `data["app.conf"]`. */
export function pathText(path: FieldPath): string {
  return path.reduce<string>((text, key) => {
    if (typeof key === 'number' || !/^[\w-]+$/.test(key)) return `${text}[${JSON.stringify(key)}]`
    return text ? `${text}.${key}` : key
  }, '')
}

/** The inverse of `pathText`. */
export function parsePath(text: string): FieldPath {
  return [...text.matchAll(/\[(\d+|"(?:\\.|[^"\\])*")\]|[\w-]+/g)].map(([key, bracketed]) =>
    bracketed === undefined ? key : (JSON.parse(bracketed) as string | number),
  )
}

export function fieldAt(source: unknown, path: FieldPath): unknown {
  return path.reduce(
    (at, key) =>
      typeof at === 'object' && at !== null && Object.hasOwn(at, key)
        ? (at as Record<string, unknown>)[key]
        : undefined,
    source,
  )
}

/** Whether one path is the other, or lies below it. */
export const overlaps = (a: FieldPath, b: FieldPath): boolean =>
  a.every((key, index) => index >= b.length || key === b[index])

export interface Leaf {
  readonly path: FieldPath
  readonly value: string | number | boolean
}

/** Every scalar in a JSON value, in document order. */
export function leavesOf(source: unknown, path: FieldPath = []): Leaf[] {
  if (typeof source === 'string' || typeof source === 'number' || typeof source === 'boolean')
    return [{ path, value: source }]
  if (Array.isArray(source)) return source.flatMap((item, index) => leavesOf(item, [...path, index]))
  return Object.entries(source ?? {}).flatMap(([key, value]) => leavesOf(value, [...path, key]))
}
