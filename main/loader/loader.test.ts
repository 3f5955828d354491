import { chmodSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setFlagsFromString } from 'node:v8'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { has } from '../../test/support/host.ts'
import { cacheFolder, CodeCache } from './code-cache.ts'
import { loadEntry } from './loader.ts'

let folder, cache
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'orrery-loader-'))
  cache = join(folder, 'cache')
  vi.stubEnv('ORRERY_CACHE', cache)
  vi.spyOn(process, 'once').mockReturnThis()
})
afterEach(() => {
  setFlagsFromString('--heap-growing-percent=0')
  vi.unstubAllEnvs()
  vi.restoreAllMocks()
  rmSync(folder, { recursive: true })
})

async function launch(answer) {
  const entry = join(folder, 'entry.cjs')
  writeFileSync(entry, `(function (exports) { exports.started = Promise.resolve('${answer}') })`)
  return loadEntry(entry, { require: vi.fn(), import: vi.fn() }).started
}
const entryFile = () => join(cache, readdirSync(cache)[0])

test('the first launch writes a private cache, and the second leaves it alone', async () => {
  expect(await launch('né')).toBe('né')
  const { ino, mode } = statSync(entryFile())
  if (has('posix')) expect([statSync(cache).mode & 0o777, mode & 0o777]).toEqual([0o700, 0o600])
  expect(await launch('né')).toBe('né')
  expect(statSync(entryFile()).ino).toBe(ino)
})

test('changed source of the same length is compiled again', async () => {
  await launch('old')
  expect(await launch('new')).toBe('new')
  expect(readdirSync(cache)).toHaveLength(2)
})

test('a launch with other options for Node uses the same entry', async () => {
  await launch('a')
  vi.stubEnv('NODE_OPTIONS', '--require /tmp/4711/preload.cjs')
  await launch('a')
  expect(readdirSync(cache)).toHaveLength(1)
})

test('a thread that starts after V8’s flags have changed has an entry of its own', async () => {
  await launch('a')
  const [file, bytes] = [entryFile(), readFileSync(entryFile())]
  setFlagsFromString('--heap-growing-percent=50')
  await launch('a')
  expect(readdirSync(cache)).toHaveLength(2)
  expect(readFileSync(file)).toEqual(bytes)
})

test('bytecode is not saved if V8’s flags have changed since it was compiled', async () => {
  const started = launch('a')
  setFlagsFromString('--heap-growing-percent=50')
  await started
  expect(readdirSync(folder)).toEqual(['entry.cjs'])
})

test.each([
  ['empty', () => Buffer.alloc(0)],
  ['truncated', (bytes) => bytes.subarray(0, 100)],
  ['overwritten', (bytes) => bytes.fill(7, 60, 120)],
])('an entry that is %s is replaced', async (_, damage) => {
  await launch('a')
  const damaged = damage(readFileSync(entryFile()))
  writeFileSync(entryFile(), damaged)
  expect(await launch('a')).toBe('a')
  expect(readFileSync(entryFile())).not.toEqual(damaged)
})

test('a cache that cannot be created does not stop a launch', async () => {
  writeFileSync(cache, 'a file')
  expect(await launch('a')).toBe('a')
})

test.runIf(has('posix'))('a folder that others can write is neither read nor written', () => {
  const store = new CodeCache(cache, '')
  store.write('one', () => Buffer.from('1'))
  expect(store.read('one')).toEqual(Buffer.from('1'))
  chmodSync(cache, 0o777)
  store.write('two', () => Buffer.from('2'))
  expect([store.read('one'), readdirSync(cache)]).toEqual([undefined, ['one']])
})

test('pruning removes the oldest entries and no other files', () => {
  const store = new CodeCache(cache, '')
  for (const [time, name] of ['notes.txt', 'a.1.v8cache', 'b.1.v8cache'].entries()) {
    store.write(name, () => Buffer.alloc(100))
    utimesSync(join(cache, name), time, time)
  }
  store.prune(150)
  expect(readdirSync(cache).sort()).toEqual(['b.1.v8cache', 'notes.txt'])
})

test.each([
  ['linux', { HOME: '/h' }, '/h/.cache/orrery'],
  ['linux', { HOME: '/h', XDG_CACHE_HOME: '/c' }, '/c/orrery'],
  ['darwin', { HOME: '/h' }, '/h/Library/Caches/orrery'],
  ['win32', { LOCALAPPDATA: '/l' }, '/l/orrery'],
  ['linux', { HOME: '/h', ORRERY_CACHE: 'off' }, undefined],
  ['linux', {}, undefined],
])('the folder on %s with %j', (platform, env, expected) => {
  expect(cacheFolder(env, platform)).toBe(expected && join(expected))
})
