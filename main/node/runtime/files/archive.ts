import type { FileQuota } from '../processes/budget/file-budget.ts'
import { DirectoryInode, FileInode, LinkInode, type Inode } from './inode.ts'

/**
 * One file, directory or symlink: path, mode, owner, group and mtime. Then either a link's target, or a file's byte
 * count, trailing zero count and external blob name. Last, the program that a file executes, and its settings.
 */
type Entry = readonly [
  path: string,
  mode: number,
  uid: number,
  gid: number,
  mtime: number,
  what?: string | readonly [heldBytes: number, zeros: number, elsewhere?: string],
  program?: string,
  settings?: unknown,
]

/** Selects the paths to archive. */
export type PathFilter = (path: string, inode: Inode) => boolean

interface Header {
  /** Absent in version 1, which has no checksum after the contents. Versions 3 to 6 only mark migrations. */
  readonly version?: 2 | 3 | 4 | 5 | 6
  /** System files that must not be installed again. */
  readonly deleted?: readonly string[]
  readonly sequence: number
  /** The size of the data after the header. */
  readonly contentBytes: number
  readonly entries: readonly Entry[]
  /** What was appended to files since their blobs were written. These bytes come after all other contents. */
  readonly tails?: readonly (readonly [path: string, bytes: number])[]
  /** The indexes of the entries that count against the tree's quota. Absent in 0.5.0 and earlier. */
  readonly charged?: readonly number[]
}

/** The entries under a directory that `keeps` selects. Skips generated files, devices and sockets. */
export function entriesOf(
  directory: DirectoryInode,
  keeps: PathFilter,
  prefix = '',
  entries = new Map<string, Inode>(),
): ReadonlyMap<string, Inode> {
  for (const name of directory.names()) {
    const path = prefix + name
    const inode = directory.get(name)
    if (!inode || !keeps(path, inode) || !isArchived(inode)) continue
    entries.set(path, inode)
    if (inode.kind === 'directory') entriesOf(inode, keeps, `${path}/`, entries)
  }
  return entries
}

function isArchived(inode: Inode): boolean {
  if (inode.kind === 'file') return !inode.generated
  return inode.kind === 'directory' || inode.kind === 'link'
}

/** A fingerprint that changes when anything under the directory changes. */
export function fingerprintOf(root: DirectoryInode, keeps: PathFilter, rootPrefix = ''): number {
  let state = 17
  const add = (value: number): void => void (state = (Math.imul(state, 31) + value) | 0)
  const addText = (text: string): void => {
    for (let index = 0; index < text.length; index++) add(text.charCodeAt(index))
  }
  // Every node does this periodically, so it builds no map of `entriesOf`.
  const walk = (directory: DirectoryInode, prefix: string): void => {
    for (const name of directory.names()) {
      const path = prefix + name
      const inode = directory.get(name)
      if (!inode || !keeps(path, inode) || !isArchived(inode)) continue
      add(prefix.length)
      addText(name)
      add(inode.mode)
      add(inode.uid)
      add(inode.gid)
      add(inode.mtime)
      if (inode.kind === 'file') add(inode.size)
      else if (inode.kind === 'link') addText(inode.target)
      else if (inode.kind === 'directory') walk(inode, `${path}/`)
    }
  }
  walk(root, rootPrefix)
  return state
}

/** `elsewhere` returns the external blob that holds a file's first bytes, or undefined to store all inline. */
export function pack(
  root: DirectoryInode,
  keeps: PathFilter,
  { sequence, deleted }: Pick<Header, 'sequence' | 'deleted'>,
  elsewhere: (file: FileInode) => { readonly name: string; readonly length: number } | undefined,
  quota?: FileQuota,
): Uint8Array {
  const charged: number[] = []
  const entries: Entry[] = []
  const parts: Uint8Array[] = []
  const appended = new Map<string, Uint8Array>()
  for (const [path, inode] of entriesOf(root, keeps)) {
    const { mode, uid, gid, mtime } = inode
    if (quota && inode.quota === quota) charged.push(entries.length)
    if (inode.kind === 'link') entries.push([path, mode, uid, gid, mtime, inode.target])
    else if (inode.kind === 'file' && inode.program)
      entries.push([path, mode, uid, gid, mtime, [0, 0], inode.program, inode.settings])
    else if (inode.kind === 'file') {
      const { held, zeros } = inode.parts
      const apart = elsewhere(inode)
      if (apart === undefined) parts.push(held)
      else if (apart.length < held.length) appended.set(path, held.subarray(apart.length))
      entries.push([
        path,
        mode,
        uid,
        gid,
        mtime,
        apart === undefined ? [held.length, zeros] : [apart.length, zeros, apart.name],
      ])
    } else entries.push([path, mode, uid, gid, mtime])
  }
  parts.push(...appended.values())
  const tails = [...appended].map(([path, { length }]) => [path, length] as const)
  const contentBytes = parts.reduce((sum, part) => sum + part.length, 0)
  const header = new TextEncoder().encode(
    JSON.stringify({ version: 6, sequence, deleted, contentBytes, entries, tails, charged } satisfies Header),
  )
  const bytes = new Uint8Array(4 + header.length + contentBytes + 4)
  new DataView(bytes.buffer).setUint32(0, header.length)
  bytes.set(header, 4)
  let at = 4 + header.length
  for (const part of parts) {
    bytes.set(part, at)
    at += part.length
  }
  new DataView(bytes.buffer).setUint32(at, checksumOf(bytes.subarray(0, at)))
  return bytes
}

