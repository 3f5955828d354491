import { expect, test } from 'vitest'
import { builtInIds, builtInLesson } from '../../main/lab/lessons/catalogue.ts'
import { testLesson } from '../../main/lab/lessons/tester.ts'

test.each(builtInIds())('%s: its checks accept the solution and reject the rest', async (id) => {
  const lesson = builtInLesson(id)
  expect(id).toMatch(new RegExp(`^${lesson.kind}`))
  expect(lesson.steps.some(({ verify }) => verify)).toBe(true)
  if (lesson.kind !== 'tour') expect(lesson.topics).not.toEqual([])
  if (lesson.kind === 'repair') expect(lesson.steps.some(({ wrong }) => wrong?.length)).toBe(true)
  await testLesson(lesson)
})
