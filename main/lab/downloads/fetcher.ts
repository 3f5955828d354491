import { createHash } from 'node:crypto'
import type { DownloadRequest, DownloadResponse } from '../../kernel/downloads.ts'
import { isPlainlyPrivate } from './addresses.ts'
import { BackOff, retryAfterMs } from './back-off.ts'
import { sha256, type DownloadCache, type StoredResponse } from './cache.ts'
import type { Consent } from './consent.ts'
import { decodedBody } from './content-encoding.ts'
import { exchange, privateAddressRefusal, tooLargeRefusal } from './exchange.ts'
import { defaultLimits, RequestSlots, type Limits } from './limits.ts'
import { webUrl } from './origins.ts'
import { Refusal } from './refusal.ts'
import { hostTransport, type Transport } from './transport.ts'

export interface FetcherOptions {
  readonly consent: Consent
  readonly mirrors: ReadonlyMap<string, string>
  readonly cache?: DownloadCache
  readonly transport?: Transport
  readonly limits?: Partial<Limits>
}

interface Control {
  readonly signal: AbortSignal
  readonly onPrompt: () => void
}

type Hop = StoredResponse & { readonly cached: boolean }

const redirectStatuses = [301, 302, 303, 307, 308]
const gatewayErrors = [502, 503, 504]
const unreachable = ['offline', 'unknown-host', 'timeout', 'truncated']
const digestPattern = /^(?:sha1:[0-9a-f]{40}|sha256:[0-9a-f]{64}|sha384:[0-9a-f]{96}|sha512:[0-9a-f]{128})$/
const urlLengthMax = 8_192
const uploadPackBytesMax = 64 * 2 ** 10
const errorBytesMax = 16 * 2 ** 10

/** Follows a download through its redirects. Each hop passes consent, a mirror or the address rules, and the cache. */
export class Fetcher {
  readonly #options: FetcherOptions
  readonly #transport: Transport
  readonly #limits: Limits
  readonly #slots: RequestSlots
  /** By registry. Every node shares the user's address, so one 429 pauses them all. */
  readonly #rateLimited = new BackOff<Hop>()
  /** By origin and digest. */
  readonly #damaged = new BackOff<Refusal>()

  constructor(options: FetcherOptions) {
    this.#options = options
    this.#transport = options.transport ?? hostTransport()
    this.#limits = { ...defaultLimits, ...options.limits }
    this.#slots = new RequestSlots(this.#limits)
  }

  /** Throws a Refusal. */
  async fetch(request: DownloadRequest, control: Control): Promise<DownloadResponse> {
    const { consent, mirrors, cache } = this.#options
    let from = webUrl(request.referrer ?? '')?.origin
    let url = this.#unmirrored(checkedUrl(request.url), from)
    checkRequest(request, url)
    const digest = request.method === 'HEAD' ? undefined : request.digest
    for (let redirects = 0; ; redirects++) {
      const { origin } = url
      const isMirrorServer = this.#isMirrorServer(url, from)
      if (!isMirrorServer && !mirrors.has(origin) && isPlainlyPrivate(url)) throw privateAddressRefusal(url)
      if (!isMirrorServer) await consent.require(url, from, request, control)
      const stored = digest && redirects === 0 ? await cache?.get(digest) : undefined
      const hop = stored ? { ...stored, cached: true } : await this.#pacedHop(url, isMirrorServer, request, control)
      const location = redirectStatuses.includes(hop.status) ? hop.headers.location : undefined
      if (location === undefined || request.followRedirects === false) {
        const bytesMax = this.#bytesMax(request)
        // Some object stores label a gzip layer as encoded, although its digest is that of the gzip file.
        const isFinal = stored || location !== undefined || (digest && isLabelledOnly(hop, digest))
        const body = isFinal ? hop.body : await decodedBody(hop, request.decode ?? [], origin, bytesMax)
        if (body.length > bytesMax) throw tooLargeRefusal(origin, bytesMax)
        if (digest && hop.status === 200 && !stored) await this.#keepVerified(digest, { ...hop, body }, origin)
        return { ok: true, ...hop, body, url: url.href }
      }
      if (request.gitUploadPack)
        throw new Refusal('unsupported', origin, `${origin} redirected git's request; clone from its new address`)
      if (redirects === this.#limits.redirects)
        throw new Refusal('too-many-redirects', origin, `${origin} redirected over ${redirects} times; check the URL`)
      url = checkedUrl(location, url.href)
      if (url.origin !== origin) request = { ...request, bearerToken: undefined }
      from = origin
    }
  }

  /** Repeats a recent failure instead of a request that would only load the server. */
  async #pacedHop(url: URL, isMirrorServer: boolean, request: DownloadRequest, control: Control): Promise<Hop> {
    const { registry, digest, noStore } = request
    const damaged = this.#damaged.current(`${url.origin} ${digest}`)
    if (damaged) throw damaged
    if (registry === undefined) return this.#hop(url, isMirrorServer, request, control)
    const limited = this.#rateLimited.current(registry)
    if (limited) return limited
    const hop = await this.#hop(url, isMirrorServer, request, control)
    if (hop.status === 429)
      this.#rateLimited.add(registry, { ...hop, body: hop.body.slice(0, errorBytesMax) }, retryAfterMs(hop))
    // Token requests and HEAD requests succeed even while pulls are limited.
    else if (hop.status === 200 && !hop.cached && !noStore) this.#rateLimited.reset(registry)
    return hop
  }

