import { DirectoryInode, FileInode, LinkInode, type Inode } from '../files/inode.ts'

interface Attributes {
  readonly mode?: number
  readonly uid?: number
  readonly gid?: number
  readonly mtime?: number
}

/** One change that a layer makes. Paths are relative to the image's root, with or without a leading slash. */
export type LayerEntry = Attributes & { readonly path: string } & (
    | { readonly type: 'directory' }
    | { readonly type: 'file'; readonly content: Uint8Array | string }
    | { readonly type: 'program'; readonly program: string; readonly settings?: unknown }
    | { readonly type: 'symlink' | 'hardlink'; readonly target: string }
    /** `whiteout` removes the path from the layers below, and `opaque` everything in it. */
    | { readonly type: 'whiteout' | 'opaque' }
  )

/** A layer that cannot be applied. */
export class LayerError extends Error {}

/** The program name for native binaries, which the simulation cannot run. */
export const nativeProgram = 'native'

/** A layer with a deeper path fails the pull. */
const depthMax = 128
/** Path components that one lookup may visit, symbolic links included. */
const stepsMax = 512
const directoriesMax = 100_000

/** The tree of `base` with the layers on top; `base` is unchanged. Throws LayerError. */
export function applyLayers(base: DirectoryInode, layers: readonly (readonly LayerEntry[])[]): DirectoryInode {
  const tree = new LayeredTree(base)
  for (const entries of layers) {
    // Whiteouts hide only lower layers, whatever their position in this layer.
    for (const entry of entries) if (isRemoval(entry)) tree.apply(entry)
    for (const entry of entries) if (!isRemoval(entry)) tree.apply(entry)
  }
  return tree.root.share()
}

const isRemoval = ({ type }: LayerEntry): boolean => type === 'whiteout' || type === 'opaque'

/** Inodes of the base are `shared`; those that layers add are not, until all are applied. */
class LayeredTree {
  readonly root: DirectoryInode
  #directories = 0

  constructor(base: DirectoryInode) {
    this.root = base.copy()
  }

  apply(entry: LayerEntry): void {
    if (entry.type === 'opaque') {
      const directory = this.#directory(namesOf(entry.path), false)
      for (const name of directory?.names() ?? []) directory?.delete(name)
      return
    }
    const names = namesOf(entry.path)
    const name = names.pop()
    const parent = name === undefined ? undefined : this.#directory(names, entry.type !== 'whiteout')
    if (name === undefined || !parent) return
    if (entry.type === 'whiteout') return parent.delete(name)
    const inode = this.#inodeOf(entry, parent.get(name))
    if (inode) parent.set(name, inode)
  }

  /** Returns undefined to keep the existing inode. */
  #inodeOf(entry: LayerEntry, existing: Inode | undefined): Inode | undefined {
    const { mode, uid, gid, mtime } = entry
    const attributes = { mode, uid, gid, mtime }
    // A built-in program replaces the real binary, so it also replaces an upgraded binary or a link to it.
    const builtIn =
      existing?.kind === 'file' && existing.shared && (existing.program ?? nativeProgram) !== nativeProgram
    switch (entry.type) {
      case 'directory': {
        // The real base may have a directory where the built-in one has a link, such as /bin.
        if (existing?.kind === 'link' && existing.shared) return undefined
        if (existing?.kind !== 'directory') return new DirectoryInode(undefined, attributes)
        const own = existing.shared ? existing.copy() : existing
        return Object.assign(own, { mode: mode ?? own.mode, uid: uid ?? 0, gid: gid ?? 0, mtime: mtime ?? 0 })
      }
      case 'file':
        return new FileInode(entry.content, attributes)
      case 'program':
        return builtIn
          ? undefined
          : new FileInode('', { ...attributes, program: entry.program, settings: entry.settings })
      case 'symlink':
        return builtIn ? undefined : new LinkInode(entry.target, attributes)
      case 'hardlink': {
        const names = namesOf(entry.target)
        const name = names.pop() ?? ''
        const target = this.#directory(names, false)?.get(name)
        return target?.kind === 'file' ? target.copy() : undefined
      }
      default:
        return undefined
    }
  }

  /** Resolves a directory for writing. Symlinks resolve as in a chroot, so no path escapes the root. */
  #directory(names: readonly string[], create: boolean): DirectoryInode | undefined {
    const parents = [this.root]
    const pending = [...names].reverse()
    for (let steps = 0; pending.length > 0; steps++) {
      if (steps + pending.length > stepsMax) throw new LayerError(`${shown(names)}: too many levels of symbolic links`)
      if (parents.length > depthMax) throw new LayerError(`${shown(names)}: more than ${depthMax} directories deep`)
      const name = pending.pop()!
      if (name === '..' && parents.length > 1) parents.pop()
      if (name === '..' || name === '.' || name === '') continue
      const parent = parents.at(-1)!
      let next = parent.get(name)
      if (next?.kind === 'link') {
        if (next.target.startsWith('/')) parents.length = 1
        pending.push(...next.target.split('/').reverse())
        continue
      }
      if (next?.kind !== 'directory') {
        if (!create) return undefined
        if (++this.#directories > directoriesMax) throw new LayerError(`more than ${directoriesMax} directories`)
        parent.set(name, (next = new DirectoryInode()))
      } else if (next.shared) parent.set(name, (next = next.copy()))
      parents.push(next)
    }
    return parents.at(-1)
  }
}

const shown = (names: readonly string[]): string => `/${names.join('/')}`.slice(0, 200)

function namesOf(path: string): string[] {
  const names: string[] = []
  for (const name of path.split('/')) {
    if (name === '..') names.pop()
    else if (name !== '' && name !== '.') names.push(name)
  }
  return names
}
