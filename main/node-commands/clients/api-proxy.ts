import {
  decodedPath,
  endToEndHeaders,
  proxyRejection,
  type ApiProxy,
  type ApiProxyOptions,
} from '../../cli/kubectl/api-proxy.ts'
import { textResponse, type ServerExchange } from '../../kernel/http.ts'
import type { ProcessContext } from '../../node/runtime/processes/program.ts'
import { freeEndpoint, hostLink, type PublishPort } from './listening.ts'
import { NotSimulatedError } from '../../kernel/not-simulated.ts'

const encoder = new TextEncoder()
const sessionPath = /^\/api\/v1\/namespaces\/[^/]+\/pods\/[^/]+\/(exec|attach|portforward)(\/|$)/

/** Runs `kubectl proxy` on a node. */
export async function serveApiProxy(
  context: ProcessContext,
  publish: PublishPort | undefined,
  options: ApiProxyOptions,
): Promise<ApiProxy> {
  if (options.unixSocket !== undefined)
    throw new NotSimulatedError('kubectl proxy --unix-socket on a node', 'use --port', {
      manual: 'differences.md#built-in-kubectl',
    })
  const at = freeEndpoint(context, options.address, options.port)
  const handle = (exchange: ServerExchange): void => {
    forward(context, exchange, options).catch((error: Error) => respondText(exchange, 502, error.message))
  }
  const close = context.serveHttp(at.port, handle, at.address)
  return { port: at.port, close, notice: await hostLink(context, publish, at, { path: options.apiPrefix }) }
}

async function forward(context: ProcessContext, exchange: ServerExchange, options: ApiProxyOptions): Promise<void> {
  const { request } = exchange
  const refusal = proxyRejection(request.method, request.headers.host ?? '', request.path, options)
  if (refusal) return respondText(exchange, refusal.status, refusal.text)
  const path = request.path.slice(options.apiPrefix.length - 1)
  if (sessionPath.test(decodedPath(path))) {
    context.notSimulated('exec, attach or port-forward through kubectl proxy', 'the response is 501', {
      manual: 'differences.md#built-in-kubectl',
    })
    return respondText(exchange, 501, 'Not Implemented')
  }
  const cancelled = new Promise<void>((resolve) => exchange.onCancel(resolve))
  const { method, body } = request
  const stream = await options.transport.stream({ method, path, headers: endToEndHeaders(request.headers), body })
  void cancelled.then(() => stream.cancel())
  const { status, body: whole } = stream.response
  const headers = endToEndHeaders(stream.response.headers)
  if (whole instanceof Uint8Array) return exchange.respond({ status, headers, body: whole })
  headers['content-type'] ??= 'application/json'
  if (whole !== undefined) {
    // Simulated responses are objects, so the API server's pretty-printing for curl and browsers is done here.
    const pretty = /^(curl|Wget|Mozilla)/.test(request.headers['user-agent'] ?? '') || /[?&]pretty=(true|1)/.test(path)
    const text = JSON.stringify(whole, null, pretty ? 2 : 0)
    return exchange.respond({ status, headers, body: encoder.encode(`${text}\n`) })
  }
  if (status >= 300 || status === 204 || method === 'HEAD') return exchange.respond({ status, headers })
  exchange.open({ status, headers })
  stream.onData((data) => exchange.send(data))
  stream.onEnd(() => exchange.end())
}

function respondText(exchange: ServerExchange, status: number, text: string): void {
  exchange.respond(textResponse(status, `${text}\n`))
}
