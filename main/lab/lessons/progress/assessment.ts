import type { LessonSummary } from '../../../../preload/contract/lesson-summary.ts'
import type { Competency } from '../../../../preload/contract/study.ts'
import { dayOf, daysBetween } from './calendar.ts'
import type { CardStanding, Evidence } from './evidence.ts'

/** Days until a review is due, after one, two, … days with only clean results. */
const reviewDays = [7, 14, 30, 60]

/** What concerns one competency. */
export interface Material {
  readonly lessons: readonly LessonSummary[]
  /** Those of lessons and exam tasks, latest first. */
  readonly results: readonly Evidence[]
  /** Also true after an exam task that lost its points in other competencies, and so is not among `results`. */
  readonly isTried: boolean
  readonly cards: readonly CardStanding[]
  /** The lessons for an exam task's lost points that the learner has not taken since. */
  readonly lessonsOwed: (result: Evidence) => readonly LessonSummary[]
}

export interface CompetencyVerdict extends Pick<Competency, 'status' | 'reason'> {
  /** What to practise it with. */
  readonly practice: 'lesson' | 'cards'
  /** The result that the reason is about. It may concern other competencies too. */
  readonly result?: Evidence
  /** The lesson that the reason is about, if it is the one to take. */
  readonly lesson?: LessonSummary
}

/** Rates a competency. It is solid with two thirds of its exercises solved without help, and two thirds of its cards. */
export function assess(material: Material, now: number): CompetencyVerdict {
  const { lessons, results, cards } = material
  if (results.length === 0 && !cards.some(({ result }) => result)) {
    const isStarted = material.isTried || lessons.some(({ passedSteps, completed }) => completed || passedSteps > 0)
    if (isStarted) return { status: 'started', reason: 'No task or repair solved yet.', practice: 'lesson' }
    return { status: 'new', reason: 'Not practised yet.', practice: 'lesson' }
  }
  return lessonSetback(material, now) ?? cardSetback(material) ?? shortfall(material) ?? review(material, now)
}

/** Tours give the commands, so they prove nothing. */
export function exercisesOf(lessons: readonly LessonSummary[]): LessonSummary[] {
  return lessons.filter(({ kind }) => kind !== 'tour')
}

export function knownCount(cards: readonly CardStanding[]): number {
  return cards.filter(({ result }) => result === 'passed').length
}

function lessonSetback({ lessons, results, lessonsOwed }: Material, now: number): CompetencyVerdict | undefined {
  const [latest] = results
  if (!latest) return undefined
  const weak = (result: Evidence, lesson?: LessonSummary): CompetencyVerdict => {
    return { status: 'weak', reason: told(result, now), practice: 'lesson', result, lesson }
  }
  const lastResult = ({ id }: LessonSummary): Evidence | undefined => results.find(({ lessonId }) => lessonId === id)
  // Success elsewhere makes up for hints, but a lesson that was never solved stays a gap.
  const unsolved = exercisesOf(lessons).find((lesson) => !lesson.completed && lastResult(lesson))
  const gap = unsolved && lastResult(unsolved)
  if (gap && gap.difficulty >= latest.difficulty) return weak(gap, unsolved)
  const isOwn = (lesson: LessonSummary): boolean => lessons.includes(lesson)
  if (latest.difficulty > 0) return weak(latest, lessonsOwed(latest).find(isOwn) ?? lessonsOwed(latest)[0])
  // A competency can join two subjects, and practice in one does not make up for the last exam's points in the other.
  const examAt = results.find(({ lessonId }) => !lessonId)?.at
  const lost = results.find((result) => result.at === examAt && lessonsOwed(result).some(isOwn))
  return lost && weak(lost, lessonsOwed(lost).find(isOwn))
}

function cardSetback({ results, cards }: Material): CompetencyVerdict | undefined {
  const tried = cards.filter(({ result }) => result).length
  const missed = tried - knownCount(cards)
  if (missed * 3 <= tried) return undefined
  const reason =
    tried === 1
      ? 'You missed the one card that you tried.'
      : `You missed ${missed} of the ${tried} cards that you tried.`
  // Cards only drill what a lesson has taught.
  return { status: 'weak', reason, practice: results.length > 0 ? 'cards' : 'lesson' }
}

function shortfall({ lessons, results, cards }: Material): CompetencyVerdict | undefined {
  // An exam task, a drill or a course's lesson takes the place of a built-in one.
  const solved = new Set(
    results.filter(({ difficulty }) => difficulty === 0).map(({ lessonId, text }) => lessonId ?? text),
  )
  const lessonsLeft = twoThirds(exercisesOf(lessons).length) - solved.size
  const cardsLeft = twoThirds(cards.length) - knownCount(cards)
  const needs = [
    ...(lessonsLeft > 0 ? [`solve ${more(lessonsLeft, 'lesson')} without help`] : []),
    ...(cardsLeft > 0 ? [`pass ${more(cardsLeft, 'card')}`] : []),
  ]
  if (needs.length === 0) return undefined
  const reason = `To make it solid, ${needs.join(' and ')}.`
  return { status: 'started', reason, practice: lessonsLeft > 0 ? 'lesson' : 'cards' }
}

function review({ results, cards }: Material, now: number): CompetencyVerdict {
  const [latest] = results
  if (latest) {
    const firstSetback = results.findIndex(({ difficulty }) => difficulty > 0)
    const clean = firstSetback < 0 ? results : results.slice(0, firstSetback)
    const cleanDays = new Set(clean.map(({ at }) => dayOf(at))).size
    const interval = reviewDays[cleanDays - 1] ?? Math.max(...reviewDays)
    const days = daysBetween(latest.at, now)
    const reason = `Last practised ${latest.undated ? 'at least ' : ''}${days} days ago.`
    if (days >= interval) return { status: 'due', reason, practice: 'lesson', result: latest }
  }
  const due = cards.filter(({ isDue }) => isDue).length
  if (due * 3 > cards.length) {
    return { status: 'due', reason: due === 1 ? '1 card is due.' : `${due} cards are due.`, practice: 'cards' }
  }
  const reason = latest ? told(latest, now) : `You know ${knownCount(cards)} of its ${cards.length} cards.`
  return { status: 'strong', reason, practice: 'lesson' }
}

function twoThirds(count: number): number {
  return Math.ceil((count * 2) / 3)
}

function more(count: number, noun: string): string {
  return `${count} more ${noun}${count === 1 ? '' : 's'}`
}

function told({ text, at, undated }: Evidence, now: number): string {
  if (undated) return `${text}.`
  const days = daysBetween(at, now)
  if (days < 1) return `${text} today.`
  return days === 1 ? `${text} yesterday.` : `${text} ${days} days ago.`
}
