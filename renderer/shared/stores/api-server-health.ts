import type { ProcessView } from '../../../preload/contract/observe.ts'

/** Why a running API server is unhealthy. */
export function healthProblem({ failingChecks = [] }: ProcessView): string | undefined {
  if (failingChecks.length === 0) return undefined
  return failingChecks.some((name) => name.startsWith('etcd')) ? 'etcd unavailable' : 'API not ready'
}

/** Why none of the running API servers works. */
export function apiOutage(servers: readonly ProcessView[]): string | undefined {
  const problems = servers.map(healthProblem)
  return problems.includes(undefined) ? undefined : (problems[0] ?? 'API server down')
}
