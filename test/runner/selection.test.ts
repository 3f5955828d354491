import { expect, test } from 'vitest'
import { shareCount, shareOf } from './rotation.mjs'
import { selectSlowTests } from './selection.mjs'

const slow = (name) => `test/${name}.slow.test.ts`
const lesson = 'resources/lessons/tasks/one'
const seconds = { 'e2e/always': 5, 'a/short': 1, 'a/middle': 2, 'a/long': 30, 'b/only': 4, 'c/other': 8 }
const project = {
  tests: new Map([...Object.entries(seconds).map(([name, each]) => [slow(name), each] as const), [lesson, 9]]),
  table: new Map([
    ['.', ['e2e/always']],
    ['main/a', ['a']],
    ['main/a/deep', ['lesson/tasks/o*']],
    ['main/b', ['b/only']],
  ]),
  sources: new Map([
    [slow('c/other'), "import '../support/outer.ts'\nimport '../../main/c/direct.ts'"],
    [slow('b/only'), "expect(await read('cpu.stat')).toContain('throttled_usec')"],
    [slow('a/long'), "expect(await read('other')).toContain('ready')"],
    ['main/d/cgroup.ts', 'export const stat = (time) => `throttled_usec ${time}`'],
    ['test/support/outer.ts', "import './inner.ts'"],
    ['test/support/inner.ts', ''],
    ['main/c/direct.ts', "import './indirect.ts'"],
    ['main/c/indirect.ts', ''],
  ]),
}
const turns = Array.from({ length: shareCount }, (_, turn) => turn)
const emptyTurn = turns.find((turn) => ![...project.tests.keys()].map(shareOf).includes(turn))!
const select = (changed, budget?) => selectSlowTests(changed, emptyTurn, project, budget)

test.each([
  ['main/b/file.ts', [slow('b/only')]],
  ['main/bb/file.ts', []],
  ['main/a/deep/file.ts', [slow('a/short'), slow('a/middle'), lesson, slow('a/long')]],
  [`${lesson}/verify.sh`, [lesson]],
  [slow('a/long'), [slow('a/long')]],
  ['main/c/direct.ts', [slow('c/other')]],
  ['main/c/indirect.ts', []],
  ['main/d/cgroup.ts', [slow('b/only')]],
  ['test/support/inner.ts', [slow('c/other')]],
  ['test/c/data/expected.txt', [slow('c/other')]],
])('a change to %s runs its tests, and those of every change', (file, tests) => {
  expect(select([file])).toEqual({ chosen: [...tests, slow('e2e/always')], leftOut: [] })
})

test('what does not fit is named, and the only test of a row goes before a shorter one of three', () => {
  expect(select(['main/a/file.ts', 'main/b/file.ts'], 35)).toEqual({
    chosen: ['a/short', 'b/only', 'a/middle', 'e2e/always'].map(slow),
    leftOut: [slow('a/long')],
  })
})

test('a changed test goes before shorter ones', () => {
  expect(select(['main/b/file.ts', slow('a/long')], 30)).toEqual({
    chosen: ['a/long', 'e2e/always'].map(slow),
    leftOut: [slow('b/only')],
  })
})

test('a test that two lists name goes before one as long that one names', () => {
  const table = new Map([...project.table, ['main/c', ['a/middle', 'c/other']]])
  const even = { ...project, table, tests: new Map([...project.tests.keys()].map((path) => [path, 1])) }
  expect(selectSlowTests(['main/c/direct.ts'], emptyTurn, even, 1).leftOut).toEqual([slow('a/middle')])
})

test('no share takes time from a change', () => {
  for (const turn of turns) expect(selectSlowTests(['main/b/file.ts'], turn, project, 4).leftOut).toEqual([])
})

test('time that is left goes to the files that resemble a source less', () => {
  const words = 'alpha bravo charlie delta echo foxtrot golf hotel'.split(' ')
  const files = words.map((word) => slow(`z/${word}`))
  const sources = new Map([...files.map((file) => [file, ''] as const), ['main/z.ts', words.join(' ')]])
  const wide = { ...project, sources, tests: new Map(files.map((file) => [file, 1])) }
  expect(selectSlowTests(['main/z.ts'], emptyTurn, wide).chosen.toSorted()).toEqual(files)
})

test('one rotation runs every test once, however little time there is', () => {
  const runs = turns.flatMap((turn) => selectSlowTests([], 100 + turn, project, 0).chosen)
  const isRotated = (path) => path !== slow('e2e/always')
  expect(runs.filter(isRotated).sort()).toEqual([...project.tests.keys()].filter(isRotated).sort())
})

test('a new test moves no other to another share', () => {
  const larger = { ...project, tests: new Map([[slow('a/added'), 500], ...project.tests]) }
  for (const turn of turns)
    expect(selectSlowTests([], turn, larger).chosen.filter((path) => path !== slow('a/added'))).toEqual(
      selectSlowTests([], turn, project).chosen,
    )
})
