import { fileLimits } from '../../../../preload/contract/topics/container-files.ts'
import { FileInode, type DirectoryInode, type Inode } from './inode.ts'

export const keptBytesMax = 1_048_576
const entryBytes = 200

/**
 * A copy of an ended run's root, with only as much of each file as the window shows. It does not refer to the run's
 * quota, and so to its processes. Undefined if it would be too large.
 */
export function keptWrites(root: DirectoryInode): DirectoryInode | undefined {
  let leftBytes = keptBytesMax
  function keep(inode: Inode): Inode {
    leftBytes -= entryBytes
    if (inode.kind === 'directory') {
      const copy = inode.copy()
      for (const name of copy.names()) {
        const child = copy.get(name)!
        if (!child.shared && leftBytes >= 0) copy.set(name, keep(child))
      }
      return copy
    }
    if (inode.kind !== 'file') return inode
    if (inode.generated || inode.program !== undefined) return inode.copy()
    const { held } = inode.parts
    // Nothing writes to the run's buffers again, so one is copied only to let go of the rest of it.
    const isSnug = held.length <= fileLimits.bytes && held.buffer.byteLength <= 2 * held.length + entryBytes
    const start = isSnug ? held : held.slice(0, fileLimits.bytes)
    leftBytes -= start.length
    const copy = new FileInode(start, inode)
    copy.allocate(inode.size)
    return copy
  }
  const kept = keep(root) as DirectoryInode
  return leftBytes < 0 ? undefined : kept
}
