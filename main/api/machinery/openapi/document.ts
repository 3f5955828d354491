/** OpenAPI documents: v3 per group and version, v2 for everything, and the v3 index. */
import { isObject } from '../json-value.ts'
import type { JsonObject } from '../json-value.ts'
import type { GroupVersionKind } from '../object.ts'
import { schemaOf } from '../schema.ts'
import type { Descriptions } from './descriptions.ts'
import { customSchemaV2, customSchemaV3 } from './custom-schema.ts'
import { SchemaCollection } from './json-schema.ts'
import type { Dialect } from './json-schema.ts'
import { groupVersionKindOfDefinition, knownGroupVersions } from './kind.ts'
import type { OpenApiKind } from './kind.ts'
import { pathItemsOf, shareParameters } from './path-items.ts'
import { routesOf } from './routes.ts'
import type { Route } from './routes.ts'
import { nearestRelease, type Release } from '../releases.ts'

const extension = 'x-kubernetes-group-version-kind'
const objectMeta = 'io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta'
const listMeta = 'io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta'
const deleteOptions = 'io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions'
const watchEvent = 'io.k8s.apimachinery.pkg.apis.meta.v1.WatchEvent'

/** The kinds and additional routes that a document describes. */
export interface DocumentContent {
  readonly kinds: readonly OpenApiKind[]
  readonly routes: readonly Route[]
}

/** The v3 document for one index path: the kinds of one group version, or the server's discovery routes. */
export function openApiV3(content: DocumentContent, serverVersion: string, descriptions: Descriptions): JsonObject {
  const { paths, schemas } = collect(content, 'v3', descriptions, nearestRelease(serverVersion))
  // Custom resource documents have their own title and version.
  if (content.kinds.some(({ structural }) => structural))
    return {
      openapi: '3.0.0',
      info: { title: 'Kubernetes CRD Swagger', version: 'v0.1.0' },
      paths,
      components: { schemas },
    }
  return {
    openapi: '3.0.0',
    info: { title: 'Kubernetes', version: serverVersion },
    paths,
    components: {
      ...(Object.keys(schemas).length > 0 ? { schemas } : {}),
      securitySchemes: {
        BearerToken: {
          type: 'apiKey',
          description: 'Bearer Token authentication',
          name: 'authorization',
          in: 'header',
        },
      },
    },
  }
}

/** The single v2 document for all groups. */
export function openApiV2(content: DocumentContent, serverVersion: string, descriptions: Descriptions): JsonObject {
  const { paths, schemas } = collect(content, 'v2', descriptions, nearestRelease(serverVersion))
  const parameters = shareParameters(paths)
  return {
    swagger: '2.0',
    info: { title: 'Kubernetes', version: serverVersion },
    paths,
    definitions: schemas,
    parameters,
    securityDefinitions: {
      BearerToken: { description: 'Bearer Token authentication', type: 'apiKey', name: 'authorization', in: 'header' },
    },
    security: [{ BearerToken: [] }],
  }
}

/**
 * The response of `/openapi/v3`: the URL of each group version's document. `hashes` maps a path (`apis/apps/v1`) to its
 * hash.
 */
export function openApiV3Index(hashes: { readonly [path: string]: string }): JsonObject {
  return {
    paths: Object.fromEntries(
      Object.entries(hashes).map(([path, hash]) => [path, { serverRelativeURL: `/openapi/v3/${path}?hash=${hash}` }]),
    ),
  }
}

function collect(
  { kinds, routes }: DocumentContent,
  dialect: Dialect,
  descriptions: Descriptions,
  release: Release,
): { paths: { [path: string]: JsonObject }; schemas: { [name: string]: JsonObject } } {
  const collection = new SchemaCollection(dialect, descriptions, release)
  const kindsOf = new Map<string, GroupVersionKind[]>()
  const mark = (schema: string, kind: GroupVersionKind): void => {
    const known = kindsOf.get(schema) ?? []
    if (!known.some((each) => each.group === kind.group && each.version === kind.version && each.kind === kind.kind))
      known.push({ group: kind.group, kind: kind.kind, version: kind.version })
    kindsOf.set(schema, known)
  }
  const all = [...routes]
  for (const kind of kinds) {
    const listName = addKind(collection, kind, dialect)
    mark(kind.schema, kind)
    if (listName) mark(listName, { group: kind.group, version: kind.version, kind: `${kind.kind}List` })
    all.push(...routesOf(kind, listName, descriptions))
  }
  const paths = pathItemsOf(all, collection, dialect)
  const schemas = collection.schemas()
  for (const name of Object.keys(schemas)) {
    const own = kindsOf.get(name) ?? builtIn(name, dialect === 'v3' ? kinds : undefined)
    if (own) (schemas[name] as JsonObject)[extension] = own
  }
  return { paths, schemas }
}

