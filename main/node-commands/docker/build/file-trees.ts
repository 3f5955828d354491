import { ignoreFileText } from '../../../cli/common/file-text.ts'
import { parseDockerignore } from './dockerignore.ts'
import { DirectoryInode, FileInode, LinkInode, type Inode } from '../../../node/runtime/files/inode.ts'
import type { LayerEntry } from '../../../node/runtime/images/layers.ts'
import { SharedDirectory } from '../../../node/runtime/files/shared-folder.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { batchedWork } from '../../../programs/lib/batched-work.ts'
import { contextLimits, sizeCounter } from '../images/limits.ts'

/** Estimates of host time. A context that costs less than `yieldAfterMs` is read in one step. */
const cost = { entryMs: 0.05, patternCharacterMs: 0.0002, yieldAfterMs: 10 }

/**
 * Copies the build context, without the paths that its .dockerignore excludes. Symlinks in the copy cannot escape it.
 * No file is read until the whole context is known to be within the limits.
 */
export async function readContext(
  context: ProcessContext,
  directory: string,
  ignoreFiles: readonly string[],
): Promise<DirectoryInode> {
  const { files } = context
  const ignoreFile = ignoreFiles.find((path) => files.exists(path))
  const ignoreText = ignoreFile === undefined ? '' : ignoreFileText(files.read(ignoreFile), ignoreFile)
  const rules = parseDockerignore(ignoreText)
  const count = sizeCounter('the build context', contextLimits, '; name a smaller directory, or add a .dockerignore')
  const pace = batchedWork(context, cost.yieldAfterMs)
  const unread: (() => void)[] = []
  const fill = async (copy: DirectoryInode, source: Inode, prefix: string): Promise<DirectoryInode> => {
    const entries: { name: string; ignored: boolean }[] = []
    for (const name of files.list(`${directory}/${prefix}`)) {
      await pace(ignoreText.length * cost.patternCharacterMs)
      const ignored = rules.ignores(prefix + name)
      if (!ignored) count(0)
      if (!ignored || rules.hasExceptions) entries.push({ name, ignored })
    }
    for (const { name, ignored } of entries) {
      await pace(cost.entryMs)
      // In the workspace, a lookup by path asks the host about every parent again.
      const inode =
        (source instanceof SharedDirectory && source.get(name)) || files.get(`${directory}/${prefix}${name}`, false)
      const attributes = { mode: inode.mode, mtime: inode.mtime }
      if (inode.kind === 'directory') {
        const before = unread.length
        const below = await fill(new DirectoryInode(undefined, attributes), inode, `${prefix}${name}/`)
        if (!ignored || below.names().length > 0 || unread.length > before) copy.set(name, below)
      } else if (ignored) continue
      else if (inode.kind === 'link') copy.set(name, new LinkInode(inode.target, attributes))
      else if (inode.kind === 'file') {
        const { program, settings } = inode
        count(program ? 0 : inode.size, 0)
        unread.push(() => copy.set(name, new FileInode(inode.bytes().slice(), { ...attributes, program, settings })))
      }
    }
    return copy
  }
  const root = await fill(new DirectoryInode(), files.get(directory), '')
  for (const read of unread) {
    await pace(cost.entryMs)
    read()
  }
  return root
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
