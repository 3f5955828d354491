import { expect, test } from 'vitest'
import { judgeFaults } from './runs.ts'
import { builtInLesson } from '../../../main/lab/lessons/format/catalogue.ts'
import { playSolution } from '../../lessons/played-solution.ts'

test('a lesson’s and two faults’ stories agree with the API’s history', async () => {
  const { stories, falseHints } = await playSolution(builtInLesson('tasks/labels-selectors'), 'stories')
  expect(falseHints).toEqual([])
  const verdicts = [stories!, await judgeFaults(1, 2)]
  expect(verdicts.flatMap(({ faults }) => faults)).toEqual([])
  // Only some stories have a count or a named wait. The transcripts have many counts.
  for (const { claims } of verdicts)
    for (const kind of ['order', 'number', 'state', 'end', 'outcome', 'picture', 'countdown', 'legibility'] as const)
      expect(claims[kind], kind).toBeGreaterThan(0)
  expect(verdicts[1]!.claims.wait).toBeGreaterThan(0)
})
