import type { CheckResult, LessonState, PredictionState } from '../../../preload/contract/lessons.ts'
import { prose, withMarks } from '../../text/marked-text.ts'

type Part = string | false | undefined

const predictionParts = ({ question, choices, choice, experiment, outcome }: PredictionState): Part[] => [
  [`Prediction: ${question.trim()}`, ...choices.map((each) => `- ${each}`)].join('\n'),
  choice === undefined ? 'The user has not chosen yet.' : `The user chose: ${choice}`,
  experiment,
  outcome && withMarks(prose`Answer: ${outcome.answer}\n${outcome.explanation}`),
]

const checkText = ({ passed, checks, remarks = [] }: CheckResult): string =>
  [
    `Last check: ${passed ? 'passed' : 'not passed'}`,
    ...checks.map((line) => `${line.passed ? 'ok' : 'not ok'} - ${line.text}${line.found ? `\n  ${line.found}` : ''}`),
    ...remarks.map(({ text }) => `Remark: ${text}`),
  ].join('\n')

/** Picks its fields, because the page also holds the solution and the unopened hints. It runs no check. */
export function lessonText({ title, page, completed }: LessonState): string {
  const { label, text, hints, hintsShown = 0, prediction, result, check } = page
  const parts: Part[] = [
    `${title}${completed ? ' (completed)' : ''}\n${[label, page.title].filter(Boolean).join(': ')}`,
    text,
    ...(prediction ? predictionParts(prediction) : []),
    ...hints.slice(0, hintsShown).map((hint, index) => `Hint ${index + 1}: ${hint}`),
    hints.length > hintsShown && `Hints that the user has not opened: ${hints.length - hintsShown}`,
    result ? checkText(result) : check !== 'none' && 'The step has not been checked yet.',
  ]
  return parts.flatMap((part) => (part ? part.trim() : [])).join('\n\n')
}
