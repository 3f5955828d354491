import { expect, test } from 'vitest'
import { judgeFaults } from './runs.ts'

// In 52013, a node is tainted again while its cancelled eviction would still be due.
test.each([1, 52013])('the stories of faults agree with the API’s history (seed %i)', async (seed) => {
  const { faults, claims } = await judgeFaults(seed, 12)
  expect(faults).toEqual([])
  expect(Object.values(claims)).not.toContain(0)
})
