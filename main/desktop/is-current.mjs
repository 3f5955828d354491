import { readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'

const sources = ['main', 'preload', 'renderer', 'resources', 'docs', 'package.json', 'electron.vite.config.ts']

/** @type {(path: string) => number} */
function newest(path) {
  const stat = statSync(path, { throwIfNoEntry: false })
  if (!stat) return 0
  if (!stat.isDirectory()) return stat.mtimeMs
  return Math.max(0, ...readdirSync(path).filter((name) => name !== 'generated').map((name) => newest(join(path, name))))
}

/**
 * Whether each of a build's outputs is newer than every source.
 *
 * @param {string} root
 * @param {readonly string[]} outputs Relative to `root`.
 * @returns {boolean}
 */
export function isCurrent(root, outputs) {
  /** @type {(path: string) => number} */
  const timeOf = (path) => newest(join(root, path))
  return Math.min(...outputs.map(timeOf)) > Math.max(...sources.map(timeOf))
}
