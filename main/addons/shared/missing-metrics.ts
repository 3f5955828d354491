import { textResponse, type HttpHandler } from '../../kernel/http.ts'
import type { HttpContainer } from '../../node/network/daemon-host.ts'

/** Answers probes on an add-on's metrics port, and gives the note for the metrics page. */
export function missingMetrics(context: Pick<HttpContainer, 'notSimulated'>, addon: string): HttpHandler {
  return (exchange) => {
    const { path, headers } = exchange.request
    // Some manifests probe /metrics.
    if (path.startsWith('/metrics') && !headers['user-agent']?.startsWith('kube-probe/'))
      context.notSimulated(`${addon}'s metrics page`, 'it is empty', { manual: 'addons.md' })
    exchange.respond(textResponse(200, '', 'text/plain'))
  }
}
