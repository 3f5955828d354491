import fs from 'node:fs'
import { syncBuiltinESMExports } from 'node:module'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { beforeEach, expect, test, vi } from 'vitest'
import { onTrashDrop, Trash } from './trash.ts'

let home: string, trash: Trash
const dayMs = 24 * 60 * 60 * 1000
const titles = (entries = trash.list().entries) => entries.map(({ title }) => title)
const stored = () => fs.readdirSync(join(home, 'trash')).filter((name) => name !== 'locks')
function folderOf(name: string, bytes = 1): string {
  fs.mkdirSync(join(home, name), { recursive: true })
  fs.writeFileSync(join(home, name, 'file'), 'x'.repeat(bytes))
  return join(home, name)
}
const put = (title: string, bytes = 1) => trash.put(folderOf(title, bytes), { kind: 'test', title, details: { n: 1 } })
function mockRename(rename: (real: typeof fs.renameSync, from: string, to: string) => void): void {
  const real = fs.renameSync
  vi.spyOn(fs, 'renameSync').mockImplementation((from, to) => rename(real, String(from), String(to)))
  syncBuiltinESMExports()
}
function restoreMocks(): void {
  vi.restoreAllMocks()
  syncBuiltinESMExports()
}

beforeEach(() => {
  home = fs.mkdtempSync(join(tmpdir(), 'orrery-trash-'))
  trash = new Trash(home, 100)
  return () => {
    restoreMocks()
    fs.rmSync(home, { recursive: true })
  }
})

test('an entry comes back once, and stays if its way back fails', async () => {
  const { id } = put('a', 3)
  expect(fs.existsSync(join(home, 'a'))).toBe(false)
  await expect(trash.takeBack(id, () => Promise.reject(new Error('no room')))).rejects.toThrow('no room')
  const back = await trash.takeBack(id, (content, { details }) => [
    fs.readFileSync(join(content, 'file'), 'utf8'),
    details,
  ])
  expect([back, stored()]).toEqual([['xxx', { n: 1 }], []])
  await expect(trash.takeBack(id, () => {})).rejects.toThrow('has no entry')
})

test('an entry is kept for seven days', () => {
  const { deletedAt } = put('a')
  const now = vi.spyOn(Date, 'now').mockReturnValue(deletedAt + 7 * dayMs - 1)
  expect(titles()).toEqual(['a'])
  now.mockReturnValue(deletedAt + 7 * dayMs)
  expect([titles(), stored()]).toEqual([[], []])
})

test('the oldest entries make room, and are reported and listed', async () => {
  const messages: string[] = []
  onTrashDrop(home, (message) => messages.push(message))
  const { id } = put('a', 40)
  put('b', 40)
  put('c', 40)
  put('d', 40)
  expect([titles(), titles(trash.list().dropped)]).toEqual([['d', 'c', 'b'], ['a']])
  expect(messages).toEqual([expect.stringMatching(/removed for good: a$/)])
  expect(fs.readdirSync(join(home, 'trash', id))).toEqual(['entry.json'])
  await expect(trash.takeBack(id, () => {})).rejects.toThrow('was full')
})

test('the newest entry is kept whatever its size, and does not push the others out', () => {
  put('a', 40)
  put('large', 500)
  expect(titles()).toEqual(['large', 'a'])
  put('next', 101)
  expect([titles(), titles(trash.list().dropped)]).toEqual([['next', 'a'], ['large']])
})

test.each([100, 500])('a small entry does not push out one of %i bytes', (bytes) => {
  put('lab', bytes)
  put('draft', 1)
  expect(titles()).toEqual(['draft', 'lab'])
})

test('an entry is the newest even after the clock was set back', () => {
  const { deletedAt } = put('a', 160)
  vi.spyOn(Date, 'now').mockReturnValue(deletedAt - dayMs)
  put('b', 160)
  expect(titles()).toEqual(['b'])
})

test('an entry that is being brought back cannot be taken, erased, dropped or expired by another', async () => {
  const { id, expiresAt } = put('a', 190)
  await trash.takeBack(id, async (content) => {
    await expect(new Trash(home).takeBack(id, () => {})).rejects.toThrow('already being brought back')
    expect(() => new Trash(home).erase(id)).toThrow('already being brought back')
    put('replaced', 190)
    vi.spyOn(Date, 'now').mockReturnValue(expiresAt)
    trash.prune()
    expect(fs.readdirSync(content)).toEqual(['file'])
  })
  expect([titles(), trash.list().dropped]).toEqual([['replaced'], []])
})

test('an entry that is being built survives a prune, and one that fails leaves nothing', async () => {
  const label = { kind: 'test', title: 'a' }
  await expect(trash.build(label, () => Promise.reject(new Error('full')))).rejects.toThrow('full')
  expect(stored()).toEqual([])
  await trash.build(label, (folder) => {
    expect(titles()).toEqual([])
    fs.writeFileSync(join(folder, 'file'), 'xx')
  })
  expect(trash.list().entries).toMatchObject([{ title: 'a', bytes: 2 }])
})

test('after a crash at any rename, the work is either in its place or in an entry', () => {
  const outcomes = new Set<string>()
  for (let step = 0; !outcomes.has('0,1'); step++) {
    let left = step
    mockRename((real, from, to) => {
      if (left-- <= 0) throw new Error('crash')
      real(from, to)
    })
    try {
      put('a')
    } catch {
      // The next process finds what is left.
    }
    restoreMocks()
    outcomes.add([Number(fs.existsSync(join(home, 'a/file'))), titles().length].join())
    expect(stored()).toHaveLength(titles().length)
  }
  expect([...outcomes]).toEqual(['1,0', '0,1'])
})

test('work on another disk is copied and then removed', () => {
  mockRename((real, from, to) => {
    if (from === join(home, 'a')) throw Object.assign(new Error('cross-device link'), { code: 'EXDEV' })
    real(from, to)
  })
  const { id } = put('a', 2)
  expect([fs.readFileSync(join(trash.find(id)!, 'file'), 'utf8'), fs.existsSync(join(home, 'a'))]).toEqual([
    'xx',
    false,
  ])
})

test.each([
  ['{"format":2,"title":"a"}', 'upgrade Orrery', 1],
  ['{"format":1,', 'damaged', 0],
  ['null', 'damaged', 0],
  ['{"format":1,"kind":"lab","title":"a","deletedAt":1e99,"bytes":1}', 'damaged', 0],
])('the entry.json %s is listed and refused', async (text, problem, leftAfterWeeks) => {
  const { id } = put('a')
  fs.writeFileSync(join(home, 'trash', id, 'entry.json'), text)
  expect(trash.list().entries).toMatchObject([{ id, problem: expect.stringContaining(problem) }])
  await expect(trash.takeBack(id, () => {})).rejects.toThrow(problem)
  vi.spyOn(Date, 'now').mockReturnValue(Date.now() + 14 * dayMs)
  expect(titles()).toHaveLength(leftAfterWeeks)
})

test.each(['', '..', '../labs', 'locks', '00000000', 7 as never])('the id %j is refused', async (id) => {
  put('a')
  expect(() => trash.erase(id)).toThrow('has no entry')
  await expect(trash.takeBack(id, () => {})).rejects.toThrow('has no entry')
  expect(titles()).toEqual(['a'])
})
