import { defineStore } from 'pinia'
import { computed, ref } from 'vue'
import { isShownInLessons, noHints, type Hint } from '../../../preload/contract/hints.ts'
import { isOffered } from '../bridge/availability.ts'
import { useLatest } from '../bridge/stream.ts'
import { useLesson } from './lessons.ts'
import { useSettings } from './settings.ts'
import { useShells } from './shells.ts'
import { useTerminals } from './terminals.ts'

/** The hints for mistakes in simulated terminals, as far as the setting and the current lesson allow them. */
export const useHints = defineStore('hints', () => {
  const settings = useSettings()
  const shells = useShells()
  const terminals = useTerminals()
  const isOn = computed(() => isOffered('hints.state') && settings.all.terminalHints !== false)
  const { value: latest } = useLatest('hints.state', () => (isOn.value ? null : undefined))
  const lesson = useLesson()
  const state = computed(() => {
    const all = latest.value ?? noHints
    return lesson.isPractising ? { ...all, recent: all.recent.filter(isShownInLessons) } : all
  })
  const dismissed = ref<Hint>()
  const current = computed(() => {
    const hint = state.value.recent.find(({ id }) => id === state.value.currentId)
    return hint?.id === dismissed.value?.id && hint?.text === dismissed.value?.text ? undefined : hint
  })

  /** Types the correction where the last line ran, which may be on another machine. The user presses Enter. */
  async function typeCorrection(): Promise<void> {
    const correction = current.value?.correction
    if (!correction || /\p{Cc}/u.test(correction)) return
    await terminals.type(correction, { activeId: shells.lastRun?.id ?? terminals.activeId })
  }

  return {
    isOn,
    /** The hint for the last command line. */
    current,
    hintOf: (commandId: string): Hint | undefined =>
      state.value.recent.findLast((hint) => hint.commandId === commandId),
    typeCorrection,
    dismiss: (): void => void (dismissed.value = current.value),
  }
})
