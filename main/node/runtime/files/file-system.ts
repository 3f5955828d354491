import { decodeBytes, encodeBytes } from '../../../kernel/byte-text.ts'
import { decodeText } from '../../../kernel/text-file.ts'
import { FileError, withPath } from '../../file-error.ts'
import { RpcError, type RpcService } from '../../../api/contracts/csi.ts'
import { DirectoryInode, DynamicDirectory, FileInode, LinkInode, SocketInode, type Inode } from './inode.ts'
import { measuredBytes } from './held-bytes.ts'
import type { Medium } from './medium.ts'
import {
  baseName,
  componentsOf,
  directoryName,
  endsInDots,
  joinPath,
  namesDirectory,
  noPath,
  withoutTrailingSlash,
} from './path.ts'
import {
  actsAsOwner,
  deniedChange,
  mayLink,
  mayRemove,
  maySetGid,
  permits,
  permitsAll,
  setgid,
  type AttributeChange,
} from './permissions.ts'
import { mountsBelow } from './mounts-below.ts'
import { inSharedFolder } from './shared-folder.ts'
import { defaultUmask } from './umask.ts'
import { inodeBytes, type FileQuota } from '../processes/budget/file-budget.ts'
import { allCapabilities, type Capabilities } from '../security/capabilities.ts'
import { Tmpfs, type TmpfsCharge } from './tmpfs.ts'
import type { EditLog } from './edit-log.ts'
import type { AccessBit, Denial, DenialListener } from './denial.ts'

/** Mount points by path. Unlike a Map, it may create them lazily. */
export interface MountTable extends Iterable<readonly [string, MountPoint]> {
  get(path: string): MountPoint | undefined
  has(path: string): boolean
  /** `near` also includes mounts that are visible only from that path, such as those under /proc/PID/root. */
  keys(near?: string): Iterable<string>
  /** Optional indexes: whether any mount lies below a path, or has this last path component. */
  hasBelow?(path: string): boolean
  hasName?(name: string): boolean
  /** Mounts on a resolved path. Unset if mounting is not allowed. */
  attach?(path: string, point: MountPoint): void
  detach?(path: string): void
}

const noMounts: MountTable = new Map()

export interface MountPoint {
  /** Called at every access, so that a volume's replaced files are visible. */
  readonly root: () => Inode
  /** The mount stands in for a symlink and is entered only when that is followed, so recursive commands skip it. */
  readonly isLink?: boolean
  readonly readOnly: boolean
  /** As /proc/mounts names it: `overlay`, `tmpfs`, `ext4`, `proc`. */
  readonly type: string
  /** The backing device, if it is not the node's root disk. */
  readonly device?: string
  /** The storage that its files count against. Unlimited if unset. */
  readonly medium?: Medium
}

export interface Credentials {
  readonly uid: number
  readonly gid: number
  /** Supplementary groups. */
  readonly groups: readonly number[]
}

interface Place {
  readonly directory: DirectoryInode
  readonly name: string
  readonly path: string
  readonly medium: Medium | undefined
}

interface Found {
  readonly inode: Inode
  readonly path: string
  readonly readOnly: boolean
  readonly type: string
  readonly device: string | undefined
  readonly medium: Medium | undefined
}

/** The device column of /proc/mounts. */
export function deviceOf({ type, device }: Pick<MountPoint, 'type' | 'device'>): string {
  return device ?? (type === 'ext4' ? '/dev/vda1' : type)
}

/** PATH_MAX. */
const pathLengthMax = 4_096
const linkDepthMax = 40

/**
 * A container's view of files: the image, its own changes on top, and mounts. Containers share image directories, which
 * are copied on write, one level at a time.
 */
export class FileSystem {
  readonly mounts: MountTable
  readonly now: () => number
  /** The bounding set. */
  readonly capabilities: Capabilities
  /** The user for permission checks. */
  readonly uid: number
  readonly gid: number
  /** Supplementary groups. */
  readonly groups: readonly number[]
  readonly readOnly: boolean
  /** The root's file system type. */
  readonly type: string
  readonly #medium: Medium | undefined
  readonly #writable: readonly string[] | undefined
  /** Set for programs' writes. Cluster components have no quota. */
  quota: FileQuota | undefined
  /** Set for a container, whose writes to a tmpfs count as its memory. */
  readonly #charge: TmpfsCharge | undefined
  /** Called when a file is created, changed, removed, or closed after writing. */
  onChange: (() => void) | undefined
  /** Set for a node's logins. */
  declare edits?: EditLog | undefined
  /** Applies to new files and directories without an explicit mode. `withUmask` sets it. */
  umask: number = defaultUmask
  /** Views of the same files share it, so that each sees the root that another has copied. */
  #layer: { root: DirectoryInode }
  #listener: DenialListener | undefined

