import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { expect, onTestFinished, test } from 'vitest'
import { lintBatches, readChange } from './change.mjs'
import { rotationFile } from './rotation.mjs'

const lock = (eslint, yaml) =>
  JSON.stringify({ packages: { 'node_modules/eslint': { version: eslint }, 'node_modules/yaml': { version: yaml } } })
const toLint = (root) => lintBatches(root, readChange(root), /\.(ts|vue|mjs)$/, '.')

function repository() {
  const root = mkdtempSync(join(tmpdir(), 'orrery-change-'))
  onTestFinished(() => rmSync(root, { recursive: true }))
  const identity = ['-c', 'user.name=test', '-c', 'user.email=test@example.com']
  const git = (...args) => execFileSync('git', [...identity, ...args], { cwd: root, stdio: 'pipe' })
  const write = (file, text = 'changed') => writeFileSync(join(root, file), text)
  const commit = () => git('add', '.') && git('commit', '-m', 'Step')
  mkdirSync(join(root, 'test'))
  for (const file of ['eslint.config.js', 'same.ts', 'edited.vue', 'moved.ts', 'deleted.ts']) write(file, file)
  write('package-lock.json', lock('1', '1'))
  write(rotationFile, '1')
  git('init')
  commit()
  write('earlier.ts')
  commit()
  write(rotationFile, '2')
  write('first.ts')
  commit()
  return { root, git, write, commit }
}

test('the change is everything since the number advanced, committed or not', () => {
  const { root, git, write, commit } = repository()
  git('mv', 'moved.ts', 'moved.test.ts')
  git('rm', 'deleted.ts')
  commit()
  for (const file of ['edited.vue', 'é.mjs', 'notes.md']) write(file)
  write('package-lock.json', lock('1', '2'))
  const sources = ['edited.vue', 'first.ts', 'moved.test.ts', 'é.mjs']
  expect(readChange(root).files.sort()).toEqual(
    [...sources, 'deleted.ts', 'moved.ts', 'notes.md', 'package-lock.json', rotationFile].sort(),
  )
  expect(toLint(root)).toEqual([sources])
})

test('advancing the number starts a new change, before and after its commit', () => {
  const { root, write, commit } = repository()
  write(rotationFile, '3')
  expect(readChange(root).files).toEqual([rotationFile])
  commit()
  expect([readChange(root).files, toLint(root)]).toEqual([[rotationFile], []])
})

test.each([
  ['eslint.config.js', 'changed'],
  ['package-lock.json', lock('2', '1')],
])('all files are linted after a change to the linter in %s', (file, text) => {
  const { root, write } = repository()
  write(file, text)
  expect(toLint(root)).toEqual([['.']])
})

test('a shallow clone does not know its change, and lints all files', () => {
  const { root, git } = repository()
  git('clone', '--depth=1', pathToFileURL(root).href, 'shallow')
  expect([readChange(join(root, 'shallow')), toLint(join(root, 'shallow'))]).toEqual([undefined, [['.']]])
})

test('a long list of files is linted in batches', () => {
  const { root, write } = repository()
  for (let index = 0; index < 400; index++) write(`${index}.ts`)
  expect(toLint(root).map(({ length }) => length)).toEqual([300, 101])
})
