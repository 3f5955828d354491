import { randomBytes } from 'node:crypto'
import fs from 'node:fs'
import { syncBuiltinESMExports } from 'node:module'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { gunzipSync, gzipSync } from 'node:zlib'
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { StoredDisks } from '../../cluster-thread/disk-storage/stored-disks.node.ts'
import { headerBlocks, writeTar } from '../../kernel/tar/writer.ts'
import { defaultSpec } from '../specs/default-spec.ts'
import { LabStore } from '../store/lab-store.ts'
import { prepareFolder } from '../store/prepare-folder.ts'
import { Trash } from '../store/trash.ts'
import { extractArchive } from './archive.ts'
import { Checkpoints } from './checkpoints.ts'
import { importLab } from './import-lab.ts'

let home: string, file: string, store: LabStore, checkpoints: Checkpoints
const path = (name = '') => join(home, 'labs', name)
const read = (name: string) => fs.readFileSync(path(name), 'utf8')
function write(name: string, text: string) {
  fs.mkdirSync(dirname(path(name)), { recursive: true })
  fs.writeFileSync(path(name), text)
}
const parts = ['disks/node/files/0', 'workspace/nötes', 'workspace/app/x']
const fill = (text: string) => parts.forEach((part) => write(`a/${part}`, text))
const contents = (folder = 'a') => [...new Set(parts.map((part) => read(`${folder}/${part}`)))].join()

beforeEach(async () => {
  home = fs.mkdtempSync(join(tmpdir(), 'orrery-checkpoints-'))
  file = join(home, 'a.orrery')
  store = new LabStore(home)
  checkpoints = new Checkpoints(path('a'))
  await store.create('a', defaultSpec('a'))
  fill('old')
  await checkpoints.save('first')
  fill('new')
  return () => fs.rmSync(home, { recursive: true })
})

test('a save whose command is killed meanwhile does not replace the checkpoint', async () => {
  const killed = new AbortController()
  const copyDisks = async (from: string, to: string) => {
    fs.cpSync(from, to, { recursive: true })
    killed.abort()
  }
  const abandoned = new Checkpoints(path('a'), { copyDisks, whileStopped: (work) => work() }, killed.signal)
  await expect(abandoned.save('first', true)).rejects.toThrow('aborted')
  await expect(abandoned.delete('first')).rejects.toThrow('aborted')
  expect([contents('a/checkpoints/first'), fs.readdirSync(path('a/checkpoints'))]).toEqual(['old', ['first']])
  await checkpoints.save('first', true)
  expect([contents('a/checkpoints/first'), fs.readdirSync(path('a/checkpoints'))]).toEqual(['new', ['first']])
})

test('a restore can be undone, and turns back neither lab time nor revisions', async () => {
  write('a/disks/lab_clock/time', '500')
  await checkpoints.restore('first')
  expect([contents(), read('a/disks/lab_clock/time')]).toEqual(['old', '500'])
  await checkpoints.restore('before-restore')
  expect([contents(), read('a/revision-floor')]).toEqual(['new', String(2e11)])
})

test('a restore that is interrupted at any rename is undone or completed at the next start', async () => {
  const real = fs.renameSync
  const rename = vi.spyOn(fs, 'renameSync')
  syncBuiltinESMExports()
  onTestFinished(() => {
    rename.mockRestore()
    syncBuiltinESMExports()
  })
  for (let step = 0, finished = false; !finished; step++) {
    fill(`new ${step}`)
    let left = step
    rename.mockImplementation((from, to) => {
      if (left-- === 0) throw new Error('crash')
      real(from, to)
    })
    finished = await checkpoints.restore('first').then(
      () => true,
      () => false,
    )
    rename.mockImplementation(real)
    prepareFolder(path('a'))
    const replaced = `../trash/${new Trash(home).list().entries[0]?.id}/content`
    expect(contents(contents() === 'old' ? replaced : 'a')).toBe(`new ${step}`)
  }
  expect(rename.mock.results.some(({ type }) => type === 'throw')).toBe(true)
})

test('a missing lab.json is refused, and a restore brings it back', async () => {
  fs.rmSync(path('a/lab.json'))
  expect(() => prepareFolder(path('a'))).toThrow('lab.json is missing')
  await checkpoints.restore('first')
  expect(store.specOf('a')?.name).toBe('a')
})

test('a newer lab is left untouched', async () => {
  write('a/lab.json', '{"format":3}')
  await expect(checkpoints.restore('first')).rejects.toThrow('upgrade Orrery')
  expect(contents()).toBe('new')
})

test.each(['', '..', '../b', 'First', 'first', 'before-restore'])('saving as %j is refused', async (name) => {
  await expect(checkpoints.save(name)).rejects.toThrow(/name|exists/)
  expect(await checkpoints.list()).toMatchObject([{ name: 'first' }])
})

