import { join } from 'node:path'
import { expect, test } from 'vitest'
import { readApplications } from './application.ts'
import { runBatch, type Batch } from './batch.ts'
import { summarize, trialText } from './report.ts'

test('Problems names latent faults in a sample of infrastructure mutants', async () => {
  const batches: Batch[] = []
  const applications = readApplications(join(import.meta.dirname, 'infrastructure'))
  for (const application of applications.filter(({ name }) => ['admission-policies', 'csi', 'webhooks'].includes(name)))
    batches.push(await runBatch({ application, mode: 'latent', seed: 2, round: 1, size: 1, tried: new Set() }))
  const details = batches.flatMap(({ mutants }) => mutants.map((trial) => trialText(trial, true)))
  const { missed, lines } = summarize(batches)
  expect(missed, [...details, ...lines].join('\n')).toEqual([])
})
