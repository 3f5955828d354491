/** Chooses the slow files and lessons that CI runs for a change. */
import { posix } from 'node:path'
import { shareCount, shareOf } from './rotation.mjs'
import { similarTestsIn } from './similar-tests.mjs'
import { matching } from './slow-tests.mjs'
import { importersIn } from './touched-tests.mjs'

/** The sum of the durations that CI spends on the tests that a change touches. Four files run at a time. */
export const budgetSeconds = 1_700

/** How many of the tests that resemble a changed source it touches. */
const similarCount = 20

/** The table's row for every change. */
export const everyChange = '.'

/**
 * @typedef {object} Project
 * @property {ReadonlyMap<string, number>} tests The seconds of each slow file and lesson.
 * @property {ReadonlyMap<string, readonly string[]>} table
 * @property {ReadonlyMap<string, string>} sources The text of every source and test.
 */

/** @type {(path: string, folder: string) => boolean} */
export const isWithin = (path, folder) => path === folder || path.startsWith(`${folder}/`)

/** @type {(file: string) => boolean} */
const isTestCode = (file) => /^test\/|\/testing\/|\.test\.ts$/.test(file)

/**
 * The tests that import a file, directly or through test helpers. Through the product, every cluster would import it.
 *
 * @type {(file: string, importers: ReadonlyMap<string, readonly string[]>) => Set<string>}
 */
function usersOf(file, importers) {
  const reached = new Set(importers.get(file))
  if (isTestCode(file)) for (const user of reached) for (const next of importers.get(user) ?? []) reached.add(next)
  return reached
}

/**
 * No import leads to a file that a test reads from the disk, so it belongs to the nearest folder that has slow files.
 *
 * @type {(file: string, tests: readonly string[]) => string[]}
 */
function neighboursOf(file, tests) {
  const folder = posix.dirname(file)
  if (!folder.startsWith('test/')) return []
  const found = tests.filter((test) => isWithin(test, folder))
  return found.length > 0 ? found : neighboursOf(folder, tests)
}

/**
 * Orders tests by their chance of failing for each second that they take. Each list holds one chance, which its tests
 * divide by their weights, so a test that is in several lists, or in a short one, goes early.
 *
 * @type {(lists: readonly ReadonlyMap<string, number>[], secondsOf: (test: string) => number) => string[]}
 */
function byChancePerSecond(lists, secondsOf) {
  /** @type {Map<string, number>} */
  const rates = new Map()
  for (const weights of lists) {
    const total = [...weights.values()].reduce((sum, weight) => sum + weight, 0)
    for (const [test, weight] of weights) rates.set(test, (rates.get(test) ?? 0) + weight / total / secondsOf(test))
  }
  return [...rates.keys()].sort().sort((a, b) => rates.get(b) - rates.get(a))
}

/** @type {(tests: readonly string[]) => Map<string, number>} */
const weighedEqually = (tests) => new Map(tests.map((test) => [test, 1]))

/** @type {(tests: readonly string[]) => Map<string, number>} */
const weighedByRank = (tests) => new Map(tests.slice(0, similarCount).map((test, index) => [test, 1 / (index + 1)]))

/**
 * The tests that a change can break, in the order in which they get time.
 *
 * @type {(changed: readonly string[], project: Project) => Set<string>}
 */
function touchedBy(changed, { tests, table, sources }) {
  const paths = [...tests.keys()]
  /** @type {(test: string) => number} */
  const secondsOf = (test) => tests.get(test)
  const edited = paths.filter((test) => changed.some((file) => isWithin(file, test)))
  const rows = [...table]
    .filter(([folder]) => changed.some((file) => isWithin(file, folder)))
    .map(([, patterns]) => patterns.flatMap((pattern) => matching(pattern, paths)))
  const importers = importersIn(sources)
  const users = changed.map((file) =>
    /\.(ts|vue|mjs|md)$/.test(file)
      ? [...usersOf(file, importers)].filter((user) => tests.has(user))
      : neighboursOf(file, paths),
  )
  const similarTo = similarTestsIn(
    new Map(paths.filter((path) => sources.has(path)).map((path) => [path, sources.get(path)])),
  )
  const similar = changed
    .filter((file) => sources.has(file) && !isTestCode(file))
    .map((file) => similarTo(file, sources.get(file)))
  return new Set([
    ...byChancePerSecond([weighedEqually(edited)], secondsOf),
    ...byChancePerSecond([...[...rows, ...users].map(weighedEqually), ...similar.map(weighedByRank)], secondsOf),
  ])
}

/**
 * The row for every change and the turn's share always run. The budget is the change's own, so that a long share takes
 * nothing from it. It goes to the tests that were changed themselves, and then to the others that the change touches.
 *
 * @param {readonly string[] | undefined} changed Undefined if anything may have changed.
 * @param {number} turn
 * @param {Project} project
 * @param {number} [budget]
 * @returns {{ chosen: string[], leftOut: string[] }} The touched tests come first in `chosen`.
 */
export function selectSlowTests(changed, turn, project, budget = budgetSeconds) {
  const paths = [...project.tests.keys()]
  /** @type {(test: string) => number} */
  const secondsOf = (test) => project.tests.get(test)
  const touched = touchedBy(changed ?? [...project.table.keys()], project)
  const chosen = new Set([
    ...project.table.get(everyChange).flatMap((pattern) => matching(pattern, paths)),
    ...paths.filter((test) => shareOf(test) === turn % shareCount),
  ])
  let left = budget
  const leftOut = []
  for (const test of [...touched].filter((each) => !chosen.has(each))) {
    if (secondsOf(test) > left) leftOut.push(test)
    else {
      left -= secondsOf(test)
      chosen.add(test)
    }
  }
  return { chosen: [...new Set([...[...touched].filter((test) => chosen.has(test)), ...chosen])], leftOut }
}
