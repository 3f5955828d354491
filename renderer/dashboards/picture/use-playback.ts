import { computed, onScopeDispose, reactive, ref, watch } from 'vue'
import { useSettings } from '../../shared/stores/settings.ts'

const stepMs = 2_200

/** A slow replay of what a picture shows. At rest, every step is reached and none is current. */
export interface Playback {
  /** One sentence for each step. */
  readonly steps: readonly string[]
  readonly step: number | undefined
  reached(step: number): boolean
  play(): void
  /** Goes to the next step, and then waits for the user. */
  next(): void
  stop(): void
}

/** The replay ends when `subject` changes. With reduced motion it advances only on request. */
export function usePlayback(subject: () => string | number | undefined, sentences: () => readonly string[]): Playback {
  const settings = useSettings()
  const steps = computed(sentences)
  const step = ref<number>()
  let timer: ReturnType<typeof setTimeout> | undefined
  const show = (index: number, advances: boolean): void => {
    clearTimeout(timer)
    step.value = index < steps.value.length ? index : undefined
    if (advances && step.value !== undefined) timer = setTimeout(() => show(index + 1, true), stepMs)
  }
  const stop = (): void => show(Infinity, false)
  watch(subject, stop)
  onScopeDispose(() => clearTimeout(timer))
  return reactive({
    steps,
    step,
    reached: (index: number) => step.value === undefined || step.value >= index,
    play: () => show(0, !settings.reducedMotion),
    next: () => show((step.value ?? -1) + 1, false),
    stop,
  })
}
