import type { Disk } from '../../kernel/disk.ts'
import type { Kernel } from '../../kernel/kernel.ts'
import { heldBytes } from './files/held-bytes.ts'
import { BlockInode, DirectoryInode, LinkInode, type FileInode, type Inode } from './files/inode.ts'
import { Medium } from './files/medium.ts'
import { PersistedFiles } from './persisted-files.ts'

/** A disk that stands in the network: any machine can have it, one at a time. */
export interface NetworkDisk {
  readonly id: string
  /** What it was asked for as. */
  readonly name: string
  readonly sizeBytes: number
  /** The machine that has it. */
  readonly attachedTo?: string | undefined
  /** What lies on it: a file system, or bytes that only its user understands. */
  readonly content: DirectoryInode | FileInode
}

export interface DiskSnapshot {
  readonly id: string
  readonly name: string
  readonly diskId: string
  readonly sizeBytes: number
  readonly createdAt: number
  readonly content: DirectoryInode | FileInode
}

/**
 * The network storage that all simulated machines share. Each disk and snapshot has a directory with its metadata file
 * and contents.
 */
export class DiskArray {
  readonly #disks = new Map<string, NetworkDisk>()
  readonly #snapshots = new Map<string, DiskSnapshot>()
  readonly #root = new DirectoryInode(
    new Map([
      ['disks', new DirectoryInode()],
      ['snapshots', new DirectoryInode()],
    ]),
  )
  readonly #kept: PersistedFiles | undefined

  /** With a disk to keep it on, what was there when the lab ended is there again. */
  constructor(disk?: Disk) {
    if (!disk) return
    this.#kept = new PersistedFiles(disk, this.#root)
    for (const one of this.#read<NetworkDisk>('disks')) this.#disks.set(one.id, one)
    for (const one of this.#read<DiskSnapshot>('snapshots')) this.#snapshots.set(one.id, one)
  }

  get disks(): ReadonlyMap<string, NetworkDisk> {
    return this.#disks
  }

  get snapshots(): ReadonlyMap<string, DiskSnapshot> {
    return this.#snapshots
  }

  get allocatedBytes(): number {
    return [...this.#disks.values()].reduce((sum, { sizeBytes }) => sum + sizeBytes, 0)
  }

  putDisk(disk: NetworkDisk): void {
    this.#disks.set(disk.id, disk)
    this.#write('disks', disk)
  }

  putSnapshot(snapshot: DiskSnapshot): void {
    this.#snapshots.set(snapshot.id, snapshot)
    this.#write('snapshots', snapshot)
  }

  removeDisk(id: string): void {
    if (this.#disks.delete(id)) this.#directory('disks').delete(id)
  }

  removeSnapshot(id: string): void {
    if (this.#snapshots.delete(id)) this.#directory('snapshots').delete(id)
  }

  save(): boolean {
    return this.#kept?.save() ?? true
  }

  /** Saves the changes so far before any output. */
  expedite(): void {
    this.#kept?.expedite()
  }

  #directory(kind: 'disks' | 'snapshots'): DirectoryInode {
    return this.#root.get(kind) as DirectoryInode
  }

  #write(kind: 'disks' | 'snapshots', { content, ...about }: NetworkDisk | DiskSnapshot): void {
    this.#directory(kind).set(
      about.id,
      new DirectoryInode(
        new Map<string, Inode>([
          ['content', content],
          ['about', new LinkInode(JSON.stringify(about))],
        ]),
      ),
    )
    // The API records the driver's answer next, and a crash must not leave a PersistentVolume without its disk.
    this.#kept?.markEdited()
  }

  *#read<T extends NetworkDisk | DiskSnapshot>(kind: 'disks' | 'snapshots'): Generator<T> {
    const directory = this.#directory(kind)
    for (const id of directory.names()) {
      const kept = directory.get(id) as DirectoryInode
      const about = kept.get('about') as LinkInode
      yield { ...(JSON.parse(about.target) as object), content: kept.get('content') } as T
    }
  }
}

const arrays = new WeakMap<Kernel, DiskArray>()

export function diskArray(kernel: Kernel): DiskArray {
  let array = arrays.get(kernel)
  if (!array) arrays.set(kernel, (array = new DiskArray()))
  return array
}

/** Keeps the network's disks of a simulation on a disk, with what was there. */
export function keepDiskArray(kernel: Kernel, disk: Disk): void {
  arrays.set(kernel, new DiskArray(disk))
}

/** What a machine mounts of a disk: its file system, which is as large as the disk, or the disk itself. */
export function shownOf(
  array: DiskArray,
  id: string,
  readOnly: boolean,
): {
  readonly type: string
  readonly device?: string
  readonly readOnly: boolean
  readonly root: () => Inode
  readonly medium?: Medium
} {
  const { content } = array.disks.get(id)!
  if (content.kind === 'directory')
    return {
      type: 'ext4',
      device: `/dev/disk/by-id/${id}`,
      readOnly,
      root: () => content,
      medium: new Medium(
        () => array.disks.get(id)?.sizeBytes ?? 0,
        () => heldBytes(content),
      ),
    }
  const device = new BlockInode(content)
  return { type: 'devtmpfs', readOnly, root: () => device }
}

/** The whole tree again, with nothing in common. */
export function copyOf<T extends Inode>(inode: T): T {
  if (inode.kind === 'file') return inode.copy() as T
  if (inode.kind !== 'directory') return inode
  const copy = inode.copy()
  for (const name of inode.names()) copy.set(name, copyOf(inode.get(name)!))
  return copy as T
}
