import type * as NodeFs from 'node:fs'
import { memfs, type Volume } from 'memfs'

type Core = InstanceType<typeof Volume>['_core']
type Link = Core['root']

/** The state of one path. A file's `bytes` replace its content from `offset` to its end. */
export type FileChange =
  | { readonly type: 'removed'; readonly path: string }
  | { readonly type: 'folder'; readonly path: string; readonly mode: number; readonly modifiedAt: number }
  | {
      readonly type: 'file'
      readonly path: string
      readonly mode: number
      readonly modifiedAt: number
      readonly offset: number
      readonly bytes: Uint8Array
    }

/** The file's content before `offset` has not changed. */
type ChangeListener = (path: string, offset: number) => void

const fileType = 0o100_000
const folderType = 0o040_000

/** A file system in memory, whose changes can be followed and applied to another. */
export class MemoryFiles {
  readonly fs: typeof NodeFs
  readonly #core: Core
  readonly #listeners = new Set<ChangeListener>()

  constructor() {
    const { fs, vol } = memfs()
    const core = (this.#core = vol._core)
    this.fs = fs as unknown as typeof NodeFs
    // memfs lists every inode for its statistics alone, which would keep removed and replaced files in memory.
    core.inodes = new Proxy({}, { set: () => true })
    // Its events do not say where a write began, and logs are too large to copy at each append.
    let writtenFrom = 0
    const write = core.write.bind(core)
    core.write = (descriptor, bytes, start, length, position) => {
      const file = core.getFileByFdOrThrow(descriptor, 'write')
      const at = typeof position === 'number' && position >= 0 ? position : file.position
      writtenFrom = file.flags & fs.constants.O_APPEND ? file.getSize() : Math.min(at, file.getSize())
      try {
        return write(descriptor, bytes, start, length, position)
      } finally {
        writtenFrom = 0
      }
    }
    core.changes.listen(({ link, steps, oldSteps }) => {
      if (!oldSteps) return this.#changed(steps.join('/'), writtenFrom)
      for (const root of [oldSteps, steps]) for (const [path] of tree(link, root.join('/'))) this.#changed(path, 0)
    })
  }

  get usedBytes(): number {
    return [...tree(this.#core.root, '')].reduce((sum, [, link]) => sum + link.node.getSize(), 0)
  }

  onChange(listener: ChangeListener): () => void {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  /** Includes `root`, if it exists. */
  pathsUnder(root: string): string[] {
    const link = this.#find(root)
    return link ? Array.from(tree(link, root), ([path]) => path) : []
  }

  stateOf(path: string, from: number): FileChange {
    const node = this.#find(path)?.node
    if (!node) return { type: 'removed', path }
    const common = { path, mode: node.perm, modifiedAt: node.mtime.getTime() }
    if (node.isDirectory()) return { type: 'folder', ...common }
    const offset = from > node.getSize() ? 0 : from
    return { type: 'file', ...common, offset, bytes: new Uint8Array(node.buf.subarray(offset, node.getSize())) }
  }

  /** Ignores permissions, creates missing folders, and changes a file in place, so that its open readers see that. */
  apply(change: FileChange): void {
    const { path } = change
    if (change.type === 'removed') return this.#remove(path)
    const { node } = this.#ensure(path, change.type === 'folder')
    let offset = 0
    if (change.type === 'file') {
      const { buffer, byteOffset, length } = change.bytes
      offset = Math.min(change.offset, node.getSize())
      node.truncate(change.offset)
      node.write(Buffer.from(buffer, byteOffset, length), 0, length, change.offset)
    }
    node.perm = change.mode
    node.mtime = new Date(change.modifiedAt)
    this.#changed(path, offset)
  }

  #find(path: string): Link | undefined {
    let link: Link | undefined = this.#core.root
    for (const name of path.split('/')) if (name) link = link?.getChild(name)
    return link
  }

  #ensure(path: string, isFolder: boolean): Link {
    const found = this.#find(path)
    if (found?.node.isDirectory() === isFolder) return found
    if (found) this.#remove(path)
    const slash = path.lastIndexOf('/')
    const node = this.#core.createNode((isFolder ? folderType : fileType) | 0o700)
    const link = this.#ensure(path.slice(0, slash), true).createChild(path.slice(slash + 1), node)
    this.#changed(path, 0)
    return link
  }

  #remove(root: string): void {
    const paths = this.pathsUnder(root)
    if (paths.length > 0) this.#core.deleteLink(this.#find(root)!)
    for (const path of paths) this.#changed(path, 0)
  }

  #changed(path: string, offset: number): void {
    for (const listener of this.#listeners) listener(path, offset)
  }
}

function* tree(link: Link, path: string): Generator<readonly [string, Link]> {
  yield [path, link]
  for (const [name, child] of link.children) {
    if (child && name !== '.' && name !== '..') yield* tree(child, `${path === '/' ? '' : path}/${name}`)
  }
}

/** This worker's files. */
export const files = new MemoryFiles()
