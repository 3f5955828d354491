import { DirectoryInode, DynamicDirectory, FileInode, type Inode } from './inode.ts'

/** The size of a tree's own files. Image files and generated files do not count. */
export function heldBytes(inode: Inode): number {
  if (inode.shared) return 0
  if (inode.kind === 'file') return inode.generated || inode.program !== undefined ? 0 : inode.allocatedBytes
  if (inode.kind !== 'directory' || inode instanceof DynamicDirectory) return 0
  let sum = 0
  for (const name of inode.names()) {
    const child = inode.get(name)
    if (child) sum += heldBytes(child)
  }
  return sum
}

const measured = new WeakMap<DirectoryInode, { readonly changes: number; readonly bytes: number }>()

/** `heldBytes` for a tree that is polled, as by the eviction manager. It is walked again only after a file has changed. */
export function measuredBytes(root: DirectoryInode): number {
  if (root.shared) return 0
  const changes = DirectoryInode.changes + FileInode.writes
  let last = measured.get(root)
  if (last?.changes !== changes) measured.set(root, (last = { changes, bytes: heldBytes(root) }))
  return last.bytes
}
