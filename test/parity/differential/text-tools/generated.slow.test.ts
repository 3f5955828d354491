import { expect, test } from 'vitest'
import { rounds } from '../systems.ts'
import { compare, suites } from './compare.ts'

/** mawk 1.3.4-20200120 misses the longest match here: it finds 2 characters of `-ad1`. */
const realBugs = ["awk '{ print match($0, /.*[a-]*/), RLENGTH }' a"]

test.each(suites)('$system.name: $tool', async ({ system, commands }) => {
  const { different, noted } = await compare(system, commands(rounds(500)))
  expect(different.filter((each) => !realBugs.includes(each.split('\n')[0]!))).toEqual([])
  expect(noted.length).toBeLessThanOrEqual(rounds(20))
})
