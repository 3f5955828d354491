import { expect, test } from 'vitest'
import { examLevels } from '../../../../preload/contract/exam.ts'
import { domains } from '../curriculum/curriculum.ts'
import { combinationsOf } from './combinations.ts'
import { listedPoints } from './grade.ts'
import { examPool, planExam, withChoice } from './plan.ts'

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

test.each(['cka', 'ckad'] as const)('%s has at least 64 tasks', (curriculum) => {
  const own = pool.filter(({ topics }) => topics.some((topic) => topic.startsWith(`${curriculum}/`)))
  expect(own.length).toBeGreaterThanOrEqual(64)
})

test.each([1, 2, 3, 4, 5])('five exams of each curriculum in a row differ (seeds from %d00)', (start) => {
  const seen = []
  for (const curriculum of ['cka', 'ckad'] as const) {
    const exams = []
    for (let index = 0; index < 5; index++) {
      const options = { curriculum, length: 'full', seed: start * 100 + index, preferUnseen: true } as const
      const taskIds = planExam(options, pool, seen).tasks.map(({ id }) => id)
      for (const earlier of exams) {
        expect(taskIds.filter((id) => earlier.includes(id)).length).toBeLessThanOrEqual(index < 4 ? 0 : 6)
      }
      exams.push(taskIds)
      seen.push({ curriculum, taskIds })
    }
  }
})

test('a seed given by hand ignores what the learner has seen, and every task has a host of its own', () => {
  const options = { curriculum: 'cka', length: 'full', seed: 7 } as const
  const plan = planExam(options, pool)
  expect(planExam(options, pool, [{ curriculum: 'cka', taskIds: plan.tasks.map(({ id }) => id) }])).toEqual(plan)
  expect(new Set(plan.tasks.map(({ host }) => host)).size).toBe(16)
})

test.each(pool.map((task) => [task.id, task]))('%s has both levels, and links to documentation', (_, task) => {
  const [standard, hard] = examLevels.map((level) => withChoice(task, {}, level).steps[0])
  expect(listedPoints(standard.verify).length).toBeOneOf([3, 4])
  expect(listedPoints(hard.verify).length).toBeGreaterThanOrEqual(Math.max(4, listedPoints(standard.verify).length + 1))
  for (const { text } of [standard, hard]) expect(text).toMatch(/^Documentation: \[.+?\]\(https:\/\//m)
})
