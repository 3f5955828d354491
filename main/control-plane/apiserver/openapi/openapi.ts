import type { Kind, Subresource } from '../../../api/kinds/kind.ts'
import { encodeOpenApiV2 } from '../../../api/machinery/codec/openapi-v2-protobuf.ts'
import { compareBytes } from '../../../api/machinery/go-text.ts'
import { canonicalJson } from '../../../api/machinery/hash.ts'
import { longHash } from '../../../api/machinery/long-hash.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import { loadDescriptions } from '../../../api/machinery/openapi/descriptions.ts'
import { openApiV2, openApiV3, openApiV3Index } from '../../../api/machinery/openapi/document.ts'
import type { DocumentContent } from '../../../api/machinery/openapi/document.ts'
import type { OpenApiKind, OpenApiSubresource } from '../../../api/machinery/openapi/kind.ts'
import {
  groupRoute,
  groupsRoute,
  issuerRoutes,
  resourcesRoute,
  versionRoute,
} from '../../../api/machinery/openapi/own-routes.ts'
import type { Route } from '../../../api/machinery/openapi/routes.ts'
import { sha256 } from '../../../api/machinery/sha256.ts'
import type { JsonObject } from '../../../api/machinery/json-value.ts'
import type { DocumentPart } from '../aggregation/remote-discovery.ts'
import type { Aggregation } from '../aggregation/aggregation.ts'
import { connectOptionsOf } from '../discovery/discovery.ts'
import type { ApiRequest } from '../handlers/request.ts'
import { parseAccept } from '../negotiation/accept.ts'
import type { Resources } from '../registry/resources.ts'
import { nameOf } from '../pipeline/router.ts'
import { nearestRelease } from '../../../api/machinery/releases.ts'

const encoder = new TextEncoder()
/** The types that clients request. The first is not a valid media type, so responses never use it. */
const v2ProtobufAccepted: readonly string[] = [
  'application/com.github.proto-openapi.spec.v2@v1.0+protobuf',
  'application/com.github.proto-openapi.spec.v2.v1.0+protobuf',
]
const v2Protobuf = v2ProtobufAccepted[1]!
const v3Protobuf = 'application/com.github.proto-openapi.spec.v3@v1.0+protobuf'
const scale = { group: 'autoscaling', version: 'v1', kind: 'Scale', schema: 'io.k8s.api.autoscaling.v1.Scale' }

/**
 * Serves `/openapi/v2` and `/openapi/v3`. Documents and their field descriptions are built on first request, and cached
 * until the served kinds change. Hashes come from the kind declarations, so serving the index builds no document.
 */
export class OpenApi {
  readonly #resources: Resources
  readonly #made = new Map<string, Promise<Uint8Array>>()
  readonly #aggregation: Aggregation | undefined
  #index: Readonly<Record<string, string>> | undefined
  #content: ReadonlyMap<string, DocumentContent> | undefined
  readonly #version: string

  constructor(resources: Resources, version: string, aggregation?: Aggregation) {
    this.#version = version
    this.#resources = resources
    this.#aggregation = aggregation
    aggregation?.discovery.onChange(() => {
      this.#made.delete('v2')
      this.#made.delete('v2 protobuf')
    })
    resources.onChange(() => {
      this.#made.clear()
      this.#index = undefined
      this.#content = undefined
    })
  }

