import { defaultRateLimits, type RateLimit } from '../../api/client/rate-limit.ts'
import { SpecError } from './spec-error.ts'

const components = ['kube-controller-manager', 'kube-scheduler', 'cloud-controller-manager', 'kubelet'] as const
type Component = (typeof components)[number]

export type RateLimitsSpec = { readonly [component in Component]?: RateLimit }

interface Lab {
  readonly machines: readonly unknown[]
  readonly rateLimits?: RateLimitsSpec
}

/** kube-controller-manager's default --large-cluster-size-threshold. */
const smallLabNodesMax = 50
const largeLabLimit: RateLimit = { qps: 2_000, burst: 4_000 }
const valueMax = 1_000_000

/** Undefined where the component keeps its default. A kubelet's load does not grow with the cluster. */
export function configuredRateLimit(lab: Lab, component: Component): RateLimit | undefined {
  const isRaised = component !== 'kubelet' && lab.machines.length > smallLabNodesMax
  return lab.rateLimits?.[component] ?? (isRaised ? largeLabLimit : undefined)
}

/** As kubeadm's `extraArgs`. */
export function rateLimitArguments(lab: Lab, component: Component): { name: string; value: string }[] {
  const limit = configuredRateLimit(lab, component)
  if (!limit) return []
  return [
    { name: 'kube-api-burst', value: String(limit.burst) },
    { name: 'kube-api-qps', value: String(limit.qps) },
  ]
}

/** Reads `rateLimits` of a spec file. A value that is left out is the component's default. */
export function parseRateLimits(value: unknown): RateLimitsSpec {
  const given = mapping(value, 'rateLimits', components)
  const parse = (component: Component): RateLimit => {
    const where = `rateLimits.${component}`
    const limit = { ...defaultRateLimits[component], ...mapping(given[component], where, ['qps', 'burst']) }
    for (const [field, number] of Object.entries(limit))
      if (!Number.isInteger(number) || number < 1 || number > valueMax)
        throw new SpecError(
          `${where}.${field} has to be a whole number from 1 to ${valueMax}, not ${JSON.stringify(number)}`,
        )
    return limit
  }
  return Object.fromEntries(components.filter((each) => each in given).map((each) => [each, parse(each)]))
}

function mapping(value: unknown, where: string, known: readonly string[]): Record<string, unknown> {
  if (typeof value !== 'object' || value === null || Array.isArray(value))
    throw new SpecError(`${where} has to be a mapping`)
  for (const key of Object.keys(value))
    if (!known.includes(key)) throw new SpecError(`unknown field "${key}" in ${where}; there are ${known.join(', ')}`)
  return value as Record<string, unknown>
}
