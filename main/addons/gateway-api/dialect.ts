import { textResponse } from '../../kernel/http.ts'
import type { Journal } from '../../kernel/journal.ts'
import type { Dialect } from '../shared/routing/dialect.ts'

/** The add-on's proxy. Its own responses say why in plain text. */
export function gatewayDialect(journal: Journal): Dialect {
  return {
    name: 'the gateway',
    statuses: { noRoute: 404, noEndpoints: 503, badBackend: 500, upstreamFailed: 502, timeout: 504, misdirected: 421 },
    split: 'round-robin',
    balance: 'random',
    keepAlive: false,
    timeouts: { requestMs: 30_000 },
    page({ outcome, status, text }) {
      if (outcome === 'redirect') return { status, headers: {} }
      return textResponse(
        status,
        `${outcome === 'no-route' ? 'No HTTPRoute matches this request' : text}\n`,
        'text/plain',
      )
    },
    forwardedHeaders: ({ client, scheme }) => ({ 'x-forwarded-for': client, 'x-forwarded-proto': scheme }),
    log({ listener, request: { method, headers, path } }, { status }) {
      journal.info('Request', { gateway: listener?.source?.name, method, host: headers.host, path, status })
    },
  }
}
