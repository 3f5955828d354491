import type { PredictionCount, PredictionState } from '../../../../preload/contract/lessons.ts'
import type { Step } from '../format/lesson.ts'
import type { PageState } from './place.ts'

type PredictedPage = Pick<Step, 'prediction' | 'verify'> & Pick<PageState, 'choice' | 'result'>

/** Without a check there is no experiment to wait for. */
export function isExplained({ verify, result, choice }: PredictedPage): boolean {
  if (result?.passed) return true
  return choice !== undefined && (!verify || result?.isAnswered === true)
}

export function predictionState(page: PredictedPage): PredictionState | undefined {
  if (!page.prediction) return undefined
  const { question, choices, experiment, answer, explanation } = page.prediction
  const { choice } = page
  if (isExplained(page)) return { question, choices, choice, experiment, outcome: { answer, explanation } }
  return choice === undefined ? { question, choices } : { question, choices, choice, experiment }
}

/** Undefined if the learner has made none. */
export function countPredictions(pages: readonly PredictedPage[]): PredictionCount | undefined {
  const made = pages.filter(({ prediction, choice }) => prediction && choice !== undefined)
  if (made.length === 0) return undefined
  return { made: made.length, right: made.filter(({ prediction, choice }) => choice === prediction?.answer).length }
}