/**
 * The group versions listed on DeleteOptions and WatchEvent: all known ones, those known to clients, or core plus the
 * document's own.
 */
function groupVersionsFor(alone: readonly OpenApiKind[] | undefined): readonly (readonly [string, string])[] {
  const [first] = alone ?? []
  if (!first) return knownGroupVersions
  if (first.structural) return knownGroupVersions.filter(([group]) => !serverGroups.has(group))
  return first.group === ''
    ? [['', 'v1']]
    : [
        ['', 'v1'],
        [first.group, first.version],
      ]
}

const serverGroups = new Set([
  'admission.k8s.io',
  'apiextensions.k8s.io',
  'apiregistration.k8s.io',
  'imagepolicy.k8s.io',
])

/** `alone` lists the kinds of a single-group document. */
function builtIn(name: string, alone: readonly OpenApiKind[] | undefined): GroupVersionKind[] | undefined {
  if (name === deleteOptions || name === watchEvent) {
    const kind = name.slice(name.lastIndexOf('.') + 1)
    return groupVersionsFor(alone).map(([group, version]) => ({ group, kind, version }))
  }
  const kind = groupVersionKindOfDefinition(name)
  return kind ? [{ group: kind.group, kind: kind.kind, version: kind.version }] : undefined
}

/** Adds the schemas of the kind and its list type. Returns the list type's name. */
function addKind(collection: SchemaCollection, kind: OpenApiKind, dialect: Dialect): string | undefined {
  const list = `${kind.schema}List`
  if (!kind.structural) {
    collection.add(kind.schema)
    if (!kind.verbs.includes('list') || !schemaOf(list)) return undefined
    collection.add(list)
    return list
  }
  collection.put(kind.schema, customSchema(collection, kind.structural, dialect))
  collection.put(list, {
    description: `${kind.kind}List is a list of ${kind.kind}`,
    type: 'object',
    required: ['items'],
    properties: {
      ...typeFields(),
      items: {
        description: `List of ${kind.plural}. More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md`,
        type: 'array',
        items: collection.reference(kind.schema),
      },
      metadata: described(
        'Standard list metadata. More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds',
        collection.reference(listMeta),
        dialect,
      ),
    },
  })
  return list
}

function typeFields(): JsonObject {
  return {
    apiVersion: {
      description:
        'APIVersion defines the versioned schema of this representation of an object. Servers should convert recognized schemas to the latest internal value, and may reject unrecognized values. More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#resources',
      type: 'string',
    },
    kind: {
      description:
        'Kind is a string value representing the REST resource this object represents. Servers may infer this from the endpoint the client submits requests to. Cannot be updated. In CamelCase. More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds',
      type: 'string',
    },
  }
}

/** A $ref with a description. */
function described(description: string, reference: JsonObject, dialect: Dialect): JsonObject {
  return dialect === 'v2' ? { description, ...reference } : { description, allOf: [reference] }
}

/** A structural schema as published, with apiVersion, kind and metadata added. */
function customSchema(collection: SchemaCollection, structural: JsonObject, dialect: Dialect): JsonObject {
  // In v2, a root that preserves unknown fields is published without its properties.
  if (dialect === 'v2' && structural['x-kubernetes-preserve-unknown-fields'] === true) return { type: 'object' }
  const reference = collection.reference(objectMeta)
  const description =
    "Standard object's metadata. More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#metadata"
  const metadata = described(description, reference, dialect)
  const schema = dialect === 'v2' ? customSchemaV2(structural) : customSchemaV3(structural, metadata)
  const properties = isObject(schema.properties) ? schema.properties : {}
  return { ...schema, type: 'object', properties: { ...properties, ...typeFields(), metadata } }
}
