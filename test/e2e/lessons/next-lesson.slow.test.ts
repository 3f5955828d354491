import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { Bridge } from '../../../preload/contract/bridge.ts'
import type { LessonState } from '../../../preload/contract/lessons.ts'
import type { TimeState } from '../../../preload/contract/time.ts'
import { runInSequence } from '../../support/sequence.ts'
import { until } from '../../support/until.ts'
import { connectBridge } from '../support/bridge-client.ts'
import { startLab, type LabProcess } from '../support/lab-process.ts'

let lab: LabProcess
let bridge: Bridge
const home = mkdtempSync(join(tmpdir(), 'orrery-next-'))
const states: (LessonState | null)[] = []

runInSequence()
beforeAll(async () => {
  lab = await startLab(['--ephemeral', '--no-open', '--spec', 'empty'], { home })
  bridge = await connectBridge(lab.facts.window!)
  bridge.listen('lesson.state', null, (state) => states.push(state))
})
afterAll(async () => {
  if (lab?.child.exitCode === null) await lab.stop()
  rmSync(home, { recursive: true, force: true })
})

const inLabs = (...path: string[]): string => join(home, 'lesson-labs', ...path)
const folders = (): string[] => readdirSync(inLabs()).filter((name) => name.startsWith('attempt-'))
const unsaved = (): string[] => folders().filter((name) => !existsSync(inLabs(name, 'attempt.json')))
const progress = (): string => readFileSync(join(home, 'lesson-progress.json'), 'utf8')
const isReady = (id: string): Promise<void> =>
  until(`${id} is ready`, 120_000, () => states.at(-1)?.id === id && states.at(-1)?.phase === 'ready')
const clock = (): Promise<TimeState> =>
  new Promise((resolve) => {
    const stop = bridge.listen('time.state', null, (state) => (stop(), resolve(state)))
  })

/** Returns the lesson that the summary offers, and the folder of its cluster. */
async function readSummary(): Promise<{ id: string; path: string; folder: string }> {
  const { pageIndex, pageCount } = states.at(-1)!
  expect(unsaved()).toEqual([])
  for (let page = pageIndex + 1; page < pageCount; page++) await bridge.call('lesson.goTo', { pageIndex: page })
  const next = (await bridge.call('lesson.next', null))!
  expect(unsaved()).toHaveLength(1)
  return { id: next.lesson!.id, path: next.path.id, folder: unsaved()[0]! }
}

test('the next lesson opens in the cluster that was prepared, and counts only from then', async () => {
  await bridge.call('lesson.open', { id: 'tasks/inspect-workloads', path: 'ckad' })
  await isReady('tasks/inspect-workloads')
  const { id, path, folder } = await readSummary()
  // The lab emits the open lesson's state again when the prepared one has been set up.
  const seen = states.length
  await until('the next lesson is set up', 120_000, () => states.length > seen)
  expect(progress()).not.toContain(id)
  expect(states.at(-1)?.id).toBe('tasks/inspect-workloads')

  const openedAt = Date.now()
  await bridge.call('lesson.open', { id, path })
  expect(states.find((state) => state?.id === id)?.phase).toBe('ready')
  const saved = JSON.parse(readFileSync(inLabs(folder, 'attempt.json'), 'utf8')) as { session: { startedAt: number } }
  expect(saved).toMatchObject({ id, path })
  expect(saved.session.startedAt).toBeGreaterThanOrEqual(openedAt)
  expect(progress()).toContain(id)
  expect(await clock()).toMatchObject({ paused: false, speed: 1 })
  await bridge.call('lesson.check', { live: false })
  expect(states.at(-1)?.page.setup?.error).toBeUndefined()
})

test('a prepared lesson leaves nothing when the user goes elsewhere', async () => {
  const { id, folder } = await readSummary()
  await until('the cluster listens', 120_000, () => existsSync(inLabs(folder, 'kubeconfig')))
  await bridge.call('lesson.close', null)
  expect(folders()).not.toContain(folder)
  expect(readdirSync(inLabs('locks'))).toEqual([])
  expect(progress()).not.toContain(id)
})

test('a lesson that was left unfinished is continued, and not prepared', async () => {
  await bridge.call('lesson.continue', { id: 'tasks/inspect-workloads' })
  await isReady('tasks/inspect-workloads')
  const next = await bridge.call('lesson.next', null)
  expect(await bridge.call('lesson.saved', null)).toContainEqual(expect.objectContaining({ id: next!.lesson!.id }))
  expect(unsaved()).toEqual([])
})

test('a lesson that is opened during its preparation goes on from there, and quitting drops the one after it', async () => {
  await bridge.call('lesson.discard', { id: (await bridge.call('lesson.next', null))!.lesson!.id })
  await bridge.call('lesson.restart', null)
  await isReady('tasks/inspect-workloads')
  const { id, path, folder } = await readSummary()
  await bridge.call('lesson.open', { id, path })
  await isReady(id)
  expect(existsSync(inLabs(folder, 'attempt.json'))).toBe(true)
  expect(await clock()).toMatchObject({ paused: false })

  await readSummary()
  expect([await lab.stop(), unsaved()]).toEqual([0, []])
})
