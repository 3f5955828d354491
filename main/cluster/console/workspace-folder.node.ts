import { randomUUID } from 'node:crypto'
import * as fs from 'node:fs'
import { dirname, join } from 'node:path'
import { FileError, isFileErrorCode } from '../../node/file-error.ts'
import type { SharedFolder, SharedPath, SharedStat } from '../../node/runtime/files/shared-folder.ts'
import { checkNoGitBelow, checkOutsideGit } from './git-guard.node.ts'

const mebibyte = 1_048_576
export const workspaceLimits = { fileBytes: 16 * mebibyte, totalBytes: 256 * mebibyte, entries: 20_000, depth: 32 }

/** How long the measured size of the folder is cached. The host can change the folder too. */
const usageValidMs = 2_000
const windowsDevice = /^(con|prn|aux|nul|conin\$|conout\$|(com|lpt)[\d¹²³]) *(\.|$)/i

/** Whether a name means one ordinary directory entry on Linux, macOS and Windows. */
function isPortable(name: string): boolean {
  return !/^$|[\p{Cc}/\\:*?"<>|]|[. ]$/u.test(name) && !windowsDevice.test(name)
}

/** Whether a name is safe to look up on this platform. */
function isEntryName(name: string): boolean {
  return process.platform === 'win32' ? isPortable(name) : !/^\.{0,2}$|\//.test(name) && !name.includes('\0')
}

/** A second hard link may lie outside the folder. */
const isPlainFile = (stat: fs.Stats): boolean => stat.isFile() && stat.nlink <= 1
const lstat = (path: string): fs.Stats | undefined => fs.lstatSync(path, { throwIfNoEntry: false })
/** No setuid bits, no write access for other users, and the owner is never locked out. */
const hostMode = (mode: number, directory: boolean): number => (mode & 0o755) | (directory ? 0o700 : 0o600)

/** The lab's workspace folder on the host. It follows no links, changes no Git directory and enforces the limits. */
export class WorkspaceFolder implements SharedFolder {
  readonly #root: string
  readonly #limits: typeof workspaceLimits
  #usage = { bytes: 0, entries: 0, countedAt: -Infinity }

  constructor(root: string, limits = workspaceLimits) {
    this.#root = root
    this.#limits = limits
  }

  stat(path: SharedPath): SharedStat | undefined {
    if (!path.every(isEntryName)) return undefined
    const stat = this.#at(path, lstat)
    if (!stat) return undefined
    const directory = stat.isDirectory()
    const mtime = Math.floor(stat.mtimeMs)
    if (!directory && !isPlainFile(stat)) return { directory, size: 0, mode: 0, mtime }
    // Windows has no execute bit, and scripts must still run.
    return { directory, size: stat.size, mode: process.platform === 'win32' ? 0o755 : stat.mode & 0o777, mtime }
  }

  list(path: SharedPath): string[] {
    return this.#at(path, (real) => {
      if (!fs.lstatSync(real).isDirectory()) throw new FileError('ENOTDIR', '')
      return fs.readdirSync(real).sort()
    })
  }

  read(path: SharedPath, start: number, end: number): Uint8Array {
    return this.#open(path, fs.constants.O_RDONLY, (descriptor, size) => {
      this.#checkFileSize(size)
      const bytes = new Uint8Array(Math.max(0, Math.min(end, size) - start))
      return bytes.subarray(0, fs.readSync(descriptor, bytes, 0, bytes.length, start))
    })
  }

  create(path: SharedPath, kind: 'file' | 'directory', mode: number): void {
    this.#checkNewPath(path)
    this.#changeAt(path, (real) => {
      this.#reserve(0, 1)
      if (kind === 'directory') fs.mkdirSync(real, { mode: hostMode(mode, true) })
      else fs.writeFileSync(real, '', { flag: 'wx', mode: hostMode(mode, false) })
    })
  }

  write(path: SharedPath, position: number, bytes: Uint8Array): void {
    this.#open(path, fs.constants.O_WRONLY, (descriptor, size) => {
      this.#grow(size, position + bytes.length)
      overwrite(descriptor, size, position, bytes)
    })
  }

  replace(path: SharedPath, bytes: Uint8Array): void {
    const old = this.#open(path, fs.constants.O_WRONLY, (descriptor, size) => {
      this.#grow(size, bytes.length)
      return fs.fstatSync(descriptor)
    })
    if (old.size > 0 && this.#at(path, (real) => replaceByRename(real, old, bytes))) return
    this.#open(path, fs.constants.O_WRONLY, (descriptor, size) => {
      overwrite(descriptor, size, 0, bytes)
      fs.ftruncateSync(descriptor, bytes.length)
    })
  }

  truncate(path: SharedPath, length: number): void {
    this.#open(path, fs.constants.O_WRONLY, (descriptor, size) => {
      // Over the limits, `> file` must fail before it empties a file that it then could not write.
      if (length === 0) this.#reserve(-size, 0)
      this.#grow(size, length)
      fs.ftruncateSync(descriptor, length)
    })
  }

  change(path: SharedPath, { mode, mtime }: { readonly mode?: number; readonly mtime?: number }): void {
    this.#changeAt(path, (real) => {
      const stat = fs.lstatSync(real)
      if (!stat.isDirectory()) requirePlainFile(stat)
      if (mode !== undefined) fs.chmodSync(real, hostMode(mode, stat.isDirectory()))
      if (mtime !== undefined) fs.lutimesSync(real, stat.atime, new Date(mtime))
    })
  }

  rename(from: SharedPath, to: SharedPath): void {
    this.#checkNewPath(to)
    this.#changeAt(from, (source) => this.#changeAt(to, (target) => fs.renameSync(source, target)))
  }

  remove(path: SharedPath): void {
    if (path.length === 0) throw new FileError('EBUSY', '')
    this.#changeAt(path, (real) => {
      checkNoGitBelow(real)
      fs.rmSync(real, { recursive: true })
    })
  }

  /** Runs `use` on the host path once every parent is known to be a real directory. */
  #at<T>(path: SharedPath, use: (real: string) => T): T {
    try {
      let real = fs.realpathSync.native(this.#root)
      for (const name of path) {
        if (!isEntryName(name)) throw new FileError('ENOENT', name)
        if (!fs.lstatSync(real).isDirectory()) throw new FileError('ENOTDIR', name)
        real = join(real, name)
      }
      return use(real)
    } catch (error) {
      if (error instanceof FileError) throw error
      const { code = 'unknown error' } = error as NodeJS.ErrnoException
      if (code === 'EDQUOT') throw new FileError('ENOSPC', path.join('/'), 'disk quota exceeded')
      throw isFileErrorCode(code) ? new FileError(code, path.join('/')) : new FileError('EIO', path.join('/'), code)
    }
  }

  /** Like `#at`, for a `use` that changes the path. */
  #changeAt<T>(path: SharedPath, use: (real: string) => T): T {
    return this.#at(path, (real) => {
      checkOutsideGit(this.#root, path)
      return use(real)
    })
  }

  #open<T>(path: SharedPath, flags: number, use: (descriptor: number, size: number) => T): T {
    return this.#at(path, (real) => {
      if (flags !== fs.constants.O_RDONLY) checkOutsideGit(this.#root, path)
      // Checked before opening as well, because Windows has no O_NOFOLLOW.
      requirePlainFile(fs.lstatSync(real))
      const descriptor = fs.openSync(real, flags | fs.constants.O_NOFOLLOW | fs.constants.O_NONBLOCK)
      try {
        const stat = fs.fstatSync(descriptor)
        requirePlainFile(stat)
        return use(descriptor, stat.size)
      } finally {
        fs.closeSync(descriptor)
      }
    })
  }

  #checkNewPath(path: SharedPath): void {
    const name = path.at(-1) ?? ''
    const { depth } = this.#limits
    if (!isPortable(name)) throw new FileError('EPERM', name, 'workspace file names must also be valid on Windows')
    if (path.length > depth) throw new FileError('ENAMETOOLONG', name, `the workspace limit is ${depth} levels`)
  }

  #checkFileSize(size: number): void {
    const { fileBytes } = this.#limits
    if (size > fileBytes) throw new FileError('EFBIG', '', `the workspace limit is ${fileBytes / mebibyte} MiB a file`)
  }

  #grow(from: number, to: number): void {
    this.#checkFileSize(to)
    if (to > from) this.#reserve(to - from, 0)
  }

  #reserve(bytes: number, entries: number): void {
    const { totalBytes, entries: entriesMax } = this.#limits
    const fits = (): boolean => this.#usage.bytes + bytes <= totalBytes && this.#usage.entries + entries <= entriesMax
    if (!fits() || performance.now() - this.#usage.countedAt > usageValidMs) this.#count()
    if (!fits()) {
      throw new FileError('ENOSPC', '', `the workspace limit is ${totalBytes / mebibyte} MiB and ${entriesMax} entries`)
    }
    this.#usage.bytes += bytes
    this.#usage.entries += entries
  }

  #count(): void {
    const usage = (this.#usage = { bytes: 0, entries: 0, countedAt: performance.now() })
    const directories = [this.#root]
    for (const directory of directories) {
      for (const name of fs.readdirSync(directory)) {
        if (++usage.entries > this.#limits.entries) return
        const stat = lstat(join(directory, name))
        if (stat?.isDirectory()) directories.push(join(directory, name))
        else usage.bytes += stat?.size ?? 0
      }
    }
  }
}

function requirePlainFile(stat: fs.Stats): void {
  if (!isPlainFile(stat)) throw new FileError('EACCES', '', 'links and special files in the workspace are not shared')
}

function writeAll(descriptor: number, position: number, bytes: Uint8Array): void {
  for (let done = 0; done < bytes.length;) {
    done += fs.writeSync(descriptor, bytes, done, bytes.length - done, position + done)
  }
}

/** Writes the part that needs new space first, so that a full disk leaves the file as it was. */
function overwrite(descriptor: number, size: number, position: number, bytes: Uint8Array): void {
  const inside = Math.max(0, Math.min(bytes.length, size - position))
  try {
    writeAll(descriptor, position + inside, bytes.subarray(inside))
  } catch (error) {
    fs.ftruncateSync(descriptor, size)
    throw error
  }
  writeAll(descriptor, position, bytes.subarray(0, inside))
}

/** False if the folder is read-only, the owner cannot be kept, or (on Windows) another program has the file open. */
function replaceByRename(real: string, old: fs.Stats, bytes: Uint8Array): boolean {
  const temporary = join(dirname(real), `.orrery-${randomUUID()}.tmp`)
  try {
    const descriptor = fs.openSync(temporary, 'wx', 0o600)
    try {
      writeAll(descriptor, 0, bytes)
      const made = fs.fstatSync(descriptor)
      if (made.uid !== old.uid || made.gid !== old.gid) fs.fchownSync(descriptor, old.uid, old.gid)
      fs.fchmodSync(descriptor, old.mode & 0o777)
      fs.fsyncSync(descriptor)
    } finally {
      fs.closeSync(descriptor)
    }
    fs.renameSync(temporary, real)
    return true
  } catch (error) {
    fs.rmSync(temporary, { force: true })
    if (['EACCES', 'EPERM', 'EBUSY', 'ENOTSUP'].includes((error as NodeJS.ErrnoException).code ?? '')) return false
    throw error
  }
}
