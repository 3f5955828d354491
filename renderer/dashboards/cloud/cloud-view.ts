import type { CloudView, LoadBalancerRow } from '../../../preload/contract/topics/cloud.ts'

/** A load balancer's addresses on the host: `127.0.0.1:30395`. */
export function hostAddresses(row: LoadBalancerRow): string {
  return row.hostPorts
    .map(({ port, hostPort }) => `127.0.0.1:${hostPort}${row.hostPorts.length > 1 ? ` (${port})` : ''}`)
    .join(', ')
}

/** Describes the injected provider fault in one sentence. */
export function faultText({ latencyMs, errorRate }: CloudView['trouble']): string {
  if (latencyMs === 0 && errorRate === 0) return 'The provider’s API is healthy.'
  const parts = [
    ...(latencyMs > 0 ? [`${latencyMs / 1_000} s of added latency`] : []),
    ...(errorRate > 0
      ? [errorRate >= 1 ? 'every request fails' : `${Math.round(errorRate * 100)} % of the requests fail`]
      : []),
  ]
  return `Provider fault: ${parts.join(', ')}.`
}
