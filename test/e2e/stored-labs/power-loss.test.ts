import { createHash } from 'node:crypto'
import type * as fs from 'node:fs'
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setImmediate as turn } from 'node:timers/promises'
import { afterAll, expect, vi } from 'vitest'
import { StoredDisks } from '../../../main/cluster-thread/disk-storage/stored-disks.node.ts'
import { RandomSource } from '../../../main/kernel/random.ts'
import { powerLoss, type PowerLoss } from '../../support/power-loss.ts'
import { testThatNeeds } from '../../support/test-that-needs.ts'

// Windows cannot flush a folder.
const test = testThatNeeds('posix')

// This mock needs isolated modules, which the simulation suite does not provide.
vi.mock('node:fs', async (original) => {
  const { powerLoss } = await import('../../support/power-loss.ts')
  return powerLoss.wrap(await original<typeof fs>())
})

const scratch = mkdtempSync(join(tmpdir(), 'orrery-power-'))
afterAll(() => rmSync(scratch, { recursive: true }))
const newFolder = (): string => mkdtempSync(join(scratch, 'run-'))
const names = ['a', 'b', 'c']
const paths = ['wal/0', 'wal/1', 'files/deep/0']

const digest = (bytes: Uint8Array): string => createHash('md5').update(bytes).digest('hex')
const stateOf = (files: Map<string, string>): string => [...files].sort().join()

function load(disks: StoredDisks): string {
  const files = [...names, 'lab_clock'].flatMap((name) =>
    [...disks.backingOf(name).load()].map(([path, bytes]) => [`${name}/${path}`, digest(bytes)] as const),
  )
  return stateOf(new Map(files))
}

/**
 * Writes at random to three disks and the clock, and cuts the power repeatedly. After each loss, all disks must reflect
 * the same instant of the run, no earlier than the last output. Returns the violations.
 */
async function run(seed: number, omission: PowerLoss['ignoresFlush'] = () => false): Promise<string[]> {
  const random = new RandomSource(seed).stream('power')
  const root = newFolder()
  const problems: string[] = []
  const options = { warn: (message: string) => void problems.push(message), segmentBytes: 2_000, unseenMs: 1e6 }
  const contents = new Map<string, Buffer>()
  const digests = new Map<string, string>()
  const history = ['']
  const crashes: { readonly folder: string; readonly seen: number }[] = []
  let seen = 0
  const crash = (): void => {
    crashes.push({ folder: newFolder(), seen })
    powerLoss.crashTo(crashes.at(-1)!.folder, random)
  }
  const note = (key: string, bytes: Buffer | undefined): void => {
    contents.set(key, bytes ?? Buffer.alloc(0))
    if (bytes) digests.set(key, digest(bytes))
    else digests.delete(key)
    history.push(stateOf(digests))
  }
  powerLoss.follow(root)
  powerLoss.ignoresFlush = omission
  powerLoss.flushTurns = () => random.below(4)
  powerLoss.onFlush = () => void (random.chance(0.1) && crash())
  const disks = new StoredDisks(join(root, 'lab', 'disks'), options)
  for (let step = 1; step <= 120; step++) {
    const [name, path] = [names[random.below(3)]!, paths[random.below(3)]!]
    const [disk, key, kind] = [disks.backingOf(name), `${name}/${path}`, random.below(100)]
    const before = contents.get(key) ?? Buffer.alloc(0)
    const bytes = Buffer.alloc(kind === 0 ? 1_100_000 : 1 + random.below(200), step)
    if (kind < 15) {
      disk.write(path, bytes)
      note(key, bytes)
    } else if (kind < 25) {
      disk.remove(path)
      note(key, undefined)
    } else if (kind < 35 && before.length > 0) {
      const length = random.below(before.length)
      disk.truncate(path, length)
      note(key, before.subarray(0, length))
    } else if (kind < 40) {
      disks.saveClock(step)
      note('lab_clock/time', Buffer.from(`${step}\n`))
    } else {
      disk.append(path, bytes)
      note(key, Buffer.concat([before, bytes]))
    }
    const shown = history.length - 1
    if (random.chance(0.3))
      disks.gate(() => {
        if (shown < seen) problems.push('outputs changed their order')
        seen = shown
        if (random.chance(0.2)) crash()
      })
    for (let turns = random.below(5); turns > 0; turns--) await turn()
  }
  await disks.close()
  seen = history.length - 1
  crash()
  powerLoss.onFlush = () => {}
  for (const { folder, seen } of crashes) {
    const recovered = new StoredDisks(join(folder, 'lab', 'disks'), options)
    const instant = history.lastIndexOf(load(recovered))
    if (instant < seen) problems.push(`seed ${seed}: recovered to instant ${instant}, but a client saw ${seen}`)
    await recovered.close()
    if (problems.length > 0) break
  }
  return problems
}

test.each([1, 2, 3, 4, 5, 6])(
  'a power loss keeps all that a client saw, seed %i',
  { timeout: 120_000 },
  async (seed) => {
    expect(await run(seed)).toEqual([])
  },
)

test.each<[string, PowerLoss['ignoresFlush']]>([
  ['the log', (path, kind) => kind === 'file' && path.includes('lab_redo')],
  ["the log's folder", (path) => path.endsWith('lab_redo')],
  ['the files', (path, kind) => kind === 'file' && !path.includes('lab_redo')],
  ["the files' folders", (path) => path.endsWith('wal')],
])('leaving out the flush of %s is caught', { timeout: 120_000 }, async (_, omission) => {
  expect(await run(1, omission)).not.toEqual([])
})

/** Disks after a kill, with two records in the log. */
async function killed(): Promise<{ folder: string; reopen: () => { disks: StoredDisks; warnings: string[] } }> {
  const folder = join(newFolder(), 'disks')
  const disks = new StoredDisks(folder, { warn: expect.fail })
  for (const time of [1, 2]) {
    disks.saveClock(time)
    disks.backingOf('a').append('log', Buffer.from(`entry ${time};`))
    await disks.settle()
  }
  const warnings: string[] = []
  return {
    folder,
    reopen: () => ({ disks: new StoredDisks(folder, { warn: (text) => warnings.push(text) }), warnings }),
  }
}

test('a log is not replayed over changes by a release that did not support it', async () => {
  const { folder, reopen } = await killed()
  writeFileSync(join(folder, 'lab_clock', 'time'), '30000\n')
  writeFileSync(join(folder, 'a', 'log'), 'later work')
  expect(reopen().warnings).toEqual([expect.stringContaining('an older release has run the lab')])
  expect(readFileSync(join(folder, 'a', 'log'), 'utf8')).toBe('later work')
})

test('a damaged log is moved aside, and reverts no file', async () => {
  const { folder, reopen } = await killed()
  const segment = join(folder, 'lab_redo', '0000000001')
  writeFileSync(segment, readFileSync(segment).fill(0, 20, 30))
  expect(reopen().warnings).toEqual([expect.stringContaining('checksum mismatch at byte 0')])
  expect(readFileSync(join(folder, 'a', 'log'), 'utf8')).toBe('entry 1;entry 2;')
})

test('a disk that was deleted after a crash stays empty, and an orderly stop leaves no log', async () => {
  const { folder, reopen } = await killed()
  rmSync(join(folder, 'a'), { recursive: true })
  const { disks, warnings } = reopen()
  expect([...disks.backingOf('a').load()]).toEqual([])
  await disks.close()
  expect([warnings, readdirSync(join(folder, 'lab_redo'))]).toEqual([[], []])
})
