import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { openRecord, readRecord, record, treeDigest } from './passed-record.mjs'

let folder: string
beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), 'orrery-record-'))))
afterEach(() => rmSync(folder, { recursive: true }))

test('a record lasts while its digest does, and an entry can be withdrawn', () => {
  const path = join(folder, 'passed.tsv')
  openRecord(path, 'one')
  record(path, { suite: 'unit', name: 'a.test.ts', count: 3 })
  record(path, { suite: 'unit', name: 'b.test.ts', count: 2 })
  record(path, { suite: 'unit', name: 'b.test.ts', count: 0 })
  openRecord(path, 'one')
  expect([...readRecord(path)]).toEqual([['a.test.ts', { suite: 'unit', count: 3 }]])
  openRecord(path, 'two')
  expect(readRecord(path).size).toBe(0)
})

test('the digest follows contents, new files, deletions and seeds, but not ignored files or staging', () => {
  const git = (...args) => execFileSync('git', args, { cwd: folder, stdio: 'pipe' })
  const write = (name, text) => writeFileSync(join(folder, name), text)
  git('init')
  write('.gitignore', 'ignored\n')
  write('a', '1')
  const first = treeDigest(folder, {})
  git('add', '.')
  write('ignored', '')
  expect(treeDigest(folder, { ORRERY_TEST_PLAN: 'plan.json' })).toBe(first)
  const digests = [first, treeDigest(folder, { SEED: '2' })]
  for (const change of [() => write('a', '2'), () => write('b', ''), () => rmSync(join(folder, 'a'))]) {
    change()
    digests.push(treeDigest(folder, {}))
  }
  expect(new Set(digests).size).toBe(5)
})
