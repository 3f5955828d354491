import { spawnSync } from 'node:child_process'
import * as fs from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import fc from 'fast-check'
import { afterAll, expect, onTestFinished, test, vi } from 'vitest'
import { Trash } from '../../store/trash.ts'
import { bringBack } from '../../trash-kinds.ts'
import { readFiles } from '../../files/read.ts'
import { ProgressFile } from '../progress/progress-file.ts'
import { backupText, readBackup, type Backup } from './format.ts'
import { mergeCards, mergeLessons } from './merge.ts'
import { ProgressStores } from './stores.ts'

const folder = fs.mkdtempSync(join(tmpdir(), 'orrery-backup-'))
afterAll(() => fs.rmSync(folder, { recursive: true }))
const fixture = join(import.meta.dirname, 'testing/format-1.orrery-progress')
const text = fs.readFileSync(fixture, 'utf8')
const sample = readBackup(fixture)
const empty: Backup = { lessons: {}, cards: {}, commands: {}, exams: {} }

function newHome(...backups: Backup[]) {
  const home = fs.mkdtempSync(join(folder, 'home-'))
  const stores = new ProgressStores(home)
  for (const backup of backups) stores.restore(backup)
  return { home, stores, lessons: new ProgressFile(join(home, 'lesson-progress.json')) }
}

function written(content: string | Uint8Array, name = 'mine.orrery-progress'): string {
  fs.writeFileSync(join(folder, name), content)
  return join(folder, name)
}
const open = (path: string) => readFiles({ source: { paths: [path] }, kubernetesVersion: '1.36' })

// Few values, so that keys collide and times tie.
const small = fc.nat(3)
const maybe = <T>(value: fc.Arbitrary<T>) => fc.option(value, { nil: undefined, freq: 2 })
const keyed = <T>(value: fc.Arbitrary<T>) => fc.dictionary(fc.constantFrom('a', 'b', 'toString'), value)
const day = maybe(fc.constantFrom('2027-03-01', '2027-04-01'))
const attempt = fc
  .record({ startedAt: fc.nat(15), updatedAt: small, hints: small })
  .map((own) => ({ ...sample.lessons['tasks/user-access']!.attempts[0]!, ...own }))
const backups: fc.Arbitrary<Backup> = fc.record({
  migratedAt: maybe(small),
  goal: maybe(
    fc.record({
      curriculum: fc.constantFrom('cka', 'ckad'),
      chosenAt: small,
      dates: fc.record({ cka: day, ckad: day }),
    }),
  ),
  lessons: keyed(
    fc.record({
      passedSteps: small,
      completed: fc.boolean(),
      title: maybe(fc.constantFrom('Old', 'New')),
      bestScore: maybe(fc.record({ lost: small, requests: small })),
      attemptCount: fc.nat(20),
      attempts: fc.uniqueArray(attempt, { selector: ({ startedAt }) => startedAt }),
    }),
  ),
  cards: keyed(
    fc
      .record({ reviewedAt: small, dueAt: small, reviews: small, lapses: small })
      .map((own) => ({ ...sample.cards['helm/rollback']!, ...own })),
  ),
  commands: keyed(small),
  exams: fc.dictionary(
    small.map((digit) => `20270101-000000-00000${digit}`),
    fc.constantFrom(...Object.values(sample.exams)),
  ),
})

