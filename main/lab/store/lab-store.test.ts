import { mkdtempSync, readdirSync, readFileSync, readlinkSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { beforeEach, expect, test } from 'vitest'
import { has } from '../../../test/support/host.ts'
import { CurrentLab } from '../lifecycle/current-lab.ts'
import { defaultSpec } from '../specs/default-spec.ts'
import { Lab } from '../lifecycle/lab.ts'
import { productFolder } from '../host/paths.ts'
import { readLabFile, writeLabFile } from './lab-file.ts'
import { LabStore } from './lab-store.ts'
import { lockHolder, lockLab } from './lock.ts'

const spec = defaultSpec('a')
let home: string
let store: LabStore
const path = (...parts: string[]) => join(home, 'labs', ...parts)
const labs: Lab[] = []
function labNamed(name: string, folder = home): Lab {
  const lab = new Lab({
    name,
    spec,
    home: folder,
    product: productFolder(),
    ephemeral: false,
    port: 0,
    speed: 1,
    host: 'server',
    launchedAt: 0,
  })
  labs.push(lab)
  return lab
}

beforeEach(async () => {
  home = mkdtempSync(join(tmpdir(), 'orrery-store-'))
  store = new LabStore(home)
  await store.create('a', spec)
  return () => {
    // Windows does not remove a lock that is held.
    for (const lab of labs.splice(0)) lab.release()
    rmSync(home, { recursive: true })
  }
})

test('a lab in use cannot be changed, copied, started or reset by anyone else', async () => {
  const release = lockLab(home, 'a')
  await expect(store.delete('a')).rejects.toThrow('in use')
  await expect(store.rename('a', 'b')).rejects.toThrow('in use')
  await expect(store.duplicate('a', 'b')).rejects.toThrow('in use')
  await expect(labNamed('a').start()).rejects.toThrow('in use')
  expect(() => labNamed('a').erase()).toThrow('in use')
  expect(store.list()).toMatchObject([{ name: 'a', usedBy: process.pid }])
  release()
  await store.delete('a')
  expect(readdirSync(path())).toEqual([])
})

test('switching to a lab in use leaves the current lab open', async () => {
  labNamed('a').acquire()
  const current = new CurrentLab(labNamed('b'), () => {})
  current.lab.acquire()
  await expect(current.switchTo(labNamed('a'))).rejects.toThrow('in use')
  expect([current.state.name, lockHolder(home, 'b')]).toEqual(['b', process.pid])
})

test.runIf(has('linux'))('a lock is stale when its process ID was reused', async () => {
  writeFileSync(join(home, 'locks', `a.${process.pid}.1`), '')
  await store.rename('a', 'b')
  expect(readdirSync(join(home, 'locks'))).toEqual([])
})

test.each(['', '..', '../b', 'A', 'b\n', 'b'.repeat(41)])('the name %j is refused', async (name) => {
  await expect(store.create(name, spec)).rejects.toThrow('name')
  await expect(store.rename('a', name)).rejects.toThrow('name')
  await expect(store.delete(name)).rejects.toThrow('name')
  expect(readdirSync(path())).toEqual(['a'])
})

test('an existing lab is never overwritten', async () => {
  await store.create('b', defaultSpec('b'))
  await expect(store.create('b', spec)).rejects.toThrow('already exists')
  await expect(store.rename('a', 'b')).rejects.toThrow('already exists')
  await expect(store.duplicate('a', 'b')).rejects.toThrow('already exists')
  expect(store.specOf('b')?.name).toBe('b')
})

test.runIf(has('posix'))('nothing in a duplicate points at the original', async () => {
  writeLabFile(path('a'), { spec, port: 1234 })
  writeFileSync(path('a', 'kubeconfig'), '')
  symlinkSync('lab.json', path('a', 'link'))
  await store.duplicate('a', 'b')
  expect(readdirSync(path('b'))).toEqual(['lab.json', 'link'])
  expect(readlinkSync(path('b', 'link'))).toBe('lab.json')
  expect(readLabFile(path('b'))?.port).toBeUndefined()
})

test.each([
  '{"spec":',
  'null',
  '{"spec":{"machines":[{"name":"a","role":"Worker"}]}}',
  '{"spec":{"machines":[{"name":"..","role":"worker"}]}}',
])('the damaged lab.json %j is reported and left alone', async (text) => {
  writeFileSync(path('a', 'lab.json'), text)
  await expect(labNamed('a').start()).rejects.toThrow('cannot read')
  expect(store.list()[0]?.error).toContain('lab.json')
  expect(readFileSync(path('a', 'lab.json'), 'utf8')).toBe(text)
})

test('a lab.json that was saved in Windows-1252 is refused with its line', () => {
  const text = readFileSync(path('a', 'lab.json'), 'utf8').replace('{', '{\n"note": "Café",')
  writeFileSync(path('a', 'lab.json'), text, 'latin1')
  expect(() => readLabFile(path('a'))).toThrow(/lab\.json: line 2 .*UTF-8/)
})

test('an unusable home folder puts the lab in the failed phase', async () => {
  const lab = labNamed('a', path('a', 'lab.json'))
  await expect(lab.start()).rejects.toThrow("cannot use the lab's folder")
  expect(lab.state.phase).toBe('failed')
})

test('a lab in a newer format is refused', async () => {
  expect(readLabFile(path('a'))?.format).toBe(2)
  writeFileSync(path('a', 'lab.json'), '{"format":3}')
  await expect(store.duplicate('a', 'b')).rejects.toThrow('format version 3')
  await expect(labNamed('a').start()).rejects.toThrow('upgrade Orrery')
  expect(readFileSync(path('a', 'lab.json'), 'utf8')).toBe('{"format":3}')
})
