import * as fs from 'node:fs'
import { join } from 'node:path'
import type { SharedPath } from '../../node/runtime/files/shared-folder.ts'
import { workspaceLimits, WorkspaceFolder } from '../../cluster/console/workspace-folder.node.ts'

/** A change that the lab made through its mount: a method of `SharedFolder` and its arguments. */
export interface MountWrite {
  readonly method: 'create' | 'write' | 'replace' | 'truncate' | 'change' | 'rename' | 'remove'
  readonly args: readonly [SharedPath, ...unknown[]]
}

type Change =
  | { readonly type: 'file'; readonly path: string; readonly bytes: Uint8Array; readonly mode: number }
  | { readonly type: 'directory'; readonly path: string; readonly mode: number }
  | { readonly type: 'link'; readonly path: string; readonly target: string }
  | { readonly type: 'removed'; readonly path: string }
  | ({ readonly type: 'mount'; readonly path: string } & MountWrite)
  /** A path that is missing from the history from here on, or '' if none is. */
  | { readonly type: 'omitted'; readonly path: string }

/** When a change was noticed: after `events` events, at lab time `time`. */
export interface Stamp {
  readonly events: number
  readonly time: number
}

export type WorkspaceRecord = Change & Stamp & { readonly mtime?: number }

/** Scans take at most 1/100 of wall time. */
const scanShare = 100
/** Modification times are coarse, so a file this new can change again without a new mtime. */
const racyMs = 20

/** Records a workspace's contents over time. Edits on the host are found by scanning, since watchers miss some. */
export class WorkspaceHistory {
  readonly #root: string
  readonly #record: (record: WorkspaceRecord) => void
  readonly #stamp: () => Stamp
  /** The signature of each entry as last recorded, by its slash-separated path. */
  #known = new Map<string, string>()
  #omitted = ''
  #hasScanned = false
  #nextScanAt = 0

  constructor(root: string, record: (record: WorkspaceRecord) => void, stamp: () => Stamp) {
    this.#root = root
    this.#record = record
    this.#stamp = stamp
  }

