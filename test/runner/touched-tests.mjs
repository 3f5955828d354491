/**
 * Chooses the tests nearest to a change. Vitest's `--changed` follows imports to the end, and a cluster imports nearly
 * every source, so it would choose every test that starts one. It also misses data that is read from the disk.
 */
import { posix } from 'node:path'

/** Tests that read a whole folder, so that no import leads to them. Each is the start of a path. */
const readers = [
  { path: /^(main|preload|renderer)\/.*\.(ts|vue|mjs)$/, tests: ['test/architecture/'] },
  { path: /\.md$|^resources\/screenshots\//, tests: ['test/architecture/docs-links.', 'test/architecture/npx.'] },
  { path: /^docs\/|^[A-Z]+\.md$/, tests: ['test/architecture/', 'renderer/shell/help/'] },
  {
    path: /^resources\/lessons\//,
    tests: ['main/lab/lessons/built-in.', 'main/lab/lessons/curriculum/', 'main/lab/lessons/progress/', 'main/lab/lessons/exam-subjects.', 'test/architecture/lesson-highlights.', 'renderer/learning/lessons/built-in-pictures.'],
  },
  { path: /^resources\/cards\//, tests: ['main/lab/lessons/cards/'] },
  { path: /^resources\/quiz\//, tests: ['main/lab/lessons/quiz/'] },
  { path: /^resources\/api\//, tests: ['main/api/kinds/'] },
  { path: /^package(-lock)?\.json$/, tests: ['test/architecture/engines.'] },
]

/** @type {(file: string) => boolean} */
const isTest = (file) => file.endsWith('.test.ts')

/** @type {(file: string) => boolean} */
const takesLong = (file) => file.endsWith('.slow.test.ts') || /^test\/(e2e|parity|lessons)\//.test(file)

/**
 * Maps each path to the sources that name it by a relative path, as an import does.
 *
 * @param {ReadonlyMap<string, string>} sources
 * @returns {Map<string, string[]>}
 */
export function importersIn(sources) {
  const importers = new Map()
  for (const [file, text] of sources)
    for (const [, name] of text.matchAll(/'(\.\.?\/[^'?\n]+)['?]/g)) {
      const target = posix.join(posix.dirname(file), name)
      if (!importers.has(target)) importers.set(target, [])
      importers.get(target).push(file)
    }
  return importers
}

/**
 * Finds the tests that import a file. Until one of them is quick, it goes on to the tests of the file's importers.
 *
 * @param {string} file
 * @param {ReadonlyMap<string, readonly string[]>} importers
 * @returns {string[]}
 */
function nearestTests(file, importers) {
  const reached = new Set([file])
  for (let size = 0; size < reached.size && ![...reached].some((each) => isTest(each) && !takesLong(each)); ) {
    size = reached.size
    for (const importer of [...reached].flatMap((each) => importers.get(each) ?? [])) reached.add(importer)
  }
  return [...reached].filter(isTest)
}

/**
 * Sorts the tests near the changed paths into those to run and those that take long. A changed test runs even if it
 * takes long, except for the site's, which need the runner's network namespace. `untested` has the paths without a test.
 *
 * @param {readonly string[]} changed
 * @param {ReadonlyMap<string, string>} sources The text of every source and test, by its path.
 * @returns {{ run: string[], leftOut: string[], untested: string[] }}
 */
export function touchedTests(changed, sources) {
  const tests = [...sources.keys()].filter(isTest)
  const importers = importersIn(sources)
  /** @type {(file: string) => string[]} */
  const testsOf = (file) => {
    if (isTest(file)) return sources.has(file) ? [file] : []
    const starts = readers.flatMap((reader) => (reader.path.test(file) ? reader.tests : []))
    const isBeside = (/** @type {string} */ test) => !file.endsWith('.md') && posix.dirname(test) === posix.dirname(file)
    return [...nearestTests(file, importers), ...tests.filter((test) => isBeside(test) || starts.some((start) => test.startsWith(start)))]
  }
  const found = changed.map(testsOf)
  const near = [...new Set(found.flat())].sort()
  const run = near.filter((test) => !takesLong(test) || (changed.includes(test) && !test.startsWith('test/e2e/site/')))
  return { run, leftOut: near.filter((test) => !run.includes(test)), untested: changed.filter((_, index) => found[index].length === 0) }
}
