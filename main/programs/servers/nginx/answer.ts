import type { ServerExchange } from '../../../kernel/http.ts'
import { NotSimulatedError, noteText } from '../../../kernel/not-simulated.ts'
import { httpDate } from '../../network/http-text.ts'
import { signatureOf } from './error-page.ts'
import { logAccess } from './logs.ts'
import { capture, type Reply, type Request, type Worker } from './request.ts'
import { respond } from './respond.ts'
import { pickServer, type VirtualServer } from './site.ts'
import { refusal } from './support.ts'
import { wireLength } from './variables.ts'

/** The reply skips `error_page`, which could turn it into a success. */
function notImplemented({ context }: Worker, error: unknown): Reply {
  if (!(error instanceof NotSimulatedError)) throw error
  context.notSimulated(error.feature, error.instead, error)
  return {
    status: 501,
    headers: { 'content-type': 'text/plain' },
    body: new TextEncoder().encode(`${noteText(error)}\n`),
  }
}

/** Answers and logs one request. */
export async function answer(worker: Worker, exchange: ServerExchange, port: number): Promise<void> {
  const { context, counters, site } = worker
  const { method, path, headers: received } = exchange.request
  const variables = new Map<string, string>()
  const matched = { captures: [], variables }
  let server: VirtualServer | undefined
  try {
    if (site.servers.some(({ ports }) => ports.some((each) => each.port === port && each.proxyProtocol)))
      throw refusal('"listen" directive with "proxy_protocol"')
    server = pickServer(site, port, received.host ?? '', (pattern, host) => capture(matched, pattern, host))
  } catch (error) {
    const reply = notImplemented(worker, error)
    return exchange.respond(method === 'HEAD' ? { status: reply.status, headers: reply.headers } : reply)
  }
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
  } catch (error) {
    reply = notImplemented(worker, error)
  } finally {
    worker.limits.release(request)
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
