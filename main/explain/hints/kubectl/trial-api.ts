/** Answers a trial's requests from the API servers' caches. It stores nothing, and sends nothing into the cluster. */
import { DecodeError, parseJson } from '../../../api/machinery/codec/json.ts'
import { decodeTyped } from '../../../api/machinery/codec/typed.ts'
import { matchesFields, parseFieldSelector } from '../../../api/machinery/fields.ts'
import { applyJsonPatch } from '../../../api/machinery/json-patch.ts'
import type { JsonObject } from '../../../api/machinery/json-value.ts'
import { matchesSelector, parseSelector } from '../../../api/machinery/labels.ts'
import { applyMergePatch } from '../../../api/machinery/merge-patch.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import { mustSchemaOf } from '../../../api/machinery/schema.ts'
import { alreadyExists, badRequest, invalid, notFound, StatusError } from '../../../api/machinery/status-error.ts'
import { applyStrategicMergePatch } from '../../../api/machinery/strategic-merge-patch.ts'
import { groupVersionOf } from '../../../cli/common/connection/mapper.ts'
import { requestInfoOf, type RequestInfo } from '../../../api/machinery/request-info/request-info.ts'
import type { HttpRequest, HttpResponse } from '../../../kernel/http.ts'
import type { ClusterState, DiscoveredResource } from '../base/cluster-state.ts'
import type { Write } from '../base/scene.ts'
import { validationErrors } from '../base/validation.ts'
import { objectOf, objectsOf } from '../base/resource-objects.ts'

export interface TrialCall {
  readonly info: RequestInfo
  /** The method, path and body, which decide the request's effect. */
  readonly request: string
  readonly status: number
  readonly isEmptyList: boolean
}

/** Enough to tell whether a command finds and prints anything. */
const listedMax = 20
const decoder = new TextDecoder()

export function fieldText({ builtIn }: DiscoveredResource, object: KubeObject, field: string): string | undefined {
  if (field === 'metadata.name') return object.metadata.name
  return field === 'metadata.namespace' ? (object.metadata.namespace ?? '') : builtIn?.selectableFields[field]?.(object)
}

export const selectableFields = ({ builtIn }: DiscoveredResource): string[] => [
  'metadata.name',
  'metadata.namespace',
  ...Object.keys(builtIn?.selectableFields ?? {}),
]

function discovery({ resources }: ClusterState, isCore: boolean): object {
  const items = resources
    .filter(({ group }) => (group === '') === isCore)
    .map((each) => {
      const { plural, kind, namespaced, singular, verbs, shortNames, categories, subresources } = each
      const entry = {
        ...{ resource: plural, responseKind: { kind }, singularResource: singular, verbs, shortNames, categories },
        scope: namespaced ? 'Namespaced' : 'Cluster',
        subresources: subresources.map((subresource) => ({ subresource })),
      }
      return { metadata: { name: each.group }, versions: [{ version: each.version, resources: [entry] }] }
    })
  return { items }
}

export class TrialApi {
  readonly calls: TrialCall[] = []
  readonly writes: Write[] = []
  readonly #cluster: ClusterState
  /** Whether a write must pass its kind's validation. Without admission and allocation, that can be too strict. */
  readonly #validates: boolean

  constructor(cluster: ClusterState, validates: boolean) {
    this.#cluster = cluster
    this.#validates = validates
  }

