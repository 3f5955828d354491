import type { ExamLevel, ExamPoint, SubjectLink, TaskReview } from '../../../../preload/contract/exam.ts'
import type { LessonLink } from '../../../../preload/contract/lesson-summary.ts'
import { builtInIds } from '../format/catalogue.ts'
import { findSubject, noteOn, type Subject } from '../format/subjects.ts'
import { builtInIndex, lessonLink } from '../progress/summaries.ts'
import type { StoredResult } from './files.ts'
import { subjectsByPoint } from './grade.ts'
import { currentTask } from './plan.ts'

type Task = Pick<StoredResult['tasks'][number], 'id' | 'topics' | 'parameters' | 'host' | 'checks' | 'percent'>

/** The lessons for a task's lost points, in the order of the points. A point's first subject is its main one. */
export function lessonsOfLostPoints(task: Task, level?: ExamLevel): LessonLink[] {
  if (task.percent >= 100) return []
  const ids = linkedPoints(task, level).flatMap(({ lesson }) => lesson?.id ?? [])
  if (ids.length > 0) return [...new Set(ids)].map(lessonLink)
  const main = subjectsOfPoints(task, level).flat()[0]?.lessonId ?? nearestLesson(task)
  return main ? [lessonLink(main)] : []
}

export function linkedPoints(task: Task, level?: ExamLevel): TaskReview['checks'] {
  if (!task.checks.some(isLost)) return task.checks
  const subjects = subjectsOfPoints(task, level)
  return task.checks.map((point, index) => {
    if (!isLost(point)) return point
    const steps = subjects[index]!.map(subjectLink)
    const id = steps[0]?.lesson.id ?? nearestLesson(task)
    return { ...point, steps, ...(id && { lesson: lessonLink(id) }) }
  })
}

/** An exam that began before 0.10.0 stored no subjects, so its points take those of today's task. */
function subjectsOfPoints(task: Task, level: ExamLevel | undefined): Subject[][] {
  const known = (ids: readonly string[] = []): Subject[] => ids.flatMap((id) => findSubject(id) ?? [])
  const points = task.checks.filter(({ guard }) => !guard)
  let current: Map<string, string[]> | undefined
  return task.checks.map((point) => {
    const stored = known(point.subjects)
    if (point.guard || stored.length > 0) return stored
    current ??= subjectsByPoint(currentTask(task, level)?.steps[0]?.verify ?? '')
    // A reworded point has kept its place.
    const atPlace = current.size === points.length ? [...current.values()][points.indexOf(point)] : undefined
    return known(current.get(point.text) ?? atPlace)
  })
}

function subjectLink(subject: Subject): SubjectLink {
  const { id, title, lessonId, file } = subject
  const { steps } = builtInIndex(lessonId).details
  const step = steps.findIndex(({ text }) => text === file) + 1
  // The note's commands are written for the lesson's cluster, so a review must not run them in the learner's own lab.
  const note = noteOn(subject)?.replace(/\{\{exec[^{}]*\}\}/g, '')
  return { subject: id, title, lesson: lessonLink(lessonId), ...(steps.length > 1 && { step }), ...(note && { note }) }
}

/** A broken guard is a side effect, which no lesson is about. */
const isLost = ({ passed, guard }: ExamPoint): boolean => !passed && !guard

/** For a point that this release lacks: the exercise with the most of its topics. Topics that come first count more. */
function nearestLesson({ topics }: Task): string | undefined {
  const fit = (id: string): number =>
    builtInIndex(id).topics.reduce((sum, topic, at) => sum + (topics.includes(topic) ? 1 + 1 / (at + 2) : 0), 0)
  return builtInIds()
    .filter((id) => /^(tasks|repairs)\//.test(id) && fit(id) > 0)
    .sort((a, b) => fit(b) - fit(a))[0]
}
