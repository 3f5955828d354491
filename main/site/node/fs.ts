import { files } from '../files/memory-files.ts'

// There are no links, which the copies in other workers and in storage could not hold.
export const { accessSync, chmodSync, closeSync, constants, copyFileSync, existsSync, fchmodSync } = files.fs
export const { fdatasync, fdatasyncSync, fstatSync, fsync, fsyncSync, ftruncateSync, lstatSync, lutimesSync } = files.fs
export const { mkdirSync, mkdtempSync, openSync, promises, readFileSync, readSync, readdirSync } = files.fs
export const { readlinkSync, realpathSync, renameSync, rmSync, rmdirSync, statSync, truncateSync } = files.fs
export const { cpSync, writeFileSync, writeSync } = files.fs

/** A run's recording stops before it fills the disk, which here is memory. */
const capacityBytes = 512 * 2 ** 20

export function statfsSync(): { bavail: number; bsize: number; blocks: number } {
  return { bsize: 1, blocks: capacityBytes, bavail: capacityBytes - files.usedBytes }
}

const watchers = new Map<string, Set<() => void>>()
files.onChange((path) => watchers.get(path)?.forEach((listener) => setImmediate(listener)))

export function watchFile(path: string, _options: unknown, listener: () => void): void {
  watchers.set(path, (watchers.get(path) ?? new Set()).add(listener))
}

export function unwatchFile(path: string, listener: () => void): void {
  watchers.get(path)?.delete(listener)
}