/** 32-bit FNV-1a. */
export function checksumOf(bytes: Uint8Array): number {
  let hash = 0x811c9dc5 | 0
  for (let at = 0; at < bytes.length; at++) hash = Math.imul(hash ^ bytes[at]!, 0x01000193)
  return hash >>> 0
}

/** The header of an archive; undefined when the archive is damaged. */
function headerOf(bytes: Uint8Array | undefined): { readonly header: Header; readonly contentAt: number } | undefined {
  if (!bytes) return undefined
  try {
    const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
    const contentAt = 4 + view.getUint32(0)
    const header = JSON.parse(new TextDecoder().decode(bytes.subarray(4, contentAt))) as Header
    const end = contentAt + header.contentBytes
    const intact = header.version ? view.getUint32(end) === checksumOf(bytes.subarray(0, end)) : end === bytes.length
    return intact && header.sequence > 0 && header.entries.every(Array.isArray) ? { header, contentAt } : undefined
  } catch {
    return undefined
  }
}

interface ArchiveInfo {
  readonly version: number
  readonly sequence: number
  readonly deleted: readonly string[]
  readonly elsewhere: ReadonlyMap<string, number>
}

/** An intact archive's metadata: its sequence number and external blobs. Undefined if it is damaged. */
export function archiveInfo(bytes: Uint8Array | undefined): ArchiveInfo | undefined {
  const header = headerOf(bytes)?.header
  return (
    header && {
      version: header.version ?? 1,
      sequence: header.sequence,
      deleted: header.deleted ?? [],
      elsewhere: new Map(
        header.entries.flatMap(([, , , , , what]) =>
          typeof what === 'object' && what[2] !== undefined ? [[what[2], what[0]] as const] : [],
        ),
      ),
    }
  )
}

/** Does not follow symlinks. */
export function inodeAt(root: DirectoryInode, path: string): Inode | undefined {
  let inode: Inode | undefined = root
  for (const name of path.split('/')) inode = inode?.kind === 'directory' ? inode.get(name) : undefined
  return inode
}

/**
 * Extracts an archive into `root`, keeping existing entries. `read` loads external blobs. Returns the paths of all
 * files and links, and the files that came from blobs.
 */
export function unpack(
  bytes: Uint8Array,
  root: DirectoryInode,
  read: (name: string, path: string) => Uint8Array | undefined,
  quota?: FileQuota,
): { readonly paths: ReadonlySet<string>; readonly apart: ReadonlyMap<FileInode, string> } {
  const paths = new Set<string>()
  const apart = new Map<FileInode, string>()
  const { header, contentAt } = headerOf(bytes)!
  let at = contentAt
  for (const [path, mode, uid, gid, mtime, what, program, settings] of header.entries) {
    const attributes = { mode, uid, gid, mtime }
    if (what !== undefined) paths.add(path)
    if (what === undefined) {
      const existing = inodeAt(root, path)
      if (existing?.kind === 'directory') existing.setAttributes(attributes)
      else root.plant(path, new DirectoryInode(new Map(), attributes))
    } else if (typeof what === 'string') root.plant(path, new LinkInode(what, attributes))
    else if (program) root.plant(path, new FileInode('', { ...attributes, program, settings: settings ?? undefined }))
    else {
      const [heldBytes, zeros, elsewhere] = what
      const held = elsewhere === undefined ? bytes.slice(at, at + heldBytes) : read(elsewhere, path)
      if (!held) continue
      const file = new FileInode(held, attributes)
      file.allocate(heldBytes + zeros)
      root.plant(path, file)
      if (elsewhere === undefined) at += heldBytes
      else apart.set(file, elsewhere)
    }
  }
  for (const [path, length] of header.tails ?? []) {
    const file = inodeAt(root, path)
    if (file?.kind === 'file' && apart.has(file)) file.writeAt(file.size, bytes.subarray(at, at + length))
    at += length
  }
  for (const index of header.charged ?? []) {
    const inode = inodeAt(root, header.entries[index]?.[0] ?? '')
    if (inode) quota?.restore(inode)
  }
  return { paths, apart }
}
