import { defineStore } from 'pinia'
import { shallowReactive, shallowRef } from 'vue'
import type { EditedLine, Moment } from '../../../preload/contract/terminal-marks.ts'

/** The prompt at which a session's shell waits. */
export interface Prompt {
  readonly machine: string
  readonly isContinued: boolean
  readonly line?: EditedLine
}

/** What the sessions' shells are doing, from their marks. "This computer" and an exam send none. */
export const useShells = defineStore('shells', () => {
  /** By session, while no command runs in it. */
  const prompts = shallowReactive(new Map<string, Prompt>())
  /** A new object for each moment that is not replayed. Watch it with `flush: 'sync'` to see them all. */
  const last = shallowRef<{ readonly sessionId: string; readonly moment: Moment }>()

  function take(sessionId: string, moment: Moment, isReplay: boolean): void {
    const prompt = prompts.get(sessionId)
    if (moment.type === 'prompt') prompts.set(sessionId, { machine: moment.machine, isContinued: moment.isContinued })
    else if (moment.type === 'line' && prompt) prompts.set(sessionId, { ...prompt, line: moment })
    else if (moment.type === 'run' || moment.type === 'lost') prompts.delete(sessionId)
    if (!isReplay) last.value = { sessionId, moment }
  }

  return { prompts, last, take }
})