test('an import equals the export, and is untrusted until the user trusts it', async () => {
  const large = randomBytes(300_000).toString('hex')
  fill(large)
  write('a/workspace/empty', '')
  write('a/workspace/nul', '')
  expect(await checkpoints.export(file)).toEqual(['workspace/nul'])
  await importLab(store, file, 'b')
  await store.duplicate('b', 'c')
  expect([contents('c'), read('c/workspace/empty')]).toEqual([large, ''])
  const disks = new StoredDisks(path('c/disks'), { warn: () => {} })
  expect(() => disks.backingOf('../x')).toThrow('invalid machine name')
  expect(fs.existsSync(path('c/untrusted'))).toBe(true)
  await store.trust('c')
  expect(fs.existsSync(path('c/untrusted'))).toBe(false)
})

test('an archive in the format of release 0.3.0 unpacks whole', async () => {
  // Written by tar-stream 3.2.2, which stores long and non-ASCII names in PAX headers or the ustar prefix.
  const archive = [
    'H4sIAAAAAAACA+2XQQrCMBBFs/YUuYE/TdKs3Lv0CsGmKkotaaU9mRfwYiIiUgOC0FRr522GLIfhZf40R7+vSrt2LB4ADMBvFWG9P4TSiTIG',
    'CuAQQkjFmWYDcKpq6xnQQ5Od5kbCyrZLZzPn484/fTt/KYL5Q3PW0vyjk2he2nq7aB7/wLy4nGtXzRgxBX7Cf8gX/2GM4gzkf3RK25IEEyaP',
    'xif+p13/tUqFGbn/z4WaRaMP/73Ld/QF0P7/4v6XUgX5X0jK/4Pk/wTBAfAn0AkzmvyvwvyvKf8PweFYbMgCgiCI6XEFMENWvAAaAAA=',
  ].join('')
  fs.writeFileSync(file, Buffer.from(archive, 'base64'))
  await extractArchive(file, path('b'))
  const names = ['nötes', `${'d'.repeat(90)}/${'f'.repeat(90)}`, 'n'.repeat(200)]
  expect(names.map((name) => read(`b/workspace/${name}`))).toEqual(['pax', 'prefix', 'long'])
})

const plainFile = { type: 'file', mode: 0o644, modifiedMs: 0 } as const

async function refused(bytes: Uint8Array, message: string) {
  fs.writeFileSync(file, bytes)
  await expect(importLab(store, file, 'b')).rejects.toThrow(message)
  expect(fs.readdirSync(path())).toEqual(['a'])
}

test.each([
  ...['../x', 'workspace/../../x', 'workspace/..\\x', 'workspace//x', 'workspace/nul', 'kubeconfig', 'workspace'].map(
    (name) => [{ name }, '', 'not allowed'] as const,
  ),
  [{ name: 'workspace/x', type: 'symlink', target: '..' }, '', 'not allowed'],
  [{ name: 'workspace/x', type: 'hardlink', target: 'lab.json' }, '', 'not allowed'],
  [{ name: 'lab.json' }, '{"format":3}', 'the file has format version 3'],
  [{ name: 'lab.json' }, '{"spec":{"machines":[]}}', 'no valid lab.json'],
] as const)('an archive with %j %s is refused', async (header, text, message) => {
  const tar = writeTar([{ ...plainFile, ...header, bytes: Buffer.from(text) }])
  await refused(gzipSync(tar), message)
})

test('truncated, padded and oversized archives are refused', async () => {
  fill(randomBytes(100_000).toString('hex'))
  await checkpoints.export(file)
  const whole = fs.readFileSync(file)
  for (const length of [0, 100, whole.length >> 1, whole.length - 1])
    await refused(whole.subarray(0, length), 'damaged')
  await refused(gzipSync(gunzipSync(whole).subarray(0, -1024)), 'unexpected EOF')
  await refused(gzipSync(Buffer.alloc(20 * 1024 ** 2)), 'padding')
  const [header] = headerBlocks({ ...plainFile, name: 'disks/large', size: 3 * 1024 ** 3 })
  await refused(gzipSync(header!), 'at most 2 GiB')
})

test('an archive with too many entries is refused before any is unpacked', async () => {
  const [header] = headerBlocks({ ...plainFile, type: 'directory', name: 'workspace/a', size: 0 })
  fs.writeFileSync(file, gzipSync(Buffer.concat(new Array(51_000).fill(header)), { level: 1 }))
  await expect(extractArchive(file, path('b'))).rejects.toThrow('in 50000 files')
  expect(fs.existsSync(path('b'))).toBe(false)
})

test('a failed export or import names the file', async () => {
  const unreachable = join(home, 'absent', 'a.orrery')
  await expect(checkpoints.export(unreachable)).rejects.toThrow(
    `cannot write ${unreachable}: no such file or directory`,
  )
  fs.writeFileSync(file, 'text')
  await expect(importLab(store, file, 'b', file)).rejects.toThrow(`${file} is damaged`)
})
