/** The tests that are too long to run for every change: slow files, and lessons, each known by its path. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import picomatch from 'picomatch'
import { parse } from 'yaml'
import { readDurations, secondsOf } from './durations.mjs'
import { isSlow, testFiles } from './test-files.mjs'

export const lessonsFolder = 'resources/lessons/'

/** The mean time of all of a lesson's answers, measured as the durations are. */
const lessonSeconds = 60

/** These files play the lessons that were chosen, so they take no time of their own. */
export const lessonPlayers = [1, 2, 3, 4].map((part) => `test/lessons/part-${part}.slow.test.ts`)

/** @type {(root: string) => Map<string, number>} The seconds of each, by its path. */
export function readSlowTests(root) {
  const durations = readDurations()
  const files = testFiles(root).filter((file) => isSlow(file) && !lessonPlayers.includes(file))
  const lessons = readdirSync(join(root, lessonsFolder), { recursive: true, encoding: 'utf8' }).flatMap(
    (path) => /^([^/]+\/[^/]+)\/index\.json$/.exec(path.replaceAll('\\', '/'))?.[1] ?? [],
  )
  return new Map([
    ...files.sort().map((file) => [file, secondsOf(durations, file)]),
    ...lessons.sort().map((id) => [lessonsFolder + id, lessonSeconds]),
  ])
}

/** @type {(pattern: string, tests: readonly string[]) => string[]} */
export function matching(pattern, tests) {
  const isMatch = picomatch([pattern, `${pattern}/**`])
  return tests.filter((path) =>
    isMatch(path.replace(lessonsFolder, 'lesson/').replace(/^test\/|\.slow\.test\.ts$/g, '')),
  )
}

/** @type {() => Map<string, string[]>} The patterns of each row, by its folder. */
export function readTable() {
  const rows = Object.entries(parse(readFileSync(new URL('../slow-tests.yaml', import.meta.url), 'utf8')))
  return new Map(rows.map(([folder, patterns]) => [folder, patterns.trim().split(/\s+/)]))
}
