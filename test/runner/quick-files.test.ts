import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { quickFiles } from './quick-files.mjs'
import { testFiles } from './test-files.mjs'

const root = join(import.meta.dirname, '../..')
const files = testFiles(root)

test('each quick file exists', () => {
  expect(quickFiles.filter((file) => !files.includes(file))).toEqual([])
})

test("no quick test imports a way to run the host's tools", () => {
  const hostTools = /from '(node:child_process|cross-spawn|\S*\/real-[\w.-]+)'/
  expect(quickFiles.filter((file) => hostTools.test(readFileSync(join(root, file), 'utf8')))).toEqual([])
})

test('CI runs the tests of what users have stored', () => {
  const stored = [
    ...['upgrade', 'durability', 'power-loss', 'checkpoints', 'etcd-ha'].map((name) => `e2e/stored-labs/${name}`),
    ...['duplicate-uids', 'long-life'].map((name) => `e2e/stored-labs/${name}`),
    ...['confirmed-writes', 'reopen'].map((name) => `simulation/stored-labs/${name}`),
    ...['continue', 'earlier-upgrade-tasks'].map((name) => `simulation/lessons/${name}`),
    'e2e/lessons/exam-bridge',
  ].map((name) => `test/${name}.test.ts`)
  expect(stored.filter((file) => !files.includes(file))).toEqual([])
})
