import type { HttpRequest, HttpResponse } from '../../../kernel/http.ts'
import { bodyBytes } from '../../../kernel/http1.ts'
import { sha256Digest } from '../../../node/runtime/images/image.ts'
import { parseReference } from '../../../node/runtime/images/reference.ts'
import { documentBytesMax, fieldsOf, isDigest, jsonFields } from '../../../node/runtime/images/remote/oci-documents.ts'
import { RegistryError } from './registry-error.ts'
import type { RegistryStorage } from './storage.ts'

const route = /^\/v2\/(.+)\/(tags(?=\/list$)|manifests|blobs\/uploads|blobs)\/([^/]*)$/
const nameLengthMax = 255
const revisions = '_manifests/revisions'

interface Call {
  readonly method: string
  readonly name: string
  /** A tag, a digest or an upload's id. */
  readonly target: string
  readonly query: URLSearchParams
  readonly headers: HttpRequest['headers']
  readonly body: Uint8Array
}

export const jsonResponse = (status: number, value: object, headers: HttpResponse['headers'] = {}): HttpResponse => ({
  status,
  headers: { 'content-type': 'application/json', ...headers },
  body: new TextEncoder().encode(`${JSON.stringify(value)}\n`),
})

/** The OCI distribution API, without the optional referrers list and range requests. */
export class DistributionApi {
  readonly #storage: RegistryStorage
  readonly #newId: () => string
  readonly #deletes: boolean

  constructor(storage: RegistryStorage, newId: () => string, deletes: boolean) {
    this.#storage = storage
    this.#newId = newId
    this.#deletes = deletes
  }

  /** Handles a request. Returns undefined for a path outside the API. Throws RegistryError and FileError. */
  answer({ method, path: url, headers, body }: HttpRequest): HttpResponse | undefined {
    const [path = ''] = url.split('?')
    const query = new URLSearchParams(url.slice(path.length))
    if (path === '/v2/') return jsonResponse(200, {})
    const list = (key: string, all: readonly string[], more = {}): HttpResponse => {
      if (method !== 'GET' && method !== 'HEAD') throw new RegistryError('UNSUPPORTED')
      const { entries, next } = pageOf(all, query)
      return jsonResponse(200, { ...more, [key]: entries }, next ? { link: `<${path}?${next}>; rel="next"` } : {})
    }
    if (path === '/v2/_catalog') return list('repositories', this.#storage.repositories())
    const [, name, section, target = ''] = route.exec(path) ?? []
    if (name === undefined) return undefined
    if (!isName(name)) throw new RegistryError('NAME_INVALID')
    if (section === 'tags') {
      const tags = this.#storage.tags(name)
      if (!tags) throw new RegistryError('NAME_UNKNOWN')
      return list('tags', tags, { name })
    }
    if (method === 'DELETE' && section !== 'blobs/uploads' && !this.#deletes) throw new RegistryError('UNSUPPORTED')
    const call = { method, name, target: target.replace(/%3A/i, ':'), query, headers, body: bodyBytes(body) }
    if (section === 'manifests') return method === 'PUT' ? this.#putManifest(call) : this.#manifest(call)
    if (section === 'blobs') return this.#blob(call)
    return target === '' ? this.#startUpload(call) : this.#upload(call)
  }

  #blob({ method, name, target }: Call): HttpResponse {
    const content = this.#storage.read(name, '_layers', requireDigest(target))
    if (!content) throw new RegistryError('BLOB_UNKNOWN')
    if (method !== 'DELETE') return contentResponse(method, target, 'application/octet-stream', content)
    this.#storage.unlink(name, '_layers', target)
    return { status: 202, headers: {} }
  }

  #manifest({ method, name, target }: Call): HttpResponse {
    const storage = this.#storage
    const digest = isTag(target) ? storage.digestOf(name, target) : target
    const content = isDigest(digest) && storage.read(name, revisions, digest)
    if (!content) throw new RegistryError('MANIFEST_UNKNOWN')
    if (method !== 'DELETE') return contentResponse(method, digest, mediaTypeOf(content), content)
    for (const tag of isTag(target) ? [target] : (storage.tags(name) ?? []))
      if (storage.digestOf(name, tag) === digest) storage.untag(name, tag)
    if (!isTag(target)) storage.unlink(name, revisions, digest)
    return { status: 202, headers: {} }
  }

