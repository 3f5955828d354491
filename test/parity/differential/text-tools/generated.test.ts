import { expect, test } from 'vitest'
import { gnu, rounds } from '../systems.ts'
import { compare, suites } from './compare.ts'

test.each(suites.filter(({ system }) => system !== gnu))('$system.name: $tool', async ({ system, commands }) => {
  const { different, refused } = await compare(system, commands(rounds(25)))
  expect(different).toEqual([])
  expect(refused.length).toBeLessThanOrEqual(rounds(3))
})
