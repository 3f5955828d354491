/** The figures of the scheduler's last minute. */
import { counted } from '../../../main/text/number.ts'
import { durationText } from '../../../main/text/time.ts'
import { foldedValue, type LabelOf, type TallyRow } from '../../../preload/contract/tally.ts'
import type { podPlacements, schedulingAttempts } from '../../../preload/contract/topics/scheduler.ts'
import { groupOf, groupsOf, type Group } from '../now/counts.ts'

export type PlacementLabel = LabelOf<typeof podPlacements>
type AttemptLabel = LabelOf<typeof schedulingAttempts>

export interface PlacementFigures {
  readonly placed: Group<PlacementLabel>
  /** From a pod's first entry in the active queue to its binding. */
  readonly meanSeconds: number | undefined
  /** Undefined if there were too many pods to count the nodes apart. */
  readonly byNode: ReadonlyMap<string, Group<PlacementLabel>> | undefined
  /** The attempts that left a pod without a node. */
  readonly failed: Group<AttemptLabel>
}

export function placementFigures(
  placements: readonly TallyRow<PlacementLabel>[],
  attempts: readonly TallyRow<AttemptLabel>[],
): PlacementFigures {
  const placed = groupOf(placements)
  const byNode = new Map(groupsOf(placements, ({ labels }) => labels.node).map((group) => [group.key, group]))
  return {
    placed,
    meanSeconds: placed.count > 0 ? placed.sum / placed.count : undefined,
    byNode: byNode.has(foldedValue) ? undefined : byNode,
    failed: groupOf(attempts.filter(({ labels }) => labels.result !== 'scheduled')),
  }
}

export const takenText = (seconds: number): string => durationText(seconds * 1_000)

export function describePlacement({ labels: { pod, node, attempts }, count, sum }: TallyRow<PlacementLabel>): string {
  if (pod === foldedValue) return 'Other pods'
  return `${pod} → ${node}, in ${takenText(sum / count)}${attempts === '1' ? '' : ` and ${attempts} attempts`}`
}

export const describeAttempt = ({ labels: { pod, result } }: TallyRow<AttemptLabel>): string =>
  `${pod === foldedValue ? 'Other pods' : pod}: ${result === 'error' ? 'an error' : 'no node fit'}`

export const failedText = ({ count }: Group<AttemptLabel>): string => counted(count, 'failed attempt')