  constructor(options: {
    root: DirectoryInode
    mounts?: MountTable
    now: () => number
    uid?: number
    gid?: number
    groups?: readonly number[]
    capabilities?: Capabilities
    readOnly?: boolean
    /** The directories of a read-only root that stay writable. */
    writable?: readonly string[]
    /** The root's file system type. Defaults to overlay. */
    type?: string
    medium?: Medium
    quota?: FileQuota
    charge?: TmpfsCharge
  }) {
    this.#layer = { root: options.root }
    this.mounts = options.mounts ?? noMounts
    this.now = options.now
    this.capabilities = options.capabilities ?? allCapabilities
    this.uid = options.uid ?? 0
    this.gid = options.gid ?? 0
    this.groups = options.groups ?? []
    this.readOnly = options.readOnly ?? false
    this.type = options.type ?? 'overlay'
    this.#medium = options.medium
    this.#writable = options.writable
    this.quota = options.quota
    this.#charge = options.charge
  }

  /** Only root has effective capabilities: Kubernetes sets no ambient ones. */
  can(capability: string): boolean {
    return this.uid === 0 && this.capabilities.has(capability)
  }

  /** Like `can`, for a call that fails without it. Without a capability, the call needs root. */
  demand(capability?: string): boolean {
    const isAllowed = capability === undefined ? this.uid === 0 : this.can(capability)
    if (!isAllowed) this.#listener?.({ capability }, this)
    return isAllowed
  }

  /** Reports a denial, and returns its error. `given` is the path as the program has it. */
  refuse(denial: Denial, given = denial.path): FileError {
    if (!this.#listener) return new FileError(denial.code, given)
    this.#listener(denial, this)
    return FileError.expected(denial.code, given)
  }

  /** Like `find`, for a file that the program cannot do without. */
  findNeeded(path: string): Inode | undefined {
    const inode = this.find(path)
    if (!inode) this.#listener?.({ code: 'ENOENT', path }, this)
    return inode
  }

  /** Throws as access(2) does. */
  access(path: string, bit: AccessBit): Inode {
    const { inode, readOnly } = this.#existing(path)
    if (bit === 2 && readOnly) throw this.refuse({ code: 'EROFS', path, inode })
    this.require(inode, bit, path)
    return inode
  }

  #existing(path: string, followLast = true): Found {
    const found = this.#walk(path, followLast, 0)
    if (!found) throw this.refuse({ code: 'ENOENT', path })
    return found
  }

  /** The root, copied from the image so that another view can write to it. */
  ownRoot(): DirectoryInode {
    return this.#own('/') as DirectoryInode
  }

  /** The size of the writable layer. */
  get writtenBytes(): number {
    return measuredBytes(this.#layer.root)
  }

  /** The image with the container's changes. Undefined if there are none. */
  get writtenRoot(): DirectoryInode | undefined {
    return this.#layer.root.shared ? undefined : this.#layer.root
  }

  /** The root and every writable mount. */
  roots(): Inode[] {
    return [this.#layer.root, ...[...this.mounts].flatMap(([, mount]) => (mount.readOnly ? [] : [mount.root()]))]
  }

  /** Charges a new inode to the quota. Throws ENOSPC or ENAMETOOLONG. */
  #counted<T extends Inode>(inode: T, place: Place): T {
    if (place.path.length >= pathLengthMax) throw new FileError('ENAMETOOLONG', place.path)
    this.quota?.take(inodeBytes, place.path)
    inode.quota = this.quota
    return inode
  }

  #mediumOf(file: FileInode, medium: Medium | undefined): FileInode['medium'] {
    return this.#charge && medium instanceof Tmpfs ? this.#charge.mediumOf(file, medium) : medium
  }

