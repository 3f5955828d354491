import { existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { expect, test } from 'vitest'
import { lockLab } from '../../store/lock.ts'
import { noOutages } from './outages.ts'
import { fingerprintOf, SavedAttempts } from './saved-attempts.ts'
import { lessonWith, scratchFolder } from '../testing/fixtures.ts'

function open(bytesMax?: number) {
  const store = new SavedAttempts(scratchFolder(), bytesMax)
  let savedAt = 0
  const save = (id: string, { seconds = 600, bytes = 0, finished = false } = {}): string => {
    const folder = store.newFolder()
    mkdirSync(folder, { recursive: true })
    writeFileSync(join(folder, 'disk'), Buffer.alloc(bytes))
    const session = { startedAt: 0, seconds, failedChecks: 0, pageIndex: 0, pages: [{}] }
    const names = { id, title: id, label: 'Step 1 of 1', fingerprint: '' }
    store.write(folder, { ...names, savedAt: ++savedAt, finished, outages: noOutages, session })
    return folder
  }
  const ids = (): string => store.list().attempts.reduce((text, { id }) => text + id, '')
  return { store, save, ids }
}

test('five lessons are kept, and those that were only looked at go first', () => {
  const { save, ids } = open()
  const oldest = save('a')
  for (const id of 'bcd') save(id)
  for (const id of 'xyz') save(id, { seconds: 5 })
  expect(ids()).toBe('zdcba')
  for (const id of 'ef') save(id)
  expect([ids(), existsSync(oldest)]).toEqual(['fedcb', false])
})

test('a lesson past the disk limit is removed, with a warning', () => {
  const { store, save, ids } = open(2 ** 20)
  const [, large] = [save('a'), save('b', { bytes: 600_000 }), save('c', { bytes: 600_000 })]
  expect([ids(), existsSync(large)]).toEqual(['ca', false])
  expect(store.list().warnings).toEqual(['The cluster of "b" was not kept: unfinished lessons may use 1 MiB in all.'])
})

test('finished, forgotten and superseded attempts are removed, but never a running one', () => {
  const { store, save, ids } = open()
  const folders = [save('a', { finished: true }), save('b'), save('c'), save('c'), save('d', { finished: true })]
  store.forget(folders[1]!)
  const release = lockLab(dirname(folders[4]!), basename(folders[4]!))
  expect(ids()).toBe('c')
  release()
  expect(folders.map((folder) => existsSync(folder))).toEqual([false, false, false, true, true])
})

test.each([
  ['{"version": 2}', 'newer Orrery'],
  ['{"version": 1, "id', 'cannot be read'],
])('the attempt %s is reported and left alone', (text, message) => {
  const { store, save } = open()
  const path = join(save('a'), 'attempt.json')
  writeFileSync(path, text)
  expect(store.list()).toEqual({ attempts: [], warnings: [expect.stringContaining(message)] })
  expect(existsSync(path)).toBe(true)
})

test('a saved cluster fits a lesson with other texts and checks, but not one with another setup', () => {
  const step = { text: 'a', background: 'true' }
  const of = (...steps: { text: string; background?: string; verify?: string }[]) =>
    fingerprintOf(lessonWith({ steps }))
  expect(of({ ...step, text: 'b', verify: 'false' })).toBe(of(step))
  expect(new Set([of(step), of({ ...step, background: 'false' }), of(step, { text: '' })]).size).toBe(3)
})
