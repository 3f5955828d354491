import type { ServerExchange } from '../../../kernel/http.ts'
import { httpDate } from '../../network/http-text.ts'
import { signatureOf } from './error-page.ts'
import { logAccess } from './logs.ts'
import { capture, type Reply, type Request, type Worker } from './request.ts'
import { respond } from './respond.ts'
import { pickServer } from './site.ts'
import { wireLength } from './variables.ts'

/** Answers and logs one request. */
export async function answer(worker: Worker, exchange: ServerExchange, port: number): Promise<void> {
  const { context, counters, site } = worker
  const { method, path, headers: received } = exchange.request
  const variables = new Map<string, string>()
  const matched = { captures: [], variables }
  const server = pickServer(site, port, received.host ?? '', (pattern, host) => capture(matched, pattern, host))
  // A connection that outlived its listener in a reload.
  if (!server) return exchange.respond({ status: 400, headers: { connection: 'close' } })
  const question = path.includes('?') ? path.indexOf('?') : path.length
  const request: Request = {
    worker,
    exchange,
    server,
    port,
    number: ++counters.requests,
    startedAt: context.clock.now(),
    method,
    uri: path.slice(0, question),
    args: path.slice(question + 1),
    client: exchange.source.address,
    location: undefined,
    blocks: [server.block, site.http],
    internal: false,
    rewrites: 0,
    isErrorPage: false,
    keepsLocation: false,
    captures: matched.captures,
    variables,
  }
  let reply: Reply
  counters.active++
  try {
    const pause = context.work(0.05)
    if (pause) await pause
    reply = await respond(request)
  } finally {
    counters.active--
  }
  const { status } = reply
  const headers: Record<string, string> = {
    server: signatureOf(request),
    date: httpDate(context.clock.now()),
    ...reply.headers,
  }
  const isEmpty = status === 204 || status === 304
  if (isEmpty) delete headers['content-type']
  else
    headers['content-length'] =
      (method === 'HEAD' && request.upstreamHeaders?.['content-length']) || String(reply.body?.length ?? 0)
  const body = isEmpty || method === 'HEAD' ? undefined : reply.body
  exchange.respond({ status, headers, ...(body && { body }) })
  variables.set('status', String(status))
  variables.set('body_bytes_sent', String(body?.length ?? 0))
  variables.set('bytes_sent', String('HTTP/1.1 200 OK\r\n'.length + wireLength(headers, body)))
  logAccess(request)
}
