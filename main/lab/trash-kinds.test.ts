import fs from 'node:fs'
import { syncBuiltinESMExports } from 'node:module'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { isAnyPrivate, recordGenerated } from '../cluster-thread/key-provenance.node.ts'
import { Checkpoints } from './checkpoints/checkpoints.ts'
import { exampleCalls } from './example-calls.ts'
import { productFolder } from './host/paths.ts'
import type { Lab } from './lifecycle/lab.ts'
import { defaultSpec } from './specs/default-spec.ts'
import { readLabFile, writeLabFile } from './store/lab-file.ts'
import { LabStore } from './store/lab-store.ts'
import { lockLab } from './store/lock.ts'
import { prepareFolder } from './store/prepare-folder.ts'
import { Trash } from './store/trash.ts'
import { bringBack } from './trash-kinds.ts'

let home: string, store: LabStore, checkpoints: Checkpoints
const spec = defaultSpec('a')
const path = (name = '') => join(home, 'labs', name)
const read = (name: string) => (fs.existsSync(path(name)) ? fs.readFileSync(path(name), 'utf8') : undefined)
function write(name: string, text: string): void {
  fs.mkdirSync(dirname(path(name)), { recursive: true })
  fs.writeFileSync(path(name), text)
}
const parts = ['disks/node/files/0', 'workspace/notes']
const fill = (text: string, lab = 'a') => parts.forEach((part) => write(`${lab}/${part}`, text))
const contents = (folder = 'a') => parts.map((part) => read(`${folder}/${part}`))
const titles = () => new Trash(home).list().entries.map(({ title }) => title)
const names = async () => (await checkpoints.list()).map(({ name }) => name).sort()
const back = (id: string | undefined) => bringBack(home, id!)

beforeEach(async () => {
  home = fs.mkdtempSync(join(tmpdir(), 'orrery-kinds-'))
  store = new LabStore(home)
  checkpoints = new Checkpoints(path('a'))
  await store.create('a', spec)
  fill('saved')
  await checkpoints.save('first')
  fill('mine')
  return () => fs.rmSync(home, { recursive: true })
})

test('a deleted lab comes back whole, beside a new lab of its name', async () => {
  const id = await store.delete('a')
  await store.create('a', spec)
  fill('other')
  expect(await back(id)).toEqual({ lab: 'a-2', message: expect.stringContaining('name was taken') })
  expect([contents('a-2'), contents('a-2/checkpoints/first'), contents()].map(String)).toEqual([
    'mine,mine',
    'saved,saved',
    'other,other',
  ])
  expect(titles()).toEqual([])
})

test('a second restore overwrites nothing, and bringing a state back can be undone', async () => {
  const first = await checkpoints.restore('first')
  fill('second')
  await checkpoints.restore('first')
  fill('third')
  const { undo } = await back(first)
  expect(contents()).toEqual(['mine', 'mine'])
  await back(undo)
  expect(contents()).toEqual(['third', 'third'])
  await checkpoints.restore('before-restore')
  expect(contents()).toEqual(['second', 'second'])
})

test('before-restore is listed until it is deleted, and an older state never takes its name', async () => {
  await checkpoints.restore('first')
  await checkpoints.restore('first')
  expect(await names()).toEqual(['before-restore', 'first'])
  await checkpoints.delete('before-restore')
  expect([await names(), titles().length]).toEqual([['first'], 2])
  await expect(checkpoints.restore('before-restore')).rejects.toThrow('does not exist')
})

test('a stored before-restore opens, and comes back after the restore that took its name', async () => {
  fs.renameSync(path('a/checkpoints/first'), path('a/checkpoints/before-restore'))
  await checkpoints.restore('before-restore')
  expect(contents()).toEqual(['saved', 'saved'])
  await back(new Trash(home).list().entries.find(({ kind }) => kind === 'checkpoint')!.id)
  expect(contents('a/checkpoints/before-restore-2')).toEqual(['saved', 'saved'])
  await checkpoints.restore('before-restore')
  expect(contents()).toEqual(['mine', 'mine'])
})

test('a restore that 0.11 left unfinished is completed, and keeps what it replaces', async () => {
  fs.cpSync(path('a/checkpoints/first'), path('a/.restore'), { recursive: true })
  prepareFolder(path('a'))
  expect(contents()).toEqual(['saved', 'saved'])
  await checkpoints.restore('before-restore')
  expect(contents()).toEqual(['mine', 'mine'])
})

test('a folder of the workspace that cannot be read does not stop a restore', async () => {
  write('a/workspace/project/root-only/file', 'kept')
  const real = fs.readdirSync
  const readdir = vi.spyOn(fs, 'readdirSync').mockImplementation((folder, options) => {
    if (String(folder).endsWith('root-only')) throw Object.assign(new Error('permission denied'), { code: 'EACCES' })
    return real(folder, options)
  })
  syncBuiltinESMExports()
  onTestFinished(() => {
    readdir.mockRestore()
    syncBuiltinESMExports()
  })
  const id = await checkpoints.restore('first')
  expect(fs.readFileSync(join(new Trash(home).find(id!)!, 'workspace/project/root-only/file'), 'utf8')).toBe('kept')
})

