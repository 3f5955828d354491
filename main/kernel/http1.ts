import { joinBytes } from './bytes.ts'
import type { HttpRequest, HttpResponse } from './http.ts'

/**
 * Converts HTTP/1.1 between objects and bytes, so that byte streams (nc, port-forward) can talk to simulated servers
 * and clients.
 */

const decoder = new TextDecoder('latin1')
const encoder = new TextEncoder()
const headBytesMax = 65_536
const requestLine = /^([A-Za-z]+) (\S+)(?: (HTTP\/\d(?:\.\d)?))?\s*$/

export interface ParsedHead {
  readonly startLine: string
  /** Lower-case names; repeated ones joined with commas. */
  readonly headers: Readonly<Record<string, string>>
}

/** Splits a byte stream into messages: a head, then a body delimited by Content-Length, chunked encoding or EOF. */
export class Http1Parser {
  #buffer: Uint8Array = new Uint8Array(0)
  #head: ParsedHead | undefined
  readonly #side: 'request' | 'response'

  constructor(side: 'request' | 'response') {
    this.#side = side
  }

  /** Returns the messages that these bytes complete. Throws RangeError on invalid HTTP. */
  push(bytes: Uint8Array): { head: ParsedHead; body: Uint8Array }[] {
    this.#buffer = joinBytes([this.#buffer, bytes])
    const complete: { head: ParsedHead; body: Uint8Array }[] = []
    for (;;) {
      const message = this.#next(false)
      if (!message) return complete
      complete.push(message)
    }
  }

  /** Handles EOF, which completes a response that has no length. */
  end(): { head: ParsedHead; body: Uint8Array } | undefined {
    return this.#next(true)
  }

