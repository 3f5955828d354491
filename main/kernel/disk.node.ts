import {
  closeSync,
  existsSync,
  fdatasync,
  fdatasyncSync,
  fstatSync,
  fsync,
  mkdirSync,
  openSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  truncateSync,
  writeFileSync,
  writeSync,
} from 'node:fs'
import { open } from 'node:fs/promises'
import { dirname, join, relative, resolve, sep } from 'node:path'
import { syncDirectorySync } from './replace-file.node.ts'
import { removePathSync, renamePath, renamePathSync } from './busy-files.node.ts'
import type { DiskBacking } from './disk.ts'

/** The most files kept open for appending. Beyond that, the least recently used one is closed. */
const openFilesMax = 64
export const temporarySuffix = '.orrery-tmp'
/** Disks hold Secrets and private keys. */
const privateFile = 0o600
const privateFolders = { recursive: true, mode: 0o700 } as const

interface Problems {
  readonly report: (message: string) => void
  /** The folder that damaged files are moved to. */
  readonly quarantine: string
}

interface OpenFile {
  readonly descriptor: number
  length: number
  /** Flushes in flight. The file stays open until they finish. */
  flushes: number
  unwanted: boolean
}

/**
 * Backs a simulated disk with real files under `directory`. An append goes to the operating system at once, so it
 * survives a kill of this process. When `sync` or `replace` resolves, the bytes and their directory entries are
 * durable.
 */
export class FileBacking implements DiskBacking {
  readonly #directory: string
  readonly #open = new Map<string, OpenFile>()
  readonly #replacing = new Map<string, Promise<void>>()
  /** Directories with entries that are not durable yet, and when each last changed. */
  readonly #unsyncedDirectories = new Map<string, number>()
  #nameChanges = 0
  readonly #knownDirectories = new Set<string>()
  readonly #problems: Problems | undefined
  readonly #reported = new Set<string>()

