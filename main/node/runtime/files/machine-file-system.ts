import type { MachineFiles } from '../../machine-files.ts'
import { FileError } from '../../file-error.ts'
import { fileSystemOn, format } from './formatted-device.ts'
import { FileSystem } from './file-system.ts'
import { heldBytes } from './held-bytes.ts'
import type { DirectoryInode } from './inode.ts'
import { MachineMounts } from './machine-mounts.ts'
import type { Medium } from './medium.ts'
import { Tmpfs } from './tmpfs.ts'

/** A node's own file system: its disk and mounts. Container volumes are parts of it. */
export class MachineFileSystem extends FileSystem implements MachineFiles {
  /** The root of the disk. */
  readonly root: DirectoryInode
  readonly #mounted: MachineMounts

  constructor(options: { readonly root: DirectoryInode; readonly now: () => number; readonly medium: Medium }) {
    const mounts = new MachineMounts()
    super({ ...options, type: 'ext4', mounts })
    this.root = options.root
    this.#mounted = mounts
  }

  mountMemory(path: string, sizeBytes: number): void {
    this.mount(path, new Tmpfs(sizeBytes, this.now()).mountPoint())
  }

  mountDevice(device: string, path: string, type: string): void {
    const inode = this.get(device)
    if (inode.kind !== 'block') throw new FileError('EINVAL', device)
    if (!inode.fileSystem) format(inode, type, this.now())
    this.mount(path, fileSystemOn(inode, device, false)!)
  }

  usage(path: string): { capacityBytes: number; usedBytes: number } | undefined {
    const medium = this.mountable(path)?.medium
    return medium && { capacityBytes: medium.capacityBytes, usedBytes: medium.usedBytes }
  }

  mountsBelow(path: string): string[] {
    if (!this.#mounted.hasBelow(path)) return this.#mounted.has(path) ? [path] : []
    return [...this.#mounted.keys()].filter(
      (mounted) => mounted === path || mounted.startsWith(`${path === '/' ? '' : path}/`),
    )
  }

  watch(path: string, listener: () => void): () => void {
    if (!this.exists(path)) this.makeDirectory(path, { parents: true })
    const directory = this.get(path) as DirectoryInode
    directory.onChange = listener
    return () => {
      if (directory.onChange === listener) directory.onChange = undefined
    }
  }

  /** Called when the node goes down. Drops all mounts, and with them the tmpfs contents. */
  unmountAll(): void {
    this.#mounted.clear()
  }

  /** The total size of files on tmpfs. */
  get memoryBytes(): number {
    let sum = 0
    for (const [, { type, root }] of this.#mounted) if (type === 'tmpfs') sum += heldBytes(root())
    return sum
  }
}
