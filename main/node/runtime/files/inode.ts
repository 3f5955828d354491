import type { RpcService } from '../../../api/contracts/csi.ts'
import type { OpenFile } from '../processes/open-file.ts'
import { FileError } from '../../file-error.ts'
import type { Medium } from './medium.ts'
import { areZeros } from './zeros.ts'
import type { FileQuota } from '../processes/budget/file-budget.ts'
import { memoize } from '../../../api/machinery/memoize.ts'

const encoder = new TextEncoder()
/** Every node installs the same small files, which can share their bytes because a write copies them first. */
const sharedBytes = memoize((text) => encoder.encode(text), 256)
const sharedLengthMax = 4_096

/** A node of a file tree. `shared` nodes belong to an image and are copied on write. */
export type Inode = FileInode | DirectoryInode | LinkInode | DeviceInode | BlockInode | SocketInode

interface Attributes {
  mode?: number
  uid?: number
  gid?: number
  mtime?: number
}

/** A stored file tree, which its inodes tell of every change. */
export interface ChangeTracker {
  changed(): void
}

// Fields are assigned in the constructor: V8 is slow to run one field initializer for many subclasses.
abstract class Node {
  /** Permission bits, setuid, setgid and sticky. */
  declare readonly mode: number
  declare readonly uid: number
  declare readonly gid: number
  /** Virtual ms since the epoch. */
  declare mtime: number
  declare shared: boolean
  /** The quota of the program that created the file or last opened it for writing. */
  declare quota: FileQuota | undefined
  declare tracker: ChangeTracker | undefined
  /** Set once the inode has been given a second name. */
  declare hardLinked?: true

  constructor(attributes: Attributes, mode: number) {
    this.mode = attributes.mode ?? mode
    this.uid = attributes.uid ?? 0
    this.gid = attributes.gid ?? 0
    this.mtime = attributes.mtime ?? 0
    this.shared = false
    this.quota = undefined
    this.tracker = undefined
  }

  setAttributes({ mode = this.mode, uid = this.uid, gid = this.gid, mtime = this.mtime }: Attributes): void {
    Object.assign(this, { mode, uid, gid, mtime })
    this.tracker?.changed()
  }
}

/**
 * A regular file, with stored bytes or with contents generated at every read (/proc). Long runs of trailing zeros (dd
 * from /dev/zero, truncate) are counted instead of stored.
 */
export class FileInode extends Node {
  /** Counts the writes to any file. It only invalidates caches. */
  static writes = 0
  readonly kind = 'file'
  /** The simulated program that this file executes. */
  readonly program: string | undefined
  /** The image catalogue's settings for this executable. */
  readonly settings: unknown
  /** Counts rotations as a log, after each of which its writers start again at its end. */
  declare rotations?: number
  /** Called when a path leads to this file. */
  declare onLookup?: () => void
  /** Called after every write. */
  onWrite: (() => void) | undefined
  /** The storage that the file counts against. Set when it is opened for writing. */
  medium: Pick<Medium, 'take'> | undefined
  /** Counts writes, which need not change the size or mtime. */
  #revision = 0
  #appends = 0
  #buffer: Uint8Array
  #length: number
  #text: string | undefined
  /** The number of zeros after the stored bytes. */
  #zeros = 0
  /** How many of those zeros are a hole, which uses no disk space. */
  #holeBytes = 0
  readonly #source: (() => Uint8Array | string) | undefined

  constructor(
    content: Uint8Array | string | (() => Uint8Array | string) = '',
    attributes: Attributes & { program?: string; settings?: unknown } = {},
  ) {
    super(attributes, attributes.program === undefined ? 0o644 : 0o755)
    this.program = attributes.program
    this.settings = attributes.settings
    this.#buffer = empty
    this.#length = 0
    if (typeof content === 'function') this.#source = content
    else if (typeof content === 'string') this.#text = content
    else {
      this.#buffer = content
      this.#length = content.length
    }
  }

