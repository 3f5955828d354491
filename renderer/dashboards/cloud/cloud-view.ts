import type { CloudView, LoadBalancerRow } from '../../../preload/contract/topics/cloud.ts'

/** A load balancer's addresses on the host: `127.0.0.1:30395`. */
export function hostAddresses(row: LoadBalancerRow): string {
  return row.hostPorts
    .map(({ port, hostPort }) => `127.0.0.1:${hostPort}${row.hostPorts.length > 1 ? ` (${port})` : ''}`)
    .join(', ')
}

/** The injected provider fault in a few words; '' without one. */
export function faultText({ latencyMs, errorRate }: CloudView['trouble']): string {
  if (errorRate >= 1) return 'API outage: every call fails'
  return [latencyMs > 0 && `${latencyMs / 1_000} s latency`, errorRate > 0 && `${Math.round(errorRate * 100)} % errors`]
    .filter(Boolean)
    .join(', ')
}

/** A node to which a Service's load balancer can send connections. */
export interface Target {
  readonly service: string
  readonly node: string
  readonly isHealthy: boolean
}

export const targetsOf = (balancers: readonly LoadBalancerRow[]): Target[] =>
  balancers.flatMap(({ description: service, targets, healthyTargets }) => {
    const healthy = new Set(healthyTargets)
    return targets.map((node) => ({ service, node, isHealthy: healthy.has(node) }))
  })
