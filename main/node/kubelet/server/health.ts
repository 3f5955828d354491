import { HealthChecks, pingCheck } from '../../../api/client/health-checks.ts'
import { healthResponse } from '../../../api/client/health-pages.ts'
import type { ServerExchange } from '../../../kernel/http.ts'
import type { KubeletRequest, KubeletServerParts } from './request.ts'

/** Created at the first request, because most kubelets never get one. */
const checks = new WeakMap<KubeletServerParts, HealthChecks>()

const checksNamed = (...names: string[]): HealthChecks =>
  new HealthChecks(names.map((name) => pingCheck(name, 'healthz')))

function serve(exchange: ServerExchange, health: HealthChecks): void {
  void healthResponse(health, exchange.request.path).then((response) => exchange.respond(response))
}

/** `/healthz` and `/metrics/slis` of the kubelet's API. */
export function serveApiHealth({ exchange, parts }: KubeletRequest): void {
  if (!checks.has(parts)) checks.set(parts, checksNamed('ping', 'log', 'syncloop'))
  serve(exchange, checks.get(parts)!)
}

/** The separate health port. */
export const serveHealth = (exchange: ServerExchange): void => serve(exchange, checksNamed('ping'))
