import { expect, test } from 'vitest'
import type { Curriculum } from '../../../preload/contract/study.ts'
import { listedPoints } from './exam/grade.ts'
import { examPool, planExam, withChoice } from './exam/plan.ts'
import { lessonsOfLostPoints, linkedPoints } from './exam/point-subjects.ts'
import { scoreExam } from './exam/score.ts'
import { newTaskState } from './exam/store.ts'
import { standingIn } from './progress/competencies.ts'
import { examEvidence } from './progress/evidence.ts'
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
    parameters: {},
    host: 'controlplane',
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

test.each(['standard', 'hard'] as const)(
  '%s: a result stores its subjects, and one without them gets the same steps',
  (level) => {
    const plan = planExam({ curriculum: 'cka', length: 'full', seed: 3, level }, pool)
    const state = {
      startedAt: 0,
      remainingMs: 0,
      taskNumber: 1,
      notes: '',
      ended: true,
      tasks: plan.tasks.map(newTaskState),
    }
    const grades = plan.tasks.map(({ verify }) => ({ checks: listedPoints(verify)! }))
    for (const task of scoreExam(plan, state, grades).tasks) {
      const linked = (changes: object) =>
        linkedPoints({ ...task, ...changes }, level).map(({ steps }) => steps!.map(({ subject }) => subject))
      const stored = task.checks.map(({ subjects }) => subjects)
      expect(linked({ id: 'exam/gone' })).toEqual(stored)
      expect(linked({ checks: grades[task.number - 1]!.checks.slice(1) })).toEqual(stored.slice(1))
    }
  },
)

test.each([
  ['ha-upgrade', /^Its kubelet is/, 'Its kubelet is v1.36.3'],
  ['policy-chain', /^web resolves/, 'web resolves names'],
  ['policy-chain', /^api reaches db/, 'api reaches db on port 5432'],
])('%s: a point that an earlier release worded otherwise keeps its step (%s)', (name, lost, text) => {
  const task = graded(name, lost)
  const stepsOf = (checks: typeof task.checks) => linkedPoints({ ...task, checks }).flatMap(({ steps = [] }) => steps)
  expect(stepsOf(task.checks)).not.toEqual([])
  expect(stepsOf(task.checks.map((point) => (point.passed ? point : { ...point, text })))).toEqual(stepsOf(task.checks))
})

test('only a lost point has a lesson, and a task that this release lacks gets one by its topics', () => {
  const task = graded('packaged-components', /^The overlay/)
  const guard = { text: 'The base is unchanged', passed: false, guard: true }
  const linked = linkedPoints({ ...task, checks: [...task.checks, guard] }).filter(({ lesson }) => lesson)
  expect(linked).toMatchObject([{ passed: false, lesson: { id: 'tasks/kustomize-overlay' } }])
  const gone = { ...task, id: 'exam/gone', topics: ['cka/helm-kustomize', 'ckad/kustomize'] }
  expect(lessonsOfLostPoints(gone)).toMatchObject([{ id: 'tasks/kustomize-overlay' }])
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
  const results = [graded('release-recovery', /bulletin|almanac/), graded('optional-component', /adds/)]
  expect(today('cka', results)[0]).toBe('tasks/helm-release')
  expect(today('cka', results, { 'tasks/helm-release': examAt + 1 })).toContain('tasks/kustomize-overlay')
  expect(today('cka', results.slice(1), { 'tasks/kustomize-overlay': examAt + 1 })).not.toContain('tasks/helm-chart')
})

test('one lost point marks one competency of an exam as needing practice', () => {
  const marked = pool.flatMap((task) => {
    const points = graded(task.id.replace('exam/', ''), /^$/)
    return points.checks.map((lost) => {
      const checks = points.checks.map((point) => ({ ...point, passed: point !== lost }))
      const result = { ...points, checks, percent: 100 - 100 / checks.length }
      const tasks = [{ ...result, lessons: lessonsOfLostPoints(result) }]
      const evidence = examEvidence([{ curriculum: 'cka', finishedAt: examAt, seconds: 60, tasks }], lessons)
      const curriculum = task.topics[0]!.split('/')[0] as Curriculum
      const results = { evidence, cards: [], hasTakenExam: true }
      const { gaps } = standingIn(curriculum, { lessons: [], basics: new Set() }, results, examAt)
      return { point: lost.text, count: gaps.filter(({ status }) => status === 'weak').length }
    })
  })
  expect(marked.length).toBeGreaterThan(pool.length)
  expect(marked.filter(({ count }) => count !== 1)).toEqual([])
})

test('a lost point carries its teaching note, whose commands do not run in the review', () => {
  const notes = linkedPoints(graded('release-recovery', /./)).flatMap(({ steps = [] }) => steps.map(({ note }) => note))
  expect(notes.join()).toContain('helm rollback spare 1')
  expect(notes.join()).not.toContain('{{exec')
})
