import { execFileSync } from 'node:child_process'
import * as fs from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { has } from '../../../test/support/host.ts'
import { saveFile } from './save-file.ts'

let folder: string
let path: string
const modeOf = (file: string) => fs.statSync(file).mode & 0o777
async function* parts(...texts: (string | Error)[]) {
  for (const text of texts) yield text instanceof Error ? await Promise.reject(text) : Buffer.from(text)
}

beforeEach(() => {
  folder = fs.mkdtempSync(join(tmpdir(), 'orrery-save-'))
  path = join(folder, 'a.orrery')
  fs.writeFileSync(path, 'before')
  fs.chmodSync(path, 0o640)
  return () => fs.rmSync(folder, { recursive: true })
})

function expectUnchanged() {
  expect(fs.readdirSync(folder)).toEqual(['a.orrery'])
  expect(fs.readFileSync(path, 'utf8')).toBe('before')
}

test('writes all parts, and leaves nothing else', async () => {
  await saveFile(path, parts('one ', 'two'), { isPrivate: false })
  expect(fs.readFileSync(path, 'utf8')).toBe('one two')
  expect(fs.readdirSync(folder)).toEqual(['a.orrery'])
})

test.runIf(has('posix'))(
  'a private file is private from its first byte, and another keeps its permissions',
  async () => {
    await saveFile(path, 'results', { isPrivate: false })
    expect(modeOf(path)).toBe(0o640)
    let partial = ''
    async function* keys() {
      expect(modeOf(partial)).toBe(0o600)
      yield* parts('keys')
    }
    await saveFile(path, keys(), { isPrivate: true, onPartial: async (given) => void (partial = given) })
    expect(modeOf(path)).toBe(0o600)
  },
)

test('a full disk is named, and the existing file stays', async () => {
  const handle = await fs.promises.open(path)
  await handle.close()
  const full = Object.assign(new Error('ENOSPC: no space left on device, write'), { code: 'ENOSPC' })
  const write = vi.spyOn(Object.getPrototypeOf(handle), 'writeFile').mockRejectedValue(full)
  onTestFinished(() => write.mockRestore())
  await expect(saveFile(path, parts('one', 'two'), { isPrivate: true })).rejects.toThrow(
    `cannot write ${path}: the disk is full`,
  )
  expectUnchanged()
})

test("a failure of the content is not blamed on the destination's disk", async () => {
  const content = parts('one', new Error('the source changed'))
  await expect(saveFile(path, content, { isPrivate: true })).rejects.toThrow(/^the source changed$/)
  expectUnchanged()
})

test('an abandoned save changes nothing', async () => {
  await expect(saveFile(path, 'new', { isPrivate: true, signal: AbortSignal.abort() })).rejects.toThrow('aborted')
  expectUnchanged()
})

test('a missing folder and a folder are refused', async () => {
  await expect(saveFile(join(folder, 'no', 'a'), '', { isPrivate: true })).rejects.toThrow('no such file or directory')
  await expect(saveFile(folder, '', { isPrivate: true })).rejects.toThrow(`cannot write ${folder}: it is a folder`)
  expectUnchanged()
})

test.runIf(has('posix', 'mkfifo'))('a link is written through, and a FIFO is not replaced', async () => {
  const [link, fifo] = [join(folder, 'link'), join(folder, 'fifo')]
  fs.symlinkSync(path, link)
  await saveFile(link, 'new', { isPrivate: false })
  expect([fs.readlinkSync(link), fs.readFileSync(path, 'utf8')]).toEqual([path, 'new'])
  execFileSync('mkfifo', [fifo])
  await expect(saveFile(fifo, 'new', { isPrivate: false })).rejects.toThrow('it is not a regular file')
})

test('a read-only file is not replaced', async () => {
  fs.chmodSync(path, 0o400)
  // Root may write any ordinary file, but not the kernel's read-only settings.
  const target = has('root') ? '/proc/sys/kernel/osrelease' : path
  await expect(saveFile(target, 'new', { isPrivate: true })).rejects.toThrow(/permission denied|read-only/)
  expectUnchanged()
})
