/** Builds and sends the request that stores one object. */
import { kindFor } from '../../../main/api/kinds/registry.ts'
import { isObject, type JsonObject } from '../../../main/api/machinery/json-value.ts'
import { createMergePatch, createThreeWayMergePatch } from '../../../main/api/machinery/merge-patch.ts'
import { schemaOf, type Definition } from '../../../main/api/machinery/schema.ts'
import {
  createThreeWayStrategicMergePatch,
  createTwoWayStrategicMergePatch,
} from '../../../main/api/machinery/strategic-merge-diff.ts'
import { groupOf } from '../../../main/explain/objects/object.ts'
import type { ManifestRefusal } from '../../../preload/contract/manifest-check.ts'
import { ApiError, readJson } from '../../shared/api/client.ts'
import { resourcePath } from '../../shared/api/discovery.ts'
import { call } from '../../shared/bridge/bridge.ts'
import { inNamespace, lastApplied, lastAppliedOf, userFields, type Manifest } from './manifest.ts'
import { groupVersionPath } from './schema.ts'

/** Where an object goes, and what is there. */
export interface Target {
  /** With its namespace, if its kind has one. */
  readonly object: Manifest
  /** The path of its collection. */
  readonly collection: string
  readonly live: Manifest | undefined
}

export interface Write {
  readonly method: 'POST' | 'PATCH'
  readonly path: string
  readonly body: JsonObject
  readonly type: string
}

/** An error about what an object says, which therefore has a line in the text. */
export class Refused extends ApiError {
  readonly response: Omit<ManifestRefusal, 'object'>

  constructor(code: number, status: { readonly message?: string } | undefined, auditId?: string) {
    super(code, status)
    this.response = { status: { code, ...status }, auditId }
  }
}

interface ResourceList {
  readonly resources?: readonly { readonly name: string; readonly kind: string; readonly namespaced: boolean }[]
}

export const fieldManager = 'orrery-window'
/** These say that the server cannot answer now, whatever the object. */
const outageCodes: readonly number[] = [401, 429, 502, 503, 504]

export const isNotFound = (error: unknown): boolean => error instanceof ApiError && error.code === 404

async function readIfPresent<T>(path: string): Promise<T | undefined> {
  try {
    return await readJson<T>(path)
  } catch (error) {
    if (isNotFound(error)) return undefined
    throw error
  }
}

const pathOf = (collection: string, { metadata }: Manifest): string =>
  `${collection}/${encodeURIComponent(metadata.name)}`

/** Reads the live object. `namespace` is for an object that names none. */
export async function readTarget(given: Manifest, namespace: string): Promise<Target> {
  const { apiVersion, kind } = given
  const root = groupVersionPath(apiVersion)
  const list = root ? await readIfPresent<ResourceList>(root) : undefined
  const found = list?.resources?.find((resource) => resource.kind === kind && !resource.name.includes('/'))
  if (!found) throw new Refused(404, { message: `no matches for kind "${kind}" in version "${apiVersion}"` })
  const resource = { ...found, group: groupOf(apiVersion), version: apiVersion.split('/').at(-1)!, plural: found.name }
  const object = found.namespaced ? inNamespace(given, namespace) : given
  const collection = resourcePath(resource, object.metadata.namespace)
  const live = object.metadata.name ? await readIfPresent<Manifest>(pathOf(collection, object)) : undefined
  return { object, collection, live }
}

/** The schema for strategic merge patches. Custom resources have none and use JSON merge patches. */
function definitionOf({ apiVersion, kind }: Manifest): Definition | undefined {
  const declared = kindFor(groupOf(apiVersion), kind)
  return declared && schemaOf(declared.schema)
}

function withLastApplied(object: Manifest): Manifest {
  const { annotations = {} } = object.metadata
  // The server refuses it, and names the field.
  if (!isObject(annotations)) return object
  const record = { [lastApplied]: `${JSON.stringify(object)}\n` }
  return { ...object, metadata: { ...object.metadata, annotations: { ...annotations, ...record } } }
}

function patchOf(object: Manifest, live: Manifest, original: Manifest | undefined): JsonObject {
  const definition = definitionOf(object)
  if (original)
    return definition
      ? createTwoWayStrategicMergePatch(original, object, definition)
      : createMergePatch(original, object)
  const [last, wanted] = [lastAppliedOf(live), withLastApplied(userFields(object))]
  return definition
    ? createThreeWayStrategicMergePatch(last, wanted, live, definition)
    : createThreeWayMergePatch(last, wanted, live)
}

/**
 * Builds the request that `kubectl edit` would send if there is an `original`, otherwise that of `kubectl apply`.
 * The server answers it with 409 unless the object is still the version in `live`.
 */
export function planWrite({ object, collection, live }: Target, original: Manifest | undefined): Write {
  if (!live) {
    const body = original ? userFields(object) : withLastApplied(userFields(object))
    return { method: 'POST', path: collection, body, type: 'application/json' }
  }
  let patch: JsonObject
  try {
    patch = patchOf(object, live, original)
  } catch (error) {
    // A list item may lack the key by which it is merged.
    throw new Refused(400, { message: (error as Error).message })
  }
  const { resourceVersion } = live.metadata
  const body = { ...patch, metadata: { ...(patch['metadata'] as JsonObject | undefined), resourceVersion } }
  const type = `application/${definitionOf(object) ? 'strategic-' : ''}merge-patch+json`
  return { method: 'PATCH', path: pathOf(collection, object), body: body as JsonObject, type }
}

export interface Written {
  readonly result: Manifest
  readonly warning: string | undefined
}

export async function sendWrite({ method, path, body, type }: Write, isDryRun: boolean): Promise<Written> {
  const response = await call('api.request', {
    method,
    path: `${path}?fieldManager=${fieldManager}&fieldValidation=Strict${isDryRun ? '&dryRun=All' : ''}`,
    headers: { accept: 'application/json', 'content-type': type },
    body: JSON.stringify(body),
  })
  const answer = (response.body.startsWith('{') ? JSON.parse(response.body) : undefined) as object | undefined
  if (outageCodes.includes(response.status)) throw new ApiError(response.status, answer)
  if (response.status >= 400) throw new Refused(response.status, answer, response.headers['audit-id'])
  const warning = response.headers['warning']
    ?.replace(/299 - "((?:[^"\\]|\\.)*)"/g, 'Warning: $1')
    .replaceAll('\\"', '"')
  return { result: answer as Manifest, warning }
}

const attemptsMax = 10

/** Repeats `write` while the object changes between its read and its write, as a busy controller's status does. */
export async function retryOnConflict<T>(write: () => Promise<T>): Promise<T> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await write()
    } catch (error) {
      if (!(error instanceof ApiError && error.code === 409)) throw error
      // No line of the text is at fault.
      if (attempt === attemptsMax) throw new Error(error.message, { cause: error })
    }
  }
}
