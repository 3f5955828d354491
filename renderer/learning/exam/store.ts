import { defineStore } from 'pinia'
import { computed, shallowRef, watch } from 'vue'
import type { ExamOptions, ExamSession } from '../../../preload/contract/exam.ts'
import { reportFailure } from '../../shared/stores/report-failure.ts'
import { call } from '../../shared/bridge/bridge.ts'
import { useLatest } from '../../shared/bridge/stream.ts'
import type { Confirmed } from '../../shared/stores/confirmation.ts'
import { saveNotes } from './notes.ts'

/**
 * Stores are disposed with their lab, and each task has its own lab. Without this, the map would flash between tasks.
 */
const lastKnown = shallowRef<ExamSession | null>(null)

const isLeaving = shallowRef(false)

/** The open exam, if any. */
export const useExam = defineStore('exam', () => {
  const { value: state } = useLatest('exam.state', () => null)
  watch(state, (next) => next !== undefined && (lastKnown.value = next), { flush: 'sync', immediate: true })

  const attempt = async (failure: string, action: () => Promise<unknown>): Promise<void> => {
    const failed = reportFailure(failure)
    await saveNotes()
    await action().catch(failed)
  }

  return {
    session: computed(() => lastKnown.value),
    /** A login opened before the task is set up would miss part of the setup. */
    taskReady: computed(() => state.value?.phase === 'ready'),
    start: (options: ExamOptions) => attempt('The exam did not start', () => call('exam.start', options)),
    resume: (id: string) => attempt('The exam did not resume', () => call('exam.resume', { id })),
    discard: (id: string, confirmed: Confirmed) =>
      attempt('The exam was not deleted', () => confirmed.call('exam.discard', { id })),
    open: (number: number) => attempt('The task did not open', () => call('exam.open', { number })),
    flag: (number: number, flagged: boolean) =>
      attempt('The flag did not change', () => call('exam.flag', { number, flagged })),
    resetTask: (confirmed: Confirmed) =>
      attempt('The task was not reset', () => confirmed.call('exam.resetTask', null)),
    skipMinute: () => attempt('The clock did not advance', () => call('exam.skipTime', { seconds: 60 })),
    finish: () => attempt('The exam did not end', () => call('exam.finish', null)),
    isLeaving: computed(() => isLeaving.value),
    async close(): Promise<void> {
      isLeaving.value = true
      await attempt('The exam did not close', () => call('exam.close', null))
      isLeaving.value = false
    },
    retry: (id: string, number: number) => attempt('The task did not open', () => call('exam.retry', { id, number })),
  }
})
