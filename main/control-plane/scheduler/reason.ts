import { counted } from '../../api/client/loop/wording.ts'
import type { Selection } from './cycle.ts'

/** Why a cycle chose its node. */
export function placementReason({ node, feasible, evaluated, totals }: Selection): string {
  const filtered = `${feasible.length} of ${counted(evaluated, 'node')} passed the filters`
  if (totals.length === 0) return `${filtered}, so it chooses ${node} without scoring.`
  const best = Math.max(...totals)
  const equals = totals.filter((total) => total === best).length
  return equals > 1
    ? `${filtered} and ${equals} share the highest score (${best}), so it picks ${node} at random.`
    : `${filtered}, and it chooses ${node}, which has the highest score (${best}).`
}
