import { secondsOf } from './durations.mjs'

/** @typedef {import('./durations.mjs').Durations} Durations */

/** The slow files that CI always runs: the first half hour, the desktop app from launch to relaunch, and stored data. */
export const mainPaths = [
  'test/e2e/transcripts/screens',
  'test/e2e/desktop/first-launch',
  'test/e2e/desktop/launch',
  'test/e2e/desktop/shutdown',
  'test/simulation/stored-labs/ignored-settings-upgrade',
  'test/simulation/stored-labs/stored-workloads',
  'test/simulation/stored-labs/stricter-images',
  'test/simulation/stored-labs/uid-repair',
].map((name) => `${name}.slow.test.ts`)

/** The sum of the durations in one commit's share. It is what fits in CI's 45 minutes. */
export const shareSeconds = 600

/** @type {(files: readonly string[], durations: Durations) => string[]} */
const longestFirst = (files, durations) =>
  files.toSorted().sort((a, b) => secondsOf(durations, b) - secondsOf(durations, a))

/**
 * Divides the files into shares of nearly equal duration: each file in turn, longest first, joins the shortest share.
 *
 * @type {(files: readonly string[], durations: Durations) => string[][]}
 */
export function packShares(files, durations) {
  const total = files.reduce((sum, file) => sum + secondsOf(durations, file), 0)
  /** @type {{ seconds: number, files: string[] }[]} */
  const shares = Array.from({ length: Math.max(1, Math.ceil(total / shareSeconds)) }, () => ({ seconds: 0, files: [] }))
  for (const file of longestFirst(files, durations)) {
    const shortest = shares.reduce((best, share) => (share.seconds < best.seconds ? share : best))
    shortest.seconds += secondsOf(durations, file)
    shortest.files.push(file)
  }
  return shares.map((share) => share.files)
}

/**
 * The slow files of one commit. Any `cycle` commits in a row cover every file.
 *
 * @param {readonly string[]} slowFiles
 * @param {Durations} durations
 * @param {number} commitCount
 * @returns {{ files: string[], cycle: number }}
 */
export function slowFilesOfCommit(slowFiles, durations, commitCount) {
  const others = slowFiles.filter((file) => !mainPaths.includes(file))
  const shares = packShares(others, durations)
  return { files: [...mainPaths, ...shares[commitCount % shares.length]], cycle: shares.length }
}
