import { kindFor } from '../../../main/api/kinds/registry.ts'
import type { JsonObject } from '../../../main/api/machinery/json-value.ts'
import { createMergePatch, createThreeWayMergePatch } from '../../../main/api/machinery/merge-patch.ts'
import { schemaOf, type Definition } from '../../../main/api/machinery/schema.ts'
import {
  createThreeWayStrategicMergePatch,
  createTwoWayStrategicMergePatch,
} from '../../../main/api/machinery/strategic-merge-diff.ts'
import { ApiError, readJson, sendBody } from '../../shared/api/client.ts'
import { resourcePath } from '../../shared/api/discovery.ts'
import { groupOf, referenceTo, sameReference } from '../../../main/explain/objects/object.ts'
import { call } from '../../shared/bridge/bridge.ts'
import { diffLines, type DiffLine } from './diff-lines.ts'
import { lastApplied, parseManifests, userFields, yamlOf, type Manifest } from './manifest.ts'
import { groupVersionPath } from './schema.ts'

/** The dry run of one object. */
export interface Change {
  readonly title: string
  readonly outcome: 'Create' | 'Update' | 'No change' | 'Not checked' | 'Rejected'
  readonly message?: string | undefined
  readonly lines: readonly DiffLine[]
  /** The object as the API server would store it. */
  readonly result?: Manifest
  readonly live?: Manifest | undefined
}

interface Write {
  readonly method: 'POST' | 'PATCH'
  readonly path: string
  readonly body: JsonObject
  readonly type: string
  readonly live?: Manifest
}

interface ResourceList {
  readonly resources?: readonly { readonly name: string; readonly kind: string; readonly namespaced: boolean }[]
}

const query = '?fieldManager=orrery-window&fieldValidation=Strict'
const isNotFound = (error: unknown): boolean => error instanceof ApiError && error.code === 404
const titleOf = ({ kind, metadata: { namespace, name } }: Manifest): string =>
  `${kind} ${namespace ? `${namespace}/` : ''}${name ?? ''}`

async function readIfPresent<T>(path: string): Promise<T | undefined> {
  try {
    return await readJson<T>(path)
  } catch (error) {
    if (isNotFound(error)) return undefined
    throw error
  }
}

async function collectionPath({ apiVersion, kind, metadata }: Manifest): Promise<string> {
  const root = groupVersionPath(apiVersion)
  const list = root ? await readIfPresent<ResourceList>(root) : undefined
  const found = list?.resources?.find((resource) => resource.kind === kind && !resource.name.includes('/'))
  if (!found) throw new ApiError(404, { message: `The server has no kind ${kind} in ${apiVersion}.` })
  const resource = { ...found, group: groupOf(apiVersion), version: apiVersion.split('/').at(-1)!, plural: found.name }
  return resourcePath(resource, metadata.namespace || 'default')
}

/** The schema for strategic merge patches. Custom resources have none and use JSON merge patches. */
function definitionOf({ apiVersion, kind }: Manifest): Definition | undefined {
  const declared = kindFor(groupOf(apiVersion), kind)
  return declared && schemaOf(declared.schema)
}

function withLastApplied(object: Manifest): Manifest {
  const { annotations = {} } = object.metadata
  if (typeof annotations !== 'object' || Array.isArray(annotations))
    throw new Error('metadata.annotations must be a map.')
  const record = { [lastApplied]: `${JSON.stringify(object)}\n` }
  return { ...object, metadata: { ...object.metadata, annotations: { ...annotations, ...record } } }
}

/** Builds the request that `kubectl edit` would send if there is an `original`, otherwise that of `kubectl apply`. */
async function plan(object: Manifest, original: Manifest | undefined): Promise<Write> {
  const collection = await collectionPath(object)
  const path = `${collection}/${encodeURIComponent(object.metadata.name)}`
  const live = object.metadata.name ? await readIfPresent<Manifest>(path) : undefined
  const wanted = original ? userFields(object) : withLastApplied(userFields(object))
  if (!live) return { method: 'POST', path: collection + query, body: wanted, type: 'application/json' }

  const definition = definitionOf(object)
  let body: JsonObject
  if (original) {
    body = definition
      ? createTwoWayStrategicMergePatch(original, object, definition)
      : createMergePatch(original, object)
  } else {
    const last = JSON.parse(live.metadata.annotations?.[lastApplied] ?? '{}') as JsonObject
    body = definition
      ? createThreeWayStrategicMergePatch(last, wanted, live, definition)
      : createThreeWayMergePatch(last, wanted, live)
  }
  const type = `application/${definition ? 'strategic-' : ''}merge-patch+json`
  return { method: 'PATCH', path: path + query, body, type, live }
}

