import type { RateLimit } from '../../api/client/rate-limit.ts'

/** Upstream multiplies --kube-api-qps and --kube-api-burst for the two controllers that delete in bulk. */
const multipliers: Readonly<Record<string, RateLimit>> = {
  'namespace-controller': { qps: 20, burst: 100 },
  'garbage-collector-controller': { qps: 2, burst: 1 },
}

export function rateLimitOf(controller: string, { qps, burst }: RateLimit): RateLimit {
  const factor = multipliers[controller] ?? { qps: 1, burst: 1 }
  return { qps: qps * factor.qps, burst: burst * factor.burst }
}
