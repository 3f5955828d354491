import { request as httpRequest, type IncomingMessage } from 'node:http'
import { request as httpsRequest } from 'node:https'
import { pipeline, type Readable } from 'node:stream'
import { createGunzip } from 'node:zlib'
import type { ApiRequest } from '../../../../preload/contract/api.ts'
import { ConnectionError } from './connection-error.ts'
import type { Credentials } from './credentials.ts'
import { allowedHeaders } from './policy.ts'

const bodyMiBMax = 128

export interface SendOptions {
  readonly signal: AbortSignal
  /** The longest silence; 0 for a stream, which may be quiet for hours. */
  readonly timeoutMs: number
}

/** Resolves with the response head. Redirects are not followed. */
export function send(
  server: string,
  credentials: Credentials,
  request: ApiRequest,
  options: SendOptions,
): Promise<IncomingMessage> {
  const url = new URL(server)
  const { signal, timeoutMs } = options
  return new Promise((resolve, reject) => {
    signal.throwIfAborted()
    let response: IncomingMessage | undefined
    const sent = (url.protocol === 'https:' ? httpsRequest : httpRequest)(url, {
      ...credentials.options,
      method: request.method,
      path: url.pathname.replace(/\/$/, '') + request.path,
      headers: {
        ...allowedHeaders(request.headers),
        ...credentials.options.headers,
        'user-agent': 'orrery',
        ...(timeoutMs > 0 && { 'accept-encoding': 'gzip' }),
        // Node would send the body of a DELETE without framing.
        ...(request.body !== undefined && { 'content-length': Buffer.byteLength(request.body) }),
      },
    })
    const fail = (error: Error): void => {
      reject(error)
      ;(response ?? sent).destroy(error)
    }
    const abort = (): void => fail(signal.reason as Error)
    const timeOut = (): void => fail(new ConnectionError('unreachable', 'The server did not answer in time.'))
    // A socket timeout would not cover a proxy's handshake.
    const timer = timeoutMs > 0 ? setTimeout(timeOut, timeoutMs).unref() : undefined
    signal.addEventListener('abort', abort)
    // Keeps quiet watches alive through load balancers, and ends those whose route is gone.
    sent.setSocketKeepAlive(true, 30_000)
    sent.on('close', () => {
      clearTimeout(timer)
      signal.removeEventListener('abort', abort)
    })
    sent.on('response', (incoming) => {
      clearTimeout(timer)
      sent.setTimeout(timeoutMs, timeOut)
      resolve((response = incoming))
    })
    sent.on('error', (error: NodeJS.ErrnoException) => {
      const wasIdle = !response && sent.reusedSocket && error.code === 'ECONNRESET'
      if (wasIdle && request.method === 'GET') resolve(send(server, credentials, request, options))
      else reject(error)
    })
    sent.end(request.body)
  })
}

export async function readBody(response: IncomingMessage): Promise<string> {
  let body = ''
  for await (const chunk of textOf(response)) checkSize((body += chunk))
  return body
}

/** Yields as many whole lines at a time as have arrived. */
export async function* readLines(response: IncomingMessage): AsyncGenerator<string> {
  let rest = ''
  for await (const chunk of textOf(response)) {
    const end = chunk.lastIndexOf('\n') + 1
    if (end > 0) yield rest + chunk.slice(0, end)
    checkSize((rest = end > 0 ? chunk.slice(end) : rest + chunk))
  }
  if (rest) yield rest
}

/** Undefined unless it is JSON. The parser's own error would quote the text. */
export function parseJson<T>(text: string): T | undefined {
  try {
    return (JSON.parse(text) as T) ?? undefined
  } catch {
    return undefined
  }
}

function textOf(response: IncomingMessage): AsyncIterable<string> {
  const isCompressed = response.headers['content-encoding'] === 'gzip'
  const stream: Readable = isCompressed ? pipeline(response, createGunzip(), () => {}) : response
  return stream.setEncoding('utf8')
}

function checkSize(text: string): void {
  if (text.length > bodyMiBMax * 2 ** 20) throw new ConnectionError('failed', `The response exceeds ${bodyMiBMax} MiB.`)
}
