import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { expect, test } from 'vitest'
import { lockLab } from '../../store/lock.ts'
import { Trash } from '../../store/trash.ts'
import { bringBack } from '../../trash-kinds.ts'
import { noOutages } from './outages.ts'
import { fingerprintOf, SavedAttempts } from './saved-attempts.ts'
import { lessonWith, scratchFolder } from '../testing/fixtures.ts'

function open(bytesMax?: number) {
  const home = scratchFolder()
  const store = new SavedAttempts(home, bytesMax)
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
  const deleted = () => new Trash(home).list().entries
  return { home, store, save, ids, deleted }
}

test('five lessons are kept, those that were only looked at go first, and each can come back', async () => {
  const { home, store, save, ids, deleted } = open()
  for (const id of 'abcd') save(id)
  for (const id of 'xyz') save(id, { seconds: 5 })
  expect(ids()).toBe('zdcba')
  store.takeNotices()
  for (const id of 'ef') save(id)
  expect([ids(), deleted().length]).toEqual(['fedcb', 4])
  expect(store.takeNotices()).toContain(
    'Your attempt at "a" was moved to Recently deleted, because Orrery keeps up to 5 unfinished lessons.',
  )
  await bringBack(home, deleted().find(({ title }) => title === 'Lesson "a" at Step 1 of 1')!.id)
  expect(ids()).toBe('afedc')
})

test('a lesson past the disk limit makes room with a notice, but never the latest', async () => {
  const { home, store, save, ids, deleted } = open(2 ** 20)
  save('a')
  save('b', { bytes: 2_000_000 })
  save('c', { bytes: 600_000 })
  expect([ids(), store.takeNotices(), store.takeNotices()]).toEqual([
    'ca',
    ['Your attempt at "b" was moved to Recently deleted, because unfinished lessons may use 1 MiB in all.'],
    [],
  ])
  await bringBack(home, deleted()[0]!.id)
  expect(readFileSync(join(store.list().attempts[0]!.folder, 'disk')).length).toBe(2_000_000)
})

test('finished, retired and superseded attempts move to Recently deleted, but never a running one', () => {
  const { store, save, ids, deleted } = open()
  const folders = [save('a', { finished: true }), save('b'), save('c'), save('c'), save('d', { finished: true })]
  store.retire(folders[1]!, 'restarted')
  const release = lockLab(dirname(folders[4]!), basename(folders[4]!))
  expect(ids()).toBe('c')
  release()
  expect(folders.map((folder) => existsSync(folder))).toEqual([false, false, false, true, true])
  expect(
    deleted()
      .map(({ title }) => title)
      .sort(),
  ).toEqual([
    'Lesson "a" at Step 1 of 1, completed',
    'Lesson "b" at Step 1 of 1, before its restart',
    'Lesson "c" at Step 1 of 1',
  ])
})

test.each([0, 1])('undoing a restart ends on the side of the branch that was shown (%i)', async (shown) => {
  const { home, store, save, deleted } = open()
  const folders = [save('a'), save('a')].sort()
  for (const [index, folder] of folders.entries()) {
    writeFileSync(join(folder, 'disk'), String(index))
    store.retire(folder, index === shown ? 'restarted' : 'other-side')
  }
  store.sweep()
  for (const { id } of deleted()) await bringBack(home, id)
  expect(readFileSync(join(store.list().attempts[0]!.folder, 'disk'), 'utf8')).toBe(String(shown))
})

test('an attempt that Recently deleted cannot take stays where it is', () => {
  const { home, store, save } = open()
  const folder = save('a')
  writeFileSync(join(home, 'trash'), '')
  store.retire(folder, 'restarted')
  expect([store.list().warnings.length, existsSync(join(folder, 'disk'))]).toEqual([1, true])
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
