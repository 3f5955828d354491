import { expect, test } from 'vitest'
import { domains } from '../curriculum.ts'
import { combinationsOf } from './combinations.ts'
import { examPool, planExam } from './plan.ts'

const pool = examPool()

test.each(['cka', 'ckad'] as const)('the pool fills a %s exam in proportion to the domains', (curriculum) => {
  const { tasks } = planExam({ curriculum, length: 'full', seed: 1 }, pool)
  for (const { title, weight } of domains.filter(({ exam }) => exam === curriculum)) {
    const drawn = tasks.filter(({ domain }) => domain === title).length
    expect(Math.abs(drawn - (16 * weight) / 100), title).toBeLessThan(1)
  }
})

test('every task has few enough combinations to test them all', () => {
  expect(pool.filter(({ parameters }) => combinationsOf(parameters).length > 16).map(({ id }) => id)).toEqual([])
})
