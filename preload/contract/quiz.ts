/** "Check yourself": questions with one right choice, which a demonstration proves. */

import type { Prose } from '../../main/text/marked-text.ts'
import type { CommandSummary } from './history.ts'
import type { LessonLink } from './lesson-summary.ts'

/** Its route in Learn. */
export const quizRoute = 'quiz'

/** The questions of a round. */
export const quizLength = 5

/** The files of `resources/quiz`, in teaching order. */
export const quizGroups = {
  'api-server': 'API server',
  etcd: 'etcd',
  scheduler: 'Scheduler',
  controllers: 'Controllers',
  cloud: 'Cloud',
  kubelet: 'kubelet',
  runtime: 'Containers',
  services: 'Services and kube-proxy',
  objects: 'Objects and namespaces',
  workloads: 'Workloads',
} as const

export type QuizGroup = keyof typeof quizGroups

export interface QuizOptions {
  /** Limits the round to a group, to the questions that the guide prepares for, or to those that are due. */
  readonly only?: QuizGroup | 'guide' | 'due'
  /** Picks the order of questions and choices. */
  readonly seed: number
}

/** Where an answer shows: in what happened, in the cluster as it is afterwards, or at the API server's gates. */
export const answerPictures = ['story', 'cluster', 'api-server'] as const

/** What "Show me" types into the terminal, and the picture that it ends on. */
export interface Demonstration {
  readonly run: string
  /** The virtual seconds to skip after `run`. */
  readonly wait: number
  /** Shows the result. */
  readonly look?: string
  readonly picture: (typeof answerPictures)[number]
}

/** Of the stories that `run` began, newest first, the one to open. A line may begin with a look at the cluster. */
export function demonstratedStory(stories: readonly CommandSummary[]): CommandSummary | undefined {
  const own = stories.filter(({ origin }) => origin !== 'cluster')
  return own.findLast(({ notable }) => notable) ?? own.at(-1) ?? stories.at(-1)
}

export interface QuizOutcome {
  readonly choice: Prose
  readonly answer: Prose
  /** Why the learner's choice is wrong. Absent if it is right. */
  readonly correction?: Prose
  readonly explanation: Prose
  /** The URL of the page of kubernetes.io that supports the answer. */
  readonly source: string
  readonly lesson: LessonLink
  readonly demonstration: Demonstration
  /** Days until it is due again. Absent if the result could not be saved. */
  readonly dueInDays?: number
}

export interface AskedQuestion {
  /** Also the id of its demonstration's lesson. */
  readonly id: string
  readonly question: Prose
  readonly choices: readonly Prose[]
  /** Once the learner has chosen. */
  readonly outcome?: QuizOutcome
}

export interface QuizRound {
  /** Up to the open one. */
  readonly asked: readonly AskedQuestion[]
  readonly length: number
  readonly isFinished: boolean
}

export interface QuizCounts {
  readonly total: number
  /** Right at the latest try. */
  readonly known: number
  readonly due: number
}

export interface KcnaDomain {
  readonly title: string
  /** In percent of the exam. */
  readonly weight: number
  readonly competencies: readonly { readonly title: string; readonly questions: number }[]
  /** What the questions leave out. */
  readonly gap: string
}

/** Its counts and groups are of the questions that are offered. */
export interface QuizState extends QuizCounts {
  /** How many more wait for a lesson to show their subject. */
  readonly waiting: number
  readonly groups: readonly (QuizCounts & { readonly group: QuizGroup })[]
  readonly kcna: readonly KcnaDomain[]
  readonly round?: QuizRound
  /** The question of the latest demonstration. */
  readonly shown?: AskedQuestion
  readonly warnings: readonly string[]
}

interface Change<Argument = null> {
  readonly argument: Argument
  readonly result: QuizState
}

export interface QuizCalls {
  'quiz.state': Change
  /** Starts a round: due questions, then new ones, then the rest. It needs no cluster. */
  'quiz.start': Change<QuizOptions>
  /** Only the first choice counts. */
  'quiz.answer': Change<{ readonly choice: Prose }>
  /** Goes on from an answered question to the next, or to the summary. */
  'quiz.next': Change
  /** An unanswered question is not counted. */
  'quiz.close': Change
  /** Opens an answered question's demonstration as a lesson. */
  'quiz.show': Change<{ readonly id: string }>
}
