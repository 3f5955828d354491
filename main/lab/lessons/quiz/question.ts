import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import * as v from 'valibot'
import { parse } from 'yaml'
import { guideId } from '../../../../preload/contract/lessons.ts'
import { answerPictures, quizGroups, type QuizGroup } from '../../../../preload/contract/quiz.ts'
import { productFolder } from '../../host/paths.ts'
import { kcnaDomains } from './kcna.ts'

const text = v.pipe(v.string(), v.trim(), v.nonEmpty())
const line = v.pipe(text, v.regex(/^\P{Cc}*$/u, 'must be one line'))
const flag = v.optional(v.boolean(), false)

const schema = v.strictObject({
  question: line,
  answer: line,
  /** Each common misconception, and why it is wrong. */
  wrong: v.record(line, line),
  explanation: line,
  /** The page that supports the answer, below kubernetes.io/docs. */
  source: v.pipe(
    line,
    v.transform((path) => `https://kubernetes.io/docs/${path}`),
  ),
  competency: v.picklist(kcnaDomains.flatMap(({ competencies }) => competencies)),
  /** The id of a lesson that goes deeper. */
  lesson: line,
  /** The guide shows its subject. */
  inGuide: flag,
  /** A lesson of Foundations that shows its subject, if `lesson` is not the first to do so. */
  shownIn: v.optional(line),
  cloud: flag,
  /** It changes nodes or components, so its test cannot share a cluster. */
  changesCluster: flag,
  /** A script with the helpers of quiz.sh. */
  setup: v.optional(v.string(), ''),
  run: line,
  wait: v.optional(v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(600)), 10),
  look: v.optional(line),
  picture: v.optional(v.picklist(answerPictures), 'story'),
  /** For the test: a condition on each line. Together they hold after `run`, and not without it. */
  proof: text,
})

export interface Question extends v.InferOutput<typeof schema> {
  /** The key of its progress, such as `quiz/bare-pod`. */
  readonly id: string
  readonly group: QuizGroup
}

/** Completing any of these lessons makes the question available. */
export function lessonsShowing({ inGuide, shownIn, lesson }: Question): string[] {
  return [...(inGuide ? [guideId] : []), ...(shownIn ? [shownIn] : []), lesson]
}

export function quizFolder(): string {
  return join(productFolder(), 'resources', 'quiz')
}

let questions: readonly Question[] | undefined

export function builtInQuestions(): readonly Question[] {
  return (questions ??= (Object.keys(quizGroups) as QuizGroup[]).flatMap((group) => {
    const file = parse(readFileSync(join(quizFolder(), `${group}.yaml`), 'utf8')) as Record<string, unknown>
    return Object.entries(file).map(([name, entry]) => {
      const { success, output, issues } = v.safeParse(schema, entry)
      if (!success) throw new Error(`${group}.yaml: ${name}.${v.getDotPath(issues[0])}: ${issues[0].message}`)
      return { ...output, id: `quiz/${name}`, group }
    })
  }))
}
