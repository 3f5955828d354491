import { join } from 'node:path'
import { quizGroups, type AskedQuestion, type QuizCounts, type QuizGroup } from '../../../../preload/contract/quiz.ts'
import type { QuizOptions, QuizOutcome, QuizState } from '../../../../preload/contract/quiz.ts'
import type { Prose } from '../../../text/marked-text.ts'
import { LabUsageError } from '../../errors/usage-error.ts'
import { CardProgressFile, emptyCardProgress, type CardProgress } from '../cards/progress-file.ts'
import { isDue, reviewed } from '../cards/schedule.ts'
import type { Lesson } from '../format/lesson.ts'
import { daysBetween } from '../progress/calendar.ts'
import { ProgressFile } from '../progress/progress-file.ts'
import { lessonLink } from '../progress/summaries.ts'
import { demonstrationOf } from './demonstration.ts'
import { kcnaDomains } from './kcna.ts'
import { builtInQuestions, lessonsShowing, type Question } from './question.ts'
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
  readonly #lessons: ProgressFile
  readonly #now: () => number
  #round: Round | undefined
  #shown: AskedQuestion | undefined

  constructor(home: string, now: () => number = Date.now) {
    this.#progress = new CardProgressFile(home)
    this.#lessons = new ProgressFile(join(home, 'lesson-progress.json'))
    this.#now = now
  }

  get state(): QuizState {
    const warnings: string[] = []
    const { cards } = this.#read((message) => warnings.push(message))
    const questions = builtInQuestions()
    const offered = this.#offered(cards)
    const count = (some: readonly Question[]): QuizCounts => ({
      total: some.length,
      known: some.filter(({ id }) => cards[id]?.passed).length,
      due: some.filter(({ id }) => isDue(cards[id], this.#now())).length,
    })
    const round = this.#round
    return {
      ...count(offered),
      waiting: questions.length - offered.length,
      groups: (Object.keys(quizGroups) as QuizGroup[])
        .map((group) => ({
          group,
          ...count(offered.filter((question) => question.group === group)),
        }))
        .filter(({ total }) => total > 0),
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
    const { cards } = this.#read()
    // The guide's last page asks for its own questions, even if its completion could not be saved.
    const questions = only === 'guide' ? builtInQuestions() : this.#offered(cards)
    const drawn = drawQuestions(questions, cards, options, this.#now())
    if (drawn.length === 0) throw new LabUsageError(whyNoQuestion(only))
    this.#round = { drawn, index: 0, shownAt: this.#now() }
  }

  answer(chosen: Prose): void {
    const round = this.#round
    const open = round?.drawn[round.index]
    const choice = open?.choices.find((each) => each === chosen)
    if (!round || !open || choice === undefined) throw new LabUsageError('the open question has no such choice')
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

  /** Those whose subject a completed lesson has shown, and those that the learner has answered before. */
  #offered(cards: CardProgress['cards']): readonly Question[] {
    const questions = builtInQuestions()
    try {
      const { lessons } = this.#lessons.read()
      return questions.filter(
        (question) => cards[question.id] || lessonsShowing(question).some((id) => lessons[id]?.completed),
      )
    } catch {
      // No lesson can be recorded in a damaged file, so questions would never open. Learn reports the damage.
      return questions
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

function whyNoQuestion(only: QuizOptions['only']): string {
  if (only === 'due') return 'no question is due'
  if (only && !Object.hasOwn(quizGroups, only)) return `there is no question for ${JSON.stringify(only)}`
  return 'these questions open once you have completed a lesson on their subject'
}

function asked({ question: { id, question }, choices, outcome }: Round['drawn'][number]): AskedQuestion {
  return { id, question, choices, outcome }
}
