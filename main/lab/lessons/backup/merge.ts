/** Each rule picks or unites, and never adds up, so neither the order of merges nor a repeat changes the result. */
import { canonicalJson } from '../../../api/machinery/hash.ts'
import type { LessonProgress } from '../progress/progress-file.ts'
import type { Backup } from './format.ts'

type Lessons = Pick<Backup, 'lessons' | 'goal' | 'migratedAt'>
type Cards = Pick<Backup, 'cards' | 'commands'>
type Goal = NonNullable<Backup['goal']>
type Merge<T> = (a: T, b: T) => T

export function mergeLessons(a: Lessons, b: Lessons): Lessons {
  return {
    lessons: byKey(a.lessons, b.lessons, mergeLesson),
    goal: either(a.goal, b.goal, mergeGoal),
    migratedAt: either(a.migratedAt, b.migratedAt, Math.max),
  }
}

export function mergeCards(a: Cards, b: Cards): Cards {
  const uncounted = { reviews: 0, lapses: 0 }
  return {
    cards: byKey(a.cards, b.cards, (x, y) => ({
      ...pick({ ...x, ...uncounted }, { ...y, ...uncounted }, x.reviewedAt - y.reviewedAt),
      reviews: Math.max(x.reviews, y.reviews),
      lapses: Math.max(x.lapses, y.lapses),
    })),
    commands: byKey(a.commands, b.commands, Math.min),
  }
}

export function mergeLesson(a: LessonProgress, b: LessonProgress): LessonProgress {
  const byStart = ({ attempts }: LessonProgress) => Object.fromEntries(attempts.map((each) => [each.startedAt, each]))
  const lastAt = (lesson: LessonProgress): number =>
    lesson.attempts.reduce((at, each) => Math.max(at, each.updatedAt), 0)
  const attempts = Object.values(byKey(byStart(a), byStart(b), (x, y) => pick(x, y, x.updatedAt - y.updatedAt)))
  const results = {
    passedSteps: Math.max(a.passedSteps, b.passedSteps),
    completed: a.completed || b.completed,
    bestScore: either(a.bestScore, b.bestScore, (x, y) => pick(x, y, y.lost - x.lost)),
    attemptCount: Math.max(a.attemptCount, b.attemptCount, attempts.length),
    attempts: attempts.sort((x, y) => x.updatedAt - y.updatedAt || x.startedAt - y.startedAt),
  }
  return pick({ ...a, ...results }, { ...b, ...results }, lastAt(a) - lastAt(b))
}

/** The later choice of exam wins, and keeps the dates that only the earlier one has. */
function mergeGoal(a: Goal, b: Goal): Goal {
  const undated = (goal: Goal): Goal => ({ ...goal, dates: {}, datedAt: undefined })
  const goal = pick(undated(a), undated(b), a.chosenAt - b.chosenAt)
  for (const exam of ['cka', 'ckad'] as const) {
    const dateOf = ({ dates, datedAt, chosenAt }: Goal) =>
      dates[exam] ? { day: dates[exam], at: datedAt?.[exam] ?? chosenAt } : undefined
    const date = either(dateOf(a), dateOf(b), (x, y) => pick(x, y, x.at - y.at))
    if (date) goal.dates[exam] = date.day
    if (date && date.at !== goal.chosenAt) goal.datedAt = { ...goal.datedAt, [exam]: date.at }
  }
  return goal
}

/** `a` if `lead` is positive. The content breaks a tie, so that the side does not. */
function pick<T>(a: T, b: T, lead: number): T {
  if (lead !== 0) return lead > 0 ? a : b
  const [x, y] = [canonicalJson(a), canonicalJson(b)]
  return (x.length === y.length ? x >= y : x.length > y.length) ? a : b
}

/** A lone value is merged with itself, which gives it the form that a second restore would. */
function either<T>(a: T | undefined, b: T | undefined, merge: Merge<T>): T | undefined {
  const first = a ?? b
  return first === undefined ? undefined : merge(first, b ?? first)
}

function byKey<T>(a: Record<string, T>, b: Record<string, T>, merge: Merge<T>): Record<string, T> {
  const [x, y] = [new Map(Object.entries(a)), new Map(Object.entries(b))]
  return Object.fromEntries(Object.keys({ ...a, ...b }).map((key) => [key, either(x.get(key), y.get(key), merge)!]))
}
