import { expect, test } from 'vitest'
import { errorsWhenSolved } from './solved-errors.ts'
import { lessonsToTest } from './test-each.ts'

/** The faults that a solved lesson leaves on purpose, by their reasons in Problems. */
const leftBroken = {
  'exam/four-dead-services': ['No matching pods'],
  'incidents/node-down': ['NotReady'],
}

test.each(lessonsToTest(3))('%s has no false error once it is solved', async (id) => {
  const errors = await errorsWhenSolved(id)
  expect(errors.filter(({ reason }) => !leftBroken[id]?.includes(reason)).map(({ cause }) => cause)).toEqual([])
})
