import { expect, test } from 'vitest'
import { judgeFaults } from './runs.ts'

test.each([1])('the stories of faults agree with the API’s history (seed %i)', async (seed) => {
  const { faults, claims } = await judgeFaults(seed, 12)
  expect(faults).toEqual([])
  expect(Object.values(claims)).not.toContain(0)
})
