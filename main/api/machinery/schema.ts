/** Schemas of the built-in API: every definition's fields with type, protobuf numbers and merge rules.
 *  The text is parsed on first use and each definition compiled on first access, so importing costs nothing. */
import { schemaText } from '../generated/schema-text.ts'
import { existsIn, type Lifetime, type Release } from './releases.ts'

/** A value whose shape the schema does not describe further. */
export type ScalarName =
  | 'string'
  | 'int32'
  | 'int64'
  | 'double'
  | 'boolean'
  | 'bytes'
  | 'Time'
  | 'MicroTime'
  | 'Quantity'
  | 'IntOrString'
  | 'Duration'
  | 'RawExtension'
  | 'FieldsV1'
  | 'JSON'
  | 'JSONSchemaPropsOrArray'
  | 'JSONSchemaPropsOrBool'
  | 'JSONSchemaPropsOrStringArray'

/**
 * The type of a field: a scalar, a reference to a definition (compiled on first `target`), a list or a string-keyed
 * map.
 */
export type SchemaType =
  | { readonly is: 'scalar'; readonly scalar: ScalarName }
  | { readonly is: 'object'; readonly definition: string; readonly target: Definition }
  | { readonly is: 'list'; readonly items: SchemaType; readonly wrapped: boolean }
  | { readonly is: 'map'; readonly values: SchemaType }

/**
 * How server-side apply merges the field; absent means the default of its type (lists atomic, maps and objects
 * granular).
 */
export type MergeRule =
  | { readonly how: 'set' }
  | { readonly how: 'keys'; readonly keys: readonly string[] }
  | { readonly how: 'atomic' }
  | { readonly how: 'granular' }

/** How a strategic merge patch treats the field; absent means replace. */
export interface PatchRule {
  readonly merge: boolean
  readonly retainKeys: boolean
  /** The key lists of objects are merged by; absent for lists of scalars. */
  readonly key?: string
}

export interface Field {
  readonly name: string
  readonly type: SchemaType
  readonly required: boolean
  /**
   * Protobuf field numbers, outermost first (several where upstream inlines a struct). Empty if the field is not
   * encoded.
   */
  readonly wire: readonly number[]
  readonly merge?: MergeRule
  readonly patch?: PatchRule
  /** The default value, used for merge keys in server-side apply and published in OpenAPI. */
  readonly default?: unknown
  /** The Go field is a pointer, so a zero value differs from unset. */
  readonly pointer: boolean
  /** Written even when it is empty or zero. */
  readonly keepsZero: boolean
  /** A non-pointer struct, which is always present, at least as `{}`. */
  readonly always: boolean
  /** The values upstream declares for the field. */
  readonly enum?: readonly string[]
  /** The Go type of a named scalar, as decoding errors print it: `v1.PullPolicy`. */
  readonly goType?: string
  /** The releases that have the field. Undefined means all. */
  readonly lifetime?: Lifetime | undefined
  /** An alpha field that no simulated release enables. Decoding accepts and drops it. */
  readonly dropped?: boolean
}

export const hasField = (release: Release, { lifetime }: Field): boolean => !lifetime || existsIn(lifetime, release)

export interface Definition {
  /** Upstream's OpenAPI name: `io.k8s.api.apps.v1.Deployment`. */
  readonly name: string
  /** Replaced whole by server-side apply. */
  readonly atomic: boolean
  /** By name, in the order in which upstream declares them. */
  readonly fields: ReadonlyMap<string, Field>
}

interface SchemaFile {
  readonly definitions: { readonly [definition: string]: string }
  readonly enums: { readonly [type: string]: readonly string[] }
}

let file: SchemaFile | undefined
const compiled = new Map<string, Definition>()

function schemas(): SchemaFile {
  file ??= JSON.parse(schemaText) as SchemaFile
  return file
}

/** All definition names, sorted. */
export function definitionNames(): string[] {
  return Object.keys(schemas().definitions)
}

/** The definition of that upstream name, or undefined. */
export function schemaOf(definition: string): Definition | undefined {
  const known = compiled.get(definition)
  if (known) return known
  const all = schemas().definitions
  if (!Object.hasOwn(all, definition)) return undefined
  const result = compile(definition, all[definition] as string)
  compiled.set(definition, result)
  return result
}

/** Throws if the definition is unknown. */
export function mustSchemaOf(definition: string): Definition {
  const found = schemaOf(definition)
  if (!found) throw new Error(`no schema for ${definition}`)
  return found
}

