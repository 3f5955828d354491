import { DockerError } from '../errors/docker-error.ts'
import { parseDockerignore } from './dockerignore.ts'
import type { FileSystem } from '../../../node/runtime/files/file-system.ts'
import { DirectoryInode, FileInode, LinkInode, type Inode } from '../../../node/runtime/files/inode.ts'
import type { LayerEntry } from '../../../node/runtime/images/layers.ts'
import { sizeCounter } from '../images/limits.ts'

/**
 * Copies the build context, without the paths that its .dockerignore excludes. Symlinks in the copy cannot escape it.
 */
export function readContext(files: FileSystem, directory: string, ignoreFiles: readonly string[]): DirectoryInode {
  const ignoreFile = ignoreFiles.find((path) => files.exists(path))
  const ignoreText = ignoreFile === undefined ? '' : new TextDecoder().decode(files.read(ignoreFile))
  if (ignoreText.includes('\0')) throw new DockerError(`${ignoreFile} is UTF-16 or binary; save it as UTF-8`)
  const rules = parseDockerignore(ignoreText)
  const count = sizeCounter('the build context', '; name a smaller directory, or add a .dockerignore')
  const fill = (copy: DirectoryInode, prefix: string): DirectoryInode => {
    for (const name of files.list(`${directory}/${prefix}`).sort()) {
      const path = prefix + name
      const ignored = rules.ignores(path)
      if (ignored && !rules.hasExceptions) continue
      const inode = files.get(`${directory}/${path}`, false)
      const attributes = { mode: inode.mode, mtime: inode.mtime }
      count(inode.kind === 'file' && !ignored && !inode.program ? inode.size : 0)
      if (inode.kind === 'directory') {
        const below = fill(new DirectoryInode(undefined, attributes), `${path}/`)
        if (!ignored || below.names().length > 0) copy.set(name, below)
      } else if (ignored) continue
      else if (inode.kind === 'link') copy.set(name, new LinkInode(inode.target, attributes))
      else if (inode.kind === 'file') {
        const { program, settings } = inode
        copy.set(name, new FileInode(inode.bytes().slice(), { ...attributes, program, settings }))
      }
    }
    return copy
  }
  return fill(new DirectoryInode(), '')
}

/**
 * The layer entries that turn `before` into `after` at `path`. Unchanged inodes are shared, so they are compared by
 * identity.
 */
export function changesOf(before: Inode | undefined, after: Inode, path: string): LayerEntry[] {
  const entries: LayerEntry[] = []
  const count = sizeCounter('the layer')
  const visit = (old: Inode | undefined, inode: Inode, at: string): void => {
    if (old === inode) return
    const common = { path: at, mode: inode.mode, uid: inode.uid, gid: inode.gid, mtime: inode.mtime }
    count(inode.kind === 'file' && !inode.program ? inode.size : 0)
    if (old && old.kind !== inode.kind) entries.push({ type: 'whiteout', path: at })
    if (inode.kind === 'link') entries.push({ ...common, type: 'symlink', target: inode.target })
    else if (inode.kind === 'file') {
      const { program, settings } = inode
      entries.push(
        program === undefined
          ? { ...common, type: 'file', content: inode.bytes().slice() }
          : { ...common, type: 'program', program, settings },
      )
    } else if (inode.kind === 'directory') {
      const previous = old?.kind === 'directory' ? old : undefined
      const prefix = at === '/' ? '' : at
      if (at !== '/') entries.push({ ...common, type: 'directory' })
      for (const name of previous?.names() ?? [])
        if (!inode.get(name)) entries.push({ type: 'whiteout', path: `${prefix}/${name}` })
      for (const name of inode.names().sort()) visit(previous?.get(name), inode.get(name)!, `${prefix}/${name}`)
    }
  }
  visit(before, after, path)
  return entries
}