test('merging in any order and grouping gives one result, which has the best of each', () => {
  const merge = (a: Backup, b: Backup): Backup => ({ ...empty, ...mergeLessons(a, b), ...mergeCards(a, b) })
  const property = fc.property(backups, backups, backups, (a, b, c) => {
    const all = merge(merge(a, b), c)
    for (const other of [merge(a, merge(c, b)), merge(b, merge(c, a)), merge(all, a), merge(all, all)])
      expect(other).toEqual(all)
    for (const [id, own] of Object.entries(a.lessons)) {
      const { passedSteps, completed, attempts, bestScore } = all.lessons[id]!
      expect(passedSteps).toBeGreaterThanOrEqual(own.passedSteps)
      expect(completed || !own.completed).toBe(true)
      expect(bestScore?.lost ?? Infinity).toBeLessThanOrEqual(own.bestScore?.lost ?? Infinity)
      for (const { startedAt, updatedAt } of own.attempts)
        expect(attempts.find((each) => each.startedAt === startedAt)?.updatedAt).toBeGreaterThanOrEqual(updatedAt)
    }
    for (const [id, own] of Object.entries(a.cards))
      expect(all.cards[id]!.reviewedAt).toBeGreaterThanOrEqual(own.reviewedAt)
    if (a.goal?.dates.cka) expect(all.goal?.dates.cka).toBeDefined()
  })
  fc.assert(property, { seed: 125, numRuns: 300 })
})

test('files restore in any order, and a second restore changes nothing', () => {
  const property = fc.property(backups, backups, backups, (a, b, c) => {
    const { stores } = newHome(a, b, c)
    expect([a, b, c].map((backup) => stores.restore(backup))).toEqual([false, false, false])
    expect(stores.collect()).toEqual({ ...newHome(c, b, a).stores.collect(), warnings: [] })
  })
  fc.assert(property, { seed: 125, numRuns: 15 })
})

test('format 1 goes through whole, and an exercise follows the home folder', () => {
  const { home, stores, lessons } = newHome(sample)
  expect(JSON.parse(backupText(stores.collect().backup))).toEqual(JSON.parse(text))
  expect(Object.keys(lessons.read().lessons)).toContain(join(home, 'unzipped-lessons/0123456789abcdef/lesson'))
})

test.each(['v1', 'v2'])('stored lesson progress %s goes through whole', (version) => {
  const { home, stores, lessons } = newHome()
  fs.copyFileSync(join(import.meta.dirname, `../testing/progress-${version}.json`), join(home, 'lesson-progress.json'))
  expect(newHome(readBackup(written(backupText(stores.collect().backup)))).lessons.read()).toEqual(lessons.read())
})

test.each([
  ['a byte order mark', `\ufeff${text}`],
  ['CRLF', text.replaceAll('\n', '\r\n')],
  ['UTF-16LE', Buffer.from(`\ufeff${text}`, 'utf16le')],
  ['UTF-16BE', Buffer.from(`\ufeff${text}`, 'utf16le').swap16()],
])('a file with %s is read, under any name', async (_, content) => {
  const summary = { type: 'progress', counts: { lessons: 2, cards: 1, questions: 1, exams: 1 } }
  expect(await open(written(content, 'renamed.txt'))).toEqual({ summary, backup: sample })
})

test.each<[string, string | Uint8Array]>([
  ['truncated', text.slice(0, 400)],
  ['not a progress file', '{"kind":"Pod"}'],
  ['not a progress file', 'hello'],
  ['newer', text.replace('"format": 1', '"format": 2')],
  ['not valid UTF-8', Buffer.from(text, 'latin1')],
  ['UTF-16', Buffer.from('{"type":"orrery-progress"}', 'utf16le')],
  ['invalid exams', text.replace('20260528-202640-0a1b2c', '../settings')],
  ['invalid lessons', text.replace('home:', 'home:../')],
  ['invalid path', text.replace('"path": "cka"', '"path": "/course"')],
  ['seconds', text.replace('"seconds": 600', '"seconds": 1e999')],
  ['updatedAt', text.replace('1780000600000', '1e20')],
  ['10000', text.replace('"attempts": []', `"attempts": [${'0,'.repeat(10_000)}0]`)],
  ['32 MiB', Buffer.alloc(32 * 1024 ** 2 + 1, ' ')],
])('a refusal names the file, and leaves nothing to restore: %s', async (reason, content) => {
  const problems = [expect.stringMatching(`^mine.orrery-progress: .*${reason}`)]
  expect(await open(written(content))).toEqual({ summary: { type: 'refused', problems } })
})

