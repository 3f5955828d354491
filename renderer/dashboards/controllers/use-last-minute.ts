import { computed, reactive } from 'vue'
import { machineOf } from '../../../preload/contract/process-id.ts'
import type { TallyView } from '../../../preload/contract/tally.ts'
import { controllerReconciles, controllerWrites } from '../../../preload/contract/topics/controllers.ts'
import { useTopic } from '../../shared/stores/topic.ts'
import { useTally } from '../now/use-tally.ts'
import { loopFigures, writeFigures, type LoopFigures, type WriteFigures } from './loop-figures.ts'

/** Reactive, so do not destructure it. */
export interface LastMinute {
  /** The tally of reconciles, once both tallies have arrived. */
  readonly view: TallyView | undefined
  readonly loops: readonly LoopFigures[]
  readonly writes: WriteFigures
  readonly hasQueues: boolean
}

/** What the controllers of one manager did in the minute before the viewed time. */
export function useLastMinute(processId: () => string | undefined): LastMinute {
  const asked = () => (processId() ? { place: machineOf(processId()!) } : undefined)
  const reconciles = useTally(controllerReconciles, asked)
  const writes = useTally(controllerWrites, asked)
  const topic = useTopic(processId, 'queue-depths')
  const depths = computed(() => (topic.state.value === 'live' ? topic.value.value : undefined))
  return reactive({
    view: computed(() => writes.value && reconciles.value),
    loops: computed(() => loopFigures(reconciles.value?.rows ?? [], writes.value?.rows ?? [], depths.value)),
    writes: computed(() => writeFigures(writes.value?.rows ?? [])),
    hasQueues: computed(() => depths.value !== undefined),
  })
}