  /** The current contents. The view is valid until the next write. */
  bytes(): Uint8Array {
    const held = this.#held()
    if (this.#zeros === 0) return held
    if (held.length + this.#zeros > wholeBytesMax) throw new FileError('ENOMEM', '')
    const whole = new Uint8Array(held.length + this.#zeros)
    whole.set(held)
    return whole
  }

  slice(start: number, end: number): Uint8Array {
    const held = this.#held()
    const last = Math.min(end, held.length + this.#zeros)
    if (last <= held.length) return held.slice(start, Math.max(start, last))
    const part = new Uint8Array(Math.max(0, last - start))
    if (start < held.length) part.set(held.subarray(start))
    return part
  }

  #held(): Uint8Array {
    if (this.#source) {
      const content = this.#source()
      return typeof content === 'string' ? encoder.encode(content) : content
    }
    if (this.#text !== undefined) {
      this.#buffer = this.#text.length > sharedLengthMax ? encoder.encode(this.#text) : sharedBytes(this.#text)
      this.#length = this.#buffer.length
      this.#text = undefined
    }
    return this.#length === this.#buffer.length ? this.#buffer : this.#buffer.subarray(0, this.#length)
  }

  get size(): number {
    return this.program === undefined ? this.#held().length + this.#zeros : programSizeBytes
  }

  /** The stored bytes, and the number of zeros that follow them. */
  get parts(): { readonly held: Uint8Array; readonly zeros: number } {
    return { held: this.#held(), zeros: this.#zeros }
  }

  /** The host memory that the file uses. */
  get storedBytes(): number {
    return this.#length
  }

  /** The simulated disk space that the file uses. */
  get allocatedBytes(): number {
    return this.size - this.#holeBytes
  }

  get revision(): number {
    return this.#revision
  }

  /** Counts the writes other than appends. */
  get rewrites(): number {
    return this.#revision - this.#appends
  }

  /** Whether the contents are generated on read, and so cannot be written. */
  get generated(): boolean {
    return this.#source !== undefined
  }

  /** Throws ENOSPC if the medium is full. */
  writeAt(position: number, bytes: Uint8Array): void {
    const end = position + bytes.length
    this.medium?.take(Math.max(0, end - this.size), '')
    if (position === this.size && (this.#zeros > 0 || bytes.length >= countedZerosMin) && areZeros(bytes)) {
      this.#zeros += bytes.length
      this.#written()
      return
    }
    this.quota?.take(Math.max(end, this.size) - this.#length)
    if (this.#zeros > 0) this.#fill()
    const current = this.#held()
    // Never write into a buffer that was passed in: it may be shared with an image or a ConfigMap.
    if (end > this.#buffer.length || !this.#owned) {
      const grown = new Uint8Array(
        Math.max(
          end,
          this.#length,
          Math.min(this.#buffer.length * 2, this.#buffer.length + Math.max(1_048_576, this.#buffer.length >> 2)),
          64,
        ),
      )
      grown.set(current)
      this.#buffer = grown
      this.#owned = true
    }
    this.#buffer.set(bytes, position)
    if (position >= this.#length) this.#appends++
    if (end > this.#length) this.#length = end
    this.#written()
  }

  #written(): void {
    this.#revision++
    FileInode.writes++
    this.tracker?.changed()
    this.onWrite?.()
  }

  #owned = false

  /** Turns the counted zeros into stored bytes, before a write among them. */
  #fill(): void {
    const whole = this.bytes()
    this.#buffer = whole
    this.#length = whole.length
    this.#owned = true
    this.#zeros = 0
    this.#holeBytes = 0
  }

  truncate(length: number): void {
    const held = this.#held()
    if (length <= held.length) {
      this.#buffer = length === 0 ? empty : held.slice(0, length)
      this.#owned = length > 0
      this.#length = length
    }
    const zeros = Math.max(0, length - held.length)
    this.#holeBytes = Math.min(zeros, this.#holeBytes + Math.max(0, zeros - this.#zeros))
    this.#zeros = zeros
    this.#written()
  }

  /**
   * Replaces the contents without copying, so the caller must not change `bytes`. Throws ENOSPC if the medium is full.
   */
  replace(bytes: Uint8Array): void {
    this.medium?.take(Math.max(0, bytes.length - this.size), '')
    this.quota?.take(bytes.length - this.#length)
    this.#text = undefined
    this.#buffer = bytes
    this.#length = bytes.length
    this.#owned = false
    this.#zeros = 0
    this.#holeBytes = 0
    this.#written()
  }

  /** Reserves space up to `length` without writing, like fallocate. */
  allocate(length: number): void {
    const more = length - this.size
    if (more <= 0) return
    this.medium?.take(more, '')
    this.#held()
    this.#zeros += more
    this.#written()
  }

  copy(): FileInode {
    const content = this.#source ?? this.#text ?? this.#held()
    const copy = new FileInode(content, {
      mode: this.mode,
      uid: this.uid,
      gid: this.gid,
      mtime: this.mtime,
      program: this.program,
      settings: this.settings,
    })
    copy.#zeros = this.#zeros
    copy.#holeBytes = this.#holeBytes
    return copy
  }
}

const empty = new Uint8Array(0)
const programSizeBytes = 1_048_576
/** Shorter runs are not worth counting. */
const countedZerosMin = 4096
/** Larger files can only be read in parts. */
const wholeBytesMax = 512 * 1_048_576

/** A directory. `DirectoryInode` itself keeps a map; dynamic ones (/proc) override `get` and `names`. */
export class DirectoryInode extends Node {
  /** Counts the entries that were set or deleted in any directory. It only invalidates caches. */
  static changes = 0
  readonly kind = 'directory'
  /** Called after an entry is added or removed. */
  onChange: (() => void) | undefined
  /** Created with the first entry: each node has dozens of directories that stay empty. */
  #entries: Map<string, Inode> | undefined

  constructor(entries?: Map<string, Inode>, attributes: Attributes = {}) {
    super(attributes, 0o755)
    this.#entries = entries
  }

  get(name: string): Inode | undefined {
    return this.#entries?.get(name)
  }

  names(): string[] {
    return this.#entries ? [...this.#entries.keys()] : []
  }

  set(name: string, inode: Inode): void {
    this.#entries ??= new Map()
    this.#entries.set(name, inode)
    DirectoryInode.changes++
    this.tracker?.changed()
    this.onChange?.()
  }

  delete(name: string): void {
    this.#entries?.delete(name)
    DirectoryInode.changes++
    this.tracker?.changed()
    this.onChange?.()
  }

  /** Adds an inode at a relative path, creating parent directories. For building trees. */
  plant(path: string, inode: Inode): void {
    const parts = path.split('/').filter((part) => part !== '')
    const name = parts.pop()
    if (name === undefined) return
    let directory: DirectoryInode | undefined
    for (const part of parts) {
      let next: Inode | undefined = (directory ?? this).get(part)
      if (next?.kind !== 'directory') (directory ?? this).set(part, (next = new DirectoryInode()))
      directory = next
    }
    ;(directory ?? this).set(name, inode)
  }

  /** One level deep: the children stay shared. */
  copy(): DirectoryInode {
    return new DirectoryInode(new Map(this.#entries), {
      mode: this.mode,
      uid: this.uid,
      gid: this.gid,
      mtime: this.mtime,
    })
  }

  /** Marks the whole tree as belonging to an image. */
  share(): this {
    this.shared = true
    for (const inode of this.#entries?.values() ?? []) {
      if (inode.kind === 'directory') inode.share()
      else inode.shared = true
    }
    return this
  }
}

/** A directory whose entries are computed on access. */
export class DynamicDirectory extends DirectoryInode {
  readonly #get: (name: string) => Inode | undefined
  readonly #names: () => string[]

  constructor(names: () => string[], get: (name: string) => Inode | undefined) {
    super(undefined, { mode: 0o555 })
    this.#names = names
    this.#get = get
  }

  override get(name: string): Inode | undefined {
    return this.#get(name)
  }

  override names(): string[] {
    return this.#names()
  }
}

export class LinkInode extends Node {
  readonly kind = 'link'
  readonly target: string
  constructor(target: string, attributes: Attributes = {}) {
    super(attributes, 0o777)
    this.target = target
  }
}

/** A character device. Each open returns a new stream. */
export class DeviceInode extends Node {
  readonly kind = 'device'
  readonly open: (writing?: boolean) => OpenFile
  /** Whether this is a named pipe. */
  readonly fifo: boolean
  constructor(open: (writing?: boolean) => OpenFile, attributes: Attributes = {}, fifo = false) {
    super(attributes, 0o666)
    this.fifo = fifo
    this.open = open
  }
}

/** A block device: a disk or partition of fixed size. */
export class BlockInode extends Node {
  readonly kind = 'block'
  readonly data: FileInode
  /** A loop device's backing file. */
  backing: string | undefined
  /** The file system that mkfs created. */
  fileSystem: { readonly type: string; readonly root: DirectoryInode } | undefined
  constructor(data: FileInode, attributes: Attributes = {}) {
    super(attributes, 0o660)
    this.data = data
  }
}

/** A Unix socket and its listener. */
export class SocketInode extends Node {
  readonly kind = 'socket'
  /** Undefined after the listener closes. */
  service: RpcService | undefined
  constructor(service: RpcService, attributes: Attributes = {}) {
    super(attributes, 0o755)
    this.service = service
  }
}
