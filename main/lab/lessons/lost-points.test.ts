import { expect, test } from 'vitest'
import { examLevels } from '../../../preload/contract/exam.ts'
import type { Curriculum } from '../../../preload/contract/study.ts'
import { combinationsOf } from './exam/combinations.ts'
import { listedPoints } from './exam/grade.ts'
import { examPool, withChoice } from './exam/plan.ts'
import { examLessons, lessonOfPoint, lessonsOfLostPoints, linkedPoints } from './exam/point-lessons.ts'
import { emptyProgress } from './progress/progress-file.ts'
import { studyPlan } from './progress/study-plan.ts'
import { listLessons } from './progress/summaries.ts'
import { attemptWith } from './testing/fixtures.ts'

const pool = examPool()
const lessons = listLessons(emptyProgress(), (message) => expect.fail(message))
const examAt = 1_000

/** A task at the Hard level, in which only the points that match are lost. */
function graded(name: string, lost: RegExp) {
  const task = pool.find(({ id }) => id === `exam/${name}`)!
  const points = listedPoints(withChoice(task, {}, 'hard').steps[0]!.verify!)!
  const checks = points.map(({ text }) => ({ text, passed: !lost.test(text) }))
  return {
    ...task,
    checks,
    opened: true,
    percent: (100 * checks.filter(({ passed }) => passed).length) / checks.length,
  }
}

/** The lessons of Today after an exam, and after lessons that were solved at the given times. */
function today(curriculum: Curriculum, results: ReturnType<typeof graded>[], solved: Record<string, number> = {}) {
  const progress = emptyProgress()
  for (const [id, updatedAt] of Object.entries(solved))
    progress.lessons[id] = { passedSteps: 1, completed: true, attemptCount: 1, attempts: [attemptWith({ updatedAt })] }
  const tasks = results.map((task) => ({ ...task, lessons: lessonsOfLostPoints(task) }))
  const exams = [{ curriculum, finishedAt: examAt, seconds: 60, tasks }]
  const own = lessons.map((lesson) => ({ ...lesson, completed: lesson.id in solved }))
  const { candidate } = studyPlan(own, { progress, exams }, 2 * examAt)
  return candidate!.today.flatMap(({ activity }) => (activity.kind === 'lesson' ? activity.id : []))
}

test('every point leads to a lesson, and every lesson of the table is reached by the same points in each variant', () => {
  const ids = lessons.map(({ id }) => id)
  for (const task of pool) {
    const reached = examLevels.flatMap((level) => {
      const variants = combinationsOf(task.parameters).map((choice) =>
        listedPoints(withChoice(task, choice, level).steps[0]!.verify!)!.map(({ text }) => lessonOfPoint(task, text)),
      )
      expect(new Set(variants.map(String)).size, task.id).toBe(1)
      return variants.flat()
    })
    expect(ids, task.id).toEqual(expect.arrayContaining(reached))
    expect(reached, task.id).toEqual(expect.arrayContaining(Object.keys(examLessons()[task.id.slice(5)] ?? {})))
  }
  expect(pool.map(({ id }) => id.slice(5))).toEqual(expect.arrayContaining(Object.keys(examLessons())))
})

test('each alternative of a pattern matches a point, so rewording one cannot silently change its lesson', () => {
  const unmatched = pool.flatMap((task) => {
    const [choice = {}] = combinationsOf(task.parameters)
    const points = examLevels.flatMap((level) => listedPoints(withChoice(task, choice, level).steps[0]!.verify!)!)
    return Object.values(examLessons()[task.id.slice(5)] ?? {})
      .flatMap((pattern) => pattern?.split(/\|(?![^(]*\))/) ?? [])
      .filter((pattern) => !points.some(({ text }) => new RegExp(pattern).test(text)))
      .map((pattern) => `${task.id}: ${pattern}`)
  })
  expect(unmatched).toEqual([])
})

test('only a lost point has a lesson, and a task that this release lacks gets one by its topics', () => {
  const task = graded('packaged-components', /^The overlay/)
  const guard = { text: 'The base is unchanged', passed: false, guard: true }
  const linked = linkedPoints({ ...task, checks: [...task.checks, guard] }).filter(({ lesson }) => lesson)
  expect(linked).toMatchObject([{ passed: false, lesson: { id: 'tasks/kustomize-overlay' } }])
  expect(lessonOfPoint({ id: 'exam/gone', topics: ['cka/helm-kustomize', 'ckad/kustomize'] })).toBe(
    'tasks/kustomize-overlay',
  )
})

test.each<[Curriculum, string, RegExp, string]>([
  ['cka', 'optional-component', /adds/, 'tasks/kustomize-overlay'],
  ['cka', 'packaged-components', /^The overlay/, 'tasks/kustomize-overlay'],
  ['cka', 'packaged-components', /chart version/, 'tasks/helm-release'],
  ['cka', 'etcd-rollback', /^etcd runs/, 'tasks/etcd-backup'],
  ['cka', 'pod-placement', /PriorityClass/, 'tasks/priority-class'],
  ['cka', 'control-plane-outage', /scheduler/, 'repairs/scheduler'],
  ['ckad', 'probe-tuning', /startup/, 'repairs/slow-start'],
  ['ckad', 'batch-work', /time zone/, 'tasks/scheduled-job'],
])('%s: a point of %s that matches %s leads Today to %s, until it is solved', (curriculum, name, lost, lesson) => {
  const results = [graded(name, lost)]
  expect(today(curriculum, results)[0]).toBe(lesson)
  expect(today(curriculum, results, { [lesson]: examAt - 1 })[0]).toBe(lesson)
  expect(today(curriculum, results, { [lesson]: examAt + 1 })).not.toContain(lesson)
})

test('practice in Helm does not make up for a point in Kustomize, and the CKA path comes before other lessons', () => {
  const results = [graded('release-recovery', /bulletin|finder/), graded('optional-component', /adds/)]
  expect(today('cka', results)[0]).toBe('repairs/helm-upgrade')
  expect(today('cka', results, { 'repairs/helm-upgrade': examAt + 1 })).toContain('tasks/kustomize-overlay')
  expect(today('cka', results.slice(1), { 'tasks/kustomize-overlay': examAt + 1 })).not.toContain('tasks/helm-chart')
})
