import { expect, test } from 'vitest'
import { experimentOnSeed } from './experiments.ts'

test('the stories of seeded commands tell what differs from a twin, and nothing else', async () => {
  const results = await experimentOnSeed(12, 2)
  expect(results.flatMap(({ omissions, falseClaims }) => [...omissions, ...falseClaims])).toEqual([])
  expect(results.some(({ differences, claims }) => differences > 0 && claims > 0)).toBe(true)
})
