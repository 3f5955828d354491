import { defaultRateLimits, type RateLimit } from '../../../api/client/rate-limit.ts'

type Configuration = Readonly<Record<string, unknown>>

export interface KubeletRateLimits {
  readonly api: RateLimit
  readonly events: RateLimit
  /** A QPS of 0 turns this limit off. */
  readonly pulls: RateLimit
}

export const defaultKubeletRateLimits: KubeletRateLimits = {
  api: defaultRateLimits.kubelet,
  events: { qps: 50, burst: 100 },
  pulls: { qps: 5, burst: 10 },
}

/** The configuration field of each flag, in the order in which upstream validates them. */
export const rateLimitFields = {
  'event-burst': 'eventBurst',
  'event-qps': 'eventRecordQPS',
  'kube-api-burst': 'kubeAPIBurst',
  'kube-api-qps': 'kubeAPIQPS',
  'registry-burst': 'registryBurst',
  'registry-qps': 'registryPullQPS',
} as const

export function rateLimitProblems(config: Configuration): string[] {
  return Object.entries(rateLimitFields)
    .filter(([, field]) => Number(config[field]) < 0)
    .map(
      ([flag, field]) =>
        `invalid configuration: ${field} (--${flag}) ${Number(config[field])} must not be a negative number`,
    )
}

/** A burst of 0 means the default, but a QPS of 0 is kept. */
export function readRateLimits(config: Configuration): KubeletRateLimits {
  const read = (qps: string, burst: string, defaults: RateLimit): RateLimit => ({
    qps: Number(config[qps] ?? defaults.qps),
    burst: Number(config[burst] ?? 0) || defaults.burst,
  })
  return {
    api: read('kubeAPIQPS', 'kubeAPIBurst', defaultKubeletRateLimits.api),
    events: read('eventRecordQPS', 'eventBurst', defaultKubeletRateLimits.events),
    pulls: read('registryPullQPS', 'registryBurst', defaultKubeletRateLimits.pulls),
  }
}
