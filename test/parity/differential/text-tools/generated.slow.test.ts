import { expect, test } from 'vitest'
import { rounds } from '../systems.ts'
import { compare, suites } from './compare.ts'

test.each(suites)('$system.name: $tool', async ({ system, commands }) => {
  const { different, noted } = await compare(system, commands(rounds(500)))
  expect(different).toEqual([])
  expect(noted.length).toBeLessThanOrEqual(rounds(20))
})
