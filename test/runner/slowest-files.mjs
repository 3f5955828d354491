import { relative } from 'node:path'

/**
 * One line for each of the slowest files in Vitest's JSON reports, timed from its first test to its last.
 *
 * @param {readonly { name: string, startTime: number, endTime: number }[]} files
 * @param {string} root
 * @param {number} count
 * @returns {string[]}
 */
export function slowestFiles(files, root, count = 15) {
  return files
    .map(({ name, startTime, endTime }) => ({ name, seconds: (endTime - startTime) / 1000 }))
    .sort((a, b) => b.seconds - a.seconds)
    .slice(0, count)
    .map(({ name, seconds }) => `${seconds.toFixed(1).padStart(6)} s  ${relative(root, name)}`)
}
