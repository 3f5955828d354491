import { computed, reactive } from 'vue'
import { machineOf } from '../../../preload/contract/process-id.ts'
import type { TallyView } from '../../../preload/contract/tally.ts'
import { podPlacements, schedulingAttempts, type PodPlacement } from '../../../preload/contract/topics/scheduler.ts'
import { useTopic } from '../../shared/stores/topic.ts'
import { isGap } from '../now/counts.ts'
import { useTally } from '../now/use-tally.ts'
import { placementFigures, type PlacementFigures } from './placement-figures.ts'

/** Reactive, so do not destructure it. */
export interface LastMinute {
  /** The tally of placements, once both tallies have arrived. */
  readonly view: TallyView | undefined
  /** Absent in a gap. */
  readonly figures: PlacementFigures | undefined
  /** However long ago they were, newest first. Absent in the past. */
  readonly last: readonly PodPlacement[] | undefined
}

/** What one scheduler did in the minute before the viewed time. */
export function useLastMinute(processId: () => string | undefined): LastMinute {
  const asked = () => (processId() ? { place: machineOf(processId()!) } : undefined)
  const placements = useTally(podPlacements, asked)
  const attempts = useTally(schedulingAttempts, asked)
  return reactive({
    view: computed(() => attempts.value && placements.value),
    figures: computed(() => {
      if (!placements.value || !attempts.value || isGap(placements.value)) return undefined
      return placementFigures(placements.value.rows, attempts.value.rows)
    }),
    last: useTopic(processId, 'placements').value,
  })
}