  /** Serves an OpenAPI path. Returns false for any other path. */
  serve(request: ApiRequest): false | Promise<void> {
    const { path } = request.info
    if (path === '/openapi/v2') return this.#serveV2(request)
    if (path === '/openapi/v3') {
      this.#respond(
        request,
        encoder.encode(
          `${JSON.stringify(openApiV3Index({ ...this.#hashes(), ...this.#aggregation?.discovery.openApiHashes() }))}\n`,
        ),
        'application/json',
        '',
      )
      return Promise.resolve()
    }
    const groupVersion = path.startsWith('/openapi/v3/') ? path.slice('/openapi/v3/'.length) : undefined
    const passed = groupVersion === undefined ? undefined : this.#aggregation?.openApi(request, groupVersion)
    if (passed) return passed
    if (groupVersion === undefined) return false
    if (this.#hashes()[groupVersion] === undefined) {
      request.respond({ status: 404, headers: { 'cache-control': 'no-cache, private' } })
      return Promise.resolve()
    }
    return this.#serveV3(request, groupVersion)
  }

  async #serveV2(request: ApiRequest): Promise<void> {
    const accepted = parseAccept(request.exchange.request.headers['accept'] ?? '').map(
      ({ type, subtype }) => `${type}/${subtype}`,
    )
    if (
      accepted.length > 0 &&
      !accepted.some(
        (mediaType) =>
          mediaType === 'application/json' || mediaType.endsWith('/*') || v2ProtobufAccepted.includes(mediaType),
      )
    )
      return request.respond({ status: 406, headers: {} })
    const protobuf = prefers(request, v2ProtobufAccepted)
    const tag = longHash(canonicalJson({ ...this.#hashes(), ...this.#aggregation?.discovery.openApiHashes() }))
    if (this.#unchanged(request, tag)) return
    const body = await this.#document(request, protobuf ? 'v2 protobuf' : 'v2', async () => {
      const document = withRemote(
        openApiV2(this.#everything(), nearestRelease(this.#version), await loadDescriptions()),
        this.#aggregation?.discovery.documentParts() ?? [],
      )
      return protobuf ? encodeOpenApiV2(document) : encoder.encode(JSON.stringify(document))
    })
    this.#respond(request, body, protobuf ? v2Protobuf : 'application/json', tag)
  }

  async #serveV3(request: ApiRequest, groupVersion: string): Promise<void> {
    const hash = this.#hashes()[groupVersion]!
    if (this.#unchanged(request, hash)) return
    const body = await this.#document(request, groupVersion, async () =>
      encoder.encode(
        JSON.stringify(
          openApiV3(this.#contents().get(groupVersion)!, nearestRelease(this.#version), await loadDescriptions()),
        ),
      ),
    )
    const immutable =
      request.info.query.get('hash') === hash
        ? { 'cache-control': 'public, immutable', expires: 'Thu, 31 Dec 2099 23:59:59 GMT' }
        : undefined
    this.#respond(request, body, 'application/json', hash, immutable)
  }

  /** Loading happens outside the simulation, so virtual time is held until it finishes. */
  async #document(request: ApiRequest, key: string, make: () => Promise<Uint8Array>): Promise<Uint8Array> {
    const { kernel } = request.context.process
    let made = this.#made.get(key)
    if (!made) {
      made = make()
      this.#made.set(key, made)
    }
    kernel.hold(made)
    const cause = kernel.trace.current
    const body = await made
    kernel.trace.current = cause
    return body
  }

  #unchanged(request: ApiRequest, tag: string): boolean {
    if (request.exchange.request.headers['if-none-match'] !== `"${tag}"`) return false
    request.respond({ status: 304, headers: { etag: `"${tag}"`, 'cache-control': 'no-cache, private' } })
    return true
  }

  #respond(
    request: ApiRequest,
    body: Uint8Array,
    contentType: string,
    tag: string,
    more: Readonly<Record<string, string>> = {},
  ): void {
    request.respond({
      status: 200,
      headers: {
        'cache-control': 'no-cache, private',
        vary: 'Accept-Encoding, Accept',
        'content-type': contentType,
        ...(tag === '' ? {} : { etag: `"${tag}"` }),
        ...more,
      },
      body,
    })
  }

  /** A hash of each document's inputs, keyed by its path in the index. */
  #hashes(): Readonly<Record<string, string>> {
    return (this.#index ??= Object.fromEntries(
      [...this.#contents()].map(([path, { kinds, routes }]) => [
        path,
        longHash([this.#version, canonicalJson(routes), ...kinds.map(hashOf)].join(' ')),
      ]),
    ))
  }

  /** The kinds and non-resource routes of each document, keyed by its path in the index. */
  #contents(): ReadonlyMap<string, DocumentContent> {
    if (this.#content) return this.#content
    const found = new Map<string, { readonly kinds: OpenApiKind[]; readonly routes: Route[] }>()
    const at = (path: string): { readonly kinds: OpenApiKind[]; readonly routes: Route[] } => {
      const key = path.replace(/^\/|\/$/g, '')
      const known = found.get(key) ?? { kinds: [], routes: [] }
      found.set(key, known)
      return known
    }
    for (const route of [groupsRoute, versionRoute, ...issuerRoutes]) at(route.path).routes.push(route)
    for (const { kind } of this.#resources.all()) {
      const group = groupRoute(kind.group)
      const content = at(pathOf(kind))
      if (!kind.custom && content.kinds.length === 0) {
        content.routes.push(resourcesRoute(kind.group, kind.version))
        if (at(group.path).routes.length === 0) at(group.path).routes.push(group)
      }
      content.kinds.push(described(kind))
    }
    return (this.#content = new Map([...found].sort(([a], [b]) => compareBytes(a, b))))
  }

  #everything(): DocumentContent {
    const all = [...this.#contents().values()]
    return { kinds: all.flatMap(({ kinds }) => kinds), routes: all.flatMap(({ routes }) => routes) }
  }
}

