import { constants as cryptoConstants, X509Certificate, type KeyObject } from 'node:crypto'
import { createServer as createHttpServer } from 'node:http'
import type { IncomingMessage, ServerResponse } from 'node:http'
import { createServer as createHttp2Server } from 'node:http2'
import type { IncomingHttpHeaders as Http2Headers, ServerHttp2Session, ServerHttp2Stream } from 'node:http2'
import type { AddressInfo, Socket } from 'node:net'
import { createServer as createTlsServer } from 'node:tls'
import type { SecureContextOptions, TLSSocket } from 'node:tls'
import type { HttpHandler } from '../../../kernel/http.ts'
import type { OutputGate } from '../../../kernel/output-gate.ts'
import { joinedValues } from '../authn/impersonation.ts'
import { edgeLabel, requestOf } from './input.ts'
import type { EdgeRequest, Enter } from './input.ts'
import { Http1Output, Http2Output } from './output.node.ts'
import type { EdgeOutput } from './output.node.ts'
import { EdgeExchange } from './exchange.node.ts'
import { GatedOutput, storageFailure, type GatedSession } from './gated-output.node.ts'
import { bodyBytesMax } from '../negotiation/request-body.ts'
import { certificateOf } from './peer-certificate.node.ts'
import { acceptUpgrades } from './upgrade.node.ts'

export interface HttpsOptions {
  readonly handler: HttpHandler
  readonly tls: { readonly key: string; readonly cert: string; readonly ca: string }
  /** A CA (PEM) that the handshake names too, since some clients send only a certificate from a named CA. */
  readonly otherAuthority?: string
  /** Further certificates (PEM) to present after `tls.cert`. Called for each connection. */
  readonly intermediates?: () => string
  /** Refuses connections without a client certificate from `tls.ca`, and so any other credential. */
  readonly requireCertificate?: boolean
  /** 0 picks any free port. */
  readonly port: number
  /** Default 127.0.0.1. */
  readonly address?: string
  readonly enter: Enter
  readonly gate?: OutputGate
  /** For the output of exec and attach. */
  readonly commandGate?: OutputGate
}

export interface HttpsListener {
  readonly port: number
  readonly address: string
  /** Stops listening and closes every connection. */
  close(): Promise<void>
}

/** Timeouts for receiving request headers and for idle connections. */
const headersTimeoutMs = 20_000
/** The size limit for a request's headers (Go's default). */
const headerBytesMax = 1024 * 1024
const idleTimeoutMs = 150_000
/** The timeout for receiving a request body (upstream's request timeout). */
const bodyMsMax = 60_000

/** Go's response to a plain HTTP request on an HTTPS port. */
const plainHttpResponse = 'HTTP/1.0 400 Bad Request\r\n\r\nClient sent an HTTP request to an HTTPS server.\n'

function sessionOf({ path }: Pick<EdgeRequest, 'path'>, gate: OutputGate | undefined): GatedSession | undefined {
  const isSession = /^\/api\/v1\/namespaces\/[^/]+\/pods\/[^/]+\/(?:exec|attach)(?:\?|$)/.test(path)
  return gate && isSession ? { gate, tty: /[?&]tty=(?:true|1)\b/.test(path) } : undefined
}

/**
 * The real HTTPS listener. It serves HTTP/1.1 and HTTP/2 on one port, and verifies optional client certificates against
 * `tls.ca`. Each request becomes a simulation input. Rejects if the port cannot be bound.
 */