  /**
   * Rebuilds the folder from another lab's history, which this one continues. Returns a path that could not be
   * restored, or ''.
   */
  restore(records: Iterable<WorkspaceRecord>): string {
    fs.mkdirSync(this.#root, { recursive: true })
    // No limits apply, because the original lab accepted these writes.
    const mount = new WorkspaceFolder(this.#root, { ...workspaceLimits, totalBytes: Infinity, entries: Infinity })
    let omitted = ''
    let failed = ''
    for (const record of records) {
      this.#record(record)
      try {
        if (record.type === 'omitted') omitted = record.path
        else this.#apply(record, mount)
      } catch {
        failed ||= record.path
      }
    }
    this.#hasScanned = true
    this.#known = new Map([...this.#entries()].map(([path, stat]) => [path, signatureOf(stat)]))
    return omitted || failed
  }

  scanIfDue(): void {
    if (performance.now() >= this.#nextScanAt) this.scan()
  }

  scan(): void {
    // The first scan counts as the state at the run's start.
    const stamp = this.#hasScanned ? this.#stamp() : { events: 0, time: 0 }
    this.#hasScanned = true
    const startedAt = performance.now()
    const found = new Map<string, fs.Stats>()
    let omitted = ''
    let bytes = 0
    for (const [path, stat] of this.#entries()) {
      const size = stat.isFile() ? stat.size : 0
      const isFull = found.size >= workspaceLimits.entries
      if (isFull || size > workspaceLimits.fileBytes || bytes + size > workspaceLimits.totalBytes) omitted ||= path
      else {
        bytes += size
        found.set(path, stat)
      }
      if (isFull) break
    }
    this.#nextScanAt = startedAt + (performance.now() - startedAt) * scanShare
    for (const path of this.#known.keys()) {
      if (found.has(path)) continue
      this.#known.delete(path)
      this.#record({ type: 'removed', path, ...stamp })
    }
    for (const [path, stat] of found) {
      if (this.#known.get(path) === signatureOf(stat)) continue
      try {
        this.#record({ ...this.#read(path, stat), ...stamp, mtime: stat.mtimeMs })
        this.#known.set(path, stat.isFile() && Math.abs(Date.now() - stat.ctimeMs) < racyMs ? '' : signatureOf(stat))
      } catch {
        omitted ||= path
      }
    }
    if (omitted !== this.#omitted) this.#record({ type: 'omitted', path: (this.#omitted = omitted), ...stamp })
  }

  /** Call before the lab uses a path, so that the history is never behind what the lab has seen. */
  notice(path: SharedPath): void {
    const key = path.join('/')
    if (this.#hasScanned && (key === '' || this.#known.get(key) === this.#signatureAt(key))) return
    // A path beyond the limits always looks new, so its scans are rate-limited.
    if (this.#omitted && !this.#known.has(key)) this.scanIfDue()
    else this.scan()
  }

  /** Records the write and not the file, which may be a log that grows by a line at a time. */
  noteWrite(write: MountWrite): void {
    const path = write.args[0].join('/')
    const isTracked = path === '' || this.#known.has(path) || (write.method === 'create' && !this.#omitted)
    if (!isTracked) return
    if (write.method === 'rename') return this.scan()
    const stat = this.#stat(path)
    this.#record({ type: 'mount', path, ...write, ...this.#stamp(), mtime: stat?.mtimeMs })
    if (!stat) this.#known.delete(path)
    else if (path !== '') this.#known.set(path, signatureOf(stat))
  }

  /** Walks breadth first, so that the limits cut off the deepest entries. Follows no links. */
  *#entries(): Iterable<readonly [string, fs.Stats]> {
    const directories = ['']
    for (const directory of directories) {
      for (const name of attempt(() => fs.readdirSync(join(this.#root, directory))) ?? []) {
        const stat = this.#stat(directory + name)
        if (stat?.isDirectory()) directories.push(`${directory}${name}/`)
        if (stat) yield [directory + name, stat]
      }
    }
  }

  /** Also returns undefined for sockets, pipes and devices. */
  #stat(path: string): fs.Stats | undefined {
    const stat = attempt(() => fs.lstatSync(join(this.#root, path), { throwIfNoEntry: false }))
    return stat && (stat.isFile() || stat.isDirectory() || stat.isSymbolicLink()) ? stat : undefined
  }

  #signatureAt(path: string): string | undefined {
    const stat = this.#stat(path)
    return stat && signatureOf(stat)
  }

  #read(path: string, stat: fs.Stats): Change {
    const real = join(this.#root, path)
    const mode = stat.mode & 0o777
    if (stat.isDirectory()) return { type: 'directory', path, mode }
    if (stat.isSymbolicLink()) return { type: 'link', path, target: fs.readlinkSync(real) }
    // The mount refuses hard links, which may also lie outside the folder. A copy would let the branch's nodes read the
    // file.
    if (stat.nlink > 1) throw new Error('hard link')
    return { type: 'file', path, bytes: fs.readFileSync(real), mode }
  }

  #apply(record: WorkspaceRecord, mount: WorkspaceFolder): void {
    const real = join(this.#root, record.path)
    const parts = record.path.split('/')
    // Nothing is written or removed through a link.
    const hasParent = parts.slice(1).every((_, at) => this.#stat(parts.slice(0, at + 1).join('/'))?.isDirectory())
    if (!hasParent && record.type === 'removed') return
    if (!hasParent) throw new Error('no such directory')
    if (record.type === 'mount') Reflect.apply(mount[record.method].bind(mount), undefined, record.args)
    else if (record.type !== 'directory' || !this.#stat(record.path)?.isDirectory())
      fs.rmSync(real, { recursive: true, force: true })
    if (record.type === 'link') fs.symlinkSync(record.target, real)
    if (record.type === 'file') fs.writeFileSync(real, record.bytes, { flag: 'wx' })
    if (record.type === 'file') fs.chmodSync(real, record.mode)
    if (record.type === 'directory') fs.mkdirSync(real, { recursive: true })
    if (record.type === 'directory') fs.chmodSync(real, record.mode | 0o700)
    if (record.mtime !== undefined) fs.lutimesSync(real, record.mtime / 1_000, record.mtime / 1_000)
  }
}

function signatureOf(stat: fs.Stats): string {
  return stat.isDirectory() ? `${stat.mode}` : `${stat.mode} ${stat.ino} ${stat.size} ${stat.mtimeMs} ${stat.ctimeMs}`
}

function attempt<T>(work: () => T): T | undefined {
  try {
    return work()
  } catch {
    return undefined
  }
}
