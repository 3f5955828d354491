import { quizGroups, type AskedQuestion, type QuizCounts, type QuizGroup } from '../../../../preload/contract/quiz.ts'
import type { QuizOptions, QuizOutcome, QuizState } from '../../../../preload/contract/quiz.ts'
import { LabUsageError } from '../../errors/usage-error.ts'
import { CardProgressFile, emptyCardProgress, type CardProgress } from '../cards/progress-file.ts'
import { isDue, reviewed } from '../cards/schedule.ts'
import type { Lesson } from '../format/lesson.ts'
import { daysBetween } from '../progress/calendar.ts'
import { lessonLink } from '../progress/summaries.ts'
import { demonstrationOf } from './demonstration.ts'
import { kcnaDomains } from './kcna.ts'
import { builtInQuestions, type Question } from './question.ts'
import { drawQuestions, type DrawnQuestion } from './round.ts'

interface Round {
  readonly drawn: readonly (DrawnQuestion & { outcome?: QuizOutcome })[]
  /** The length of `drawn` at the summary. */
  index: number
  shownAt: number
}

/** Asks rounds of questions. Results are stored and scheduled with those of the command cards. */
export class QuizController {
  readonly #progress: CardProgressFile
  readonly #now: () => number
  #round: Round | undefined
  #shown: AskedQuestion | undefined

  constructor(home: string, now: () => number = Date.now) {
    this.#progress = new CardProgressFile(home)
    this.#now = now
  }

  get state(): QuizState {
    const warnings: string[] = []
    const { cards } = this.#read((message) => warnings.push(message))
    const questions = builtInQuestions()
    const count = (some: readonly Question[]): QuizCounts => ({
      total: some.length,
      known: some.filter(({ id }) => cards[id]?.passed).length,
      due: some.filter(({ id }) => isDue(cards[id], this.#now())).length,
    })
    const round = this.#round
    return {
      ...count(questions),
      groups: (Object.keys(quizGroups) as QuizGroup[]).map((group) => ({
        group,
        ...count(questions.filter((question) => question.group === group)),
      })),
      kcna: kcnaDomains.map((domain) => ({
        ...domain,
        competencies: domain.competencies.map((title) => ({
          title,
          questions: questions.filter(({ competency }) => competency === title).length,
        })),
      })),
      round: round && {
        asked: round.drawn.slice(0, round.index + 1).map(asked),
        length: round.drawn.length,
        isFinished: round.index === round.drawn.length,
      },
      shown: this.#shown,
      warnings,
    }
  }

  start(options: QuizOptions): void {
    if (!Number.isSafeInteger(options.seed)) throw new LabUsageError('the seed must be a whole number')
    const { only } = options
    const drawn = drawQuestions(builtInQuestions(), this.#read().cards, options, this.#now())
    if (drawn.length === 0)
      throw new LabUsageError(
        only === 'due' ? 'no question is due' : `there is no question for ${JSON.stringify(only)}`,
      )
    this.#round = { drawn, index: 0, shownAt: this.#now() }
  }

  answer(choice: string): void {
    const round = this.#round
    const open = round?.drawn[round.index]
    if (!round || !open?.choices.includes(choice)) throw new LabUsageError('the open question has no such choice')
    if (open.outcome) return
    const { id, answer, wrong, explanation, source, lesson, run, wait, look, picture } = open.question
    open.outcome = {
      ...{ choice, answer, correction: wrong[choice], explanation, source, lesson: lessonLink(lesson) },
      demonstration: { run, wait, look, picture },
      dueInDays: this.#record(id, choice === answer, round.shownAt),
    }
  }

  next(): void {
    const round = this.#round
    if (!round?.drawn[round.index]?.outcome) throw new LabUsageError('the question has not been answered')
    round.index++
    round.shownAt = this.#now()
  }

  close(): void {
    this.#round = undefined
  }

  /** The lesson that demonstrates an answered question of the round. */
  demonstration(id: string): Lesson {
    const drawn = this.#round?.drawn.find(({ question, outcome }) => question.id === id && outcome)
    if (!drawn) throw new LabUsageError('answer the question first')
    this.#shown = asked(drawn)
    return demonstrationOf(drawn.question)
  }

  /** Undefined if the result was not saved, which the window says. */
  #record(id: string, passed: boolean, shownAt: number): number | undefined {
    const now = this.#now()
    const outcome = { passed, seconds: Math.max(1, Math.round((now - shownAt) / 1000)), failedCommands: 0 }
    try {
      return daysBetween(now, this.#progress.recordCard(id, (previous) => reviewed(previous, outcome, now)).dueAt)
    } catch {
      return undefined
    }
  }

  #read(warn?: (message: string) => void): CardProgress {
    try {
      return this.#progress.read()
    } catch (error) {
      warn?.((error as Error).message)
      return emptyCardProgress()
    }
  }
}

function asked({ question: { id, question }, choices, outcome }: Round['drawn'][number]): AskedQuestion {
  return { id, question, choices, outcome }
}
