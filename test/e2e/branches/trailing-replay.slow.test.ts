import { existsSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { currentMoment } from '../../../main/lab/branches/branch.ts'
import { advance, output, testBranch, workspaceFiles } from './branching.ts'
import { longRun } from './long-run.ts'

test('a branch before a recent command continues the trailing replay, and an earlier one does not', async () => {
  const { lab, trails, waiting, early } = await longRun()
  await trails.update()
  expect(trails.trail, 'without a window').toBeUndefined()
  trails.addWindow()
  const trail = await waiting()
  const { position } = trail
  expect(existsSync(trail.lab.kubeconfigPath)).toBe(false)

  // The replay has read its recording to the end. These add to each of its files.
  writeFileSync(join(lab.workspace, 'note'), 'from the host')
  await advance(lab, 60_000)
  await output(lab, 'kubectl create configmap note --from-file=workspace/note')
  const read = 'kubectl get configmap note -o yaml'
  const expected = await output(lab, read)
  const moment = await currentMoment(lab)
  await output(lab, 'kubectl delete configmap note; rm workspace/note')
  await waiting(position)

  expect(await testBranch(lab, early, { trails, paused: true })).not.toBe(trail.lab)
  const branch = await testBranch(lab, moment, { trails })
  expect(branch).toBe(trail.lab)
  await trails.close()
  expect(branch.origin?.moment).toEqual(moment)
  expect(await output(branch, read)).toBe(expected)
  expect(workspaceFiles(branch).note).toBe('from the host')
}, 180_000)

test('without a window, a replay is kept only between two experiments', async () => {
  const { lab, trails, waiting } = await longRun()
  trails.expectAnother()
  const trail = await waiting()
  expect(await testBranch(lab, await currentMoment(lab), { trails })).toBe(trail.lab)
  await trails.update()
  expect(trails.trail).toBeUndefined()
}, 180_000)

test('the next replay starts as one is taken, and serves the same moment', async () => {
  const { lab, trails, waiting } = await longRun()
  trails.addWindow()
  await waiting()
  const moment = await currentMoment(lab)
  const first = await testBranch(lab, moment, { trails, paused: true })
  // The thread answers in order, so the keeper has had its answer.
  await currentMoment(lab)
  const next = trails.trail?.lab
  expect(next).not.toBe(first)
  expect(await testBranch(lab, moment, { trails, paused: true })).toBe(next)
}, 180_000)
