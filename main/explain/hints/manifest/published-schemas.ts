/** Reads one API version of a real cluster from its discovery and its OpenAPI v3 document. */
import { mustSchemaOf } from '../../../api/machinery/schema.ts'
import { Schemas, type Schema } from '../../../cli/kubectl/resources/open-api.ts'
import type { DiscoveredResource } from '../base/cluster-state.ts'
import { anyShape, builtInShape, type Shape } from '../base/shape.ts'

export type OpenApi = ConstructorParameters<typeof Schemas>[0]

/** Go writes an empty list as null. */
export interface Discovery {
  readonly resources?:
    | readonly {
        readonly name: string
        readonly singularName?: string
        readonly kind: string
        readonly namespaced: boolean
        readonly verbs?: readonly string[] | null
      }[]
    | null
}

interface Published extends Schema {
  readonly format?: string
  readonly 'x-kubernetes-preserve-unknown-fields'?: boolean
  readonly 'x-kubernetes-embedded-resource'?: boolean
}

/** OpenAPI does not describe a quantity's syntax, which is the same in every release. */
function quantityShape(): Shape {
  const { fields } = builtInShape(mustSchemaOf('io.k8s.api.core.v1.EmptyDirVolumeSource'))
  return fields.get('sizeLimit')?.() ?? anyShape
}

/** Unlike a CustomResourceDefinition's schema, a published one leaves out what it cannot describe. That may be anything. */
function publishedShape(schemas: Schemas, given: Schema | undefined): Shape {
  if (typeof given !== 'object') return anyShape
  if ((given.$ref ?? given.allOf?.[0]?.$ref)?.endsWith('.api.resource.Quantity')) return quantityShape()
  const schema: Published = schemas.resolve(given)
  const { type, properties, additionalProperties, required = [] } = schema
  if (schema.format === 'int-or-string') return { is: 'scalar', type: 'string or number' }
  if (type === 'string') return { is: 'scalar', type, values: schema.enum?.map(String) }
  if (type === 'integer' || type === 'number' || type === 'boolean') return { is: 'scalar', type }
  const keepsUnknown = schema['x-kubernetes-preserve-unknown-fields'] === true
  if (type === 'array') return { is: 'list', items: keepsUnknown ? anyShape : publishedShape(schemas, schema.items) }
  if (!properties)
    return additionalProperties ? { is: 'map', values: publishedShape(schemas, additionalProperties) } : anyShape
  const fields = Object.entries(properties).map(
    ([name, field]) => [name, () => publishedShape(schemas, field)] as const,
  )
  const isOpen = keepsUnknown || schema['x-kubernetes-embedded-resource'] === true || Boolean(additionalProperties)
  return { is: 'object', fields: new Map(fields), required, isOpen }
}

export function publishedResources(
  apiVersion: string,
  { resources }: Discovery,
  document: OpenApi,
): DiscoveredResource[] {
  const schemas = new Schemas(document)
  const [version = '', group = ''] = apiVersion.split('/').reverse()
  return (resources ?? [])
    .filter(({ name }) => !name.includes('/'))
    .map(({ name: plural, singularName, kind, namespaced, verbs }) => ({
      group,
      version,
      kind,
      plural,
      singular: singularName || kind.toLowerCase(),
      shortNames: [],
      categories: [],
      namespaced,
      verbs: verbs ?? [],
      subresources: [],
      shape: () => publishedShape(schemas, schemas.ofKind(group, version, kind)),
    }))
}
