import { expect, test } from 'vitest'
import { builtInLesson } from '../../main/lab/lessons/format/catalogue.ts'
import { testLesson } from '../../main/lab/lessons/tester/tester.ts'
import { lessonsToTest } from './test-each.ts'

test.each(lessonsToTest(3))('%s accepts its solution with harmless additions', async (id) => {
  const { accepted } = await testLesson(builtInLesson(id), { additions: 1, only: 'solution', variant: 0 })
  expect(accepted).toBeGreaterThan(0)
})
