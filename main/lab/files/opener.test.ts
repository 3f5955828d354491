import { existsSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { Opener } from './opener.ts'

const lab = { summary: { type: 'lab' } }

function setUp(host = {}) {
  const read = vi.fn(async (_source, _signal) => lab)
  const opener = new Opener({ read, refusal: () => undefined, openReplay: () => {}, ...host })
  onTestFinished(() => opener.closeAll())
  const states = []
  const listen = () => opener.listen((state) => states.push(state))
  const shows = (state) => vi.waitFor(() => expect(states.at(-1)).toMatchObject(state))
  return { opener, read, states, listen, shows }
}

test('requests wait for a window, and then come one at a time', async () => {
  const { opener, states, listen, shows } = setUp()
  opener.open({ paths: ['/a'] })
  opener.open({ paths: [] })
  opener.open({ paths: ['/b', '/c'] })
  listen()
  await shows({ name: 'a', type: 'lab' })
  opener.close(states.at(-1).id)
  await shows({ name: '2 files', type: 'lab' })
  opener.close(states.at(-1).id)
  expect(states.at(-1)).toBeNull()
})

test('a newer file replaces one that the window shows, whose reading stops and whose id no longer acts', async () => {
  const { opener, read, states, listen, shows } = setUp()
  listen()
  opener.open({ paths: ['/a'] })
  const { id } = states.at(-1)
  opener.open({ paths: ['/b'] })
  await shows({ name: 'b', type: 'lab' })
  expect(read.mock.calls[0]![1].aborted).toBe(true)
  expect(states).not.toContainEqual({ id, name: 'a', type: 'lab' })
  expect(() => opener.opened(id, 'lab')).toThrow('no longer open')
  opener.close(id)
  expect(states.at(-1).name).toBe('b')
})

test('a refusal reads and uploads nothing', () => {
  const { opener, read, states, listen } = setUp({ refusal: () => 'Not now' })
  listen()
  opener.open({ paths: ['/a'] })
  expect(opener.beginUpload([{ path: 'b', bytes: 1 }])).toBeNull()
  expect(states.slice(1).map(({ problems }) => problems)).toEqual([['Not now'], ['Not now']])
  expect(read).not.toHaveBeenCalled()
})

test('an upload is read as files, and removed when it closes', async () => {
  const { opener, read, listen, shows } = setUp()
  listen()
  const id = opener.beginUpload([
    { path: 'app/a/b.yaml', bytes: 4 },
    { path: 'app/empty', bytes: 0 },
  ])!
  for (const [index, text] of [
    [0, 'ab'],
    [0, 'cd'],
    [1, ''],
  ] as const)
    expect(await opener.upload(id, index, Buffer.from(text))).toBe(true)
  opener.finishUpload(id)
  await shows({ name: 'app', type: 'lab' })
  const [{ paths, isUpload }] = read.mock.calls[0]!
  expect([paths.map((path) => basename(path)), isUpload]).toEqual([['app'], true])
  expect(readFileSync(join(paths[0], 'a/b.yaml'), 'utf8')).toBe('abcd')
  opener.close(id)
  await vi.waitFor(() => expect(existsSync(paths[0])).toBe(false))
})

test.each([
  [[{ path: 'a/../../b', bytes: 1 }], 'is not a valid file'],
  [[{ path: '/a', bytes: 1 }], 'is not a valid file'],
  [[{ path: 'a', bytes: 3 * 1024 ** 3 }], 'larger than the limit of 2 GiB'],
  [['a', 'b'].map((path) => ({ path, bytes: 20 * 1024 ** 2 })), 'larger than the limit of 32 MiB'],
  [Array.from({ length: 2_001 }, (_, index) => ({ path: `a/${index}`, bytes: 0 })), 'more than 2000 files'],
])('upload %# is refused before it starts', (files, problem) => {
  const { opener, states, listen } = setUp()
  listen()
  expect(opener.beginUpload(files)).toBeNull()
  expect(states.at(-1).problems).toEqual([expect.stringContaining(problem)])
})

test.each([
  [1024 ** 3, 'It is larger than the limit of 32 MiB'],
  [2, 'a changed while it was being read'],
])('an upload of %i bytes stops at its first part', async (bytes, problem) => {
  const { opener, states, listen } = setUp()
  listen()
  expect(await opener.upload(opener.beginUpload([{ path: 'a', bytes }])!, 0, Buffer.from('text'))).toBe(false)
  expect(states.at(-1).problems).toEqual([problem])
})
