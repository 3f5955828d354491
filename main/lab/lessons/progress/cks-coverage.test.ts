import { expect, test } from 'vitest'
import { lessonsOn } from '../../../../preload/contract/study.ts'
import { builtInRepairs } from '../format/drill.ts'
import { emptyProgress } from './progress-file.ts'
import { builtInPaths } from './study-paths.ts'
import { studyPlan } from './study-plan.ts'
import { listLessons } from './summaries.ts'

const lessons = listLessons(emptyProgress(), (message) => expect.fail(message))
const paths = builtInPaths(lessons)
const security = paths.find(({ id }) => id === 'security')!
const competencies = security.coverage!.domains.flatMap((domain) => domain.competencies)
const elsewhere = paths.filter((path) => path !== security).flatMap(lessonsOn)
const own = lessonsOn(security).filter((lesson) => !elsewhere.includes(lesson))

test('each CKS competency has a lesson, or says why not', () => {
  expect(competencies).toHaveLength(26)
  expect(competencies.filter(({ lessons, gap }) => lessons.length === 0 && !gap)).toEqual([])
})

test("the path's own lessons are in its coverage, and change neither drills nor CKA and CKAD progress", () => {
  const covering = competencies.flatMap(({ lessons }) => lessons.map(({ id }) => id))
  expect(own.length).toBeGreaterThanOrEqual(12)
  expect(own.filter(({ id }) => !covering.includes(id))).toEqual([])
  expect(builtInRepairs().filter(({ id }) => own.some((lesson) => lesson.id === id))).toEqual([])
  const progress = (listed: typeof lessons) => studyPlan(listed, { progress: emptyProgress() }, 0).progress
  expect(progress(lessons)).toEqual(progress(lessons.filter((lesson) => !own.includes(lesson))))
})