export async function listenHttps(options: HttpsOptions): Promise<HttpsListener> {
  const { handler, enter, tls, gate, commandGate } = options
  const factsOf = requestFacts.bind(undefined, new X509Certificate(tls.ca).publicKey)
  let nextId = 1
  const sockets = new Set<TLSSocket>()
  const sessions = new Set<ServerHttp2Session>()

  const begin = (
    facts: Omit<EdgeRequest, 'type' | 'id'>,
    output: EdgeOutput,
    breakConnection: () => void,
    bytes: Uint8Array | undefined,
  ): EdgeExchange => {
    const input: EdgeRequest = { type: 'request', id: nextId++, ...facts }
    const blocked = gate?.blocked?.()
    const exchange = new EdgeExchange(
      input.id,
      requestOf(input, bytes),
      facts.source,
      gate ? new GatedOutput(output, gate, sessionOf(facts, commandGate)) : output,
      blocked ? () => {} : enter,
      gate ? () => gate(breakConnection) : breakConnection,
    )
    if (blocked) output.respond(storageFailure(blocked))
    else enter(edgeLabel, input, () => handler(exchange))
    return exchange
  }

  const http1 = createHttpServer({ keepAlive: true, noDelay: true, maxHeaderSize: headerBytesMax })
  // This Node option is missing from the types. It keeps a half-close from aborting the preceding request.
  ;(http1 as unknown as { httpAllowHalfOpen: boolean }).httpAllowHalfOpen = true
  const running = new WeakMap<TLSSocket, EdgeExchange>()
  http1.headersTimeout = headersTimeoutMs
  http1.requestTimeout = 0
  http1.keepAliveTimeout = idleTimeoutMs
  http1.on('request', (request: IncomingMessage, response: ServerResponse) => {
    readBody(request, Number(request.headers['content-length']), (body) => {
      const output = new Http1Output(request, response)
      const exchange = begin(
        factsOf(
          request.method ?? 'GET',
          request.url ?? '/',
          joinedHeaders(request.rawHeaders),
          request.socket as TLSSocket,
          body,
        ),
        output,
        () => request.socket.destroy(),
        body.bytes,
      )
      running.set(request.socket as TLSSocket, exchange)
      response.on('close', () => exchange.disconnected())
    })
  })
  const ignore = (): void => {}
  http1.on('connection', (socket: TLSSocket) => {
    socket.on('end', () => running.get(socket)?.halfClosed())
    // A data listener makes Node feed the parser through the stream, which buffers while it is paused. Fed directly, a
    // parser paused behind a large response fails with HPE_PAUSED on the next request's second TLS record.
    socket.on('data', ignore)
  })
  http1.on('upgrade', (_request, socket) => socket.off('data', ignore))
  http1.on('clientError', (_error, socket) => {
    if (socket.writable)
      socket.end(
        'HTTP/1.1 400 Bad Request\r\nContent-Type: text/plain; charset=utf-8\r\nConnection: close\r\n\r\n400 Bad Request',
      )
    else socket.destroy()
  })
  acceptUpgrades(http1, (request, output, bytes) =>
    begin(
      factsOf(
        request.method ?? 'GET',
        request.url ?? '/',
        joinedHeaders(request.rawHeaders),
        request.socket as TLSSocket,
        { bytes, oversizeBytes: undefined },
      ),
      output,
      () => request.socket.destroy(),
      bytes,
    ),
  )

  const http2 = createHttp2Server({ settings: { maxConcurrentStreams: 250, initialWindowSize: 1024 * 1024 } })
  http2.on('session', (session) => {
    sessions.add(session)
    session.on('close', () => sessions.delete(session))
    session.on('error', () => session.destroy())
  })
  http2.on('stream', (stream: ServerHttp2Stream, headers: Http2Headers, _flags: number, rawHeaders: string[]) => {
    stream.on('error', () => {})
    readBody(stream, undefined, (body) => {
      if (stream.destroyed) return
      const socket = stream.session?.socket as TLSSocket | undefined
      if (!socket) return
      const exchange = begin(
        factsOf(headers[':method'] ?? 'GET', headers[':path'] ?? '/', joinedHeaders(rawHeaders), socket, body),
        new Http2Output(stream, headers),
        () => stream.session?.destroy(),
        body.bytes,
      )
      stream.on('close', () => exchange.disconnected())
    })
  })
  http2.on('sessionError', () => {})

  const contextWith = (intermediates: string): SecureContextOptions => ({
    key: tls.key,
    cert: intermediates === '' ? tls.cert : `${tls.cert.trim()}\n${intermediates}`,
    ca: [tls.ca, options.otherAuthority ?? []].flat(),
    minVersion: 'TLSv1.2',
    // A resumed session would not present its client certificate again.
    secureOptions: cryptoConstants.SSL_OP_NO_TICKET,
  })
  const server = createTlsServer({
    ...contextWith(''),
    requestCert: true,
    rejectUnauthorized: options.requireCertificate === true,
    ALPNProtocols: ['h2', 'http/1.1'],
    handshakeTimeout: headersTimeoutMs,
    // A client that has half-closed may still be waiting for its response.
    allowHalfOpen: true,
  })
  let presented = ''
  // Runs before the server's own listener, which starts the handshake.
  server.prependListener('connection', () => {
    const intermediates = options.intermediates?.() ?? ''
    if (intermediates !== presented) server.setSecureContext(contextWith((presented = intermediates)))
  })
  server.on('secureConnection', (socket) => {
    sockets.add(socket)
    socket.setNoDelay(true)
    socket.on('close', () => sockets.delete(socket))
    socket.on('error', () => socket.destroy())
    if (socket.alpnProtocol === 'h2') {
      socket.allowHalfOpen = false
      http2.emit('connection', socket)
    } else http1.emit('connection', socket)
  })
  server.on('tlsClientError', (error: NodeJS.ErrnoException, socket) => {
    // The client sent plain HTTP, so respond on the underlying socket instead of the failed TLS one.
    const plain = error.code === 'ERR_SSL_HTTP_REQUEST' ? (socket as { _parent?: Socket })._parent : undefined
    if (plain?.writable) plain.end(plainHttpResponse)
    else socket.destroy()
  })

  const address = options.address ?? '127.0.0.1'
  await new Promise<void>((resolve, reject) => {
    server.once('error', reject)
    server.listen(options.port, address, () => {
      server.off('error', reject)
      resolve()
    })
  })
  return {
    port: (server.address() as AddressInfo).port,
    address,
    close: () =>
      new Promise((resolve) => {
        server.close(() => resolve())
        for (const session of sessions) session.destroy()
        for (const socket of sockets) socket.destroy()
        http1.close()
        http2.close()
      }),
  }
}

