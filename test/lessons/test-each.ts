import { expect, test } from 'vitest'
import { builtInIds, builtInLesson, examTaskIds } from '../../main/lab/lessons/format/catalogue.ts'
import { testLesson } from '../../main/lab/lessons/tester/tester.ts'

const partCount = 4

/** `orrery lesson test`, in parts that can run side by side. */
export function testEachLesson(part) {
  const all = [...builtInIds(), ...examTaskIds()]
  const inPart = all.filter((_, index) => index % partCount === part - 1)

  test.each(inPart)('%s: its checks accept the right answers and reject the wrong ones', async (id) => {
    const lesson = builtInLesson(id)
    const { accepted, rejected } = await testLesson(lesson)
    expect(accepted).toBeGreaterThan(0)
    expect(rejected).toBe(lesson.steps.flatMap(({ wrong }) => wrong).length)
  })
}
