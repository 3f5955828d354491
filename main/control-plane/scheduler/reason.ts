import type { Ranking } from '../../../preload/contract/topics/scheduler.ts'
import { counted } from '../../api/client/loop/wording.ts'
import { rankingReason } from '../../api/machinery/decision-reason.ts'
import type { Selection } from './cycle.ts'

/** Why a cycle chose its node. */
export function placementReason({ node, feasible, evaluated }: Selection, ranking: Ranking | undefined): string {
  const filtered = `${feasible.length} of ${counted(evaluated, 'node')} passed the filters`
  if (!ranking) return `${filtered}, so it chooses ${node} without scoring.`
  return `${filtered}, and it chooses ${node}: ${rankingReason(ranking)}.`
}
