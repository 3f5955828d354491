import type { Health, HealthMark } from '../../api/kinds/kind.ts'
import type { ApiObject } from './object.ts'

export const healthMarks: readonly HealthMark[] = [
  'running',
  'pending',
  'failed',
  'terminating',
  'unknown',
  'completed',
]

interface Condition {
  readonly type?: string
  readonly status?: string
  readonly reason?: string
  readonly message?: string
  readonly lastTransitionTime?: string
}

/** The conditions by which a kind commonly says that it works. The last two are the Gateway API's. */
export const readinessTypes = ['Available', 'Ready', 'Accepted', 'Programmed']

export function conditionsOf(object: ApiObject): readonly Condition[] {
  const conditions = (object.status as { conditions?: unknown } | undefined)?.conditions
  return Array.isArray(conditions) ? (conditions as Condition[]).filter((each) => typeof each?.type === 'string') : []
}

/**
 * The health of an object whose kind has no health function, derived from its deletionTimestamp, observedGeneration and
 * standard conditions.
 */
export function commonHealth(object: ApiObject): Health {
  if (object.metadata.deletionTimestamp) return { mark: 'terminating', sentence: 'Being deleted' }
  const observed = (object.status as { observedGeneration?: number } | undefined)?.observedGeneration
  if (observed !== undefined && object.metadata.generation !== undefined && observed < object.metadata.generation) {
    return { mark: 'pending', sentence: 'The latest change has not been reconciled yet' }
  }
  const conditions = conditionsOf(object)
  const bad = conditions.find((condition) => condition.type === 'Failed' && condition.status === 'True')
  if (bad) return { mark: 'failed', sentence: bad.message || bad.reason || 'Failed' }
  const complete = conditions.find((condition) => condition.type === 'Complete' && condition.status === 'True')
  if (complete) return { mark: 'completed', sentence: complete.message || 'Complete' }
  const readiness = readinessTypes
    .map((type) => conditions.find((each) => each.type === type))
    .filter((each) => each !== undefined)
  const ready = readiness.find(({ status }) => status !== 'True') ?? readiness.at(-1)
  if (ready && ready.status !== 'True')
    return {
      mark: ready.status === 'Unknown' ? 'unknown' : 'pending',
      sentence: ready.message || ready.reason || `Not ${ready.type?.toLowerCase()}`,
    }
  return { mark: 'running', sentence: ready ? `${ready.type}` : 'Exists; this kind reports no health status' }
}
