import 'fake-indexeddb/auto'
import { IDBDatabase, IDBFactory, IDBObjectStore } from 'fake-indexeddb'
import fc from 'fast-check'
import { openDB } from 'idb'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { MemoryFiles } from './memory-files.ts'
import { StoredFolder } from './stored-folder.ts'
import { contentsOf, operations } from './testing/operations.ts'

beforeEach(() => void vi.stubGlobal('indexedDB', new IDBFactory()))
afterEach(() => void vi.restoreAllMocks())

async function open() {
  const files = new MemoryFiles()
  const problems = []
  const stored = new StoredFolder(files, '/lab', (problem) => problems.push(problem))
  await stored.load()
  return { files, stored, problems }
}

test('the next page load finds the files as they were saved', async () => {
  await fc.assert(
    fc.asyncProperty(fc.array(operations(128 * 1024), { maxLength: 4 }), async (rounds) => {
      const { files, stored } = await open()
      for (const change of rounds) {
        change(files)
        await stored.save()
      }
      expect(contentsOf((await open()).files)).toEqual(contentsOf(files))
    }),
    { seed: 1, numRuns: 40, endOnFailure: true },
  )
})

test('a run’s recording is not stored, but a user’s folder of that name is', async () => {
  const { files, stored } = await open()
  for (const folder of ['/lab/a/recording', '/lab/a/workspace/recording'])
    files.fs.mkdirSync(folder, { recursive: true })
  await stored.close()
  expect((await open()).files.pathsUnder('/lab/a')).toEqual([
    '/lab/a',
    '/lab/a/workspace',
    '/lab/a/workspace/recording',
  ])
})

test('full storage is reported, keeps the last save whole, and loses nothing once there is room', async () => {
  const { files, stored, problems } = await open()
  files.fs.mkdirSync('/lab')
  files.fs.writeFileSync('/lab/a', 'old')
  await stored.save()
  files.fs.renameSync('/lab/a', '/lab/b')
  vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementationOnce(() => {
    throw new DOMException('', 'QuotaExceededError')
  })
  await stored.save()
  expect(await (await openDB('orrery-files')).getAllKeys('blocks')).toContainEqual(['/lab/a', 0])
  await stored.close()
  expect(problems).toEqual(['Its storage is full.', undefined])
  expect(contentsOf((await open()).files)).toEqual(contentsOf(files))
})

test('a tab that another has replaced writes nothing more', async () => {
  const first = await open()
  await open()
  first.files.fs.mkdirSync('/lab')
  await first.stored.close()
  expect(first.problems).toEqual([expect.stringContaining('tab')])
  expect(contentsOf((await open()).files)).toEqual([])
})

test('a connection that the browser has closed is opened again', async () => {
  const transactions = vi.spyOn(IDBDatabase.prototype, 'transaction')
  const { files, stored, problems } = await open()
  transactions.mock.contexts[0].close()
  files.fs.mkdirSync('/lab')
  await stored.save()
  await stored.close()
  expect(problems).toEqual([expect.any(String), undefined])
  expect(contentsOf((await open()).files)).toEqual(contentsOf(files))
})
