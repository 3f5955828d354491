import { expect, test } from 'vitest'
import { judgeFaults } from './runs.ts'
import { builtInLesson } from '../../../main/lab/lessons/format/catalogue.ts'
import { playSolution } from '../../lessons/played-solution.ts'

test('a lesson’s and two faults’ stories agree with the API’s history', async () => {
  const { stories, falseHints } = await playSolution(builtInLesson('tasks/labels-selectors'), 'stories')
  expect(falseHints).toEqual([])
  const verdicts = [stories!, await judgeFaults(1, 2)]
  expect(verdicts.flatMap(({ faults }) => faults)).toEqual([])
  for (const { claims } of verdicts) expect(Object.values(claims)).not.toContain(0)
})
