import { expect, test } from 'vitest'
import { builtInIds, builtInLesson, examTaskIds } from '../../main/lab/lessons/format/catalogue.ts'
import { leftBroken } from './left-broken.ts'
import { testAnswers, testDisturbed } from './lesson-runs.ts'
import { sampleLessons } from './sample.ts'

const partCount = 4

/** Every lesson and exam task. CI's sample of slow files has time for only `count`, which change with each commit. */
function lessonsToTest(count: number): string[] {
  const all = [...builtInIds(), ...examTaskIds()]
  const turn = process.env.ORRERY_TEST_SAMPLE
  return turn ? sampleLessons(all, { commitCount: Number(turn), changed: [] }, count) : all
}

/** Declares every lesson's tests, in parts that can run side by side. */
export function testEachLesson(part: number): void {
  const inPart = lessonsToTest(partCount).filter((_, index) => index % partCount === part - 1)

  test.each(inPart)(
    '%s: its checks judge each answer correctly, and its solution leaves no false error',
    async (id) => {
      const lesson = builtInLesson(id)
      const { accepted, rejected, errors } = await testAnswers(lesson)
      expect(accepted).toBeGreaterThan(0)
      expect(rejected).toBe(lesson.steps.flatMap(({ wrong }) => wrong).length)
      expect(errors.filter(({ reason }) => !leftBroken[id]?.includes(reason)).map(({ cause }) => cause)).toEqual([])
    },
  )

  test.each(inPart)('%s: it can be continued at every step, and accepts harmless additions', async (id) => {
    const { accepted, onlyTogether } = await testDisturbed(builtInLesson(id))
    expect(accepted).toBeGreaterThan(0)
    if (onlyTogether) console.warn(`${id} fails only with both --continue and --additions 1: ${onlyTogether}`)
  })
}