  /** Answers a request, or returns undefined if only the cluster itself can. */
  answer({ method, path, headers, body }: HttpRequest): HttpResponse | undefined {
    const info = requestInfoOf(method, path)
    if (info.path === '/api' || info.path === '/apis')
      return { status: 200, headers: {}, body: discovery(this.#cluster, info.path === '/api') }
    const text = body instanceof Uint8Array ? decoder.decode(body) : (JSON.stringify(body) ?? '')
    let [status, answer]: [number, object | undefined] = [200, undefined]
    try {
      answer = this.#serve(info, text, headers['content-type'] ?? '')
    } catch (error) {
      // The parsers of selectors and patches throw plain errors.
      const refusal = error instanceof StatusError ? error : badRequest(String(error))
      ;[status, answer] = [refusal.code, refusal.status]
    }
    const isEmptyList = (answer as { readonly items?: unknown[] } | undefined)?.items?.length === 0
    this.calls.push({ info, request: `${method} ${path} ${text}`, status, isEmptyList })
    return answer && { status, headers: {}, body: answer }
  }

  #serve(info: RequestInfo, body: string, contentType: string): object | undefined {
    const { verb, name, namespace, subresource } = info
    const resource = this.#cluster.resourceAt(info)
    if (!resource || !resource.verbs.includes('get') || verb === 'watch') return undefined
    if (resource.namespaced && namespace && !this.#cluster.hasNamespace(namespace))
      throw notFound({ group: '', resource: 'namespaces' }, namespace)
    if (verb === 'list') return this.#list(resource, info)
    if (name === '') return verb === 'create' ? this.#create(resource, info, parseJson(body) as KubeObject) : undefined
    const stored = objectOf(this.#cluster.snapshot, resource, namespace, name)
    if (!stored && contentType.includes('apply-patch')) return undefined
    if (!stored || (subresource && !resource.subresources.includes(subresource))) throw notFound(info, name)
    if (subresource) return undefined
    const object = { ...stored, apiVersion: groupVersionOf(resource), kind: resource.kind }
    if (verb === 'update') return this.#checked(resource, parseJson(body), stored)
    if (verb === 'delete') return { kind: 'Status', status: 'Success' }
    if (verb !== 'patch' || contentType.includes('apply-patch')) return object
    const patch = parseJson(body)
    if (contentType.includes('json-patch')) return this.#checked(resource, applyJsonPatch(object, patch), stored)
    if (Array.isArray(patch)) throw badRequest('a merge patch is an object')
    if (!contentType.includes('strategic')) return this.#checked(resource, applyMergePatch(object, patch), stored)
    if (!resource.builtIn) throw badRequest('a custom resource has no strategic merge patch')
    const definition = mustSchemaOf(resource.builtIn.schema)
    return this.#checked(
      resource,
      applyStrategicMergePatch(object as unknown as JsonObject, patch as JsonObject, definition),
      stored,
    )
  }

  #list(resource: DiscoveredResource, { namespace, query }: RequestInfo): object {
    const labels = parseSelector(query.get('labelSelector'))
    const fields = parseFieldSelector(query.get('fieldSelector'))
    if (resource.builtIn && fields.terms.some(({ field }) => !selectableFields(resource).includes(field)))
      throw badRequest('the field cannot be selected')
    const items = objectsOf(this.#cluster.snapshot, resource, namespace || undefined)
      .filter((each) => matchesSelector(labels, each.metadata.labels))
      .filter((each) => matchesFields(fields, (field) => fieldText(resource, each, field)))
    return { kind: `${resource.kind}List`, metadata: {}, items: items.slice(0, listedMax) }
  }

  #create(resource: DiscoveredResource, info: RequestInfo, object: KubeObject): object {
    const { name = '' } = object.metadata ?? {}
    if (objectOf(this.#cluster.snapshot, resource, info.namespace, name)) throw alreadyExists(info, name)
    return this.#checked(resource, object)
  }

  #checked(resource: DiscoveredResource, value: unknown, old?: KubeObject): object {
    if (resource.builtIn && decodeTyped(value, mustSchemaOf(resource.builtIn.schema)).unknownFields.length > 0)
      throw new DecodeError('unknown field')
    const errors = this.#validates ? validationErrors(resource, value, old) : []
    if (errors.length > 0) throw invalid(resource, '', errors)
    this.writes.push({ resource, before: old, after: value as KubeObject })
    return value as object
  }
}
