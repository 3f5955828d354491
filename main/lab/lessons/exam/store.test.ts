import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { scoreExam } from './score.ts'
import { ExamStore } from './store.ts'
import { fixturePlan } from './testing/fixtures.ts'

const plan = fixturePlan([{ weight: 60 }, { weight: 30, domain: 'Troubleshooting' }, { weight: 10 }])
const grades = [[true, true], [true, false, false], [false]].map((points) => ({
  checks: points.map((passed) => ({ text: 'a', passed })),
}))

function setUp() {
  const home = mkdtempSync(join(tmpdir(), 'orrery-test-'))
  onTestFinished(() => rmSync(home, { recursive: true }))
  const store = new ExamStore(home)
  const [finished, unfinished] = [store.create(plan), store.create(plan)]
  store.saveResult(finished, scoreExam(plan, store.read(finished).state, grades))
  const paths = {
    result: `${store.folderOf(finished)}.json`,
    plan: join(store.folderOf(unfinished), 'plan.json'),
    state: join(store.folderOf(unfinished), 'state.json'),
  }
  return { store, finished, unfinished, paths }
}

test('a result is weighted by task, and its summary has no texts', () => {
  const { store, finished, unfinished } = setUp()
  const list = store.list()
  expect(list).toMatchObject({
    results: [{ id: finished, percent: 70, passed: true, domains: [{ weight: 70 }, { weight: 30 }] }],
    unfinished: [{ id: unfinished, remainingMs: 1_800_000, taskCount: 3, openedCount: 0 }],
    warnings: [],
  })
  expect(JSON.stringify(list)).not.toMatch(/solution|debrief|Question/)
  expect(store.read(unfinished).plan).toEqual(JSON.parse(JSON.stringify(plan)))
})

test("a finished exam's labs are removed, and it can be neither resumed nor discarded", async () => {
  const { store, finished, unfinished, paths } = setUp()
  expect(() => store.discard(finished)).toThrow('there is no unfinished exam')
  await store.removeLeftovers()
  expect([store.folderOf(finished), paths.result, paths.state].map(existsSync)).toEqual([false, true, true])
  const release = store.lock(unfinished)
  expect(store.list().unfinished).toEqual([])
  expect(() => store.discard(unfinished)).toThrow('this exam is open')
  release()
  store.discard(unfinished)
  expect(existsSync(store.folderOf(unfinished))).toBe(false)
})

test.each(['result', 'plan', 'state'] as const)('a damaged or newer %s file is named and left alone', async (file) => {
  const { store, paths } = setUp()
  const text = readFileSync(paths[file], 'utf8')
  for (const [content, reason] of [
    [text.slice(0, 100), 'cannot be read'],
    ['null', 'cannot be read'],
    [text.replace('"tasks": [', '"tasks": [7,'), 'cannot be read (invalid '],
    [text.replace('"version": 1', '"version": 2'), 'was written by a newer Orrery'],
  ] as const) {
    writeFileSync(paths[file], content)
    const { results, unfinished, warnings } = store.list()
    expect(warnings).toEqual([expect.stringContaining(`${paths[file]} ${reason}`)])
    expect(results.length + unfinished.length).toBe(1)
    await store.removeLeftovers()
    expect(readFileSync(paths[file], 'utf8')).toBe(content)
  }
  writeFileSync(paths[file], `\ufeff${text.replaceAll('\n', '\r\n')}`, 'utf16le')
  expect(store.list().warnings).toEqual([])
})
