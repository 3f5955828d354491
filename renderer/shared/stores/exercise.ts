import { defineStore } from 'pinia'
import { reactive, ref, watch } from 'vue'
import { call } from '../bridge/bridge.ts'
import { useLatest } from '../bridge/stream.ts'
import { askFirst, waysBack } from './confirmation.ts'
import { useLab } from './lab.ts'
import { usePanel } from './panel.ts'
import { reportFailure } from './report-failure.ts'

/** The exercise that is being made from the shown lab. */
export const useExercise = defineStore('exercise', () => {
  const panel = usePanel()
  const { value: state } = useLatest('exercise.state', () => null)
  /** What the teacher has written. It outlasts the panel, which closes while they try the lesson. */
  const form = reactive({ title: '', task: '', withSolution: true })
  const wantsFocus = ref(false)
  const show = (): void => panel.show({ part: 'exercise', title: 'Make an exercise', stays: true })
  watch(
    () => state.value?.id,
    (id) => {
      if (id === undefined) return panel.remove('exercise')
      if (state.value?.phase === 'repairing' && !form.title && !form.task) Object.assign(form, state.value.text)
      show()
    },
  )
  const wayBack = (): string => (useLab().state?.ephemeral ? waysBack.none : waysBack.trash)

  async function markStart(): Promise<void> {
    const question = {
      title: 'Mark the start again?',
      action: 'Mark it again',
      text: 'The lab as it is now replaces the marked start and the commands of your repair.',
      wayBack: wayBack(),
    }
    const confirmed = state.value ? await askFirst(question) : { call }
    await confirmed?.call('exercise.markStart', null).catch(reportFailure('The start was not marked'))
  }

  return {
    state,
    form,
    markStart,
    wantsFocus,
    open(): void {
      wantsFocus.value = true
      if (state.value) show()
      else void markStart()
    },
    /** Asks first, unless the exercise was saved as a lesson. */
    async discard(isSaved: boolean): Promise<void> {
      const question = {
        title: 'Discard the exercise?',
        action: 'Discard',
        text: 'This deletes the marked start, and the text that you wrote. Your lab is not changed.',
        wayBack: wayBack(),
      }
      const confirmed = isSaved ? { call } : await askFirst(question)
      if (!confirmed) return
      await confirmed
        .call('exercise.discard', { title: form.title, task: form.task })
        .then(() => Object.assign(form, { title: '', task: '', withSolution: true }))
        .catch(reportFailure('The exercise was not discarded'))
    },
  }
})
