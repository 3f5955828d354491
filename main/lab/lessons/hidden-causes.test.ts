import { expect, test } from 'vitest'
import { hidesDiagnosis } from '../../../preload/contract/lessons.ts'
import { LessonSession } from './attempts/session.ts'
import { examPool, withChoice } from './exam/plan.ts'
import { builtInIds, builtInLesson } from './format/catalogue.ts'
import { drill } from './format/drill.ts'
import type { Lesson } from './format/lesson.ts'
import { LessonRunner } from './runner/runner.ts'
import { lessonWith } from './testing/fixtures.ts'

/** Opens each step, and lists those on which the window would show a diagnosis or the check asks for one. */
async function stepsWithDiagnosis(lesson: Lesson): Promise<number[]> {
  let isAsked = false
  const runner = new LessonRunner(async ({ wantsFindings = false }) => {
    isAsked ||= wantsFindings
    return { exitCode: 0, output: 'not ok - It works' }
  })
  // Traffic and the list of allowed changes need a cluster.
  const steps = lesson.steps.map((step) => ({ ...step, traffic: undefined, load: undefined }))
  const listener = { onChange() {}, onProgress() {} }
  const session = new LessonSession({ ...lesson, steps, assets: [], mayChange: undefined }, runner, listener)
  await session.start(Promise.resolve())
  const shown: number[] = []
  for (let index = session.state.pageIndex; index < session.state.pageCount - 1; index++) {
    await session.goTo(index)
    isAsked = false
    await session.check(false)
    if (isAsked || !hidesDiagnosis(session.state)) shown.push(index)
  }
  return shown
}

test('no repair, incident, drill or retried exam task shows its diagnosis before it is solved', async () => {
  const repairs = builtInIds().filter((id) => /^(repairs|incidents)\//.test(id))
  const retried = examPool().map((task): Lesson => ({ ...withChoice(task, {}), kind: 'task' }))
  const shown: string[] = []
  for (const lesson of [...repairs.map(builtInLesson), ...[1, 2, 3].map((seed) => drill(seed)), ...retried])
    for (const index of await stepsWithDiagnosis(lesson)) shown.push(`${lesson.id}, page ${index}`)
  expect(shown).toEqual([])
})

const pages = [{}, { inspect: 'Pod/default/web' }, { view: 'problems' }, { hideDiagnosis: true }]
const steps = pages.map((page) => ({ ...page, text: '', verify: 'verify' }))

test.each<[Lesson['kind'], Lesson['purpose'], number[]]>([
  ['task', 'teach', [0, 1, 2]],
  ['task', 'test', []],
  ['repair', 'teach', []],
  ['incident', 'teach', []],
  ['exam', 'teach', []],
  ['task', undefined, [1, 2]],
  [undefined, undefined, [1, 2]],
  ['tour', undefined, [0, 1, 2]],
])('a lesson of the kind %s with the purpose %s shows diagnoses on the steps %j', async (kind, purpose, expected) => {
  expect(await stepsWithDiagnosis(lessonWith({ kind, purpose, steps }))).toEqual(expected)
})