test.each([
  ['lessons has more than 10000', `"format":1,"lessons":[${'{},'.repeat(1e6)}{}]`],
  ['invalid lessons.0.0', `"format":1,"lessons":${'['.repeat(1e6)}${']'.repeat(1e6)}`],
  ['newer', `"format":2,"lessons":[${'{},'.repeat(1e6)}{}]`],
])('a file past a limit is refused before it is parsed: %s', async (reason, fields) => {
  const parse = vi.spyOn(JSON, 'parse')
  onTestFinished(() => parse.mockRestore())
  const { summary } = await open(written(`{"type":"orrery-progress",${fields}}`))
  expect(summary).toEqual({ type: 'refused', problems: [expect.stringContaining(reason)] })
  expect(parse.mock.calls.filter(([parsed]) => parsed.length > 1e6).length).toBe(0)
})

test('an unreadable store stops a restore before any write, and a reset sets it aside', async () => {
  const { home, stores } = newHome()
  fs.writeFileSync(join(home, 'card-progress.json'), '{')
  expect(() => stores.restore(sample)).toThrow('card-progress.json')
  expect(fs.readdirSync(home)).toEqual(['card-progress.json'])
  expect(stores.collect().warnings).toHaveLength(1)
  await stores.reset()
  expect(fs.readdirSync(home)).toContainEqual(expect.stringContaining('card-progress.json.damaged-'))
  expect(stores.restore(sample)).toBe(true)
})

test('a restore that fails part-way says so, and a repeat completes it', () => {
  const { home, stores } = newHome()
  fs.writeFileSync(join(home, 'exams'), '')
  expect(() => stores.restore(sample)).toThrow('Part of the file')
  fs.rmSync(join(home, 'exams'))
  expect(stores.restore(sample)).toBe(true)
  expect(stores.collect()).toEqual(newHome(sample).stores.collect())
})

test('a reset deletes all that a file holds, keeps the courses, and can be undone', async () => {
  const { home, stores, lessons } = newHome(sample)
  lessons.addCourse(folder, 'Course')
  const before = stores.collect()
  await stores.reset()
  expect(stores.collect()).toEqual({ backup: empty, warnings: [] })
  expect(lessons.read().courses).toHaveLength(1)
  await bringBack(home, new Trash(home).list().entries[0]!.id)
  expect(stores.collect()).toEqual(before)
})

test('a kill in any write of a restore loses nothing, and restoring again completes it', () => {
  const from = (file: string) => JSON.stringify(new URL(file, import.meta.url))
  const source = `
    import fs from 'node:fs'
    import { register, syncBuiltinESMExports } from 'node:module'
    register(${from('../../../../test/runner/typescript-hooks.mjs')})
    const { readBackup } = await import(${from('format.ts')})
    const { ProgressStores } = await import(${from('stores.ts')})
    const [home, fixture, fatal] = process.argv.slice(2)
    const write = fs.writeFileSync
    fs.writeFileSync = (path, content, options) => {
      if (!String(content).includes(fatal)) return write(path, content, options)
      write(path, content.slice(0, 50), options)
      process.kill(process.pid, 'SIGKILL')
    }
    syncBuiltinESMExports()
    new ProgressStores(home).restore(readBackup(fixture))`
  const file = written(source, 'restorer.mjs')
  const own = {
    ...empty,
    lessons: { own: sample.lessons['tasks/user-access']! },
    cards: { own: sample.cards['helm/rollback']! },
  }
  for (const fatal of ['tasks/user-access', 'helm/rollback', 'Short CKA']) {
    const { home, stores } = newHome(own)
    const { status, stderr } = spawnSync(process.execPath, ['--no-warnings', file, home, fixture, fatal], {
      encoding: 'utf8',
    })
    expect({ stderr, isKilled: status !== 0 }).toEqual({ stderr: '', isKilled: true })
    expect(stores.collect()).toMatchObject({ backup: own, warnings: [] })
    expect(stores.restore(sample)).toBe(true)
    expect(stores.collect()).toEqual(newHome(own, sample).stores.collect())
  }
})
