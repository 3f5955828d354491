import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs'
import { truncateSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { has } from '../../../test/support/host.ts'
import { FileBacking } from '../../kernel/disk.node.ts'
import { appliedFolder } from './applied-position.node.ts'
import { encodeRecord } from './redo-records.node.ts'
import { recoverDisks, StoredDisks } from './stored-disks.node.ts'

let lab: string
let folder: string
let warnings: string[]
let states: (string | undefined)[]
const open = () =>
  new StoredDisks(folder, { warn: (text) => warnings.push(text), onBlocked: (text) => states.push(text), retryMs: 1 })
const segment = (number: number) => join(folder, 'lab_redo', String(number).padStart(10, '0'))
const stored = (path = 'log') => readFileSync(join(folder, 'a', path), 'utf8')
const noSpace = () => {
  throw new Error('ENOSPC: no space left on device, write')
}
const waitingForSpace = expect.stringContaining('waiting for disk space')

beforeEach(() => {
  lab = mkdtempSync(join(tmpdir(), 'orrery-disks-'))
  folder = join(lab, 'disks')
  warnings = []
  states = []
})

afterEach(() => {
  vi.restoreAllMocks()
  rmSync(lab, { recursive: true })
})

/** Commits one record for each text, and is then killed. Returns the segment's length after each. */
async function runAndKill(number: number, ...texts: string[]): Promise<number[]> {
  const disks = open()
  const disk = disks.backingOf('a')
  disk.load()
  const lengths = []
  for (const text of texts) {
    disk.append('log', Buffer.from(text))
    disk.write!('whole', Buffer.from(text))
    await disks.settle()
    lengths.push(statSync(segment(number)).size)
  }
  return lengths
}

// `runAndKill` leaves its files open, and Windows does not replace an open file.
describe.runIf(has('posix'))('a log that lost its end', () => {
  test.each([0, 5])('is reported and reverts no file, when cut %i bytes after a record', async (extra) => {
    const [first] = await runAndKill(1, 'one', 'two')
    truncateSync(segment(1), first! + extra)
    await open().close()
    expect([stored(), stored('whole')]).toEqual(['onetwo', 'two'])
    expect(warnings).toEqual([expect.stringContaining('its last record is 1, but 2 were written')])
    expect(readdirSync(join(lab, 'damaged'))).toHaveLength(1)
  })

  test('is reported when a stopped lab is copied', async () => {
    const [first] = await runAndKill(1, 'one', 'two')
    truncateSync(segment(1), first!)
    await recoverDisks(folder, (text) => warnings.push(text))
    expect([stored(), warnings]).toEqual(['onetwo', [expect.stringContaining('lost its end')]])
  })

  test.each([
    ['its last segment', () => rmSync(segment(2)), 'lost its end'],
    ['the end of an earlier segment', (length: number) => truncateSync(segment(1), length), 'records are missing'],
  ])('is noticed when it lacks %s', async (_, damage, problem) => {
    const [first] = await runAndKill(1, 'one', 'two')
    // Segments are deleted once the files are flushed, which never happens here.
    const flush = vi.spyOn(FileBacking.prototype, 'flush').mockImplementation(async (paths) => {
      if (paths instanceof Set) await new Promise(() => {})
    })
    await runAndKill(2, 'three')
    flush.mockRestore()
    damage(first!)
    open()
    expect([stored(), warnings]).toEqual(['onetwothree', [expect.stringContaining(problem)]])
  })

  test('is not confused with a record that a crash tore', async () => {
    await runAndKill(1, 'one')
    writeFileSync(segment(1), 'REDO torn', { flag: 'a' })
    writeFileSync(join(folder, 'a', 'log'), '')
    await open().close()
    expect([stored(), warnings, existsSync(join(folder, appliedFolder))]).toEqual(['one', [], false])
  })
})

describe('a log of release 0.3.0', () => {
  const write = (file: string) => {
    for (const name of ['a', 'lab_redo']) mkdirSync(join(folder, name), { recursive: true })
    const changes = [{ disk: 'a', path: 'log', offset: 3, chunks: [Buffer.from('two')] }]
    writeFileSync(segment(1), encodeRecord({ clock: 0, changes }, 0))
    writeFileSync(join(folder, 'a', 'log'), file)
  }

  test.each(['one', 'onetwo', 'one, before it was truncated'])('is replayed over %j', async (file) => {
    write(file)
    await open().close()
    expect([stored(), warnings]).toEqual(['onetwo', []])
  })

  test('is not replayed over a newer file', async () => {
    write('onetwothree')
    await open().close()
    expect([stored(), warnings]).toEqual(['onetwothree', [expect.stringContaining('a/log is newer')]])
  })
})

test('while the log cannot be written, each output is told once, and all are sent in order afterwards', async () => {
  const disks = open()
  const full = vi.spyOn(FileBacking.prototype, 'append').mockImplementation(noSpace)
  const events: string[] = []
  const note = (text: string) => () => void events.push(text)
  disks.backingOf('a').append('log', Buffer.from('one'))
  disks.gate(note('first'), note('first waits'))
  await vi.waitUntil(() => full.mock.calls.length > 2, 30_000)
  disks.commandGate(note('second'), note('second waits'))
  expect([events, disks.gate.blocked!()]).toEqual([['first waits', 'second waits'], waitingForSpace])
  full.mockRestore()
  await new Promise<void>((resolve) => disks.gate(resolve))
  expect([events.slice(2), states, stored()]).toEqual([['first', 'second'], [waitingForSpace, undefined], 'one'])
  await disks.close()
})

describe('a deferred write', () => {
  test.each([
    ['command-output', false],
    ['any-output', true],
  ] as const)('that is due before %s precedes a response: %s', async (deadline, precedes) => {
    const disks = open()
    const disk = disks.backingOf('a')
    disk.defer!({ write: () => disk.write!('log', Buffer.from('one')) }, deadline)
    await new Promise<void>((resolve) => disks.gate(resolve))
    expect(existsSync(join(folder, 'a', 'log'))).toBe(precedes)
    await new Promise<void>((resolve) => disks.commandGate(resolve))
    expect(stored()).toBe('one')
    await disks.close()
  })

  test('that fails blocks command output and checkpoints, but not responses, and is reported at the stop', async () => {
    const disks = open()
    disks.backingOf('a').defer!({ write: noSpace }, 'any-output')
    const send = vi.fn()
    expect(await new Promise((resolve) => disks.commandGate(send, resolve))).toEqual(waitingForSpace)
    await new Promise<void>((resolve) => disks.gate(resolve))
    await expect(disks.settle()).rejects.toThrow('ENOSPC')
    await disks.close()
    expect([send.mock.calls, warnings]).toEqual([[], [expect.stringContaining('are lost')]])
  })
})