  #next(ended: boolean): { head: ParsedHead; body: Uint8Array } | undefined {
    if (!this.#head) {
      // Blank lines before a request are allowed.
      while (this.#side === 'request' && (this.#buffer[0] === 13 || this.#buffer[0] === 10))
        this.#buffer = this.#buffer.subarray(1)
      const end = headEnd(this.#buffer)
      if (end === undefined) {
        if (this.#buffer.length > headBytesMax) throw new RangeError('header too large')
        // Fail as soon as the first line is not a valid request line, as servers do.
        const line = this.#side === 'request' ? this.#buffer.indexOf(10) : -1
        if (line >= 0 && !requestLine.test(decoder.decode(this.#buffer.subarray(0, line))))
          throw new RangeError('malformed HTTP request')
        if (!ended || this.#buffer.length === 0) return undefined
        this.#head = parseHead(decoder.decode(this.#buffer))
        this.#buffer = new Uint8Array(0)
      } else {
        this.#head = parseHead(decoder.decode(this.#buffer.subarray(0, end.head)))
        this.#buffer = this.#buffer.subarray(end.body)
      }
    }
    const head = this.#head
    const body = this.#body(head, ended)
    if (!body) return undefined
    this.#head = undefined
    return { head, body }
  }

  #body(head: ParsedHead, ended: boolean): Uint8Array | undefined {
    if (head.headers['transfer-encoding']?.includes('chunked')) return this.#chunked()
    const length = head.headers['content-length']
    if (length !== undefined) {
      const count = Number(length)
      if (!Number.isInteger(count) || count < 0) throw new RangeError('bad content-length')
      if (this.#buffer.length < count && !ended) return undefined
      const body = this.#buffer.subarray(0, count)
      this.#buffer = this.#buffer.subarray(count)
      return body
    }
    if (this.#side === 'request' || / (1\d\d|204|304)\b/.test(head.startLine)) return new Uint8Array(0)
    if (!ended) return undefined
    const body = this.#buffer
    this.#buffer = new Uint8Array(0)
    return body
  }

  #chunked(): Uint8Array | undefined {
    const parts: Uint8Array[] = []
    let rest = this.#buffer
    for (;;) {
      const line = rest.indexOf(10)
      if (line < 0) return undefined
      const size = parseInt(decoder.decode(rest.subarray(0, line)), 16)
      if (Number.isNaN(size)) throw new RangeError('bad chunk')
      if (rest.length < line + 1 + size + 2) return undefined
      parts.push(rest.subarray(line + 1, line + 1 + size))
      rest = rest.subarray(line + 1 + size + 2)
      if (size === 0) {
        this.#buffer = rest
        return joinBytes(parts)
      }
    }
  }
}

function headEnd(bytes: Uint8Array): { head: number; body: number } | undefined {
  for (let index = 0; index < bytes.length; index++) {
    if (bytes[index] !== 10) continue
    if (bytes[index + 1] === 10) return { head: index, body: index + 2 }
    if (bytes[index + 1] === 13 && bytes[index + 2] === 10) return { head: index, body: index + 3 }
  }
  return undefined
}

function parseHead(text: string): ParsedHead {
  const lines = text.split(/\r?\n/)
  const headers: Record<string, string> = {}
  for (const line of lines.slice(1)) {
    const colon = line.indexOf(':')
    if (colon <= 0) continue
    const name = line.slice(0, colon).trim().toLowerCase()
    const value = line.slice(colon + 1).trim()
    headers[name] = headers[name] === undefined ? value : `${headers[name]}, ${value}`
  }
  return { startLine: lines[0] ?? '', headers }
}

/** Converts a parsed message to a request. Throws RangeError on an invalid request line. */
export function requestOf(message: {
  readonly head: ParsedHead
  readonly body: Uint8Array
}): HttpRequest & { readonly version: string } {
  const match = requestLine.exec(message.head.startLine)
  if (!match) throw new RangeError('bad request line')
  return {
    method: match[1]!,
    path: match[2]!,
    headers: message.head.headers,
    version: match[3] ?? 'HTTP/0.9',
    ...(message.body.length > 0 ? { body: message.body } : {}),
  }
}

export function responseOf(message: { readonly head: ParsedHead; readonly body: Uint8Array }): HttpResponse {
  const match = /^HTTP\/\d(?:\.\d)? (\d{3})/.exec(message.head.startLine)
  if (!match) throw new RangeError('malformed HTTP response')
  return { status: Number(match[1]), headers: message.head.headers, body: message.body }
}

/** A request or response body as bytes. Objects are encoded as JSON. */
export function bodyBytes(body: Uint8Array | object | undefined): Uint8Array {
  if (body === undefined) return new Uint8Array(0)
  return body instanceof Uint8Array ? body : encoder.encode(JSON.stringify(body))
}

/** A request's headers and body as a server on a real socket gets them. Clients that send objects omit the length. */
export function receivedContent({ headers, body }: HttpRequest): { headers: HttpRequest['headers']; body: Uint8Array } {
  const bytes = bodyBytes(body)
  const needsLength = bytes.length > 0 && headers['transfer-encoding'] === undefined
  return { headers: needsLength ? { 'content-length': String(bytes.length), ...headers } : headers, body: bytes }
}

export function requestBytes(request: HttpRequest, host: string): Uint8Array {
  const body = bodyBytes(request.body)
  const headers: Record<string, string> = { host, ...request.headers }
  if (body.length > 0) headers['content-length'] = String(body.length)
  return joinBytes([encoder.encode(`${request.method} ${request.path} HTTP/1.1\r\n${headerLines(headers)}\r\n`), body])
}

/** Serializes a response's status line and headers. */
export function responseHead(
  response: HttpResponse,
  extra: Readonly<Record<string, string>>,
  version = 'HTTP/1.1',
): Uint8Array {
  return encoder.encode(
    `${version} ${response.status} ${statusText(response.status)}\r\n${headerLines({ ...response.headers, ...extra })}\r\n`,
  )
}

/** Lists headers as they are sent. The lab joins repeated headers with commas, but each cookie needs its own line. */
export function headerFields(headers: Readonly<Record<string, string>>): [name: string, value: string][] {
  return Object.entries(headers).flatMap(([name, value]) =>
    (name === 'set-cookie' ? value.split(/, (?=[^\s;=]+=)/) : [value]).map((each): [string, string] => [name, each]),
  )
}

function headerLines(headers: Readonly<Record<string, string>>): string {
  return headerFields(headers)
    .map(([name, value]) => `${canonicalHeader(name)}: ${value}\r\n`)
    .join('')
}

/** `content-type` → `Content-Type`. */
export function canonicalHeader(name: string): string {
  if (name === 'etag') return 'ETag'
  return name.replace(/(^|-)([a-z])/g, (_, dash: string, letter: string) => dash + letter.toUpperCase())
}

export function statusText(status: number, otherwise = 'Unknown'): string {
  return reasons[status] ?? otherwise
}

/** Such as `404 Not Found`, or only the number if it has no text. */
export const statusLine = (status: number): string => `${status} ${statusText(status, '')}`.trim()

const reasons: Readonly<Record<number, string>> = {
  100: 'Continue',
  101: 'Switching Protocols',
  200: 'OK',
  201: 'Created',
  202: 'Accepted',
  204: 'No Content',
  206: 'Partial Content',
  301: 'Moved Permanently',
  302: 'Found',
  303: 'See Other',
  304: 'Not Modified',
  307: 'Temporary Redirect',
  308: 'Permanent Redirect',
  400: 'Bad Request',
  401: 'Unauthorized',
  403: 'Forbidden',
  404: 'Not Found',
  405: 'Method Not Allowed',
  408: 'Request Timeout',
  409: 'Conflict',
  410: 'Gone',
  413: 'Payload Too Large',
  415: 'Unsupported Media Type',
  418: "I'm a teapot",
  422: 'Unprocessable Entity',
  429: 'Too Many Requests',
  500: 'Internal Server Error',
  501: 'Not Implemented',
  502: 'Bad Gateway',
  503: 'Service Unavailable',
  504: 'Gateway Timeout',
}
