import type { RateLimit } from '../../api/client/rate-limit.ts'

export const rateLimitedComponents = [
  'kube-controller-manager',
  'kube-scheduler',
  'cloud-controller-manager',
  'kubelet',
] as const
export type Component = (typeof rateLimitedComponents)[number]

export type RateLimitsSpec = { readonly [component in Component]?: RateLimit }

interface Lab {
  readonly machines: readonly unknown[]
  readonly rateLimits?: RateLimitsSpec
}

/** kube-controller-manager's default --large-cluster-size-threshold. */
const smallLabNodesMax = 50
const largeLabLimit: RateLimit = { qps: 2_000, burst: 4_000 }

/**
 * Returns a component's API client rate limit, or undefined if it keeps its default. Large labs get a higher limit,
 * except for kubelets, whose load does not grow with the cluster.
 */
export function configuredRateLimit(lab: Lab, component: Component): RateLimit | undefined {
  const isRaised = component !== 'kubelet' && lab.machines.length > smallLabNodesMax
  return lab.rateLimits?.[component] ?? (isRaised ? largeLabLimit : undefined)
}

/** A component's rate limit, as kubeadm's `extraArgs`. */
export function rateLimitArguments(lab: Lab, component: Component): { name: string; value: string }[] {
  const limit = configuredRateLimit(lab, component)
  if (!limit) return []
  return [
    { name: 'kube-api-burst', value: String(limit.burst) },
    { name: 'kube-api-qps', value: String(limit.qps) },
  ]
}
