import { FileError } from '../../file-error.ts'
import type { FileInode } from '../files/inode.ts'
import { absolutePath } from '../files/path.ts'
import { isSameFile, SharedFile } from '../files/shared-folder.ts'
import type { ProcessContext } from './program.ts'
import { nullFile, References, type OpenFile } from './open-file.ts'
import { ifReadable } from '../files/config-file.ts'

export type OpenMode = 'read' | 'write' | 'append' | 'read-write' | 'exclusive'

const chunkBytes = 65_536
const readBytesMax = 4 * 1_048_576

/**
 * Opens a path, as shell redirections and cat do. Paths such as `/dev/stdout` and `/proc/1/fd/1` resolve to their
 * descriptors. Throws FileError.
 */
export function openPath(context: ProcessContext, path: string, mode: OpenMode): OpenFile {
  const absolute = context.path(path)
  // open(2) refuses to create such a path before it looks the name up.
  if (mode !== 'read' && absolute.endsWith('/')) context.files.fileForWriting(absolute, { create: true })
  const special = descriptorAt(context, absolute, 0)
  if (special) return special
  if (mode === 'read') {
    const inode = context.files.get(absolute)
    if (inode.kind === 'device') return inode.open()
    if (inode.kind === 'block') return fileHandle(context, inode.data, absolute, false, true)
    if (inode.kind === 'directory') throw context.files.refuse({ code: 'EISDIR', path: absolute }, path)
    if (inode.kind !== 'file') throw new FileError('EINVAL', path)
    if (!ifReadable(() => context.files.access(absolute, 4))) throw new FileError('EACCES', path)
    return fileHandle(context, inode, absolute, false)
  }
  const existing = context.files.find(absolute)
  if (existing?.kind === 'device') {
    const writer = existing.open(true)
    if (mode !== 'read-write' || !existing.fifo) return writer
    const reader = existing.open()
    return { ...writer, read: (limit, whose) => reader.read(limit, whose) }
  }
  if (existing?.kind === 'block') {
    context.files.require(existing, 2, absolute)
    return fileHandle(context, existing.data, absolute, false, true)
  }
  const inode = context.files.fileForWriting(absolute, { create: true, exclusive: mode === 'exclusive' })
  if (mode === 'write') {
    if (inode instanceof SharedFile) inode.truncateRevocably()
    else inode.truncate(0)
    inode.mtime = context.files.now()
  }
  return fileHandle(context, inode, absolute, mode === 'append')
}

/** The descriptor behind a path such as `/dev/stderr`, `/dev/fd/3`, `/proc/1/fd/1` or `/dev/tty`. */
function descriptorAt(context: ProcessContext, path: string, depth: number): OpenFile | undefined {
  if (path === '/dev/tty') return context.terminal?.file
  const standard = { '/dev/stdin': 0, '/dev/stdout': 1, '/dev/stderr': 2 }[path]
  if (standard !== undefined) return context.descriptors[standard] ?? nullFile
  const match = /^\/(?:proc\/(self|\d+)\/fd|dev\/fd)\/(\d+)$/.exec(path)
  if (match) {
    const pid = match[1] === undefined || match[1] === 'self' ? context.pid : Number(match[1])
    const process = pid === context.pid ? context : (context.find(pid) as Partial<ProcessContext> | undefined)
    const file = process?.descriptors?.[Number(match[2])]
    if (!file) throw new FileError('ENOENT', path)
    return file
  }
  // An image's log files are often links to the standard streams.
  const inode = depth < 4 ? context.files.find(path, false) : undefined
  if (inode?.kind === 'link')
    return descriptorAt(context, absolutePath(path.slice(0, path.lastIndexOf('/')), inode.target), depth + 1)
  return undefined
}

/** `fixed` is for block devices, which cannot grow. */
function fileHandle(context: ProcessContext, inode: FileInode, path: string, append: boolean, fixed = false): OpenFile {
  const openedSize = inode.generated ? Infinity : inode.size
  let position = 0
  let written = false
  let { rotations } = inode
  const references = new References()
  return {
    seekable: true,
    inode,
    path,
    unread: (count) => void (position = Math.max(0, position - count)),
    read: (limit = chunkBytes, reader) => {
      // A program that reads its own output would never reach EOF.
      const output = reader?.descriptors?.[1]?.inode
      const end = output && isSameFile(output, inode) ? openedSize : Infinity
      const chunk = inode.slice(position, Math.min(end, position + Math.min(limit, readBytesMax)))
      if (chunk.length === 0) return undefined
      position += chunk.length
      return chunk
    },
    write: (bytes) => {
      if (append || rotations !== inode.rotations) position = inode.size
      rotations = inode.rotations
      if (fixed && position + bytes.length > inode.size) throw new FileError('ENOSPC', '')
      try {
        inode.writeAt(position, bytes)
      } catch (error) {
        throw context.files.whileWriting(error, path)
      }
      position += bytes.length
      written = true
      inode.mtime = context.files.now()
    },
    references,
    retain: () => references.retain(),
    release: () => {
      if (written) context.files.onChange?.()
      written = false
      references.release()
    },
  }
}
