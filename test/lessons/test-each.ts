import { expect, test } from 'vitest'
import { builtInIds, builtInLesson, examTaskIds } from '../../main/lab/lessons/format/catalogue.ts'
import { judgesOf } from './judged-lessons.ts'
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
    '%s: its checks judge each answer correctly, and its solution’s hints and stories have no fault',
    async (id) => {
      const lesson = builtInLesson(id)
      const judges = judgesOf(id)
      const { accepted, rejected, errors, falseHints, stories, twins } = await testAnswers(lesson, judges)
      expect(accepted).toBeGreaterThan(0)
      expect(rejected).toBe(lesson.steps.flatMap(({ wrong }) => wrong).length)
      expect(errors.filter(({ reason }) => !leftBroken[id]?.includes(reason)).map(({ cause }) => cause)).toEqual([])
      expect(falseHints).toEqual([])
      if (judges) expect(stories!.faults).toEqual([])
      expect(twins.flatMap(({ omissions, falseClaims }) => [...omissions, ...falseClaims])).toEqual([])
      expect(twins.some(({ differences, claims }) => differences > 0 && claims > 0)).toBe(judges === 'twin')
    },
  )

  test.each(inPart)('%s: it can be continued at every step, and accepts harmless additions', async (id) => {
    const { accepted } = await testDisturbed(builtInLesson(id))
    expect(accepted).toBeGreaterThan(0)
  })
}
