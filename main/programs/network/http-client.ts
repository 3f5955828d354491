import { internetAddress, isInternetAddress, nameKind } from '../../api/machinery/internet.ts'
import { joinBytes } from '../../kernel/bytes.ts'
import type { ContentCoding, DownloadRefusal, DownloadRequest } from '../../kernel/downloads.ts'
import { HttpClient, HttpTimeout, type HttpResponse, type HttpStream } from '../../kernel/http.ts'
import { DialError, type Endpoint } from '../../kernel/network/connection.ts'
import type { Scope } from '../../kernel/scope.ts'
import { NotTls, RemoteAlert } from '../../kernel/tls.ts'
import { bodyBytes } from '../../kernel/http1.ts'
import { authorityOf, fetchInternet, urlOf, notePublicName } from './internet.ts'
import { goLookUp } from './name-lookup.ts'
import type { ProcessContext } from '../../node/runtime/processes/program.ts'
import { tlsClient, UntrustedServer, type TlsChoice } from './tls/peers.ts'
import { numericHost } from './numeric-host.ts'
import { senderOf } from '../../node/runtime/processes/actor.ts'

export interface WebAddress {
  readonly scheme: 'http' | 'https'
  readonly host: string
  readonly port: number
  readonly path: string
}

export type WebFailure =
  | { readonly kind: 'unresolved'; readonly host: string; readonly again: boolean }
  | {
      readonly kind: 'refused' | 'unreachable' | 'timeout' | 'lost'
      readonly host: string
      readonly address: string
      readonly port: number
    }
  /** The handshake failed: UntrustedServer, NotTls or RemoteAlert. */
  | {
      readonly kind: 'tls'
      readonly host: string
      readonly address: string
      readonly port: number
      readonly error: Error
    }

export interface WebResponse {
  readonly ok: true
  readonly response: HttpResponse
  readonly body: Uint8Array
  readonly address: Endpoint
  readonly downloaded?: true
}

export type WebResult =
  | WebResponse
  | {
      readonly ok: false
      readonly failure: WebFailure
      readonly refusal?: DownloadRefusal
      /** What had arrived when a connection inside the lab was cut or timed out. */
      readonly partial?: WebResponse
    }

export interface WebRequest {
  readonly method: string
  readonly headers: Readonly<Record<string, string>>
  readonly body?: Uint8Array
}

export interface WebOptions extends Pick<DownloadRequest, 'digest' | 'waitsIfBusy'> {
  readonly timeoutMs?: number
  readonly connectTo?: Endpoint
  /** Closing it abandons the request. */
  readonly scope?: Scope
  readonly tls?: TlsChoice
  /** Go's resolver takes no short form of an address, such as `127.1`. */
  readonly isGo?: boolean
  /** Sends no AAAA query. */
  readonly isIpv4Only?: boolean
  /** Called after the name lookup. */
  readonly onResolved?: (endpoint: Endpoint) => void
  /** Called after the TCP handshake, if `onConnect` is set. */
  readonly onDialed?: () => void
  /** Called after the TCP and TLS handshakes. */
  readonly onConnect?: () => void
  /** Called with the head of a response from inside the lab, and as much of the body as came with it. */
  readonly onResponse?: (response: HttpResponse, body: Uint8Array) => void
  /** Called with each later part of the body. */
  readonly onData?: (bytes: Uint8Array) => void
  /**
   * Called when the request goes to the internet. The caller should stop its timeout, because the user may be prompted
   * for consent.
   */
  readonly onDownload?: () => void
  /** The timeout of an internet download, in wall-clock milliseconds. */
  readonly downloadTimeoutMs?: number
  /** The content codings that the client decodes in a download. */
  readonly decode?: readonly ContentCoding[]
  /** The downloaded URL that redirected here. */
  readonly referrer?: string
  /** The request is git's upload-pack POST. */
  readonly gitUploadPack?: boolean
}

const redirectsMax = 10

export const defaultPort = { http: 80, https: 443 } as const

