import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { keepAtQuit, takeQuitOutcome } from './kept-branch.ts'

function labs(branchState, ephemeral) {
  const home = mkdtempSync(join(tmpdir(), 'orrery-kept-'))
  onTestFinished(() => rmSync(home, { recursive: true, force: true }))
  const options = { home, host: 'desktop' }
  const bridge = { call: () => Promise.reject(new Error('no space left on device')) }
  return {
    branch: { origin: {}, options, bridge, state: { phase: 'ready', ...branchState }, onChange: () => () => {} },
    original: { folder: join(home, 'labs', 'own'), options, state: { name: 'own', ephemeral } },
  }
}

test.each([
  ['no space left on device', {}, false],
  ['no space left on device', {}, true],
  ['its cluster did not respond', { unresponsive: true }, false],
])('the next start says once why a quit lost the branch: %s, %o, ephemeral %s', async (reason, state, ephemeral) => {
  const { branch, original } = labs(state, ephemeral)
  await expect(keepAtQuit(branch, original)).rejects.toThrow(reason)
  expect([takeQuitOutcome(original), takeQuitOutcome(original)]).toEqual([
    { lostBecause: expect.stringContaining(reason) },
    {},
  ])
})
