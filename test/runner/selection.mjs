/** Chooses the slow files and lessons that CI runs for a change. */
import { posix } from 'node:path'
import { shareCount, shareOf } from './rotation.mjs'
import { similarTestsIn } from './similar-tests.mjs'
import { matching } from './slow-tests.mjs'
import { importersIn } from './touched-tests.mjs'

/** The sum of the durations that fits in CI beside the other tests. Four files run at a time. */
export const budgetSeconds = 3_750

/** How many of the tests that resemble a changed source run beside its rows, and how many if time is left. */
const similarCounts = { likely: 6, possible: 20 }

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
 * Orders the tests so that any first part gives each list the same time.
 *
 * @type {(lists: readonly string[][], secondsOf: (test: string) => number) => string[]}
 */
function inTurns(lists, secondsOf) {
  const ends = lists.flatMap((list) => {
    let seconds = 0
    return list.map((test) => ({ test, seconds: (seconds += secondsOf(test)) }))
  })
  return ends.sort((a, b) => a.seconds - b.seconds).map(({ test }) => test)
}

/**
 * The tests that a change can break, in the order in which they get time.
 *
 * @type {(changed: readonly string[], project: Project) => Set<string>}
 */
function touchedBy(changed, { tests, table, sources }) {
  const paths = [...tests.keys()]
  /** @type {(test: string) => number} */
  const secondsOf = (test) => tests.get(test)
  /** @type {(list: readonly string[]) => string[]} */
  const shortestFirst = (list) => [...new Set(list)].sort().sort((a, b) => secondsOf(a) - secondsOf(b))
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
    ...shortestFirst(edited),
    ...inTurns(
      [...[...rows, ...users].map(shortestFirst), ...similar.map((list) => list.slice(0, similarCounts.likely))],
      secondsOf,
    ),
    ...inTurns(
      similar.map((list) => list.slice(0, similarCounts.possible)),
      secondsOf,
    ),
  ])
}

/**
 * The row for every change and the turn's share always run. The budget's rest goes to the tests that were changed
 * themselves, and then to the others that the change touches.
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
  let left = budget - [...chosen].reduce((sum, test) => sum + secondsOf(test), 0)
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
