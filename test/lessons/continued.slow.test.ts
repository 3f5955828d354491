import { expect, test } from 'vitest'
import { builtInIds, builtInLesson, examTaskIds } from '../../main/lab/lessons/format/catalogue.ts'
import { testLesson } from '../../main/lab/lessons/tester/tester.ts'

test.each([...builtInIds(), ...examTaskIds()])('%s can be left and continued at every step', async (id) => {
  const { accepted } = await testLesson(builtInLesson(id), { continues: true, only: 'solution', variant: 0 })
  expect(accepted).toBeGreaterThan(0)
})
