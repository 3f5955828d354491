import 'fake-indexeddb/auto'
import { IDBFactory, IDBObjectStore } from 'fake-indexeddb'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { sendOnceStored } from './confirmations.ts'
import { MemoryFiles } from './files/memory-files.ts'
import { StoredFolder } from './files/stored-folder.ts'

let files: MemoryFiles
let home: StoredFolder
let send: ReturnType<typeof sendOnceStored>
/** Commits, problems and the ids of sent frames. */
let happened: (string | number)[]

const answer = (id: number) => send({ type: 'result', id, value: null })
const write = (path: string) => files.fs.mkdirSync(path, { recursive: true })
const expectOrder = (...expected: typeof happened) => vi.waitFor(() => expect(happened).toEqual(expected))

beforeEach(async () => {
  vi.stubGlobal('indexedDB', new IDBFactory())
  happened = []
  files = new MemoryFiles()
  home = new StoredFolder(files, '/home', () => happened.push('problem'))
  await home.load()
  write('/home/labs/a/disks')
  await home.saveWork()
  send = sendOnceStored(home, (text) => happened.push(JSON.parse(text).id))
  const put = Reflect.get(IDBObjectStore.prototype, 'put')
  vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementation(function (this: IDBObjectStore, ...values) {
    this.transaction.oncomplete ??= () => happened.push('commit')
    return put.apply(this, values)
  })
})
afterEach(async () => {
  await home.close()
  vi.restoreAllMocks()
})

test('an answer follows the commit of what was written before it, and later frames follow the answer', async () => {
  write('/home/trash/entry')
  answer(1)
  send({ type: 'event', id: 2, event: null })
  answer(3)
  await expectOrder('commit', 1, 2, 3)
})

test('an answer also waits for a save that has begun', async () => {
  write('/home/trash/entry')
  void home.save()
  await Promise.resolve()
  answer(1)
  await expectOrder('commit', 1)
})

test('a running cluster’s disks hold no answer back', async () => {
  write('/home/labs/a/disks/node')
  answer(1)
  await expectOrder(1, 'commit')
})

test('if the storage is full, the page hears of that before the answer', async () => {
  vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementation(() => {
    throw new DOMException('', 'QuotaExceededError')
  })
  write('/home/trash/entry')
  answer(1)
  await expectOrder('problem', 1)
})