  #putManifest({ name, target, body }: Call): HttpResponse {
    if (body.length > documentBytesMax)
      throw new RegistryError('MANIFEST_INVALID', `larger than ${documentBytesMax / 1024 ** 2} MiB`)
    const digest = sha256Digest(body)
    if (!isTag(target) && target !== digest)
      throw new RegistryError(target.includes(':') ? 'DIGEST_INVALID' : 'TAG_INVALID')
    const { schemaVersion, manifests, config, layers } = jsonFields(body)
    const parts: unknown = manifests ?? (Array.isArray(layers) && [config, ...(layers as unknown[])])
    if (schemaVersion !== 2 || !Array.isArray(parts)) throw new RegistryError('MANIFEST_INVALID')
    for (const part of new Set(parts.map((each) => fieldsOf(each).digest))) {
      if (!isDigest(part)) throw new RegistryError('MANIFEST_INVALID', 'a descriptor needs a sha256 digest')
      if (!this.#storage.read(name, manifests ? revisions : '_layers', part))
        throw new RegistryError('MANIFEST_BLOB_UNKNOWN', part)
    }
    this.#storage.add(name, revisions, digest, body)
    if (isTag(target)) this.#storage.tag(name, target, digest)
    return created(name, 'manifests', digest)
  }

  #startUpload(call: Call): HttpResponse {
    const { method, name, query } = call
    if (method !== 'POST') throw new RegistryError('UNSUPPORTED')
    const mount = query.get('mount')
    const from = query.get('from') ?? ''
    const mounted = isDigest(mount) && isName(from) && this.#storage.read(from, '_layers', mount)
    if (mounted) {
      this.#storage.add(name, '_layers', mount, mounted)
      return created(name, 'blobs', mount)
    }
    const whole = query.has('digest') && requireDigest(query.get('digest'))
    const target = this.#newId()
    this.#storage.startUpload(name, target)
    return this.#upload({ ...call, target, method: whole ? 'PUT' : 'PATCH' })
  }

  #upload({ method, name, target: id, query, headers, body }: Call): HttpResponse {
    const storage = this.#storage
    if (!/^[0-9a-f-]{36}$/.test(id)) throw new RegistryError('BLOB_UPLOAD_UNKNOWN')
    const size = storage.uploaded(name, id).length
    const progress = (status: number, bytes: number): HttpResponse => ({
      status,
      headers: {
        location: `/v2/${name}/blobs/uploads/${id}`,
        range: `0-${Math.max(0, bytes - 1)}`,
        'docker-upload-uuid': id,
      },
    })
    if (method === 'GET' || method === 'HEAD') return progress(204, size)
    if (method === 'DELETE') {
      storage.cancelUpload(name, id)
      return { status: 204, headers: {} }
    }
    if (method !== 'PATCH' && method !== 'PUT') throw new RegistryError('UNSUPPORTED')
    const range = headers['content-range']
    if (range !== undefined && range !== `${size}-${size + body.length - 1}`) throw new RegistryError('RANGE_INVALID')
    const digest = method === 'PUT' && requireDigest(query.get('digest'))
    storage.append(name, id, body)
    if (!digest) return progress(202, size + body.length)
    storage.finishUpload(name, id, digest)
    return created(name, 'blobs', digest)
  }
}

const isTag = (text: string): boolean => /^\w[\w.-]{0,127}$/.test(text)
const isName = (text: string): boolean =>
  text.length <= nameLengthMax && parseReference(`localhost/${text}`)?.path === text

function requireDigest(text: string | null): string {
  if (!isDigest(text)) throw new RegistryError('DIGEST_INVALID')
  return text
}

function mediaTypeOf(manifest: Uint8Array): string {
  const { mediaType, manifests } = jsonFields(manifest)
  if (typeof mediaType === 'string' && /^[\w./+-]+$/.test(mediaType)) return mediaType
  return `application/vnd.oci.image.${manifests ? 'index' : 'manifest'}.v1+json`
}

function contentResponse(method: string, digest: string, type: string, body: Uint8Array): HttpResponse {
  if (method !== 'GET' && method !== 'HEAD') throw new RegistryError('UNSUPPORTED')
  const headers = { 'content-type': type, 'content-length': String(body.length), 'docker-content-digest': digest }
  return { status: 200, headers: { ...headers, etag: `"${digest}"` }, body }
}

function created(name: string, section: string, digest: string): HttpResponse {
  return { status: 201, headers: { location: `/v2/${name}/${section}/${digest}`, 'docker-content-digest': digest } }
}

function pageOf(all: readonly string[], query: URLSearchParams): { entries: string[]; next?: string } {
  const n = query.get('n')
  if (n !== null && !/^\d+$/.test(n)) throw new RegistryError('PAGINATION_NUMBER_INVALID')
  const rest = all.filter((entry) => entry > (query.get('last') ?? ''))
  const entries = n === null ? rest : rest.slice(0, Number(n))
  const last = entries.at(-1)
  if (last === undefined || entries.length === rest.length) return { entries }
  return { entries, next: `last=${encodeURIComponent(last)}&n=${n}` }
}
