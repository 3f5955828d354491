import { isObject, type JsonObject } from '../../../api/machinery/json-value.ts'
import { CliError } from '../../common/cli-error.ts'
import { groupVersionOf, idText, kindOf, type Resource } from './resource.ts'

/** An empty part matches everything. */
export interface Gvk {
  readonly group?: string
  readonly version?: string
  readonly kind?: string
}

/** A field that a transformer changes. Its path passes through lists. */
export interface FieldSpec extends Gvk {
  readonly path?: string
  readonly create?: boolean
}

export interface NameReference extends Gvk {
  readonly fieldSpecs?: readonly FieldSpec[]
}

export const configuredFields = [
  'namePrefix',
  'nameSuffix',
  'namespace',
  'commonLabels',
  'labels',
  'templateLabels',
  'commonAnnotations',
  'varReference',
  'images',
  'replicas',
] as const

/** A file of `configurations`, which adds fields to those that the built-in transformers know. */
export type Configuration = { readonly [name in (typeof configuredFields)[number]]?: readonly FieldSpec[] } & {
  readonly nameReference?: readonly NameReference[]
}

export function specsOf(
  configurations: readonly Configuration[],
  name: (typeof configuredFields)[number],
): FieldSpec[] {
  const specs = configurations.flatMap((each) => each[name] ?? [])
  return [...new Map(specs.map((spec) => [[spec.group, spec.version, spec.kind, spec.path].join(), spec])).values()]
}

export function hasGvk(object: JsonObject, wanted: Gvk): boolean {
  const own = { ...groupVersionOf(object), kind: kindOf(object) }
  return (['group', 'version', 'kind'] as const).every((part) => !wanted[part] || wanted[part] === own[part])
}

/** A backslash escapes the delimiter. */
export function splitPath(path: string, delimiter: '/' | '.'): string[] {
  return (path.startsWith(delimiter) ? path.slice(1) : path)
    .split(delimiter === '/' ? /(?<!\\)\// : /(?<!\\)\./)
    .map((part) => part.replaceAll(`\\${delimiter}`, delimiter))
}

/** `change` gets undefined for a field that is to be created. */
export function changeFields(
  resource: Resource,
  specs: readonly FieldSpec[],
  change: (value: unknown) => unknown,
): void {
  for (const { path = '', create } of specs.filter((spec) => hasGvk(resource.object, spec))) {
    const failure = (text: string): CliError =>
      new CliError(`considering field '${path}' of object ${idText(resource.object)}: ${text}`)
    const step = (value: unknown, parts: readonly string[]): unknown => {
      const [first, ...rest] = parts
      if (first === undefined) return change(value)
      if (value === null) return value
      if (Array.isArray(value)) return value.map((item) => step(item, parts))
      if (!isObject(value)) throw failure('expected sequence or mapping node')
      const key = first.replace(/\[\]$/, '')
      if (key === '') throw failure('cannot set or create an empty field name')
      const inner = Object.hasOwn(value, key) ? (value[key] ?? undefined) : undefined
      if (inner === undefined && (!create || key !== first)) return value
      return { ...value, [key]: step(inner ?? (rest.length > 0 ? {} : undefined), rest) }
    }
    resource.object = step(resource.object, splitPath(path, '/')) as JsonObject
  }
}

export const existingOnly = (specs: readonly FieldSpec[]): FieldSpec[] =>
  specs.map((spec) => ({ ...spec, create: false }))
