import { mkdtempSync, readFileSync, rmSync, statSync, truncateSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { afterAll, expect, test } from 'vitest'
import { replacedNote, replayLimits } from '../../../preload/contract/replay-file.ts'
import { has } from '../../../test/support/host.ts'
import { formatReplayFile, readReplayFile, replayFileOf, saveReplayFile } from './replay-file.ts'

// Released files look like this one. Never change it: add a fixture for a new format.
const fixture = join(import.meta.dirname, 'testing/format-1.orrery-replay')
const text = readFileSync(fixture, 'utf8')
const folder = mkdtempSync(join(tmpdir(), 'replay-file-'))
afterAll(() => rmSync(folder, { recursive: true }))

function changed(change) {
  const json = JSON.parse(text)
  change(json)
  return JSON.stringify(json)
}

function readSaved(bytes: Uint8Array) {
  writeFileSync(join(folder, 'f'), bytes)
  return readReplayFile(join(folder, 'f'))
}

test('format 1 opens unchanged', () => {
  expect(readReplayFile(fixture)).toEqual(JSON.parse(text))
})

test.each([
  ['a byte order mark', Buffer.from(`\ufeff${text}`)],
  ['CRLF', Buffer.from(text.replaceAll('\n', '\r\n'))],
  ['UTF-16LE', Buffer.from(`\ufeff${text}`, 'utf16le')],
  ['UTF-16BE', Buffer.from(`\ufeff${text}`, 'utf16le').swap16()],
])('a file with %s opens', (_, bytes) => {
  expect(readSaved(bytes)).toEqual(JSON.parse(text))
})

test('a saved finding opens with the same run, is private, and has no password', async () => {
  const { run, workload, finding, pauseAtMs } = JSON.parse(text)
  const replay = { scenario: run.scenario, seed: run.seed, pauseAtMs, text: '' }
  const subject = { id: 'id', workload, ...finding, replay }
  const path = join(folder, 'new', 'web.orrery-replay')
  const note = await saveReplayFile(path, replayFileOf({ objects: run.objects }, subject, '0.4.0'))
  expect(note).toContain('Passwords were replaced in Secret/token.')
  const objects = [{ ...run.objects[0], stringData: { token: 'placeholder' } }, ...run.objects.slice(1)]
  const replaced = [{ object: 'Secret/token', fields: ['stringData.token'] }]
  expect(readReplayFile(path)).toMatchObject({
    format: 2,
    workload,
    finding,
    pauseAtMs,
    replaced,
    run: { objects, seed: 1 },
  })
  if (has('posix')) expect(statSync(path).mode & 0o077).toBe(0)
  expect(await saveReplayFile(path, replayFileOf({ objects: run.objects.slice(1) }, subject, '0.4.0'))).toBeUndefined()
})

test("an upgrade's previous objects and a finding's words have no password either", () => {
  const file = JSON.parse(text)
  file.run.from = [{ ...file.run.objects[0], stringData: { token: 'walnut-heron-27' } }]
  file.finding.cause = 'The hook ran `login walnut-heron-27`.'
  expect(JSON.parse(formatReplayFile(file).content)).toMatchObject({
    finding: { cause: 'The hook ran `login placeholder2`.' },
    run: { from: [{ stringData: { token: 'placeholder2' } }] },
  })
})

test('every truncation is refused as such', () => {
  for (let length = 40; length < text.trimEnd().length; length++)
    expect(() => readSaved(Buffer.from(text.slice(0, length)))).toThrow(
      `cannot open ${join(folder, 'f')}: it is truncated`,
    )
})

test.each([
  ['', 'it is empty'],
  ['apiVersion: v1\nkind: Service\n', 'it is not a replay file'],
  ['{"apiVersion": "v1"}', 'it is not a replay file'],
  ['null', 'it is not a replay file'],
  [gzipSync(text), 'to open an exported lab, use Import'],
  [Buffer.from(text, 'utf16le'), 'UTF-16 without a byte order mark'],
  [Buffer.from(text.replace('Lost', 'é'), 'latin1'), 'is not valid UTF-8'],
  [text.replace('"seed"', 'seed'), 'it is damaged'],
  [
    changed((file) => Object.assign(file, { format: 3, run: 'new' })),
    'it has format 3, and this Orrery reads up to format 2',
  ],
  [changed((file) => (file.format = '1')), 'format must be 1 or 2, not "1"'],
  [changed((file) => delete file.run.seed), 'run.seed is missing'],
  [changed((file) => (file.run.seed = 1.5)), 'a seed must be a whole number'],
  [changed((file) => (file.run.objects = {})), 'run.objects must be Array'],
  [changed((file) => (file.run.command = 'x')), 'run.command is not a field of format 1'],
  [changed((file) => (file.run.cluster.nodes = 5_000)), 'nodes must be a whole number from 1 to 30'],
  [changed((file) => (file.run.objects[1].spec.replicas = 1e6)), '1000000 replicas, and the limit is 300'],
  [changed((file) => (file.workload.name = 'other')), 'its run has no Deployment default/other'],
  [changed((file) => (file.finding.title = 'x'.repeat(2_001))), 'finding.title is longer than 2000 characters'],
  [text.replace('"example"', '['.repeat(500) + ']'.repeat(500)), 'nested more than 100 deep'],
])('bad file %# is refused', (content, message) => {
  expect(() => readSaved(Buffer.from(content))).toThrow(message)
})

test('a missing file, a folder and a file past the limit are refused', () => {
  const large = join(folder, 'large')
  writeFileSync(large, '')
  truncateSync(large, replayLimits.bytesMax + 1)
  expect(() => readReplayFile(large)).toThrow('larger than 16 MiB')
  expect(() => readReplayFile(join(folder, 'missing'))).toThrow('there is no such file')
  expect(() => readReplayFile(folder)).toThrow(`cannot open ${folder}`)
})

test("a file's text cannot control the terminal", () => {
  const content = changed((file) => (file.run['\u001b[2J'] = 1))
  expect(() => readSaved(Buffer.from(content))).toThrow('run. [2J is not a field')
  expect(replacedNote([{ object: '\u001b[2J', fields: [] }])).toContain('in ??2J.')
})
