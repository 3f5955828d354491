import type { Feed } from './feed.ts'

export const podLimit = { base: 5_000, perNode: 110, max: 30_000 }
export const eventLimit = 200_000

/** Object count limits by storage prefix. A real cluster has none, but a lab runs in one heap. */
const limits: ReadonlyMap<string, (nodes: number) => number> = new Map([
  ['pods', (nodes: number) => Math.min(podLimit.base + podLimit.perNode * nodes, podLimit.max)],
  ['events', () => eventLimit],
])
export const defaultLimit = 50_000
/** Extra capacity for kube-system objects, after workloads have reached the limit. */
export const systemReserve = 2_000

/** The limit that one more object under `key` would exceed. Concurrent requests can overshoot it slightly. */
export function exceededLimit(
  feed: Pick<Feed, 'prefixOf' | 'count'>,
  key: string,
  namespace?: string,
): number | undefined {
  const prefix = feed.prefixOf(key)
  if (prefix === undefined) return undefined
  const limit = limits.get(prefix)?.(feed.count('minions')) ?? defaultLimit
  return feed.count(prefix) >= limit + (namespace === 'kube-system' ? systemReserve : 0) ? limit : undefined
}
