import { readFileSync, writeFileSync } from 'node:fs'

/** @typedef {ReadonlyMap<string, number>} Durations Seconds by file, on two cores with both lanes busy. */

const path = new URL('../durations.tsv', import.meta.url)

/** For a file that has no recorded duration. Most take less. */
const defaultSeconds = 120

/** @type {() => Map<string, number>} */
export function readDurations() {
  const rows = readFileSync(path, 'utf8').matchAll(/^(\d+)\t(\S+)/gm)
  return new Map([...rows].map(([, seconds, file]) => [file, Number(seconds)]))
}

/** @type {(file: string, seconds: number) => void} */
export function recordDuration(file, seconds) {
  const durations = readDurations().set(file, Math.ceil(seconds))
  const rows = [...durations.keys()].sort().map((each) => `${durations.get(each)}\t${each}\n`)
  writeFileSync(path, rows.join(''))
}

/** @type {(durations: Durations, file: string) => number} */
export const secondsOf = (durations, file) => durations.get(file) ?? defaultSeconds

/**
 * Only a hang reaches this, even on a slow and busy machine.
 *
 * @type {(durations: Durations, file: string) => number}
 */
export const limitSecondsOf = (durations, file) =>
  Number(process.env.ORRERY_TEST_LIMIT_SECONDS) || 600 + 5 * secondsOf(durations, file)
