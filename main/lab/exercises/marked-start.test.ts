import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { singleSpec } from '../../cluster/spec/spec.ts'
import { exerciseFiles } from '../store/lab-file.ts'
import { loadStart, saveCommands, saveStart, type MarkedStart } from './marked-start.ts'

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
