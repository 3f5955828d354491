/** Definitions as JSON schemas, in the dialects of OpenAPI v3 and v2 that Kubernetes publishes. */
import type { JsonObject } from '../json-value.ts'
import { schemaOf, hasField } from '../schema.ts'
import type { Definition, Field, ScalarName, SchemaType } from '../schema.ts'
import type { Descriptions } from './descriptions.ts'
import type { Release } from '../releases.ts'

export type Dialect = 'v3' | 'v2'

const wellKnown: { readonly [scalar: string]: string } = {
  Time: 'io.k8s.apimachinery.pkg.apis.meta.v1.Time',
  MicroTime: 'io.k8s.apimachinery.pkg.apis.meta.v1.MicroTime',
  Duration: 'io.k8s.apimachinery.pkg.apis.meta.v1.Duration',
  FieldsV1: 'io.k8s.apimachinery.pkg.apis.meta.v1.FieldsV1',
  Quantity: 'io.k8s.apimachinery.pkg.api.resource.Quantity',
  IntOrString: 'io.k8s.apimachinery.pkg.util.intstr.IntOrString',
  RawExtension: 'io.k8s.apimachinery.pkg.runtime.RawExtension',
  JSON: 'io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSON',
  JSONSchemaPropsOrArray: 'io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaPropsOrArray',
  JSONSchemaPropsOrBool: 'io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaPropsOrBool',
  JSONSchemaPropsOrStringArray: 'io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaPropsOrStringArray',
  Patch: 'io.k8s.apimachinery.pkg.apis.meta.v1.Patch',
}

/** Union structs. The first word is the discriminator field (or empty), and the rest are the members. */
const unions: { readonly [definition: string]: string } = {
  'core.v1.AppArmorProfile': 'type localhostProfile',
  'core.v1.SeccompProfile': 'type localhostProfile',
  'core.v1.PodSchedulingGroup': ' podGroupName',
  'flowcontrol.v1.LimitResponse': 'type queuing',
  'flowcontrol.v1.PriorityLevelConfigurationSpec': 'type exempt limited',
  'flowcontrol.v1.Subject': 'kind group serviceAccount user',
}

function unionOf(words: string): JsonObject {
  const [discriminator, ...fields] = words.split(' ')
  return {
    ...(discriminator ? { discriminator } : {}),
    'fields-to-discriminateBy': Object.fromEntries(
      fields.map((field) => [field, field.slice(0, 1).toUpperCase() + field.slice(1)]),
    ),
  }
}

function wellKnownSchema(name: string, dialect: Dialect): JsonObject | undefined {
  switch (name.slice(name.lastIndexOf('.') + 1)) {
    case 'Time':
    case 'MicroTime':
      return { type: 'string', format: 'date-time' }
    case 'Duration':
      return { type: 'string' }
    case 'Quantity':
      return dialect === 'v3' ? { oneOf: [{ type: 'string' }, { type: 'number' }] } : { type: 'string' }
    case 'IntOrString':
      return dialect === 'v3'
        ? { format: 'int-or-string', oneOf: [{ type: 'integer' }, { type: 'string' }] }
        : { type: 'string', format: 'int-or-string' }
    case 'Patch':
      return {
        description: 'Patch is provided to give a concrete name and type to the Kubernetes PATCH request body.',
        type: 'object',
      }
    case 'RawExtension':
    case 'FieldsV1':
      return { type: 'object' }
    case 'JSON':
    case 'JSONSchemaPropsOrArray':
    case 'JSONSchemaPropsOrBool':
    case 'JSONSchemaPropsOrStringArray':
      return {}
    default:
      return undefined
  }
}

/** Collects definitions and everything they refer to. */
export class SchemaCollection {
  readonly #dialect: Dialect
  readonly #descriptions: Descriptions
  readonly #schemas = new Map<string, JsonObject>()
  readonly #release: Release

  constructor(dialect: Dialect, descriptions: Descriptions, release: Release) {
    this.#release = release
    this.#dialect = dialect
    this.#descriptions = descriptions
  }

