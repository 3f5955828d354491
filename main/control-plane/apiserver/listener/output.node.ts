import type { IncomingMessage, ServerResponse } from 'node:http'
import { constants as http2Constants } from 'node:http2'
import type { IncomingHttpHeaders as Http2Headers, ServerHttp2Stream } from 'node:http2'
import type { Writable } from 'node:stream'
import { gzip } from 'node:zlib'
import type { HttpResponse } from '../../../kernel/http.ts'
import { withFields } from '../../../kernel/with-fields.ts'

/** Writes one response to a real client. */
export interface EdgeOutput {
  readonly backlogBytes: number
  /**
   * Sends a complete response. `taken` is called once, when the client has read it or disconnected. Upgrade outputs may
   * omit that call.
   */
  respond(response: HttpResponse, taken?: () => void): void
  /** Sends the headers of a streaming response. */
  open(response: HttpResponse): void
  /** Sends part of a streaming response: simulation frames on upgraded connections, and bytes otherwise. */
  send(data: unknown): void
  end(): void
  /** Receives the client's frames on an upgraded connection. */
  onData?(handler: (data: unknown) => void): void
}

/** Larger bodies are compressed for clients that accept gzip (upstream's threshold). */
const gzipBytesMin = 128 * 1024

function bytesOf(body: HttpResponse['body']): Uint8Array {
  if (body === undefined) return new Uint8Array()
  return body instanceof Uint8Array ? body : Buffer.from(JSON.stringify(body))
}

/** Whether Accept-Encoding lists exactly `gzip`. Upstream does not parse q-values here. */
function acceptsGzip(accepted: string | string[] | undefined): boolean {
  return (
    accepted !== undefined &&
    String(accepted)
      .split(',')
      .some((coding) => coding.trim() === 'gzip')
  )
}

/** A response that is still unread after this long is aborted (upstream's request timeout). */
const takeMsMax = 60_000
/** Responses up to this size fit in the socket buffers. */
const smallBytes = 64 * 1024

/** Aborts a large response that the client does not read in time. */
function abortIfUnread(stream: Writable, bytes: number, abort: () => void): void {
  if (bytes <= smallBytes) return
  const timer = setTimeout(abort, takeMsMax).unref()
  stream.once('close', () => clearTimeout(timer))
}

let lastChunk: { readonly data: Uint8Array; readonly framed: Buffer } | undefined

/**
 * Frames `data` for chunked transfer encoding. Watchers receive the same event in succession, so the last frame is
 * reused.
 */
function framedChunk(data: Uint8Array): Buffer {
  if (lastChunk?.data !== data)
    lastChunk = {
      data,
      framed: Buffer.concat([Buffer.from(`${data.length.toString(16)}\r\n`), data, Buffer.from('\r\n')]),
    }
  return lastChunk.framed
}

/** Splits warnings into separate headers, as Go sends them. */
function withWarningsApart(
  headers: Readonly<Record<string, string | undefined>>,
): Record<string, string | string[] | undefined> {
  const { warning } = headers
  return warning === undefined ? headers : { ...headers, warning: warning.split(/, (?=299 - ")/) }
}

/** Compresses the body if appropriate, then calls `send` with it and the matching headers. */
function prepared(
  response: HttpResponse,
  acceptEncoding: string | string[] | undefined,
  send: (headers: Record<string, string>, body: Uint8Array) => void,
): void {
  const body = bytesOf(response.body)
  if (body.length <= gzipBytesMin || !acceptsGzip(acceptEncoding))
    return send(withFields(response.headers, { 'content-length': String(body.length) }), body)
  gzip(body, { level: 1 }, (error, compressed) => {
    if (error) send({ ...response.headers, 'content-length': String(body.length) }, body)
    else
      send(
        {
          ...response.headers,
          'content-encoding': 'gzip',
          vary: 'Accept-Encoding',
          'content-length': String(compressed.length),
        },
        compressed,
      )
  })
}

export class Http1Output implements EdgeOutput {
  readonly #request: IncomingMessage
  readonly #response: ServerResponse

  constructor(request: IncomingMessage, response: ServerResponse) {
    this.#request = request
    this.#response = response
  }

  get backlogBytes(): number {
    return this.#response.writableLength + (this.#response.socket?.writableLength ?? 0)
  }

  respond(response: HttpResponse, taken?: () => void): void {
    prepared(response, this.#request.headers['accept-encoding'], (headers, body) => {
      if (this.#response.destroyed) return taken?.()
      const unread = !this.#request.complete
      if (unread) headers['connection'] = 'close'
      this.#response.writeHead(response.status, withWarningsApart(headers))
      abortIfUnread(this.#response, body.length, () => this.#request.socket.destroy())
      if (taken) this.#response.once('close', taken)
      // Close the connection, because the rest of the request body will never be read.
      if (unread) this.#response.once('finish', () => this.#request.socket.destroySoon())
      this.#response.end(this.#request.method === 'HEAD' || response.status === 304 ? undefined : body)
    })
  }

  open(response: HttpResponse): void {
    this.#response.writeHead(response.status, withWarningsApart(response.headers))
    this.#response.flushHeaders()
  }

  send(data: unknown): void {
    const { destroyed, chunkedEncoding, socket } = this.#response
    if (destroyed) return
    // Bypass `write`, which makes four socket writes per chunk and flushes none until every watcher has been served.
    if (
      chunkedEncoding &&
      socket?.writable &&
      data instanceof Uint8Array &&
      data.length > 0 &&
      data.length <= smallBytes
    )
      socket.write(framedChunk(data))
    else this.#response.write(data)
  }

  end(): void {
    this.#response.end()
  }
}

export class Http2Output implements EdgeOutput {
  readonly #stream: ServerHttp2Stream
  readonly #headers: Http2Headers

  constructor(stream: ServerHttp2Stream, headers: Http2Headers) {
    this.#stream = stream
    this.#headers = headers
  }

  get backlogBytes(): number {
    return this.#stream.writableLength
  }

  respond(response: HttpResponse, taken?: () => void): void {
    prepared(response, this.#headers['accept-encoding'], (headers, body) => {
      if (this.#stream.destroyed || this.#stream.closed) return taken?.()
      const empty = this.#headers[':method'] === 'HEAD' || response.status === 304
      const { connection, ...rest } = headers
      this.#stream.respond({ ':status': response.status, ...withWarningsApart(rest) }, { endStream: empty })
      abortIfUnread(this.#stream, body.length, () => this.#stream.close(http2Constants.NGHTTP2_CANCEL))
      if (taken) this.#stream.once('close', taken)
      if (!empty) this.#stream.end(body)
      // On HTTP/2, `Connection: close` becomes a GOAWAY, which refuses new streams and lets open ones finish.
      if (connection === 'close') this.#stream.session?.close()
    })
  }

  open(response: HttpResponse): void {
    if (!this.#stream.destroyed)
      this.#stream.respond({ ':status': response.status, ...withWarningsApart(response.headers) })
  }

  send(data: unknown): void {
    if (!this.#stream.destroyed && this.#stream.writable) this.#stream.write(data as Uint8Array)
  }

  end(): void {
    if (!this.#stream.destroyed) this.#stream.end()
  }
}
