import type { LessonSummary } from '../../../../preload/contract/lessons.ts'
import type { Competency, Curriculum, CurriculumProgress } from '../../../../preload/contract/study.ts'
import { domains, type Topic } from '../curriculum/curriculum.ts'
import type { Evidence } from './evidence.ts'
import { topicLabel } from './summaries.ts'

const dayMs = 86_400_000
/** Days until a review is due, after one, two, … days with only clean results. */
const reviewDays = [7, 14, 30, 60]
const suggestionsMax = 3

interface Assessment extends Competency {
  /** Weak competencies rank from 30 up, those due for review from 10 to 29, and the rest below. */
  readonly urgency: number
}

/** `lessons` are in the order in which they should be suggested. */
export function curriculumProgress(
  exam: Curriculum,
  lessons: readonly LessonSummary[],
  evidence: readonly Evidence[],
  now: number,
): CurriculumProgress {
  // Of one exam's tasks, the worst counts as the latest.
  const latestFirst = evidence.toSorted((a, b) => b.at - a.at || b.difficulty - a.difficulty)
  const assessed = domains
    .filter((domain) => domain.exam === exam)
    .map(({ title, weight, topics }) => ({
      title,
      weight,
      competencies: (Object.entries(topics) as [Topic, string][]).map(([topic, title]) => ({
        topic,
        title,
        ...assess(
          lessons.filter(({ topics }) => topics.includes(topicLabel(topic))),
          latestFirst.filter(({ topics }) => topics.includes(topic)),
          now,
        ),
      })),
    }))
  const position = ({ lesson }: Competency): number => lessons.findIndex(({ id }) => id === lesson?.id)
  const suggestions = assessed
    .flatMap(({ competencies }) => competencies)
    .filter(({ urgency, lesson }) => urgency > 0 && lesson)
    .sort((a, b) => b.urgency - a.urgency || position(a) - position(b))
    // One result often concerns several competencies, and one lesson often trains several.
    .reduce<Assessment[]>((chosen, next) => {
      const repeats = (other: Assessment): boolean =>
        other.lesson?.id === next.lesson?.id || (next.status !== 'new' && other.reason === next.reason)
      return chosen.some(repeats) ? chosen : [...chosen, next]
    }, [])
  return { domains: assessed, suggestions: suggestions.slice(0, suggestionsMax) }
}

/** `results` are the competency's, latest first. */
function assess(
  lessons: readonly LessonSummary[],
  results: readonly Evidence[],
  now: number,
): Omit<Assessment, 'topic' | 'title'> {
  const completedLessons = lessons.filter(({ completed }) => completed).length
  const exercises = lessons.filter(({ kind }) => kind !== 'tour')
  const lastResult = ({ id }: LessonSummary): Evidence | undefined => results.find(({ lessonId }) => lessonId === id)
  const untried = exercises.find(({ completed }) => !completed)
  const [stalest] = exercises.toSorted((a, b) => (lastResult(a)?.at ?? 0) - (lastResult(b)?.at ?? 0))
  const verdict = (status: Competency['status'], urgency: number, reason: string, lesson = untried ?? stalest) => ({
    ...{ status, urgency, reason, completedLessons, lessonCount: lessons.length },
    lesson: lesson && { id: lesson.id, title: lesson.title },
  })
  const told = ({ text, at, undated }: Evidence): string => (undated ? `${text}.` : `${text} ${ago(at, now)}.`)

  const [latest] = results
  if (!latest) {
    const isStarted = lessons.some(({ passedSteps, completed }) => completed || passedSteps > 0)
    return isStarted ? verdict('started', 1, 'No task or repair solved yet.') : verdict('new', 1, 'Not practised yet.')
  }
  // Success elsewhere makes up for hints, but a lesson that was never solved stays a gap.
  const unsolved = exercises.find((lesson) => !lesson.completed && lastResult(lesson))
  const gap = unsolved && lastResult(unsolved)
  if (gap && gap.difficulty >= latest.difficulty) return verdict('weak', gap.difficulty, told(gap), unsolved)
  if (latest.difficulty > 0) return verdict('weak', latest.difficulty, told(latest))

  const firstSetback = results.findIndex(({ difficulty }) => difficulty > 0)
  const clean = firstSetback < 0 ? results : results.slice(0, firstSetback)
  const cleanDays = new Set(clean.map(({ at }) => dayOf(at))).size
  const interval = reviewDays[Math.min(cleanDays, reviewDays.length) - 1]!
  const days = dayOf(now) - dayOf(latest.at)
  if (days < interval) return verdict('strong', 0, told(latest))
  const reason = `Last practised ${latest.undated ? 'at least ' : ''}${days} days ago.`
  return verdict('due', Math.min(9 + days / interval, 29), reason)
}

/** The local calendar day. */
function dayOf(time: number): number {
  return Math.floor((time - new Date(time).getTimezoneOffset() * 60_000) / dayMs)
}

function ago(time: number, now: number): string {
  const days = dayOf(now) - dayOf(time)
  return days < 1 ? 'today' : days === 1 ? 'yesterday' : `${days} days ago`
}
