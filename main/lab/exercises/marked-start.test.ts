import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import type { ExerciseState } from '../../../preload/contract/exercise.ts'
import { singleSpec } from '../../cluster/spec/spec.ts'
import { scratchFolder } from '../lessons/testing/fixtures.ts'
import { CurrentLab } from '../lifecycle/current-lab.ts'
import type { Lab } from '../lifecycle/lab.ts'
import { exerciseFiles } from '../store/lab-file.ts'
import { LabStore } from '../store/lab-store.ts'
import { lockLab } from '../store/lock.ts'
import { Trash } from '../store/trash.ts'
import { bringBack } from '../trash-kinds.ts'
import { loadStart, saveCommands, saveStart, type MarkedStart } from './marked-start.ts'
import { exerciseServices } from './services.ts'

const marked: MarkedStart = {
  id: 'first',
  start: {
    ...{ spec: singleSpec('a', 1), isInstalling: false },
    ...{ objects: [], earlierSecrets: [], machines: [], partitions: [], keys: [] },
  },
  commands: [{ text: 'kubectl uncordon a', machine: 'a' }],
}

function saved(): string {
  const folder = mkdtempSync(join(tmpdir(), 'orrery-start-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  saveStart(folder, marked)
  saveCommands(folder, marked)
  return folder
}

test('a start that is marked again does not get the earlier commands', () => {
  const folder = saved()
  expect(loadStart(folder)).toEqual(marked)
  saveStart(folder, { ...marked, id: 'second' })
  expect(loadStart(folder)).toEqual({ ...marked, id: 'second', commands: [] })
})

test('damaged commands do not lose the start', () => {
  const folder = saved()
  writeFileSync(join(folder, exerciseFiles.commands), '{"id":"first","commands":[null]}')
  expect(loadStart(folder)).toEqual({ ...marked, commands: [] })
})

test.each([
  ['{"version":1,"id":"first","sta', 'is damaged'],
  ['null', 'is damaged'],
  ['{"version":1,"id":"first","start":{}}', 'is damaged'],
  ['{"version":2}', 'a newer Orrery'],
])('the start %s is refused with a reason', (text, reason) => {
  const folder = saved()
  writeFileSync(join(folder, exerciseFiles.start), text)
  expect(() => loadStart(folder)).toThrow(reason)
})

async function openExercise() {
  const home = scratchFolder()
  const labs = new LabStore(home)
  const { spec } = marked.start
  await labs.create('a', spec)
  const folder = labs.folderOf('a')
  saveStart(folder, marked)
  saveCommands(folder, marked)
  const bridge = { call: () => Promise.resolve(marked.start), listen: () => () => {} }
  const lab = { folder, spec, bridge, options: {}, state: { server: 'https://lab' }, onChange() {}, acquire() {} }
  const current = new CurrentLab(lab as unknown as Lab, () => {})
  const { calls, streams } = exerciseServices(current)
  const states: (ExerciseState | null)[] = []
  streams['exercise.state'](
    null,
    (state) => states.push(state),
    () => {},
  )
  return { home, labs, current, calls, states, newest: () => new Trash(home).list().entries[0]!.id }
}

test('a discarded exercise comes back with its commands and text, and so does the one that it replaces', async () => {
  const { home, current, calls, states, newest } = await openExercise()
  const text = { title: 'Fix it', task: 'The node takes no pods.' }
  await calls['exercise.discard'](text)
  expect(states.at(-1)).toBeNull()
  await calls['exercise.markStart'](null)
  const second = states.at(-1)
  const { undo } = await bringBack(home, newest(), current)
  expect(states.at(-1)).toEqual({ id: 'first', phase: 'repairing', commands: ['kubectl uncordon a'], text })
  await bringBack(home, undo!, current)
  expect(states.at(-1)).toEqual(second)
})

test('a start that was marked again comes back to its renamed lab, unless another process runs that', async () => {
  const { home, labs, calls, newest } = await openExercise()
  await calls['exercise.markStart'](null)
  await labs.rename('a', 'b')
  const release = lockLab(home, 'b')
  await expect(bringBack(home, newest()).finally(release)).rejects.toThrow('in use')
  await bringBack(home, newest())
  expect(loadStart(labs.folderOf('b'))).toEqual(marked)
})

test('an exercise that Recently deleted cannot take stays', async () => {
  const { home, labs, calls, states } = await openExercise()
  writeFileSync(join(home, 'trash'), '')
  await expect(calls['exercise.discard'](null)).rejects.toThrow()
  expect([states.at(-1)?.id, loadStart(labs.folderOf('a'))]).toEqual(['first', marked])
})