/** Merges the aggregated APIs into the document. Local definitions win on conflict. */
function withRemote(document: JsonObject, parts: Iterable<DocumentPart>): JsonObject {
  const merged = { ...document }
  for (const part of parts)
    for (const name of ['paths', 'definitions', 'parameters'] as const)
      merged[name] = { ...part[name], ...(merged[name] as JsonObject) }
  return merged
}

const hashes = new WeakMap<OpenApiKind, string>()

/** Cache the hash, so a large CRD is not rehashed whenever another one changes. */
function hashOf(kind: OpenApiKind): string {
  let hash = hashes.get(kind)
  if (hash === undefined) hashes.set(kind, (hash = sha256(encoder.encode(canonicalJson(kind)))))
  return hash
}

const descriptions = new WeakMap<Kind, OpenApiKind>()

function described(kind: Kind): OpenApiKind {
  let made = descriptions.get(kind)
  if (!made) descriptions.set(kind, (made = describe(kind)))
  return made
}

/** `api/v1` or `apis/<group>/<version>`. */
function pathOf(kind: Kind): string {
  return kind.group === '' ? `api/${kind.version}` : `apis/${kind.group}/${kind.version}`
}

function describe(kind: Kind): OpenApiKind {
  const { group, version, plural, namespaced, verbs, schema, strategy } = kind
  return {
    group,
    version,
    kind: kind.kind,
    plural,
    namespaced,
    verbs,
    schema,
    ...(kind.custom ? { structural: kind.custom.structural } : {}),
    ...(strategy.returnsDeleted ? { returnsDeleted: true } : {}),
    subresources: kind.subresources.map((subresource) => describeSubresource(kind, subresource)),
  }
}

function describeSubresource(kind: Kind, subresource: Subresource<KubeObject>): OpenApiSubresource {
  if (subresource.type !== 'named')
    return {
      name: nameOf(subresource),
      verbs: ['get', 'update', 'patch'],
      ...(subresource.type === 'scale' ? { body: scale } : {}),
    }
  const { name, verbs, body } = subresource
  if (body) return { name, verbs, body }
  const folder = kind.schema.slice(0, kind.schema.lastIndexOf('.') + 1)
  const connects = connectOptionsOf(kind, name)
  if (connects)
    return { name, verbs, options: `${folder}${connects}`, ...(name === 'proxy' ? { passesPaths: true } : {}) }
  return name === 'log' ? { name, verbs, options: `${folder}PodLogOptions`, returnsText: true } : { name, verbs }
}

/** Whether the client prefers protobuf to JSON. OpenAPI v3 is served only as JSON, which clients accept. */
function prefers(request: ApiRequest, mediaTypes: readonly string[]): boolean {
  for (const { type, subtype } of parseAccept(request.exchange.request.headers['accept'] ?? '')) {
    const wanted = `${type}/${subtype}`
    if (mediaTypes.includes(wanted)) return true
    if (wanted === 'application/json' || wanted === '*/*' || wanted === v3Protobuf) return false
  }
  return false
}
