import { expect, test } from 'vitest'
import { builtInIds, builtInLesson, examTaskIds } from '../../main/lab/lessons/format/catalogue.ts'
import { readPlan } from '../runner/plan.mjs'
import { lessonPlayers } from '../runner/slow-tests.mjs'
import { judgesOf } from './judged-lessons.ts'
import { leftBroken } from './left-broken.ts'
import { testAnswers, testDisturbed } from './lesson-runs.ts'

/** Declares the tests of every lesson and exam task, or of those that CI has chosen, in parts that can run side by side. */
export function testEachLesson(part: number): void {
  const ids = readPlan()?.lessons ?? [...builtInIds(), ...examTaskIds()]
  const inPart = ids.filter((_, index) => index % lessonPlayers.length === part - 1)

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