test('a reset comes back with its picture, and leaves the newer workspace alone', async () => {
  writeLabFile(path('a'), { spec, picture: { look: 'plain' } })
  const id = await checkpoints.removeCluster(spec, 'its reset')
  expect([contents(), titles()]).toEqual([[undefined, 'mine'], ['Lab "a" before its reset']])
  fill('later')
  await back(id)
  expect([contents(), readLabFile(path('a'))?.picture]).toEqual([['mine', 'later'], { look: 'plain' }])
})

test('a reset that is interrupted at any rename leaves the cluster in the lab or in an entry', async () => {
  const real = fs.renameSync
  const rename = vi.spyOn(fs, 'renameSync')
  syncBuiltinESMExports()
  onTestFinished(() => {
    rename.mockRestore()
    syncBuiltinESMExports()
  })
  const outcomes = new Set<string>()
  for (let step = 0; !outcomes.has('finished'); step++) {
    fill(`step ${step}`)
    let left = step
    rename.mockImplementation((from, to) => {
      if (left-- <= 0) throw new Error('crash')
      real(from, to)
    })
    const undo = await checkpoints.removeCluster(spec, 'its reset').catch(() => undefined)
    rename.mockImplementation(real)
    prepareFolder(path('a'))
    const isReset = contents()[0] === undefined
    outcomes.add(undo ? 'finished' : isReset ? 'completed at the start' : 'not begun')
    if (isReset) await back(new Trash(home).list().entries[0]!.id)
    expect(contents()).toEqual([`step ${step}`, `step ${step}`])
  }
  expect([...outcomes]).toEqual(['not begun', 'completed at the start', 'finished'])
})

test('overwritten and deleted checkpoints come back, also while the lab is in use', async () => {
  const overwritten = await checkpoints.save('first', true)
  const deleted = await checkpoints.delete('first')
  const release = lockLab(home, 'a')
  await back(deleted)
  await back(overwritten).finally(release)
  expect([contents('a/checkpoints/first'), contents('a/checkpoints/first-2')].map(String)).toEqual([
    'mine,mine',
    'saved,saved',
  ])
})

test('a state follows its lab through a rename and a deletion, and not into a duplicate', async () => {
  const id = await checkpoints.restore('first')
  await store.rename('a', 'b')
  await store.duplicate('b', 'a')
  await back(await store.delete('b'))
  expect(await back(id)).toMatchObject({ lab: 'b' })
  expect([contents('b'), contents('a')].map(String)).toEqual(['mine,mine', 'saved,saved'])
})

test('a state or checkpoint of a lab that is gone becomes a lab, and stays untrusted', async () => {
  write('a/untrusted', '')
  const ids = [await checkpoints.restore('first'), await checkpoints.delete('first')]
  await store.erase('a')
  await store.create('a', spec)
  for (const id of ids) await back(id)
  expect(['a', 'a-recovered', 'a-recovered-2'].map((lab) => contents(lab)[1])).toEqual([undefined, 'mine', 'saved'])
  expect(store.list().map(({ untrusted }) => untrusted)).toEqual([undefined, true, true])
})

test('a state that becomes a lab is a copy of the keys of its deleted lab', async () => {
  recordGenerated(path('a'), 'authority')
  const state = await checkpoints.restore('first')
  await back(await store.delete('a'))
  expect(isAnyPrivate(home, path('a'), ['authority'])).toBe(true)
  const lab = await store.delete('a')
  expect([(await back(state)).lab, (await back(lab)).lab]).toEqual(['a-recovered', 'a'])
  expect(isAnyPrivate(home, path('a'), ['authority'])).toBe(false)
})

test('a state with a workspace stays in the list while the workspace is a link', async () => {
  const id = await checkpoints.restore('first')
  fs.renameSync(path('a/workspace'), join(home, 'linked'))
  fs.symlinkSync(join(home, 'linked'), path('a/workspace'), 'junction')
  await expect(back(id)).rejects.toThrow('link')
  fs.unlinkSync(path('a/workspace'))
  await back(id)
  expect(contents()).toEqual(['mine', 'mine'])
})

test('a state stays in the list while its lab cannot be reached', async () => {
  const id = await checkpoints.restore('first')
  const release = lockLab(home, 'a')
  await expect(back(id).finally(release)).rejects.toThrow('in use')
  expect([contents(), titles().length]).toEqual([['saved', 'saved'], 1])
})

test("the shop's edited files swap places with the present ones", async () => {
  const options = { home, name: 'a', product: productFolder() }
  const lab = { state: { example: true }, folder: path('a'), workspace: path('a/workspace'), options } as Lab
  const restoreFiles = () => exampleCalls(() => lab)['example.restoreFiles'](null)
  write('a/workspace/shop/app.js', 'edited')
  await restoreFiles()
  await restoreFiles()
  expect([read('a/workspace/shop/app.js'), titles().length]).toEqual([undefined, 1])
  write('a/workspace/shop/app.js', 'original')
  const { undo } = await back(new Trash(home).list().entries[0]!.id)
  expect(read('a/workspace/shop/app.js')).toBe('edited')
  await store.erase('a')
  await back(undo)
  expect(read('a-recovered/workspace/shop/app.js')).toBe('original')
})

test('what is deleted permanently leaves no entry', async () => {
  await checkpoints.restore('first')
  await checkpoints.delete('before-restore', true)
  await checkpoints.delete('first', true)
  await store.erase('a')
  expect([titles(), store.list()]).toEqual([[], []])
})
