import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect } from 'vitest'
import type { LessonState } from '../../../preload/contract/lessons.ts'
import { testThatNeeds } from '../../support/test-that-needs.ts'
import { runScript } from '../lessons/solve-step.ts'
import { connectBridge } from '../support/bridge-client.ts'
import { orrery, root, startLab, type LabProcess } from '../support/lab-process.ts'

const test = testThatNeeds('tar')

// The fixture is a home folder as Orrery 0.11.0 wrote it, with throwaway keys. Lab "kept" has three databases, which got
// their second row after the checkpoint "good". The lesson first-pod is at its second step.
const fixture = readFileSync(join(root, 'test/e2e/fixtures/home-of-0.11.0.tar.gz'))
/** `above` and `untagged` mount their claims where the real images would not keep the rows. */
const databases = ['exact', 'above', 'untagged']
const slow = { timeout: 240_000 }
const patient = { timeout: 60_000, interval: 500 }
let home: string
let lab: LabProcess | undefined

const open = async (mode = '--headless') => (lab = await startLab([mode, '--lab', 'kept'], { home }))
const notes = () => readFileSync(join(home, 'labs/kept/workspace/notes.txt'), 'utf8')

async function query(database: string, sql: string) {
  const line = `kubectl -n kept exec deploy/${database} -- psql -U postgres -Atc`
  return (await orrery([...line.split(' '), sql], { KUBECONFIG: lab!.facts.kubeconfig })).stdout
}

async function expectRows(rows: string) {
  for (const database of databases)
    await expect.poll(() => query(database, 'select name from moons'), { ...patient, message: database }).toBe(rows)
}

beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'orrery-release-'))
  execFileSync('tar', ['-xzf', '-'], { cwd: home, input: fixture })
})
afterEach(async () => {
  if (lab && !lab.child.killed) await lab.stop()
  rmSync(home, { recursive: true })
})

test('the databases show their rows, and keep a new one over a restart and new pods', slow, async () => {
  await open()
  await expectRows('Phobos\nDeimos\n')
  expect(notes()).toBe('second\n')
  for (const database of databases) await query(database, "insert into moons values ('Io')")
  await lab!.stop()

  await open()
  await expectRows('Phobos\nDeimos\nIo\n')
  const deleted = await orrery('kubectl -n kept delete pod --all'.split(' '), { KUBECONFIG: lab!.facts.kubeconfig })
  expect(deleted.code).toBe(0)
  await expectRows('Phobos\nDeimos\nIo\n')
})

test('the checkpoint restores its rows and its workspace', slow, async () => {
  expect(await orrery(['lab', 'restore', 'kept', 'good'], { ORRERY_HOME: home })).toMatchObject({ code: 0 })
  await open()
  await expectRows('Phobos\n')
  expect(notes()).toBe('first\n')
})

test('an export that was never opened by this release imports with its rows', slow, async () => {
  const archive = join(home, 'kept.orrery')
  for (const words of [
    ['export', 'kept', archive],
    ['import', 'copy', archive],
  ])
    expect(await orrery(['lab', ...words], { ORRERY_HOME: home })).toMatchObject({ code: 0 })
  lab = await startLab(['--headless', '--lab', 'copy'], { home })
  await expectRows('Phobos\nDeimos\n')
})

test('the lesson continues at its second step, with the pod of the first', slow, async () => {
  const bridge = await connectBridge((await open('--no-open')).facts.window!)
  let state: LessonState | null = null
  bridge.listen('lesson.state', null, (next) => (state = next))
  await bridge.call('lesson.continue', { id: 'tasks/first-pod' })
  await expect.poll(() => state, patient).toMatchObject({ phase: 'ready', pageIndex: 1 })
  expect(await runScript(bridge, 'kubectl wait pod/web --for=condition=Ready')).toBe(0)
})