  constructor(directory: string, problems?: Problems) {
    this.#problems = problems
    this.#directory = resolve(directory)
    mkdirSync(this.#directory, privateFolders)
  }

  /** Reads all files. Deletes temporary files, except those in `keep`. */
  *load(keep?: ReadonlySet<string>): Iterable<readonly [path: string, bytes: Uint8Array]> {
    for (const entry of readdirSync(this.#directory, { recursive: true, withFileTypes: true })) {
      if (!entry.isFile()) continue
      const file = join(entry.parentPath, entry.name)
      const path = relative(this.#directory, file).split(sep).join('/')
      if (entry.name.endsWith(temporarySuffix) && !keep?.has(path)) rmSync(file)
      else yield [path, new Uint8Array(readFileSync(file))]
    }
  }

  append(path: string, bytes: Uint8Array): void {
    const file = this.#file(path)
    let written = 0
    try {
      while (written < bytes.length) written += writeSync(file.descriptor, bytes, written, bytes.length - written)
    } catch (error) {
      this.report(`cannot write ${path}: ${(error as Error).message}`)
      this.truncate(path, file.length)
      throw error
    }
    file.length += written
  }

  write(path: string, bytes: Uint8Array): void {
    const target = this.locate(path)
    const aside = target + temporarySuffix
    this.#makeDirectory(dirname(target))
    try {
      writeFileSync(aside, bytes, { mode: privateFile })
      this.#close(path)
      renamePathSync(aside, target)
    } catch (error) {
      rmSync(aside, { force: true })
      throw error
    }
    this.#namesChanged(dirname(target))
  }

  /** Reports each message once, because retries and crash loops repeat them. */
  report(message: string): void {
    if (!this.#reported.has(message)) this.#problems?.report(message)
    this.#reported.add(message)
  }

  quarantine(path: string, reason: string): void {
    const source = this.locate(path)
    const target = join(this.#problems?.quarantine ?? `${this.#directory}.damaged`, path)
    this.#close(path)
    mkdirSync(dirname(target), privateFolders)
    renamePathSync(source, target)
    this.report(`${reason} (moved to ${target})`)
  }

  async sync(path: string): Promise<void> {
    const file = this.#file(path)
    file.flushes++
    try {
      await new Promise<void>((resolve, reject) =>
        fdatasync(file.descriptor, (error) => (error ? reject(error) : resolve())),
      )
    } catch (error) {
      this.report(`cannot flush ${path}: ${(error as Error).message}`)
      throw error
    } finally {
      file.flushes--
      if (file.unwanted && file.flushes === 0) closeSync(file.descriptor)
    }
    await this.#syncDirectories()
  }

  /** Flushes those of `paths` that exist, and every directory entry that was added or removed. */
  async flush(paths: Iterable<string>): Promise<void> {
    for (const path of paths) if (this.lengthOf(path) !== undefined) await this.sync(path)
    await this.#syncDirectories()
  }

  flushSync(path: string): void {
    fdatasyncSync(this.#file(path).descriptor)
    syncDirectorySync(dirname(this.locate(path)))
  }

  /** Undefined if there is no such file. */
  lengthOf(path: string): number | undefined {
    return this.#open.get(path)?.length ?? statSync(this.locate(path), { throwIfNoEntry: false })?.size
  }

  /** Renames a file within its directory. */
  rename(from: string, to: string): void {
    this.#close(from)
    this.#close(to)
    renamePathSync(this.locate(from), this.locate(to))
    this.#namesChanged(dirname(this.locate(to)))
  }

  replace(path: string, bytes: Uint8Array): Promise<void> {
    const before = this.#replacing.get(path) ?? Promise.resolve()
    const done = before.catch(() => {}).then(() => this.#replace(path, bytes))
    this.#replacing.set(path, done)
    const forget = (): void => {
      if (this.#replacing.get(path) === done) this.#replacing.delete(path)
    }
    done.then(forget, (error: Error) => {
      forget()
      this.report(`cannot write ${path}: ${error.message}`)
    })
    return done
  }

  truncate(path: string, length: number): void {
    // By path: Windows refuses to truncate through a handle opened for appending.
    truncateSync(this.locate(path), length)
    const file = this.#open.get(path)
    if (file) file.length = length
  }

  remove(path: string): void {
    this.#close(path)
    const file = this.locate(path)
    removePathSync(file)
    if (existsSync(dirname(file))) this.#namesChanged(dirname(file))
  }

  /** Waits for replacements in flight and closes what is open. Nothing may be written afterwards. */
  async close(): Promise<void> {
    await Promise.allSettled(this.#replacing.values())
    for (const path of [...this.#open.keys()]) this.#close(path)
  }

  async #replace(path: string, bytes: Uint8Array): Promise<void> {
    const target = this.locate(path)
    this.#makeDirectory(dirname(target))
    const aside = target + temporarySuffix
    const handle = await open(aside, 'w', privateFile)
    try {
      await handle.writeFile(bytes)
      await handle.datasync()
    } finally {
      await handle.close()
    }
    this.#close(path)
    await renamePath(aside, target)
    this.#namesChanged(dirname(target))
    await this.#syncDirectories()
  }

  #file(path: string): OpenFile {
    const known = this.#open.get(path)
    if (known) {
      this.#open.delete(path)
      this.#open.set(path, known)
      return known
    }
    const target = this.locate(path)
    this.#makeDirectory(dirname(target))
    const descriptor = openSync(target, 'a', privateFile)
    this.#namesChanged(dirname(target))
    const file: OpenFile = { descriptor, length: fstatSync(descriptor).size, flushes: 0, unwanted: false }
    this.#open.set(path, file)
    for (const [oldest, candidate] of this.#open) {
      if (this.#open.size <= openFilesMax) break
      if (candidate.flushes === 0 && candidate !== file) this.#close(oldest)
    }
    return file
  }

  #close(path: string): void {
    const file = this.#open.get(path)
    if (!file) return
    this.#open.delete(path)
    if (file.flushes === 0) closeSync(file.descriptor)
    else file.unwanted = true
  }

  #makeDirectory(directory: string): void {
    mkdirSync(directory, privateFolders)
    // Includes directories that already exist: a killed run may have left them unflushed.
    for (let at = directory; at !== this.#directory && !this.#knownDirectories.has(at); at = dirname(at)) {
      this.#knownDirectories.add(at)
      this.#namesChanged(dirname(at))
    }
  }

  #namesChanged(directory: string): void {
    this.#unsyncedDirectories.set(directory, ++this.#nameChanges)
  }

  async #syncDirectories(): Promise<void> {
    if (this.#unsyncedDirectories.size === 0) return
    const syncs = [...this.#unsyncedDirectories].map(async ([directory, change]) => {
      await syncDirectory(directory)
      if (this.#unsyncedDirectories.get(directory) === change) this.#unsyncedDirectories.delete(directory)
    })
    await Promise.all(syncs)
  }

  /** Throws for a path outside the disk. */
  locate(path: string): string {
    const target = resolve(this.#directory, path)
    if (!target.startsWith(this.#directory + sep)) throw new Error(`path ${path} leaves the disk's directory`)
    return target
  }
}

export async function syncDirectory(directory: string): Promise<void> {
  // Windows cannot open a directory to flush it.
  if (process.platform === 'win32') return
  const descriptor = openSync(directory, 'r')
  try {
    await new Promise<void>((resolve, reject) => fsync(descriptor, (error) => (error ? reject(error) : resolve())))
  } finally {
    closeSync(descriptor)
  }
}