/** Parses a URL as curl and wget do, with an optional scheme. Returns undefined if it is invalid. */
export function parseWebAddress(text: string): WebAddress | undefined {
  const match = /^(?:(https?):\/\/)?(?:[^@/]*@)?(?:\[([^\]]+)\]|([^:/?#]+))(?::(\d+))?([/?][^#]*)?(?:#.*)?$/i.exec(text)
  if (!match) return undefined
  const scheme = (match[1]?.toLowerCase() ?? 'http') as 'http' | 'https'
  const path = match[5] ?? '/'
  return {
    scheme,
    host: (match[2] ?? match[3])!,
    port: match[4] === undefined ? defaultPort[scheme] : Number(match[4]),
    path: path.startsWith('?') ? `/${path}` : path,
  }
}

/** Sends one request and reads the whole response. */
export async function fetchWeb(
  context: ProcessContext,
  address: WebAddress,
  request: WebRequest,
  options: WebOptions = {},
): Promise<WebResult> {
  let endpoint = options.connectTo
  if (!endpoint) {
    const { port } = address
    const host = options.isGo ? address.host : (numericHost(address.host) ?? address.host)
    const { network } = context.stack
    const found = await goLookUp(context, host, !options.isIpv4Only)
    const unresolved = (again: boolean): WebResult => ({ ok: false, failure: { kind: 'unresolved', host, again } })
    if (options.scope?.closed) return unresolved(true)
    if (!found.found && found.alias !== undefined) notePublicName(context, found.alias)
    if (!found.found && (!found.upstream || nameKind(host) === 'cluster'))
      return unresolved(found.reason === 'try-again')
    endpoint = { address: found.found ? found.addresses[0]! : internetAddress, port }
    const isOutside = !found.found || (isInternetAddress(host) && !network.stackAt(host))
    if (isOutside && network.allowsEgress(context.stack, endpoint)) {
      const result = await fetchInternet(context, { ...address, host }, request, options)
      if (!result) return unresolved(false)
      const status = result.ok ? result.response.status : undefined
      network.watcher?.fetched({ stack: context.stack, origin: context }, host, endpoint, status)
      return result
    }
    // A request blocked by a NetworkPolicy times out as usual, unless the name is probably a mistyped Service.
    if (!found.found && address.scheme === 'http' && nameKind(host) !== 'public') return unresolved(false)
  }
  options.onResolved?.(endpoint)
  const scope = (options.scope ?? context.scope).child()
  const client = new HttpClient(
    {
      stack: context.stack,
      origin: context,
      sender: () => senderOf(context),
      clock: context.clock,
      scope,
      kernel: context.stack.network.kernel,
    },
    endpoint,
    undefined,
    address.scheme === 'https' ? tlsClient(context, address.host, options.tls) : 'plain',
  )
  const headers = { host: authorityOf(address), ...request.headers }
  const sent = { method: request.method, path: address.path, headers, ...(request.body ? { body: request.body } : {}) }
  const call = context.stack.network.calls.connecting({ stack: context.stack, origin: context }, endpoint, sent)
  scope.onClose(() => call.received(false, true))
  try {
    if (options.onConnect) {
      await client.connect(call, options.onDialed)
      options.onConnect()
    }
    const stream = await client.stream(sent, { kind: 'traffic', timeoutMs: options.timeoutMs ?? 300_000, call })
    const { body, isBroken } = await readBody(stream, options, scope)
    const result: WebResponse = { ok: true, response: stream.response, body, address: endpoint }
    const isShort = request.method !== 'HEAD' && missingBytes(result) > 0
    call.received(!isBroken && !isShort)
    if (!isBroken && !isShort) return result
    return { ok: false, failure: { kind: 'lost', host: address.host, ...endpoint }, partial: result }
  } catch (error) {
    return { ok: false, failure: failureOf(error, address.host, endpoint) }
  } finally {
    scope.close()
  }
}

/** Classifies what a request was rejected with. */
export function failureOf(error: unknown, host: string, { address, port }: Endpoint): WebFailure {
  if (!(error instanceof Error)) throw error
  if (error instanceof UntrustedServer || error instanceof NotTls || error instanceof RemoteAlert)
    return { kind: 'tls', host, address, port, error }
  const kind = error instanceof DialError ? error.code : error instanceof HttpTimeout ? 'timeout' : 'lost'
  return { kind, host, address, port }
}

/** How much shorter the body is than its Content-Length. */
export function missingBytes({ response, body }: WebResponse): number {
  const { status, headers } = response
  const hasLength = status >= 200 && status !== 204 && status !== 304 && !headers['transfer-encoding']
  const isBytes = response.body === undefined || response.body instanceof Uint8Array
  return hasLength && isBytes ? Math.max(0, (Number(headers['content-length']) || 0) - body.length) : 0
}

/** Go's error for a response of `fetchFollowing` that is still a redirect. */
export function redirectFailure({ status, headers: { location } }: HttpResponse): string | undefined {
  if (status < 300 || status >= 400 || location === undefined) return undefined
  const scheme = /^(?!https?:)([a-z][\w+.-]*):/i.exec(location)?.[1]
  return scheme ? `unsupported protocol scheme "${scheme}"` : `stopped after ${redirectsMax} redirects`
}

/** Resolves a redirect's Location header. Returns undefined if it is not an HTTP URL. */
export function redirectTarget(from: WebAddress, location: string): WebAddress | undefined {
  try {
    const { protocol, host, pathname, search } = new URL(location, urlOf(from))
    return /^https?:$/.test(protocol) ? parseWebAddress(`${protocol}//${host}${pathname}${search}`) : undefined
  } catch {
    return undefined
  }
}

/** A GET that follows redirects. Returns the last address and its result. */
export async function fetchFollowing(
  context: ProcessContext,
  address: WebAddress,
  headers: WebRequest['headers'],
  options: Pick<WebOptions, 'decode' | 'isGo' | 'digest' | 'waitsIfBusy'> = {},
): Promise<{ readonly result: WebResult; readonly address: WebAddress; readonly referrer?: string }> {
  let referrer: string | undefined
  for (let redirects = 0; ; redirects++) {
    const result = await fetchWeb(context, address, { method: 'GET', headers }, { ...options, referrer })
    if (!result.ok || redirects === redirectsMax) return { result, address }
    const {
      status,
      headers: { location },
    } = result.response
    const next = status >= 300 && status < 400 && location !== undefined && redirectTarget(address, location)
    if (!next) return { result, address, referrer }
    referrer = result.downloaded && urlOf(address)
    address = next
  }
}

export async function readBody(
  stream: HttpStream,
  { onResponse, onData }: WebOptions,
  scope: Scope,
): Promise<{ readonly body: Uint8Array; readonly isBroken: boolean }> {
  const parts = [bodyBytes(stream.response.body)]
  onResponse?.(stream.response, parts[0]!)
  stream.onData((data) => {
    const bytes = dataBytes(data)
    parts.push(bytes)
    onData?.(bytes)
  })
  const isBroken = !scope.closed && (await new Promise<boolean>((resolve) => stream.onEnd((error) => resolve(!!error))))
  return { body: joinBytes(parts), isBroken }
}

function dataBytes(data: unknown): Uint8Array {
  if (data instanceof Uint8Array) return data
  if (typeof data === 'string') return new TextEncoder().encode(data)
  if (Array.isArray(data)) return new TextEncoder().encode(data.map((each) => `${JSON.stringify(each)}\n`).join(''))
  return bodyBytes(data as object)
}
