import { computed, reactive, ref, watch } from 'vue'
import type { ExplainStep } from '../../../preload/contract/explain.ts'

export interface Player {
  readonly index: number
  readonly step: ExplainStep | undefined
  readonly playing: boolean
  go(index: number): void
  toggle(): void
}

const readingMs = (sentence: string): number => 1_500 + sentence.length * 25

/** Tracks playback through a list of steps that may still grow. */
export function usePlayer(steps: () => readonly ExplainStep[], autoplay: boolean): Player {
  const key = ref<string>()
  const playing = ref(autoplay)
  const index = computed<number>((previous = 0) => {
    const found = key.value === undefined ? 0 : steps().findIndex((each) => each.key === key.value)
    return found >= 0 ? found : Math.max(0, Math.min(previous, steps().length - 1))
  })
  const step = computed(() => steps()[index.value])

  watch(
    [playing, () => step.value?.key],
    (_now, _before, onCleanup) => {
      if (!playing.value || !step.value) return
      const timer = setTimeout(() => {
        const next = steps()[index.value + 1]
        if (next) key.value = next.key
        else playing.value = false
      }, readingMs(step.value.sentence))
      onCleanup(() => clearTimeout(timer))
    },
    { immediate: true },
  )

  return reactive({
    index,
    step,
    playing,
    go(wanted: number) {
      playing.value = false
      key.value = (steps()[wanted] ?? step.value)?.key
    },
    toggle() {
      if (!playing.value && index.value === steps().length - 1) key.value = undefined
      playing.value = !playing.value
    },
  })
}
