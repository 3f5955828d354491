import { defineStore } from 'pinia'
import { computed, ref, watch } from 'vue'
import { isShownInLessons, noHints, type Hint } from '../../../preload/contract/hints.ts'
import { isOffered } from '../bridge/availability.ts'
import { useLatest } from '../bridge/stream.ts'
import { useLesson } from './lessons.ts'
import { reportFailure } from './report-failure.ts'
import { useSettings } from './settings.ts'
import { useTerminals } from './terminals.ts'

/** Ctrl-E and Ctrl-U, after which Ctrl-Y brings back what was on the line. */
const clearLine = '\x05\x15'

/** The hints for mistakes in simulated terminals, as far as the setting and the current lesson allow them. */
export const useHints = defineStore('hints', () => {
  const settings = useSettings()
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

  /** The node's terminal in which the last line was entered. Another one may be on another machine. */
  let sessionId = terminals.activeId
  watch(
    () => terminals.lastLine,
    (line) => {
      const session = terminals.sessions.find(({ id }) => id === line?.id)
      if (session?.target.kind === 'node') sessionId = session.id
    },
  )

  /** Types the correction on a node's prompt, never on the user's own computer. The user presses Enter. */
  async function typeCorrection(): Promise<void> {
    const correction = current.value?.correction
    if (!correction || /\p{Cc}/u.test(correction)) return
    const session = terminals.sessions.find(({ id }) => id === sessionId)
    if (session?.target.kind !== 'node') return terminals.type(correction)
    terminals.activeId = session.id
    terminals.focus()
    await terminals.write(session.id, clearLine + correction, true).catch(reportFailure('The correction was not typed'))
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
