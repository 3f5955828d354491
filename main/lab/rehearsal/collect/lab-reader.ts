import type { ApiRequest, ApiResponse } from '../../../../preload/contract/api.ts'
import { kindFor } from '../../../api/kinds/registry.ts'
import type { Unstructured } from '../../../api/machinery/object.ts'

export interface KindName {
  readonly group: string
  readonly kind: string
}

export interface ObjectName extends KindName {
  readonly name: string
  readonly namespace?: string
}

export type SendRequest = (request: ApiRequest) => Promise<ApiResponse>

export const gatewayGroup = 'gateway.networking.k8s.io'

const gatewayKinds = new Map([
  ['HTTPRoute', { version: 'v1', plural: 'httproutes', namespaced: true }],
  ['Gateway', { version: 'v1', plural: 'gateways', namespaced: true }],
  ['GatewayClass', { version: 'v1', plural: 'gatewayclasses', namespaced: false }],
  ['ReferenceGrant', { version: 'v1beta1', plural: 'referencegrants', namespaced: true }],
])

/** Reads a lab's objects. It sends only GET requests, and each of them once. */
export class LabReader {
  readonly #send: SendRequest
  readonly #bodies = new Map<string, Promise<unknown>>()

  constructor(send: SendRequest) {
    this.#send = send
  }

  /** Without a namespace, lists all of them. A kind that the lab does not serve has no objects. */
  async list(kind: KindName, namespace?: string): Promise<Unstructured[]> {
    const path = collectionPath(kind, namespace)
    const list = (path && (await this.#read(path))) as { apiVersion: string; items?: Unstructured[] } | undefined
    return (list?.items ?? []).map((item) => ({ ...item, apiVersion: list!.apiVersion, kind: kind.kind }))
  }

  async get(object: ObjectName): Promise<Unstructured | undefined> {
    const path = collectionPath(object, object.namespace)
    if (!path || !object.name) return undefined
    return (await this.#read(`${path}/${encodeURIComponent(object.name)}`)) as Unstructured | undefined
  }

  #read(path: string): Promise<unknown> {
    if (!this.#bodies.has(path)) this.#bodies.set(path, this.#send({ method: 'GET', path }).then(bodyOf))
    return this.#bodies.get(path)!
  }
}

function collectionPath({ group, kind }: KindName, namespace: string | undefined): string | undefined {
  const declared = group === gatewayGroup ? gatewayKinds.get(kind) : kindFor(group, kind)
  if (!declared) return undefined
  const root = group ? `/apis/${group}/${declared.version}` : `/api/${declared.version}`
  const scope = declared.namespaced && namespace ? `/namespaces/${encodeURIComponent(namespace)}` : ''
  return `${root}${scope}/${declared.plural}`
}

function bodyOf({ status, body }: ApiResponse): unknown {
  if (status === 404) return undefined
  if (status < 300) return JSON.parse(body)
  const message = body.startsWith('{') ? (JSON.parse(body) as { message?: string }).message : body.trim()
  throw new Error(`the lab's objects could not be read: ${message || `status ${status}`}`)
}
