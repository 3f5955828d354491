import { textResponse, type HttpHandler } from '../../kernel/http.ts'
import { metricsText, type ManagerFacts } from './metrics/metrics-page.ts'

/** /healthz, /livez, /readyz and /metrics of the controller manager's secure port. */
export function healthHandler(facts: () => ManagerFacts): HttpHandler {
  return (exchange) => {
    const path = exchange.request.path.split('?')[0]!
    if (path === '/healthz' || path === '/livez' || path === '/readyz') exchange.respond(textResponse(200, 'ok'))
    else if (path === '/metrics')
      exchange.respond(textResponse(200, metricsText(facts()), 'text/plain; version=0.0.4; charset=utf-8'))
    else exchange.respond(textResponse(404, '404 page not found\n'))
  }
}
