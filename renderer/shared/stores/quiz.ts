import { defineStore } from 'pinia'
import { shallowRef } from 'vue'
import { quizRoute, type QuizOptions, type QuizState } from '../../../preload/contract/quiz.ts'
import type { Prose } from '../../../main/text/marked-text.ts'
import { call } from '../bridge/bridge.ts'
import { useNavigation } from './navigation.ts'
import { randomSeed } from './seed.ts'
import { useToasts } from './toasts.ts'

/** "Check yourself", as of the last call. The lab keeps the round, which outlasts each demonstration's cluster. */
export const useQuiz = defineStore('quiz', () => {
  const navigation = useNavigation()
  const toasts = useToasts()
  const state = shallowRef<QuizState>()
  const failure = shallowRef<string>()

  async function attempt(title: string, action: Promise<QuizState>): Promise<boolean> {
    try {
      state.value = await action
      return true
    } catch (error) {
      toasts.failure(title, error)
      return false
    }
  }

  async function refresh(): Promise<void> {
    try {
      state.value = await call('quiz.state', null)
      failure.value = undefined
    } catch (error) {
      failure.value = (error as Error).message
    }
  }

  async function start(only?: QuizOptions['only']): Promise<boolean> {
    const hasStarted = await attempt('The questions did not open', call('quiz.start', { only, seed: randomSeed() }))
    if (hasStarted) navigation.go('lessons', quizRoute)
    return hasStarted
  }

  return {
    state,
    failure,
    refresh,
    start,
    answer: (choice: Prose) => attempt('The answer was not recorded', call('quiz.answer', { choice })),
    next: () => attempt('The next question did not open', call('quiz.next', null)),
    close: () => attempt('The round did not close', call('quiz.close', null)),
    show: (id: string) => attempt('The demonstration did not open', call('quiz.show', { id })),
  }
})
