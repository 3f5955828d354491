import { HttpClient, HttpTimeout, type HttpRequest, type HttpResponse } from '../../../kernel/http.ts'
import type { Endpoint } from '../../../kernel/network/connection.ts'
import type { TlsClient } from '../../../kernel/tls.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { lookUp } from '../../network/name-lookup.ts'
import { lastOf, type Directive } from './config.ts'

const defaultTimeoutMs = 60_000
const unitMs: Readonly<Record<string, number>> = { ms: 1, '': 1e3, s: 1e3, m: 6e4, h: 36e5, d: 864e5, w: 6048e5 }

/** A failed upstream request. The message is the text for nginx's error log. */
export class UpstreamError extends Error {
  readonly status: 502 | 504

  constructor(status: 502 | 504, message: string) {
    super(message)
    this.status = status
  }
}

/** Resolves a host name to its IP addresses. Returns an empty list if the lookup fails. */
export async function addressesOf(context: ProcessContext, name: string): Promise<readonly string[]> {
  const found = await lookUp(context, name)
  return found.found ? found.addresses : []
}

/** Proxies a request over a new connection, so that a Service load-balances every request. Throws UpstreamError. */
export async function requestUpstream(
  context: ProcessContext,
  server: Endpoint,
  security: TlsClient | 'plain',
  request: HttpRequest,
  blocks: readonly (readonly Directive[])[],
): Promise<HttpResponse> {
  const { stack, clock } = context
  const scope = context.scope.child()
  const client = new HttpClient({ stack, clock, scope, kernel: stack.network.kernel }, server, undefined, security)
  let stage = 'connecting to upstream'
  try {
    await new Promise((resolve, reject) => {
      const timer = clock.after(timeoutOf(blocks, 'proxy_connect_timeout'), () => reject(new HttpTimeout(request)))
      scope.onClose(() => timer.cancel())
      client.connect().then(() => resolve(timer.cancel()), reject)
    })
    stage = 'reading response header from upstream'
    return await client.request(request, { kind: 'traffic', timeoutMs: timeoutOf(blocks, 'proxy_read_timeout') })
  } catch (error) {
    const { message } = error as Error
    if (/timeout|canceled/.test(message))
      throw new UpstreamError(504, `upstream timed out (110: Connection timed out) while ${stage}`)
    const reason = stage.startsWith('reading')
      ? 'upstream prematurely closed connection'
      : `connect() failed (${/refused/.test(message) ? '111: Connection refused' : '113: No route to host'})`
    throw new UpstreamError(502, `${reason} while ${stage}`)
  } finally {
    scope.close()
  }
}

/**
 * Returns a timeout directive in milliseconds, from the innermost block that sets it. Accepts `5`, `500ms`, `1m30s`.
 */
function timeoutOf(blocks: readonly (readonly Directive[])[], name: string): number {
  const text = blocks.map((block) => lastOf(block, name)).find(Boolean)?.words[0] ?? ''
  const parts = [...text.matchAll(/(\d+)(ms|[smhdw]?)/g)]
  return parts.reduce((sum, [, count, unit]) => sum + Number(count) * unitMs[unit!]!, 0) || defaultTimeoutMs
}