  #chargeTree(inode: Inode, { medium, path }: Place): void {
    if (medium instanceof Tmpfs) this.#charge?.takeTree(inode, medium, path)
  }

  /** The inode at an absolute path, or undefined. Follows symlinks. */
  find(path: string, followLast = true): Inode | undefined {
    const inode = this.#walk(path, followLast, 0)?.inode
    if (inode?.kind === 'file') inode.onLookup?.()
    return inode
  }

  /** Like `find`, or throws ENOENT. */
  get(path: string, followLast = true): Inode {
    const inode = this.find(path, followLast)
    if (!inode) throw this.refuse({ code: 'ENOENT', path })
    return inode
  }

  exists(path: string): boolean {
    return this.find(path) !== undefined
  }

  /** The path with all links resolved. */
  realPath(path: string, followLast = true): string {
    return this.#existing(path, followLast).path
  }

  read(path: string): Uint8Array {
    const inode = this.get(path)
    if (inode.kind === 'directory') throw this.refuse({ code: 'EISDIR', path })
    if (inode.kind !== 'file') return new Uint8Array(0)
    this.require(inode, 4, path)
    try {
      return inode.bytes()
    } catch (error) {
      throw withPath(error, path)
    }
  }

  /** For parsing. To write the text back or print it, use `readExact`. */
  readText(path: string): string {
    return decodeText(this.read(path))
  }

  /** Text that `write` converts back to the same bytes, whatever their encoding. */
  readExact(path: string): string {
    return decodeBytes(this.read(path))
  }

  /** Names in a directory, sorted by code point. */
  list(path: string): string[] {
    const found = this.#existing(path)
    if (found.inode.kind !== 'directory') throw this.refuse({ code: 'ENOTDIR', path })
    this.require(found.inode, 4, path)
    const names = new Set(found.inode.names())
    // A mount point is listed in its parent even if the image has no such directory.
    if (this.#isAncestor(found.path)) {
      const prefix = found.path === '/' ? '/' : `${found.path}/`
      for (const mounted of this.mounts.keys(found.path)) {
        if (mounted.startsWith(prefix)) names.add(mounted.slice(prefix.length).split('/')[0]!)
      }
    }
    return [...names].sort()
  }

  /** Opens for writing: copies the file up from its image, or creates it. Throws as open(2) does. */
  fileForWriting(path: string, options: { create: boolean; exclusive?: boolean; mode?: number }): FileInode {
    if (options.create && path.endsWith('/')) {
      this.#parentOf(path)
      throw this.refuse({ code: 'EISDIR', path })
    }
    const found = this.#walk(path, true, 0)
    if (found) {
      if (options.exclusive) throw new FileError('EEXIST', path)
      if (found.inode.kind === 'directory') throw this.refuse({ code: 'EISDIR', path })
      if (found.inode.kind !== 'file') throw new FileError('EINVAL', path)
      if (found.readOnly) throw this.refuse({ code: 'EROFS', path, inode: found.inode })
      if (found.inode.generated) throw new FileError('EACCES', path)
      this.require(found.inode, 2, path)
      this.edits?.changing(found.path, this.uid, () => found.inode)
      const own = found.inode.shared ? (this.#own(found.path) as FileInode) : found.inode
      own.medium = this.#mediumOf(own, found.medium)
      if (own.quota !== this.quota) this.quota?.adopt(own.storedBytes)
      own.quota = this.quota
      this.onChange?.()
      return own
    }
    if (!options.create) throw this.refuse({ code: 'ENOENT', path })
    const dangling = this.#walk(path, false, 0)
    if (dangling?.inode.kind === 'link') {
      if (options.exclusive) throw new FileError('EEXIST', path)
      return this.fileForWriting(targetOf(dangling.inode, directoryName(dangling.path)), options)
    }
    const place = this.#placeForChange(path)
    const inode = new FileInode('', {
      mode: options.mode ?? 0o666 & ~this.umask,
      uid: this.uid,
      gid: this.#groupIn(place.directory),
      mtime: this.now(),
    })
    inode.medium = this.#mediumOf(inode, place.medium)
    place.directory.set(place.name, this.#counted(inode, place))
    place.directory.mtime = this.now()
    // A shared folder stores a copy, so look the inode up again.
    return inSharedFolder(place.directory) ? (this.get(place.path) as FileInode) : inode
  }

  /** A write that fails leaves the old contents. The bytes are not copied, so the caller must not change them. */
  write(path: string, content: Uint8Array | string, options: { append?: boolean; mode?: number } = {}): void {
    const bytes = typeof content === 'string' ? encodeBytes(content) : content
    try {
      const inode = this.fileForWriting(path, { create: true, mode: options.mode })
      if (options.append) inode.writeAt(inode.size, bytes)
      else inode.replace(bytes)
      inode.mtime = this.now()
    } catch (error) {
      throw withPath(this.whileWriting(error, path), path)
    }
  }

  /** Reports a full medium, which knows neither the path nor the caller. Returns the error. */
  whileWriting(error: unknown, path: string): unknown {
    if (error instanceof FileError && error.code === 'ENOSPC' && !error.reason)
      this.#listener?.({ code: 'ENOSPC', path }, this)
    return error
  }

  makeDirectory(path: string, options: { parents?: boolean; mode?: number } = {}): void {
    if (options.parents) {
      if (this.isDirectory(path)) return
      let sofar = '/'
      for (const part of path.split('/').filter((each) => each !== '')) {
        sofar = joinPath(sofar, part)
        const inode = this.find(sofar)
        if (!inode) this.#makeDirectory(sofar, options.mode, true)
        else if (inode.kind !== 'directory') throw this.refuse({ code: 'ENOTDIR', path: sofar })
      }
    } else this.#makeDirectory(path, options.mode, false)
  }

  #makeDirectory(path: string, mode: number | undefined, mayExist: boolean): void {
    if (this.#entryAt(path)) throw new FileError('EEXIST', path)
    const place = this.#placeForChange(path, true, mayExist)
    const directory = new DirectoryInode(new Map(), {
      mode: (mode ?? 0o777 & ~this.umask) | (place.directory.mode & setgid),
      uid: this.uid,
      gid: this.#groupIn(place.directory),
      mtime: this.now(),
    })
    try {
      place.directory.set(place.name, this.#counted(directory, place))
    } catch (error) {
      throw withPath(error, path)
    }
    place.directory.mtime = this.now()
  }

  /** Removes a file, link or (empty, unless `recursive`) directory. */
  remove(path: string, options: { recursive?: boolean; directory?: boolean } = {}): void {
    const found = this.#existingEntry(path)
    if (found.path === '/') throw this.refuse({ code: 'EBUSY', path })
    const isDirectory = found.inode.kind === 'directory'
    const takesDirectory = options.recursive || options.directory
    if (endsInDots(path))
      throw new FileError(!takesDirectory ? 'EISDIR' : baseName(path) === '.' ? 'EINVAL' : 'ENOTEMPTY', path)
    this.#requireRemovable(found, path)
    if (isDirectory && !takesDirectory) throw this.refuse({ code: 'EISDIR', path })
    if (!isDirectory && options.directory && !options.recursive) throw this.refuse({ code: 'ENOTDIR', path })
    if (this.mounts.has(found.path)) throw this.refuse({ code: 'EBUSY', path })
    if (!options.recursive && this.#hasEntries(found)) throw new FileError('ENOTEMPTY', path)
    const place = this.#placeForChange(found.path)
    place.directory.delete(place.name)
    place.directory.mtime = this.now()
  }

  /** Linux's may_delete. */
  #requireRemovable({ inode, path: at }: Found, path: string): void {
    if (!mayRemove(this, inode, this.#writableParent(at).inode))
      throw this.refuse({ code: 'EPERM', path, inode, change: 'entry' })
  }

  #hasEntries({ inode, path }: Found): boolean {
    return inode.kind === 'directory' && (inode.names().length > 0 || this.#isAncestor(path))
  }

  rename(from: string, to: string): void {
    const found = this.#existingEntry(from)
    const parent = this.#parentOf(to)
    if (this.mounts.has(found.path) || endsInDots(from) || endsInDots(to))
      throw this.refuse({ code: 'EBUSY', path: from })
    const isDirectory = found.inode.kind === 'directory'
    if (!isDirectory && to.endsWith('/')) throw this.refuse({ code: 'ENOTDIR', path: to })
    if (isDirectory && joinPath(parent.path, '').startsWith(joinPath(found.path, ''))) throw new FileError('EINVAL', to)
    const replaced = this.#entryAt(to)
    if (replaced && isSameInode(found, replaced)) return
    const target = replaced?.inode
    this.#requireRemovable(found, from)
    if (replaced) this.#requireRemovable(replaced, to)
    else this.#writableParent(to)
    if (target?.kind === 'directory' && found.inode.kind !== 'directory')
      throw this.refuse({ code: 'EISDIR', path: to })
    if (target && target.kind !== 'directory' && found.inode.kind === 'directory')
      throw this.refuse({ code: 'ENOTDIR', path: to })
    // Its `..` changes.
    if (isDirectory && parent.path !== directoryName(found.path)) this.require(found.inode, 2, from)
    if (target?.kind === 'directory' && target.names().length > 0) throw new FileError('ENOTEMPTY', to)
    const source = this.#placeForChange(found.path)
    const place = this.#placeForChange(to, isDirectory)
    if (inSharedFolder(found.inode) && inSharedFolder(place.directory)) {
      return found.inode.folder.rename(found.inode.path, [...place.directory.path, place.name])
    }
    // The mount would hide the moved file.
    if (target && inSharedFolder(target) && this.mounts.has(place.path)) throw this.refuse({ code: 'EBUSY', path: to })
    const moved = inSharedFolder(found.inode) ? found.inode.copy() : found.inode
    if (place.medium !== source.medium) this.#chargeTree(moved, place)
    place.directory.set(place.name, moved)
    if (place.directory !== source.directory || place.name !== source.name) source.directory.delete(source.name)
    source.directory.mtime = place.directory.mtime = this.now()
    this.edits?.moved(source.path, place.path)
  }

  /** With `replace`, the link replaces an existing file, which is kept if that fails. */
  symbolicLink(target: string, path: string, replace = false): void {
    if (target === '') throw this.refuse({ code: 'ENOENT', path })
    this.#requireFree(path, replace)
    const place = this.#placeForChange(path)
    place.directory.set(
      place.name,
      this.#counted(new LinkInode(target, { uid: this.uid, gid: this.gid, mtime: this.now() }), place),
    )
  }

  /** Like link(2), it does not follow a symbolic link. */
  hardLink(existing: string, path: string, replace = false): void {
    const found = this.#existing(existing, false)
    this.#requireFree(path, replace)
    const parent = this.#parentOf(path)
    if (!parent.readOnly && !mayLink(this, found.inode)) throw new FileError('EPERM', existing)
    this.#writableParent(path)
    if (found.inode.kind === 'directory') throw new FileError('EPERM', existing)
    const inode = found.inode.shared && !found.readOnly ? this.#own(found.path) : found.inode
    const place = this.#placeForChange(path)
    if (inSharedFolder(inode) || inSharedFolder(place.directory)) throw new FileError('EXDEV', path)
    place.directory.set(place.name, inode)
    if (!inode.shared) inode.hardLinked = true
  }

  #requireFree(path: string, replace: boolean): void {
    const found = this.#entryAt(path)
    if (!found) return
    if (!replace) throw new FileError('EEXIST', path)
    if (found.inode.kind === 'directory') throw this.refuse({ code: 'EISDIR', path })
    if (this.mounts.has(found.path)) throw this.refuse({ code: 'EBUSY', path })
  }

  /** Whether two paths resolve to the same file. */
  isSameFile(one: string, other: string, followOne = true, followOther = followOne): boolean {
    const [a, b] = [this.#walk(one, followOne, 0), this.#walk(other, followOther, 0)]
    return a !== undefined && b !== undefined && isSameInode(a, b)
  }

  /** Puts an inode that belongs to no other tree at a path, replacing any existing entry. */
  place(path: string, inode: Inode): void {
    if (inSharedFolder(inode.kind === 'block' ? inode.data : inode)) throw new FileError('EXDEV', path)
    const place = this.#placeForChange(path, inode.kind === 'directory')
    this.#chargeTree(inode, place)
    place.directory.set(place.name, inode)
    place.directory.mtime = this.now()
  }

  /** Bind-mounts `source` on `path`, which is created if it is missing. */
  bind(source: string, path: string, readOnly = false): void {
    const found = this.mountable(source)
    if (!found) throw this.refuse({ code: 'ENOENT', path: source })
    if (!this.exists(path)) {
      if (found.root().kind === 'directory') this.makeDirectory(path, { parents: true })
      else {
        this.makeDirectory(path.slice(0, path.lastIndexOf('/')), { parents: true })
        this.write(path, '')
      }
    }
    this.mount(path, readOnly ? { ...found, readOnly } : found)
  }

  /** Mounts on an existing path. */
  mount(path: string, point: MountPoint): void {
    if (!this.mounts.attach) throw new FileError('EPERM', path)
    // Pods see the node's mounts through hostPath volumes.
    if (inSharedFolder(point.root())) throw new FileError('EPERM', path, 'the workspace cannot be mounted elsewhere')
    this.mounts.attach(this.realPath(path), point)
  }

  /** Does nothing if the path is not a mount point. */
  unmount(path: string): void {
    this.mounts.detach?.(path)
  }

  /** Connects to a Unix socket. */
  dial(path: string): RpcService {
    const inode = this.find(path)
    if (inode?.kind === 'socket' && inode.service) return inode.service
    throw new RpcError(
      'Unavailable',
      `connection error: desc = "transport: Error while dialing: dial unix ${path}: connect: ${inode ? 'connection refused' : 'no such file or directory'}"`,
    )
  }

  /** Listens on a new Unix socket. Returns a function that stops listening. */
  listen(path: string, service: RpcService): () => void {
    if (this.find(path, false)) throw new FileError('EEXIST', path)
    const place = this.#placeForChange(path)
    const socket = new SocketInode(service, { uid: this.uid, gid: this.gid, mtime: this.now() })
    place.directory.set(place.name, socket)
    return () => {
      socket.service = undefined
    }
  }

  /** A MountPoint for bind-mounting the path elsewhere. Undefined if the path does not exist. */
  mountable(path: string): MountPoint | undefined {
    const found = this.#walk(path, true, 0)
    return (
      found && {
        root: () => found.inode,
        readOnly: found.readOnly,
        type: found.type,
        ...(found.device ? { device: found.device } : {}),
        ...(found.medium ? { medium: found.medium } : {}),
      }
    )
  }

  /** A view with `path` as its root. Throws as chroot(2) does. */
  rootedAt(path: string): FileSystem {
    const found = this.#existing(path)
    if (found.inode.kind !== 'directory') throw this.refuse({ code: 'ENOTDIR', path })
    this.require(found.inode, 1, path)
    if (found.path === '/') return this
    // Both views must see each other's changes, so copy a shared image directory first.
    const root = found.inode.shared && !found.readOnly ? (this.#own(found.path) as DirectoryInode) : found.inode
    return new FileSystem({
      root,
      quota: this.quota,
      charge: this.#charge,
      mounts: mountsBelow(this.mounts, found.path),
      now: this.now,
      uid: this.uid,
      gid: this.gid,
      groups: this.groups,
      capabilities: this.capabilities,
      readOnly: found.readOnly,
      type: found.type,
      ...(found.medium ? { medium: found.medium } : {}),
    })
  }

  /** The same files, for another user. */
  as(user: Credentials): FileSystem {
    return this.#view(user, this.capabilities, this.#listener)
  }

  /** The same files, for a caller whose denials `listener` gets. */
  watchedBy(listener: DenialListener | undefined): FileSystem {
    return this.#view(this, this.capabilities, listener)
  }

  /** The same files, as the runtime itself sees them. */
  unrestricted(): FileSystem {
    return this.#view({ uid: 0, gid: 0, groups: [] }, allCapabilities, undefined)
  }

  #view(
    { uid, gid, groups }: Credentials,
    capabilities: Capabilities,
    listener: DenialListener | undefined,
  ): FileSystem {
    const view = new FileSystem({
      uid,
      gid,
      groups,
      root: this.#layer.root,
      quota: this.quota,
      charge: this.#charge,
      mounts: this.mounts,
      now: this.now,
      capabilities,
      readOnly: this.readOnly,
      writable: this.#writable,
      type: this.type,
      medium: this.#medium,
    })
    view.#layer = this.#layer
    view.#listener = listener
    view.onChange = this.onChange
    view.edits = this.edits
    return view
  }

  /** Changes a file's mode, owner or mtime. */
  change(path: string, attributes: AttributeChange, followLast = true): void {
    const found = this.#existing(path, followLast)
    const { mode, uid, gid } = attributes
    const change = uid !== undefined || gid !== undefined ? 'owner' : mode === undefined ? undefined : 'mode'
    if (found.readOnly) throw this.refuse({ code: 'EROFS', path, inode: found.inode, change })
    // Whoever may write to a file may set its time to the present.
    const isTouch = !change && attributes.mtime === this.now()
    if (isTouch && !actsAsOwner(this, found.inode)) this.require(found.inode, 2, path)
    const denied = !isTouch && deniedChange(this, found.inode, attributes)
    if (denied) throw this.refuse({ code: 'EPERM', path, inode: found.inode, change: denied })
    const inode = found.inode.shared ? this.#own(found.path) : found.inode
    if (inSharedFolder(inode)) {
      if (attributes.uid || attributes.gid) throw new FileError('EPERM', path, 'workspace files belong to root')
      inode.folder.change(inode.path, attributes)
    }
    this.onChange?.()
    const keepsSetgid = mode === undefined || maySetGid(this, gid ?? inode.gid)
    inode.setAttributes(keepsSetgid ? attributes : { ...attributes, mode: mode & ~setgid })
  }

  /** Whether the user may read (4), write (2) or execute (1). */
  permits(inode: Inode, bit: AccessBit): boolean {
    return permits(this, inode, bit)
  }

  /**
   * The image's tree, if the container has not modified it. Lookups in it can be cached for all of the image's
   * containers.
   */
  get pristine(): DirectoryInode | undefined {
    return this.#layer.root.shared && !this.mounts.has('/') ? this.#layer.root : undefined
  }

  /** Whether the path is on a read-only mount. */
  isReadOnly(path: string): boolean {
    return this.#walk(path, true, 0)?.readOnly ?? this.readOnly
  }

  /** Throws EACCES. `at` is the inode's path, if it is a directory above `path`. */
  require(inode: Inode, bit: AccessBit, path: string, at?: string): void {
    if (!this.permits(inode, bit)) throw this.refuse({ code: 'EACCES', path, inode, bit, at })
  }

  /** Whether something is mounted below a path. */
  #isAncestor(path: string): boolean {
    if (this.mounts.hasBelow) return this.mounts.hasBelow(path)
    const prefix = path === '/' ? '/' : `${path}/`
    for (const mounted of this.mounts.keys(path)) if (mounted.startsWith(prefix)) return true
    return false
  }

  #mountAt(path: string, name: string): MountPoint | undefined {
    return this.mounts.hasName?.(name) === false ? undefined : this.mounts.get(path)
  }

  /** False too if the path cannot be looked up. */
  isDirectory(path: string, followLast = true): boolean {
    try {
      return this.#walk(path, followLast, 0)?.inode.kind === 'directory'
    } catch (error) {
      if (error instanceof FileError) return false
      throw error
    }
  }

  #walk(path: string, followLast: boolean, depth: number): Found | undefined {
    if (depth > linkDepthMax) throw new FileError('ELOOP', path)
    let parts = componentsOf(path)
    let needsDirectory = namesDirectory(path)
    /** The directories that `..` returns to. */
    const above: Found[] | undefined = parts.includes('..') ? [] : undefined
    const rootMount = this.mounts.get('/')
    let inode: Inode = rootMount ? rootMount.root() : this.#layer.root
    let readOnly = rootMount?.readOnly ?? this.readOnly
    let type = rootMount?.type ?? this.type
    let device = rootMount?.device
    let medium = rootMount ? rootMount.medium : this.#medium
    const searchesAll = this.can('DAC_OVERRIDE')
    let sofar = ''
    for (let index = 0; index < parts.length; index++) {
      const part = parts[index]!
      if (inode.kind !== 'directory') {
        throw this.refuse({ code: 'ENOTDIR', path })
      }
      if (!searchesAll) this.require(inode, 1, path, sofar || '/')
      if (part === '..') {
        const up = above?.pop()
        if (up) ({ inode, path: sofar, readOnly, type, device, medium } = up)
        continue
      }
      above?.push({ inode, path: sofar, readOnly, type, device, medium })
      const follows = followLast || needsDirectory || index < parts.length - 1
      const here: string = `${sofar}/${part}`
      const mount = this.#mountAt(here, part)
      let next: Inode | undefined
      if (mount && (!mount.isLink || follows)) {
        next = mount.root()
        ;({ readOnly, type, device, medium } = mount)
      } else {
        next = inode.get(part)
        if (readOnly && type === this.type && this.#writable?.includes(here)) readOnly = false
        if (!next && this.#isAncestor(here))
          next = new DynamicDirectory(
            () => [],
            () => undefined,
          )
      }
      if (!next) return undefined
      if (next.kind === 'link' && follows) {
        const rest = [targetOf(next, sofar), ...parts.slice(index + 1)].join('/')
        path = needsDirectory ? `${rest}/` : rest
        parts = componentsOf(path)
        if (++depth > linkDepthMax || mount || above || next.target.startsWith('/') || parts.includes('..'))
          return this.#walk(path, followLast, depth)
        // The target is below this directory, as in every projected volume, so the walk need not start again.
        needsDirectory = namesDirectory(path)
        index--
        continue
      }
      inode = next
      sofar = here
    }
    if (needsDirectory && inode.kind !== 'directory') throw this.refuse({ code: 'ENOTDIR', path })
    return { inode, path: sofar === '' ? '/' : sofar, readOnly, type, device, medium }
  }

  /** The directory entry that a path ends in. It is not followed, even before a trailing slash. */
  #entryAt(path: string): Found | undefined {
    return this.#walk(withoutTrailingSlash(path), false, 0)
  }

  /** The entry to remove or rename. */
  #existingEntry(path: string): Found {
    const found = this.#entryAt(path)
    if (!found) throw this.refuse({ code: 'ENOENT', path })
    if (path.endsWith('/') && found.inode.kind !== 'directory') throw this.refuse({ code: 'ENOTDIR', path })
    return found
  }

  #parentOf(path: string): Found {
    const parent = this.#walk(directoryName(path), true, 0)
    if (!parent) throw this.refuse({ code: 'ENOENT', path, bit: 2 })
    if (parent.inode.kind !== 'directory') throw this.refuse({ code: 'ENOTDIR', path })
    return parent
  }

  #writableParent(path: string, mayExist = false, parent = this.#parentOf(path)): Found {
    const { inode, path: at } = parent
    if (parent.readOnly) throw this.refuse({ code: 'EROFS', path, inode, at, mayExist })
    if (parent.type === 'proc') throw this.refuse({ code: 'ENOENT', path })
    if (!permitsAll(this, inode, 3)) throw this.refuse({ code: 'EACCES', path, inode, at, bit: 2, mayExist })
    return parent
  }

  /** The parent directory of `path`, copied from the image if necessary, and checked to be writable. */
  #placeForChange(path: string, forDirectory = false, mayExist = false): Place {
    const parent = this.#parentOf(path)
    const name = baseName(path)
    if (path.endsWith('/') && !forDirectory) throw new FileError(this.#entryAt(path) ? 'ENOTDIR' : 'ENOENT', path)
    if (endsInDots(path)) throw new FileError('EEXIST', path)
    if (name === baseName(noPath)) throw this.refuse({ code: 'ENOENT', path })
    this.#writableParent(path, mayExist, parent)
    const directory = this.#own(parent.path)
    if (directory.kind !== 'directory' || directory instanceof DynamicDirectory) throw new FileError('EACCES', path)
    this.onChange?.()
    const place = { directory, name, path: joinPath(parent.path, name), medium: parent.medium }
    this.edits?.changing(place.path, this.uid, () => directory.get(name))
    return place
  }

  #groupIn(directory: DirectoryInode): number {
    return (directory.mode & setgid) === 0 ? this.gid : directory.gid
  }

  /** Copy-on-write: copies every shared inode along a resolved path, including the last. */
  #own(path: string): Inode {
    const rootMount = this.mounts.get('/')
    if (!rootMount && this.#layer.root.shared) this.#layer.root = this.#layer.root.copy()
    let inode: Inode = rootMount ? rootMount.root() : this.#layer.root
    let sofar = ''
    for (const part of componentsOf(path)) {
      sofar = `${sofar}/${part}`
      const mount = this.#mountAt(sofar, part)
      if (mount) {
        inode = mount.root()
        continue
      }
      const directory = inode as DirectoryInode
      let next = directory.get(part)
      if (!next && this.#isAncestor(sofar)) {
        next = new DirectoryInode()
        directory.set(part, next)
      }
      if (!next) throw this.refuse({ code: 'ENOENT', path })
      if (next.shared && (next.kind === 'directory' || next.kind === 'file')) {
        next = next.copy()
        directory.set(part, next)
      }
      inode = next
    }
    return inode
  }
}

function targetOf({ target }: LinkInode, directory: string): string {
  return target.startsWith('/') ? target : joinPath(directory, target)
}

/** Image files with equal contents may share an inode, and a shared folder makes a new one for each lookup. */
function isSameInode(one: Found, other: Found): boolean {
  return one.path === other.path || (!one.inode.shared && one.inode === other.inode)
}
