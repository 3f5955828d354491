import { expect, test } from 'vitest'
import { domains, type Topic } from '../curriculum/curriculum.ts'
import { lessonSpec, type Lesson } from '../format/lesson.ts'
import { combinationsOf } from './combinations.ts'
import { lessonOf, planExam, withChoice } from './plan.ts'
import { drawnTasks } from './seed-test.ts'

const spec = lessonSpec(0)
const parameters = { ns: ['a', 'b', 'c'], verb: ['get', 'list'], port: ['80', '81', '82'] }
/** Six tasks in each domain. The second topic must not decide the domain. */
const pool = domains.flatMap(({ exam, topics }, domain) =>
  [4, 5, 6, 7, 8, 9].map((weight): Lesson => ({
    id: `exam/${domain}-${weight}`,
    title: '',
    description: '',
    topics: [Object.keys(topics)[0] as Topic, exam === 'cka' ? 'cka/rbac' : 'ckad/services'],
    weight,
    parameters,
    spec,
    assets: [{ machine: '', path: '/a', content: Buffer.from([0, 255]) }],
    steps: [{ text: '{{param.ns}} {{param.verb}} {{param.port}}', verify: 'check {{param.verb}}' }],
  })),
)
const seeds = Array.from({ length: 100 }, (_, index) => index + 1)

test.each([
  ['cka', 'short'],
  ['ckad', 'short'],
  ['cka', 'full'],
  ['ckad', 'full'],
] as const)('a %s exam (%s) follows the weights and repeats no task', (curriculum, length) => {
  for (const seed of seeds) {
    const { tasks } = planExam({ curriculum, length, seed }, pool)
    expect(new Set(tasks.map(({ id }) => id)).size).toBe(length === 'full' ? 16 : 5)
    expect(tasks.reduce((total, { weight }) => total + weight, 0)).toBe(100)
    for (const domain of domains.filter(({ exam }) => exam === curriculum)) {
      const drawn = tasks.filter((task) => task.domain === domain.title)
      expect(drawn.length).toBeGreaterThan(0)
      expect(Math.abs(drawn.length - (tasks.length * domain.weight) / 100)).toBeLessThan(1)
      expect(drawn.every(({ topics }) => topics[0]! in domain.topics)).toBe(true)
    }
  }
})

test('the seed decides the tasks and their parameters, which fill in the same task again', () => {
  const plans = seeds.map((seed) => planExam({ curriculum: 'cka', length: 'short', seed }, pool))
  expect(planExam({ curriculum: 'cka', length: 'short', seed: 7 }, pool)).toEqual(plans[6])
  const tasks = plans.flatMap((plan) => plan.tasks)
  expect(new Set(tasks.map(({ question }) => question)).size).toBe(combinationsOf(parameters).length)
  for (const task of tasks) expect(withChoice(pool[0]!, task.parameters).steps[0]!.text).toBe(task.question)
  expect(withChoice(pool[0]!, { ns: 7, port: 1 }).steps[0]!.text).toBe('a get 81')
  expect(lessonOf(tasks[0]!).assets).toEqual(pool[0]!.assets)
})

test('other domains make up for one with too few tasks, and too small a pool is an error', () => {
  const options = { curriculum: 'cka', length: 'full', seed: 1 } as const
  expect(planExam(options, pool.slice(5)).tasks).toHaveLength(16)
  expect(() => planExam(options, pool.slice(0, 15))).toThrow('the exam needs 16 tasks, and the pool has 15')
})

test.each([
  [{ seed: 0 }, 'from 1 to 999999'],
  [{ curriculum: 'cks' }, 'cka or ckad'],
  [{ length: 'toString' }, 'short or full'],
  [{ level: 'easy' }, 'standard or hard'],
])('%o is refused', (options, message) => {
  expect(() => planExam({ curriculum: 'cka', length: 'full', seed: 1, ...(options as object) }, pool)).toThrow(message)
})

test.each([[[]], [[3]], [[2, 3]], [[3, 3, 3, 3]], [[2, 3, 2, 3, 3]]])(
  'combinations of %j hold every pair',
  (counts) => {
    const values = counts.map((count, index) => [`p${index}`, Array<string>(count).fill('')] as const)
    const rows = combinationsOf(Object.fromEntries(values))
    expect(rows.length).toBeGreaterThan(0)
    expect(rows.length).toBeLessThanOrEqual(13)
    for (const [a, { length: first }] of values) {
      for (const [b, { length: second }] of values) {
        expect(new Set(rows.map((row) => `${row[a]} ${row[b]}`)).size).toBe(a === b ? first : first * second)
      }
    }
  },
)

test('many seeds test each combination once', () => {
  const keys = drawnTasks(seeds, pool).map(({ name, task }) => `${task.id} ${name.split(' ')[1]} ${task.question}`)
  expect(new Set(keys).size).toBe(keys.length)
  expect(keys.length).toBeGreaterThan(0.9 * pool.length * combinationsOf(parameters).length)
})
