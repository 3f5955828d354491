import { computed, onScopeDispose, reactive, watch } from 'vue'
import type { Prose } from '../../../main/text/marked-text.ts'
import { usePlayer } from '../../shared/stores/player.ts'

/** The stages of what a picture shows. At rest, every step is reached and none is current. */
export interface Playback {
  /** One sentence for each step. */
  readonly steps: readonly Prose[]
  readonly step: number | undefined
  reached(step: number): boolean
  play(): void
  stop(): void
}

/** Gives the window's player the stages of the open picture. They end when `shown` changes. */
export function usePlayback(shown: () => string | number | undefined, sentences: () => readonly Prose[]): Playback {
  const player = usePlayer()
  const steps = computed(sentences)
  watch(steps, (next) => (player.stages = next), { immediate: true })
  watch(shown, () => player.endStages())
  onScopeDispose(() => {
    // The next picture may have registered already.
    if (player.stages === steps.value) player.stages = []
    player.endStages()
  })
  const step = computed(() =>
    player.stage !== undefined && player.stage < steps.value.length ? player.stage : undefined,
  )
  return reactive({
    steps,
    step,
    reached: (index: number) => step.value === undefined || step.value >= index,
    play: () => player.playStages(),
    stop: () => player.endStages(),
  })
}
