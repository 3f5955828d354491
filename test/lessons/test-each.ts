import { join } from 'node:path'
import { expect, test } from 'vitest'
import { builtInIds, builtInLesson, examTaskIds } from '../../main/lab/lessons/format/catalogue.ts'
import { testLesson } from '../../main/lab/lessons/tester/tester.ts'
import { readHistory, sampleLessons } from './sample.ts'

const partCount = 4

/** `orrery lesson test`, in parts that can run side by side. */
export function testEachLesson(part) {
  const all = [...builtInIds(), ...examTaskIds()]
  const history = process.env.ORRERY_SAMPLE_LESSONS ? readHistory(join(import.meta.dirname, '../..')) : undefined
  const sample = sampleLessons(all, history)
  // Each part takes an equal share of both kinds of test.
  const inPart = (ids) => ids.filter((_, index) => index % partCount === part - 1)

  test.each(inPart(sample))('%s: its checks accept the right answers and reject the wrong ones', async (id) => {
    const lesson = builtInLesson(id)
    const { accepted, rejected } = await testLesson(lesson)
    expect(accepted).toBeGreaterThan(0)
    expect(rejected).toBe(lesson.steps.flatMap(({ wrong }) => wrong).length)
  })

  test.each(inPart(all.filter((id) => !sample.includes(id))))(
    '%s: its checks fail before the solution and pass after it',
    async (id) => {
      const { accepted } = await testLesson(builtInLesson(id), { only: 'solution', variant: history.commitCount })
      expect(accepted).toBeGreaterThan(0)
    },
  )
}
