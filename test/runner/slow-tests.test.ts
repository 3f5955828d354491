import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { builtInIds, examTaskIds } from '../../main/lab/lessons/format/catalogue.ts'
import { readDurations } from './durations.mjs'
import { shareCount } from './rotation.mjs'
import { budgetSeconds, everyChange, isWithin, selectSlowTests } from './selection.mjs'
import { lessonsFolder, matching, readSlowTests, readTable } from './slow-tests.mjs'
import { isSlow, readSources, testFiles } from './test-files.mjs'

const root = join(import.meta.dirname, '../..')
const project = { tests: readSlowTests(root), table: readTable(), sources: readSources(root) }
const paths = [...project.tests.keys()]
const folders = [...project.table.keys()]
const patterns = [...project.table.values()].flat()
const secondsOf = (tests) => tests.reduce((sum, path) => sum + project.tests.get(path), 0)

test('each slow file has a duration, which `npm run test:all -- --record` takes', () => {
  expect([...readDurations().keys()].sort()).toEqual(testFiles(root).filter(isSlow).sort())
})

test('every lesson and exam task can be chosen', () => {
  const lessons = [...builtInIds(), ...examTaskIds()].map((id) => lessonsFolder + id)
  expect(paths.filter((path) => !isSlow(path))).toEqual(lessons.sort())
})

test('each slow file is in a row of slow-tests.yaml', () => {
  const listed = new Set(patterns.flatMap((pattern) => matching(pattern, paths)))
  expect(paths.filter((path) => isSlow(path) && !listed.has(path))).toEqual([])
})

test('each source is in a row of slow-tests.yaml', () => {
  const sources = [...project.sources.keys()].filter((file) => !/^test\/|\/testing\/|\.(test|d)\.ts$/.test(file))
  expect(sources.filter((file) => !folders.some((folder) => isWithin(file, folder)))).toEqual([])
})

test('each row names a folder and tests that exist', () => {
  expect(folders.filter((folder) => !existsSync(join(root, folder)))).toEqual([])
  expect(patterns.filter((pattern) => matching(pattern, paths).length === 0)).toEqual([])
  expect(folders).toContain(everyChange)
})

test('no share, with the row of every change, outgrows its part of the time', () => {
  const shares = Array.from(
    { length: shareCount },
    (_, turn) => selectSlowTests([], turn, { ...project, sources: new Map() }).chosen,
  )
  expect(Math.max(...shares.map(secondsOf))).toBeLessThan(3_000)
})

test('a change to everything is cut to the budget', () => {
  const { chosen, leftOut } = selectSlowTests(undefined, 0, project)
  const always = selectSlowTests([], 0, project).chosen
  expect(secondsOf(chosen) - secondsOf(always)).toBeLessThanOrEqual(budgetSeconds)
  expect([...chosen, ...leftOut].sort()).toEqual(paths.toSorted())
})
