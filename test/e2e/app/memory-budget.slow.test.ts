import { subscribe, unsubscribe } from 'node:diagnostics_channel'
import type { ChildProcess } from 'node:child_process'
import { expect, onTestFinished, test } from 'vitest'
import { branchLab, currentMoment } from '../../../main/lab/branches/branch.ts'
import { desktopBudget } from '../../../main/lab/lifecycle/heap-budget.ts'
import { rehearse } from '../../../main/lab/rehearsal/rehearse.ts'
import { bareApp } from '../../../main/experiments/rehearsal/testing/app.ts'
import { until } from '../../support/until.ts'
import { testLab } from '../branches/branching.ts'
import { root } from '../support/lab-process.ts'

test('the desktop app refuses a cluster that would not fit, and stops a branch that no longer does', async () => {
  const other = { expectedMiB: 0, usedMiB: 0, isOwn: false, stop: () => {} }
  const lab = await testLab({ host: 'desktop', ephemeral: false })
  const moment = await currentMoment(lab)
  desktopBudget.admit(other)
  other.usedMiB = desktopBudget.freeMiB - 50
  await expect(testLab({ host: 'desktop' })).rejects.toThrow('not enough memory for another cluster')

  other.usedMiB = 0
  desktopBudget.admit(other)
  const branch = await branchLab(lab, moment)
  onTestFinished(() => branch.dispose())
  other.usedMiB = desktopBudget.totalMiB
  await until('the branch to be stopped', 30_000, () => branch.state.phase === 'failed')
  expect(branch.state.failure).toContain("outgrew the app's 3072 MiB")
  expect(lab.state.phase).toBe('ready')
  await lab.stop()
  expect(desktopBudget.freeMiB).toBe(desktopBudget.totalMiB)
})

test.each([
  ['is killed', (child: ChildProcess) => child.kill('SIGKILL')],
  ['loses its parent', (child: ChildProcess) => child.disconnect()],
])('a rehearsal whose process %s fails, and leaves none behind', async (_, interrupt) => {
  const children: ChildProcess[] = []
  const collect = (message: unknown) => void children.push((message as { process: ChildProcess }).process)
  subscribe('child_process', collect)
  onTestFinished(() => void unsubscribe('child_process', collect))
  const failure = rehearse({ objects: bareApp('web') }, { product: root, workers: 2 }).catch(String)
  await until('a child process', 30_000, () => children.length > 0)
  interrupt(children[0]!)
  expect(await failure).toMatch(/the run of .* failed/)
  expect(children.filter(({ exitCode, signalCode }) => exitCode === null && signalCode === null)).toEqual([])
})