  /** The schemas by name, sorted. */
  schemas(): { [name: string]: JsonObject } {
    return Object.fromEntries([...this.#schemas].sort(([a], [b]) => (a < b ? -1 : 1)))
  }

  get(name: string): JsonObject | undefined {
    return this.#schemas.get(name)
  }

  /** Adds a custom resource's schema. */
  put(name: string, schema: JsonObject): void {
    this.#schemas.set(name, schema)
  }

  /** Returns a $ref to the definition, and collects it with its dependencies. */
  reference(name: string): JsonObject {
    this.add(name)
    return { $ref: (this.#dialect === 'v3' ? '#/components/schemas/' : '#/definitions/') + name }
  }

  add(name: string): void {
    if (this.#schemas.has(name)) return
    const known = Object.values(wellKnown).includes(name) ? wellKnownSchema(name, this.#dialect) : undefined
    const definition = known ? undefined : schemaOf(name)
    if (!known && !definition) throw new Error(`no schema for ${name}`)
    const result: JsonObject = { ...known }
    // Register it before filling in its fields, because definitions can be recursive.
    this.#schemas.set(name, result)
    const description = this.#descriptions[name]?.[0]
    if (description) result.description = description
    if (definition) this.#fill(result, definition)
  }

  #fill(schema: JsonObject, definition: Definition): void {
    schema.type = 'object'
    const properties: JsonObject = {}
    const required: string[] = []
    for (const field of definition.fields.values()) {
      if (!hasField(this.#release, field)) continue
      properties[field.name] = this.#property(field, definition.name)
      if (field.required) required.push(field.name)
    }
    if (required.length > 0) schema.required = required
    if (Object.keys(properties).length > 0)
      schema.properties = Object.fromEntries(Object.entries(properties).sort(([a], [b]) => (a < b ? -1 : 1)))
    if (definition.atomic) schema['x-kubernetes-map-type'] = 'atomic'
    const union = unions[definition.name.slice('io.k8s.api.'.length)]
    if (union) schema['x-kubernetes-unions'] = [unionOf(union)]
  }

  #property(field: Field, owner: string): JsonObject {
    const schema = this.#typeSchema(field.type, field.always || (field.keepsZero && !field.pointer))
    const description = this.#descriptions[owner]?.[1][field.name]
    // A $ref without a description or default needs no allOf wrapper.
    if (!description && schema.default === undefined && Array.isArray(schema.allOf))
      return schema.allOf[0] as JsonObject
    const out: JsonObject = description ? { description } : {}
    Object.assign(out, schema)
    if (field.default !== undefined && field.type.is === 'scalar' && this.#dialect === 'v3') out.default = field.default
    if (field.enum && field.type.is === 'scalar') out.enum = field.enum
    else if (field.enum) {
      const part = field.type.is === 'list' ? 'items' : 'additionalProperties'
      out[part] = { ...(out[part] as JsonObject), enum: field.enum }
    }
    // The items of a List kind are never merged, so they get no list type.
    if (field.type.is === 'list' && !field.type.wrapped && !(field.name === 'items' && owner.endsWith('List'))) {
      if (field.merge?.how === 'keys') out['x-kubernetes-list-map-keys'] = field.merge.keys
      out['x-kubernetes-list-type'] =
        field.merge?.how === 'keys' ? 'map' : field.merge?.how === 'set' ? 'set' : 'atomic'
    }
    if (field.merge?.how === 'atomic')
      out[field.type.is === 'scalar' ? 'x-kubernetes-list-type' : 'x-kubernetes-map-type'] = 'atomic'
    if (field.merge?.how === 'granular') out['x-kubernetes-map-type'] = 'granular'
    if (field.patch) {
      const strategies = [...(field.patch.merge ? ['merge'] : []), ...(field.patch.retainKeys ? ['retainKeys'] : [])]
      if (field.patch.key) out['x-kubernetes-patch-merge-key'] = field.patch.key
      out['x-kubernetes-patch-strategy'] = strategies.length > 0 ? strategies.join(',') : 'replace'
    }
    return out
  }

  /** `withZero`: the zero value is the default. */
  #typeSchema(type: SchemaType, withZero: boolean): JsonObject {
    switch (type.is) {
      case 'list':
        return { type: 'array', items: this.#elementSchema(type.items) }
      case 'map':
        return { type: 'object', additionalProperties: this.#elementSchema(type.values) }
      case 'object':
        return this.#referenceSchema(type.definition, withZero)
      default:
        return this.#scalarSchema(type.scalar, withZero)
    }
  }

  /** Items and map values have no description or default, so a $ref needs no allOf wrapper. */
  #elementSchema(type: SchemaType): JsonObject {
    const schema = this.#typeSchema(type, false)
    return Array.isArray(schema.allOf) ? (schema.allOf[0] as JsonObject) : schema
  }

  #referenceSchema(name: string, withDefault: boolean): JsonObject {
    const reference = this.reference(name)
    if (this.#dialect === 'v2') return reference
    return withDefault ? { allOf: [reference], default: {} } : { allOf: [reference] }
  }

  #scalarSchema(scalar: ScalarName, withZero: boolean): JsonObject {
    const zero = (value: unknown): JsonObject => (withZero && this.#dialect === 'v3' ? { default: value } : {})
    switch (scalar) {
      case 'string':
        return { type: 'string', ...zero('') }
      case 'bytes':
        return { type: 'string', format: 'byte' }
      case 'int32':
      case 'int64':
        return { type: 'integer', format: scalar, ...zero(0) }
      case 'double':
        return { type: 'number', format: 'double', ...zero(0) }
      case 'boolean':
        return { type: 'boolean', ...zero(false) }
      default:
        return this.#referenceSchema(wellKnown[scalar] as string, false)
    }
  }
}
