/** One view of built-in kinds' schemas and of custom resources' OpenAPI schemas. */
import { DecodeError } from '../../../api/machinery/codec/json.ts'
import { decodeTyped } from '../../../api/machinery/codec/typed.ts'
import { isObject } from '../../../api/machinery/json-value.ts'
import type { Release } from '../../../api/machinery/releases.ts'
import {
  hasField,
  mustSchemaOf,
  type Definition,
  type ScalarName,
  type SchemaType,
} from '../../../api/machinery/schema.ts'

export type ScalarType = 'string' | 'integer' | 'number' | 'boolean' | 'string or number'

export interface ObjectShape {
  readonly is: 'object'
  /** Lazy, because schemas can be recursive. */
  readonly fields: ReadonlyMap<string, () => Shape>
  readonly required: readonly string[]
  /** It keeps fields that it does not know. */
  readonly isOpen?: boolean
  /** Fields that only other releases of Kubernetes have. */
  readonly absent?: readonly string[]
}

export interface ScalarShape {
  readonly is: 'scalar'
  readonly type: ScalarType
  readonly values?: readonly string[] | undefined
  /** The type's name in a built-in kind. */
  readonly format?: ScalarName
  /** Asks the API server's decoder, which also knows the syntax of quantities, times and base64. */
  readonly decodes?: (value: unknown) => boolean
}

export type Shape =
  | { readonly is: 'any'; readonly ifObject?: () => Shape }
  | ScalarShape
  | { readonly is: 'list'; readonly items: Shape }
  | { readonly is: 'map'; readonly values: Shape }
  | ObjectShape

export const anyShape: Shape = { is: 'any' }

const scalarTypes: Partial<Record<ScalarName, ScalarType>> = {
  string: 'string',
  bytes: 'string',
  Time: 'string',
  MicroTime: 'string',
  Duration: 'string',
  int32: 'integer',
  int64: 'integer',
  double: 'number',
  boolean: 'boolean',
  Quantity: 'string or number',
  IntOrString: 'string or number',
}

const schemaProps = 'io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps'

const builtInShapes = new Map<string, WeakMap<Definition, ObjectShape>>()

function decodes(definition: Definition, value: unknown): boolean {
  try {
    decodeTyped(value, definition)
    return true
  } catch (error) {
    if (error instanceof DecodeError) return false
    throw error
  }
}

/** Without a release, the shape has the fields of all releases. */
export function builtInShape(definition: Definition, release?: Release, isOpen = false): ObjectShape {
  const variant = `${release} ${isOpen}`
  const shapes = builtInShapes.get(variant) ?? new WeakMap<Definition, ObjectShape>()
  const known = shapes.get(definition)
  if (known) return known
  const all = [...definition.fields.values()]
  const fields = all.filter((field) => release === undefined || hasField(release, field))
  const nested = (target: Definition, isUnion = false): Shape => builtInShape(target, release, isOpen || isUnion)
  const shapeOf = ({ name, type, enum: values }: (typeof all)[number]): Shape =>
    typeShape(type, nested, (value) => decodes(definition, { [name]: value }), values)
  const shape: ObjectShape = {
    is: 'object',
    fields: new Map(fields.map((field) => [field.name, () => shapeOf(field)])),
    required: fields.filter(({ required }) => required).map(({ name }) => name),
    isOpen,
    absent: all.filter((field) => !fields.includes(field)).map(({ name }) => name),
  }
  builtInShapes.set(variant, shapes.set(definition, shape))
  return shape
}

function typeShape(
  type: SchemaType,
  nested: (target: Definition, isUnion?: boolean) => Shape,
  decodes: (value: unknown) => boolean,
  values?: readonly string[],
): Shape {
  if (type.is === 'object') return nested(type.target)
  if (type.is === 'list') return { is: 'list', items: typeShape(type.items, nested, (item) => decodes([item]), values) }
  if (type.is === 'map') return { is: 'map', values: typeShape(type.values, nested, (key) => decodes({ key })) }
  // The decoder of these unions checks a schema's types, and drops its unknown fields in silence.
  if (type.scalar.startsWith('JSONSchemaPropsOr'))
    return { is: 'any', ifObject: () => nested(mustSchemaOf(schemaProps), true) }
  const scalar = scalarTypes[type.scalar]
  if (!scalar) return anyShape
  return { is: 'scalar', type: scalar, values, format: type.scalar, ...(type.scalar !== 'string' && { decodes }) }
}

/** Builds the shape of a custom resource, with the fields that every object has. */
export function customShape(schema: unknown): Shape {
  const own = openApiShape(schema)
  const object: ObjectShape =
    own.is === 'object' ? own : { is: 'object', fields: new Map(), required: [], isOpen: true }
  const text = (): Shape => ({ is: 'scalar', type: 'string' })
  const metadata = (): Shape => builtInShape(mustSchemaOf('io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta'))
  return {
    ...object,
    fields: new Map([...object.fields, ['apiVersion', text], ['kind', text], ['metadata', metadata]]),
  }
}

function openApiShape(schema: unknown): Shape {
  if (!isObject(schema)) return anyShape
  if (schema['x-kubernetes-embedded-resource'])
    return customShape({ ...schema, 'x-kubernetes-embedded-resource': false })
  if (schema['x-kubernetes-int-or-string']) return { is: 'scalar', type: 'string or number' }
  const { type, properties, additionalProperties, items } = schema
  const isOpen = schema['x-kubernetes-preserve-unknown-fields'] === true || additionalProperties === true
  const strings = (list: unknown): string[] | undefined => (Array.isArray(list) ? list.map(String) : undefined)
  if (type === 'array') return { is: 'list', items: isOpen ? anyShape : openApiShape(items) }
  if (type === 'string') return { is: 'scalar', type, values: strings(schema['enum']) }
  if (type === 'integer' || type === 'number' || type === 'boolean') return { is: 'scalar', type }
  if (type !== 'object') return anyShape
  if (!isObject(properties) && (isOpen || additionalProperties !== undefined))
    return { is: 'map', values: openApiShape(additionalProperties) }
  const fields = Object.entries(isObject(properties) ? properties : {}).map(
    ([name, field]) => [name, () => openApiShape(field)] as const,
  )
  return { is: 'object', fields: new Map(fields), required: strings(schema['required']) ?? [], isOpen }
}

const searchDepthMax = 7

/** Finds the shortest paths from a shape to a field of this name. `[]` marks a list. */
export function pathsTo(root: Shape, name: string): string[] {
  let level: { shape: Shape; path: string }[] = [{ shape: root, path: '' }]
  for (let depth = 0; depth < searchDepthMax && level.length < 2_000; depth++) {
    const objects = level.flatMap(({ shape, path }) => {
      if (shape.is === 'object') return [{ shape, path }]
      return shape.is === 'list' && shape.items.is === 'object' ? [{ shape: shape.items, path: `${path}[]` }] : []
    })
    const found = objects.filter(({ shape }) => shape.fields.has(name))
    if (found.length > 0) return found.map(({ path }) => `${path}.${name}`)
    level = objects.flatMap(({ shape, path }) =>
      [...shape.fields].map(([field, shapeOf]) => ({ shape: shapeOf(), path: `${path}.${field}` })),
    )
  }
  return []
}
