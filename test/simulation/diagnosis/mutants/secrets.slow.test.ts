import { join } from 'node:path'
import { expect, test } from 'vitest'
import { readApplications } from './application.ts'
import { runBatch } from './batch.ts'
import { trialText } from './report.ts'

test('pasted as printed, the undos repair an application with a password in its files', async () => {
  const application = readApplications(join(import.meta.dirname, 'secrets')).find(({ name }) => name === 'files')!
  const { mutants } = await runBatch({ application, mode: 'live', seed: 1, round: 0, size: 3, tried: new Set() })
  const details = mutants.map((trial) => trialText(trial, true)).join('\n')
  const undos = mutants.flatMap(({ undo }) => undo ?? [])
  expect(
    undos.flatMap(({ failure }) => failure ?? []),
    details,
  ).toEqual([])
  expect(new Set(undos.map(({ flag }) => flag)), details).toEqual(new Set([undefined, '--show-secrets']))
})
