import { join } from 'node:path'
import { expect, test } from 'vitest'
import { builtInIds, builtInLesson, examTaskIds } from '../../main/lab/lessons/format/catalogue.ts'
import { testLesson } from '../../main/lab/lessons/tester/tester.ts'
import { readHistory } from '../runner/recent-files.mjs'
import { lessonClusters } from '../tiers.ts'
import { lessonsFolder, sampleLessons, withinBudget } from './sample.ts'

const history = readHistory(join(import.meta.dirname, '../..'), [lessonsFolder]) ?? { commitCount: 0, changed: [] }
const sample = sampleLessons([...builtInIds(), ...examTaskIds()], history, lessonClusters.solutions)

test.each(sample)('%s: its checks fail before the solution and pass after it', async (id) => {
  const { accepted } = await testLesson(builtInLesson(id), { only: 'solution', variant: history.commitCount })
  expect(accepted).toBeGreaterThan(0)
})

// A lesson's alternatives share a cluster, and each wrong answer needs its own.
const otherAnswers = sample
  .flatMap((id) => {
    const { steps } = builtInLesson(id)
    const rejected = steps.flatMap(({ wrong = [] }) => wrong).length
    const accepted = steps.filter(({ alternative }) => alternative).length
    return [
      { id, only: 'wrong' as const, clusters: rejected, counts: { accepted: 0, rejected } },
      { id, only: 'alternative' as const, clusters: Math.min(accepted, 1), counts: { accepted, rejected: 0 } },
    ]
  })
  .filter(({ clusters }) => clusters > 0)

test.each(withinBudget(otherAnswers, ({ clusters }) => clusters, lessonClusters.otherAnswers))(
  '$id: its checks judge the $only answers correctly',
  async ({ id, only, counts }) => {
    expect(await testLesson(builtInLesson(id), { only })).toEqual(counts)
  },
)