/** One field of a definition, or undefined. */
export function fieldOf(definition: string, field: string): Field | undefined {
  return schemaOf(definition)?.fields.get(field)
}

function compile(name: string, text: string): Definition {
  const parts = text.split('|')
  const own = name.slice(0, name.lastIndexOf('.') + 1)
  const fields = parts.slice(1).map((part) => compileField(part, own))
  return { name, atomic: parts[0] === 'atomic', fields: new Map(fields.map((field) => [field.name, field])) }
}

/** A Field while it is being compiled. All fields have the same object shape, which keeps schema walks fast. */
type MutableField = { -readonly [K in keyof Field]: Field[K] }

function compileField(text: string, own: string): Field {
  const parts = text.split(' ')
  const label = parts[0] as string
  const wire = parts[1] as string
  const required = label.endsWith('!')
  const field: MutableField = {
    name: required ? label.slice(0, -1) : label,
    type: compileType(parts[2] as string, own),
    required,
    wire: wire === '-' ? noNumbers : wire.includes('.') ? wire.split('.').map(Number) : [Number(wire)],
    pointer: false,
    keepsZero: false,
    always: false,
    lifetime: undefined,
  }
  for (let at = 3; at < parts.length; at++) annotate(field, parts[at] as string, own)
  return field
}

const noNumbers: readonly number[] = []

function annotate(field: MutableField, annotation: string, own: string): void {
  const equals = annotation.indexOf('=')
  const value = annotation.slice(equals + 1)
  switch (equals < 0 ? annotation : annotation.slice(0, equals)) {
    case 'ptr':
      field.pointer = true
      break
    case 'keep':
      field.keepsZero = true
      break
    case 'always':
      field.always = true
      break
    case 'since':
    case 'until':
      field.lifetime = { ...field.lifetime, [annotation.slice(0, equals)]: value as Release }
      break
    case 'dropped':
      field.dropped = true
      break
    case 'set':
      field.merge = { how: 'set' }
      break
    case 'atomic':
      field.merge = { how: 'atomic' }
      break
    case 'granular':
      field.merge = { how: 'granular' }
      break
    case 'keys':
      field.merge = { how: 'keys', keys: value.split(',') }
      break
    case 'default':
      field.default = JSON.parse(value) as unknown
      break
    case 'patch':
      field.patch = compilePatch(value)
      break
    case 'go':
      field.goType = value
      break
    case 'enum': {
      const name = value.includes('.') ? value : own + value
      field.enum = schemas().enums[name] as readonly string[]
      field.goType = name.slice(name.lastIndexOf('.', name.lastIndexOf('.') - 1) + 1)
      break
    }
    default:
      throw new Error(`unknown annotation ${annotation}`)
  }
}

function compilePatch(text: string): PatchRule {
  const [strategy, key] = text.split(':') as [string, string?]
  const rule = { merge: strategy.startsWith('merge'), retainKeys: strategy.endsWith('retainKeys') }
  return key ? { ...rule, key } : rule
}

const scalars = new Set<string>([
  'string',
  'int32',
  'int64',
  'double',
  'boolean',
  'bytes',
  'Time',
  'MicroTime',
  'Quantity',
  'IntOrString',
  'Duration',
  'RawExtension',
  'FieldsV1',
  'JSON',
  'JSONSchemaPropsOrArray',
  'JSONSchemaPropsOrBool',
  'JSONSchemaPropsOrStringArray',
])
const scalarTypes = new Map<string, SchemaType>()

function compileType(text: string, own: string): SchemaType {
  if (text.endsWith('[]')) return { is: 'list', items: compileType(text.slice(0, -2), own), wrapped: false }
  if (text.startsWith('{')) return { is: 'map', values: compileType(text.slice(1, -1), own) }
  if (text === 'StringList') return { is: 'list', items: compileType('string', own), wrapped: true }
  if (scalars.has(text)) {
    let type = scalarTypes.get(text)
    if (!type) scalarTypes.set(text, (type = { is: 'scalar', scalar: text as ScalarName }))
    return type
  }
  return referenceTo(text.includes('.') ? text : own + text)
}

function referenceTo(definition: string): SchemaType {
  let target: Definition | undefined
  return {
    is: 'object',
    definition,
    get target() {
      return (target ??= mustSchemaOf(definition))
    },
  }
}
