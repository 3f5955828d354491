import type { AdmissionPluginView, LoggedRequest } from '../../../preload/contract/topics/api-server.ts'

export interface RequestFilter {
  readonly text: string
  /** Include periodic background requests, such as Lease renewals and health checks. */
  readonly heartbeats: boolean
  readonly watches: boolean
  /** Show only the user's requests, not those of cluster components. */
  readonly userOnly: boolean
}

export function isHeartbeat(request: LoggedRequest): boolean {
  return (
    request.resource === 'leases' ||
    (request.resource === 'nodes' && request.subresource === 'status') ||
    /^\/(healthz|livez|readyz)/.test(request.path)
  )
}

export function filterRequests(requests: readonly LoggedRequest[], filter: RequestFilter): LoggedRequest[] {
  const text = filter.text.trim().toLowerCase()
  return requests.filter((request) => {
    if (!filter.heartbeats && isHeartbeat(request)) return false
    if (!filter.watches && request.verb === 'watch') return false
    if (filter.userOnly && !request.byUser) return false
    return (
      text === '' ||
      `${request.verb} ${request.path} ${request.user} ${request.agent} ${request.code}`.toLowerCase().includes(text)
    )
  })
}

const rateWindowMs = 10_000

/** Requests per virtual second over the last ten seconds, or over the whole log if it is shorter. */
export function requestRate(requests: readonly LoggedRequest[], now: number): number {
  const from = now - rateWindowMs
  const oldest = requests[0]?.startedAt
  if (oldest === undefined) return 0
  const spanMs = Math.min(rateWindowMs, Math.max(1_000, now - Math.max(oldest, from)))
  return (requests.filter((request) => request.startedAt >= from).length / spanMs) * 1_000
}

/** The latency percentile `share` (0 to 1) of finished requests, excluding watches. */
export function latency(requests: readonly LoggedRequest[], share: number): number {
  const durations = requests
    .filter((request) => request.verb !== 'watch' && request.durationMs !== undefined)
    .map((request) => request.durationMs!)
    .sort((a, b) => a - b)
  return durations.length === 0 ? 0 : durations[Math.min(durations.length - 1, Math.floor(durations.length * share))]!
}

/** Counts the failures of one stage. Admission reuses other stages' status codes, so it is counted by phase. */
export function failureCount(requests: readonly LoggedRequest[], stage: number | AdmissionPluginView['type']): number {
  return requests.filter(({ rejectedBy, code }) => (rejectedBy ?? code) === stage).length
}
