import { join } from 'node:path'
import { expect, test } from 'vitest'
import { readApplications } from './application.ts'
import { runBatch } from './batch.ts'
import { trialText } from './report.ts'

test("a fault in a pod's DNS settings is the first suspect", async () => {
  const application = readApplications(join(import.meta.dirname, 'paths')).find(({ name }) => name === 'pod-dns')!
  const { mutants } = await runBatch({ application, mode: 'live', seed: 7101, round: 0, size: 4, tried: new Set() })
  const details = mutants.map((trial) => trialText(trial, true)).join('\n')
  expect(
    mutants.map(({ judgement }) => judgement?.isFirstSuspect),
    details,
  ).toEqual([true, true, true, true])
})
