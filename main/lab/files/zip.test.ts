import { existsSync, mkdtempSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { strToU8, zipSync, type ZipOptions } from 'fflate'
import { afterAll, expect, onTestFinished, test, vi } from 'vitest'
import type { OpenedFile } from '../../../preload/contract/files.ts'
import { has } from '../../../test/support/host.ts'
import { keepUnzippedLesson } from './keep-lesson.ts'
import { Opener } from './opener.ts'
import { readFiles } from './read.ts'
import { readZip } from './zip.ts'

const root = mkdtempSync(join(tmpdir(), 'orrery-zip-'))
afterAll(() => rmSync(root, { recursive: true }))

const index = { id: 'web-1', title: 'Zürich', details: { steps: [{ text: 'steps/größe.md' }] } }
const lesson = {
  'index.json': JSON.stringify({ ...index, backend: { imageid: 'kubernetes-kubeadm-1node' } }),
  'steps/größe.md': 'Repair it.',
}
const zip = (files: Record<string, string>, options: ZipOptions = {}): Buffer =>
  Buffer.from(zipSync(Object.fromEntries(Object.entries(files).map(([name, text]) => [name, strToU8(text)])), options))
const renamed = (rename: (name: string) => string): Record<string, string> =>
  Object.fromEntries(Object.entries(lesson).map(([name, text]) => [rename(name), text]))

/** Changes each entry of the central directory. */
function patched(archive: Buffer, patch: (entry: Buffer) => unknown): Buffer {
  for (let at = -1; (at = archive.indexOf('PK\x01\x02', at + 1)) >= 0;) patch(archive.subarray(at))
  return archive
}

/** Without the UTF-8 flag, and with one byte for each letter that is not ASCII. */
function inCodePage(files: Record<string, string>, bytes: Record<string, number>): Buffer {
  const ascii = (name: string): string => name.replace(/[^ -~]/g, '?')
  const names = Object.keys(files)
  let text = zip(Object.fromEntries(names.map((name) => [ascii(name), files[name]!]))).toString('latin1')
  for (const name of names)
    text = text.replaceAll(
      ascii(name),
      name.replace(/[^ -~]/g, (letter) => String.fromCharCode(bytes[letter]!)),
    )
  return Buffer.from(text, 'latin1')
}

async function open(archive: Uint8Array, name = 'a.orrery-lesson', bytes = archive.length) {
  writeFileSync(join(root, name), archive)
  truncateSync(join(root, name), bytes)
  const read = (source) => readFiles({ source, kubernetesVersion: 'v1.36.2' })
  const opener = new Opener({ read, refusal: () => undefined, openReplay: () => {} })
  onTestFinished(() => opener.closeAll())
  let state: OpenedFile | null = null
  opener.listen((next) => (state = next))
  opener.open({ paths: [join(root, name)] })
  await vi.waitFor(() => expect(state?.type).not.toBe('reading'), 30_000)
  return { opener, state: state as unknown as OpenedFile }
}

test.each([
  ['its files', zip(lesson)],
  [
    'its folder, as macOS zips it',
    patched(zip({ ...renamed((name) => `web/${name}`), '__MACOSX/web/._x': '' }), (entry) => entry.writeUInt16LE(0, 8)),
  ],
  [
    'the code page 437 of Windows Explorer',
    inCodePage(
      renamed((name) => `Übung/${name}`),
      { Ü: 0x9a, ö: 0x94, ß: 0xe1 },
    ),
  ],
  ['names in Latin-1', inCodePage(lesson, { ö: 0xf6, ß: 0xdf })],
  ['decomposed names', zip(renamed((name) => name.normalize('NFD')))],
  ['decomposed names in its index', zip({ ...lesson, 'index.json': lesson['index.json'].replace('ö', 'o\u0308') })],
  ['the backslashes of PowerShell', zip(renamed((name) => `web/${name}`.replaceAll('/', '\\')))],
  [
    'names that start with ./',
    zip(
      renamed((name) => `./${name}`),
      { level: 0 },
    ),
  ],
])('an archive with %s opens as a lesson', async (_, archive) => {
  expect((await open(archive, 'web.zip')).state).toMatchObject({ type: 'lesson', title: 'Zürich', name: 'web.zip' })
})

test('names come out composed, and a name with the UTF-8 flag is not decoded again', () => {
  writeFileSync(join(root, 'names.zip'), zip({ 'Zoe\u0308.csv': '', 'Ã©.csv': '' }))
  expect(readZip(join(root, 'names.zip')).map(({ path }) => path)).toEqual(['names.zip/Zoë.csv', 'names.zip/Ã©.csv'])
})

test('a lesson is kept in one place whatever its file is called, and the unpacked copy goes', async () => {
  const kept = []
  for (const name of ['web.orrery-lesson', 'web (1).zip']) {
    const { opener, state } = await open(zip(lesson), name)
    const [file] = opener.opened(state.id, 'lesson')
    kept.push(await opener.use(file, keepUnzippedLesson(join(root, 'home'), file.path!, file.lessonId!)))
    await vi.waitFor(() => expect(existsSync(file.path!)).toBe(false))
  }
  expect(kept[1]).toBe(kept[0])
  expect(readFileSync(join(kept[0]!, 'steps/größe.md'), 'utf8')).toBe('Repair it.')
})

const flipped = zip(lesson, { level: 0 })
flipped[flipped.indexOf('Repair it.')] = 0x72
const many = Object.fromEntries(Array.from({ length: 2_001 }, (_, number) => [`${number}`, '']))

test.each<[string, Uint8Array, RegExp]>([
  ['text', strToU8('hello'), /damaged/],
  ['half an archive', zip(lesson).subarray(0, 200), /damaged/],
  ['a changed byte', flipped, /damaged/],
  [
    'a size that is too small',
    patched(zip({ ...lesson, big: 'x'.repeat(1e6) }), (entry) => entry.writeUInt32LE(9, 24)),
    /damaged/,
  ],
  ['a password', patched(Buffer.from(flipped), (entry) => entry.writeUInt16LE(1, 8)), /password/],
  ['a size of 2 GiB', patched(zip(lesson), (entry) => entry.writeUInt32LE(2 ** 31, 24)), /32 MiB/],
  ['too many files', zip(many), /2000 files/],
  ...['../x', 'a/../../x', '/tmp/x', '..\\x', 'C:\\x'].map((name): [string, Uint8Array, RegExp] => [
    `the name ${name}`,
    zip({ ...lesson, [name]: 'x' }),
    /outside/,
  ]),
  ['one name twice', zip({ ...lesson, 'INDEX.json': '{}' }), /twice/],
  // Windows opens a folder for appending, so there the file has to come first.
  [
    'a file in the place of a folder',
    zip(has('posix') ? { ...lesson, steps: '' } : { steps: '', ...lesson }),
    /same name/,
  ],
  ['manifests', zip({ 'a.yaml': 'kind: Pod' }), /no lesson/],
  ['a lesson that lacks a file', zip({ 'index.json': lesson['index.json'] }), /größe\.md" does not exist/],
])('wording: why a file with %s is refused', async (_, archive, reason) => {
  const { state } = await open(archive)
  expect(state).toMatchObject({ type: 'refused', problems: [expect.stringMatching(reason)] })
  expect(JSON.stringify(state)).not.toContain('orrery-transfer-')
})

test('a huge file is refused unread', async () => {
  const { state } = await open(zip(lesson), 'huge.zip', 2 ** 28)
  expect(state).toMatchObject({ problems: [expect.stringContaining('32 MiB')] })
})