  async #hop(url: URL, isMirrorServer: boolean, request: DownloadRequest, { signal }: Control): Promise<Hop> {
    const { origin } = url
    const { gitUploadPack: body, accept = '*/*' } = request
    const mirror = this.#options.mirrors.get(origin)
    const target = mirror === undefined ? url : new URL(mirror + url.pathname + url.search)
    const method = body ? 'POST' : (request.method ?? 'GET')
    const cache = request.noStore || request.digest ? undefined : this.#options.cache
    // By the URL that is really asked, so that a mirror's files never stand in for the origin's.
    const key = JSON.stringify([method, target.href, accept, body && sha256(body)])
    const stored = await cache?.get(key)
    const etag = stored?.status === 200 && method === 'GET' ? stored.headers.etag : undefined
    const headers = {
      accept,
      'accept-encoding': 'identity',
      'user-agent': body || url.search === '?service=git-upload-pack' ? 'git/Orrery' : 'Orrery',
      ...(body && { 'content-type': 'application/x-git-upload-pack-request', 'content-length': String(body.length) }),
      ...(request.bearerToken && { authorization: `Bearer ${request.bearerToken}` }),
      ...(etag && { 'if-none-match': etag }),
    }
    const totalMs = Math.min(this.#limits.totalMs, request.timeoutMs ?? Infinity)
    // Encoding makes content that is already compressed slightly larger.
    const overhead = request.decode ? 1_024 + Math.ceil(this.#bytesMax(request) / 100) : 0
    const bytes = Math.min(this.#bytesMax(request) + overhead, this.#limits.bytes)
    const limits = { bytes, responseMs: this.#limits.responseMs, totalMs }
    const isMirror = isMirrorServer || mirror !== undefined
    let response: StoredResponse
    try {
      response = await this.#slots.run(
        origin,
        () => exchange(this.#transport, { url: target, method, headers, body, signal, origin, isMirror, limits }),
        request.waitsIfBusy ? signal : undefined,
      )
    } catch (error) {
      if (!stored || !(error instanceof Refusal) || !unreachable.includes(error.reason)) throw error
      return { ...stored, cached: true }
    }
    if (stored && (response.status === 304 || gatewayErrors.includes(response.status)))
      return { ...stored, cached: true }
    if (mirror) response = { ...response, headers: this.#unmirroredHeaders(response.headers, target, origin) }
    if (response.status === 200 || redirectStatuses.includes(response.status)) await cache?.put(key, response)
    return { ...response, cached: false }
  }

  async #keepVerified(digest: string, response: StoredResponse, origin: string): Promise<void> {
    const actual = digestLike(digest, response.body)
    if (actual !== digest) {
      const message = `${origin} sent content with the digest ${actual} instead of ${digest}; try again later`
      const refusal = new Refusal('digest-mismatch', origin, message, actual)
      const key = `${origin} ${digest}`
      // Once may be a fault in transit, so the first retry is not delayed.
      this.#damaged.add(key, refusal, this.#damaged.has(key) ? undefined : 0)
      throw refusal
    }
    await this.#options.cache?.put(digest, response)
  }

  #bytesMax({ maxBytes = Infinity }: DownloadRequest): number {
    return Math.min(maxBytes, this.#limits.bytes)
  }

  /** A mirror names its own address in redirects and token realms. Translates that back to the origin it serves. */
  #unmirrored(url: URL, origin: string | undefined): URL {
    const mirror = this.#options.mirrors.get(origin ?? '')
    return mirror !== undefined && url.href.startsWith(`${mirror}/`)
      ? new URL(origin + url.href.slice(mirror.length))
      : url
  }

  #unmirroredHeaders(headers: Hop['headers'], target: URL, origin: string): Hop['headers'] {
    const location = headers.location && webUrl(headers.location, target.href)
    const link = headers.link?.replace(/<([^<>]*)>/g, (whole, text: string) => {
      const url = webUrl(text, target.href)
      const translated = url && this.#unmirrored(url, origin)
      return translated && translated !== url ? `<${translated.href}>` : whole
    })
    return { ...headers, ...(location && { location: this.#unmirrored(location, origin).href }), ...(link && { link }) }
  }

  /** Whether a mirror pointed to its own server, outside its base path. */
  #isMirrorServer(url: URL, from: string | undefined): boolean {
    return webUrl(this.#options.mirrors.get(from ?? '') ?? '')?.origin === url.origin
  }
}

function isLabelledOnly({ headers, body }: StoredResponse, digest: string): boolean {
  return headers['content-encoding'] !== undefined && digest === digestLike(digest, body)
}

/** Hashes a body with the algorithm of another digest. */
function digestLike(digest: string, body: Uint8Array): string {
  const [algorithm = ''] = digest.split(':')
  return `${algorithm}:${createHash(algorithm).update(body).digest('hex')}`
}

function checkedUrl(text: string, base?: string): URL {
  const url = text.length <= urlLengthMax ? webUrl(text, base) : undefined
  if (!url) {
    const message = `only http and https URLs of up to ${urlLengthMax} characters can be downloaded`
    throw new Refusal('unsupported', webUrl(base ?? '')?.origin ?? '', message)
  }
  if (url.username || url.password)
    throw new Refusal('unsupported', url.origin, 'downloads carry no credentials; remove them from the URL')
  url.hash = ''
  return url
}

function checkRequest({ method = 'GET', gitUploadPack, digest }: DownloadRequest, { origin, pathname }: URL): void {
  const refuse = (message: string): never => {
    throw new Refusal('unsupported', origin, message)
  }
  if (method !== 'GET' && method !== 'HEAD') refuse('only GET and HEAD requests leave a lab')
  if (gitUploadPack && (!pathname.endsWith('/git-upload-pack') || gitUploadPack.length > uploadPackBytesMax))
    refuse("git's upload-pack request is the only POST that leaves a lab")
  if (digest !== undefined && !digestPattern.test(digest)) refuse('only SHA-1 and SHA-2 digests can be verified')
}