interface Body {
  readonly bytes: Uint8Array | undefined
  readonly oversizeBytes: number | undefined
}

/** Reads the whole body, up to the server's size limit. */
function readBody(
  stream: IncomingMessage | ServerHttp2Stream,
  endsAt: number | undefined,
  done: (body: Body) => void,
): void {
  let chunks: Buffer[] = []
  let length = 0
  let oversize = false
  let timer: NodeJS.Timeout | undefined
  const over = (): void => clearTimeout(timer)
  stream.on('data', (chunk: Buffer) => {
    if (oversize) return
    length += chunk.length
    chunks.push(chunk)
    // Most bodies arrive in one chunk, so start the timeout only if more is expected.
    if (timer === undefined && length <= bodyBytesMax && length !== endsAt) {
      timer = setTimeout(() => stream.destroy(), bodyMsMax).unref()
      stream.on('close', over)
    }
    if (length <= bodyBytesMax) return
    over()
    oversize = true
    chunks = []
    done({ bytes: undefined, oversizeBytes: length })
  })
  stream.on('end', () => {
    over()
    if (!oversize)
      done({
        bytes: length === 0 ? undefined : chunks.length === 1 ? chunks[0] : Buffer.concat(chunks),
        oversizeBytes: undefined,
      })
  })
}

function requestFacts(
  authority: KeyObject,
  method: string,
  path: string,
  headers: Record<string, string>,
  socket: TLSSocket,
  body: Body,
): Omit<EdgeRequest, 'type' | 'id'> {
  const certificate = certificateOf(socket, authority)
  return {
    method,
    path,
    headers,
    source: { address: socket.remoteAddress ?? '127.0.0.1', port: socket.remotePort ?? 0 },
    ...(certificate ? { certificate } : {}),
    ...(body.oversizeBytes !== undefined ? { oversizeBytes: body.oversizeBytes } : {}),
    ...(body.bytes
      ? { body: Buffer.from(body.bytes.buffer, body.bytes.byteOffset, body.bytes.length).toString('base64') }
      : {}),
  }
}

/** Lowercases header names and joins repeated headers (see `joinedValues`). */
function joinedHeaders(rawHeaders: readonly string[]): Record<string, string> {
  const headers: Record<string, string> = {}
  let repeated: Map<string, string[]> | undefined
  for (let index = 0; index < rawHeaders.length; index += 2) {
    const name = rawHeaders[index]!.toLowerCase()
    const value = rawHeaders[index + 1]!
    if (name.startsWith(':')) {
      if (name === ':authority') headers['host'] = value
    } else if (!Object.hasOwn(headers, name)) headers[name] = value
    else if (repeated?.has(name)) repeated.get(name)!.push(value)
    else (repeated ??= new Map()).set(name, [headers[name]!, value])
  }
  if (repeated) for (const [name, values] of repeated) headers[name] = joinedValues(name, values)
  return headers
}
