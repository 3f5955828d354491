import type { GateName, LoggedRequest } from '../../../preload/contract/topics/api-server.ts'
import { withRepeats, type Repeated } from '../now/repeats.ts'

export interface RequestFilter {
  readonly text: string
  /** Include periodic background requests, such as Lease renewals and health checks. */
  readonly heartbeats: boolean
  readonly watches: boolean
  /** Show only the user's requests, not those of cluster components. */
  readonly userOnly: boolean
}

export function isHeartbeat(request: Pick<LoggedRequest, 'resource' | 'subresource' | 'path'>): boolean {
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

/** Counts the requests that differ only in their time on the newest of them. The log is oldest first, and the result is not. */
export const requestLines = (log: readonly LoggedRequest[]): Repeated<LoggedRequest>[] =>
  withRepeats(log.toReversed(), ({ method, path, code, user, agent, byUser, durationMs }) => [
    method,
    path,
    code,
    user,
    agent,
    byUser,
    durationMs === undefined,
  ])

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

/** Counts one gate's refusals, or the requests that passed every gate and then failed with a status code. */
export function failureCount(requests: readonly LoggedRequest[], stage: GateName | number): number {
  return requests.filter(({ refusedAt, code }) => (refusedAt ?? code) === stage).length
}