function parse(text: string, base: string | undefined): { objects: Manifest[]; original: Manifest | undefined } {
  const objects = parseManifests(text)
  const original = base === undefined ? undefined : parseManifests(base)[0]
  if (original && (objects.length > 1 || !sameReference(referenceTo(original), referenceTo(objects[0]!)))) {
    throw new Error('An edit cannot add an object or change the kind, namespace or name. Use a new manifest.')
  }
  return { objects, original }
}

/** Whether the object was rejected because `other` does not exist yet. */
function dependsOn(object: Manifest, other: Manifest, error: unknown): boolean {
  if (error instanceof ApiError && error.code === 403) {
    const lookedUp = ['ServiceAccount', 'PriorityClass', 'RuntimeClass'].includes(other.kind)
    return (
      lookedUp &&
      [other.kind, other.metadata.name].every((word) =>
        error.message.toLowerCase().includes(String(word).toLowerCase()),
      )
    )
  }
  if (!isNotFound(error)) return false
  if (other.kind === 'Namespace') return other.metadata.name === object.metadata.namespace
  const defined = (other.spec as { names?: { kind?: string } } | undefined)?.names?.kind
  return other.kind === 'CustomResourceDefinition' && defined === object.kind
}

async function dryRunOne({ method, path, body, type, live }: Write): Promise<Change> {
  const response = await call('api.request', {
    method,
    path: `${path}&dryRun=All`,
    headers: { 'content-type': type },
    body: JSON.stringify(body),
  })
  const answer: unknown = response.body.startsWith('{') ? JSON.parse(response.body) : undefined
  if (response.status >= 400) throw new ApiError(response.status, answer as { message?: string } | undefined)
  const result = answer as Manifest
  const lines = diffLines(live ? yamlOf(userFields(live)) : '', yamlOf(userFields(result)))
  const warning = response.headers['warning']
    ?.replace(/299 - "((?:[^"\\]|\\.)*)"/g, 'Warning: $1')
    .replaceAll('\\"', '"')
  const status = 'status' in body ? 'Status is not compared, and most kinds ignore edits to it.' : undefined
  const outcome = !live ? 'Create' : lines.length > 0 ? 'Update' : 'No change'
  return { title: titleOf(result), outcome, message: warning ?? status, lines, result, live }
}

/** Runs a server-side dry run. `base` is the original text when a live object is being edited. */
export async function dryRun(text: string, base: string | undefined, signal: AbortSignal): Promise<Change[]> {
  const { objects, original } = parse(text, base)
  return dryRunObjects(objects, original, signal)
}

/** Gives one change for each object. */
export async function dryRunObjects(
  objects: readonly Manifest[],
  original: Manifest | undefined,
  signal: AbortSignal,
): Promise<Change[]> {
  const changes: Change[] = []
  for (const object of objects) {
    signal.throwIfAborted()
    try {
      changes.push(await dryRunOne(await plan(object, original)))
    } catch (error) {
      const title = titleOf(object)
      const needed = objects.find(
        (other, index) => changes[index]?.outcome === 'Create' && dependsOn(object, other, error),
      )
      if (needed) {
        const message = `It can only be checked once ${titleOf(needed)} exists.`
        changes.push({ title, outcome: 'Not checked', message, lines: diffLines('', yamlOf(object)) })
      } else changes.push({ title, outcome: 'Rejected', message: (error as Error).message, lines: [] })
    }
  }
  return changes
}

/** A new CustomResourceDefinition takes a moment to be served. */
async function planWhenServed(object: Manifest, original: Manifest | undefined): Promise<Write> {
  for (let attempt = 0; ; attempt++) {
    try {
      return await plan(object, original)
    } catch (error) {
      if (!isNotFound(error) || attempt === 20) throw error
      await new Promise((resolve) => setTimeout(resolve, 250))
    }
  }
}

/** Applies the objects in order, and stops at the first failure. */
export async function apply(text: string, base: string | undefined, signal: AbortSignal): Promise<Manifest[]> {
  const { objects, original } = parse(text, base)
  return applyObjects(objects, original, signal)
}

export async function applyObjects(
  objects: readonly Manifest[],
  original: Manifest | undefined,
  signal: AbortSignal,
): Promise<Manifest[]> {
  const applied: Manifest[] = []
  for (const object of objects) {
    try {
      const { method, path, body, type } = await planWhenServed(object, original)
      signal.throwIfAborted()
      applied.push(await sendBody<Manifest>(method, path, JSON.stringify(body), type))
    } catch (cause) {
      const progress = objects.length > 1 ? `Applied ${applied.length} of ${objects.length} objects. ` : ''
      throw new Error(`${progress}${titleOf(object)}: ${(cause as Error).message}`, { cause })
    }
  }
  return applied
}
