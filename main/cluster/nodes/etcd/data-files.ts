import { readDataDirectory } from '../../../control-plane/etcd/log/storage.ts'
import type { LogDisk } from '../../../control-plane/etcd/log/write-ahead-log.ts'
import type { Kernel } from '../../../kernel/kernel.ts'
import type { Machine } from '../../../kernel/machine.ts'
import type { FileSystem } from '../../../node/runtime/files/file-system.ts'
import { DirectoryInode, DynamicDirectory, FileInode, type Inode } from '../../../node/runtime/files/inode.ts'
import { inSharedFolder } from '../../../node/runtime/files/shared-folder.ts'
import { runtimeState } from '../../../node/runtime/state.ts'

const dataFile = /^(.+)\/member\/(snap|wal)\/([\da-f]{16}-[\da-f]{16}\.\2)$/
/** For data directories in a container's writable layer, which are deleted with the container. */
const scratch = 'var/lib/containers/'
const defaultDataDir = 'var/lib/etcd'

export interface OpenDataDirectory {
  readonly disk: LogDisk
  readonly dataDir: string
  readonly isPersistent: boolean
  close(): void
}

interface Link {
  readonly inode: FileInode
  /** Unlinks the file from the tree. With `keep`, an ordinary copy stays at its current path. */
  release(keep: boolean): void
}

const byMachine = new WeakMap<Machine, EtcdDataFiles>()

export function etcdDataFiles(machine: Machine): EtcdDataFiles {
  let files = byMachine.get(machine)
  if (!files) byMachine.set(machine, (files = new EtcdDataFiles(machine)))
  return files
}

/**
 * etcd writes directly to the node's disk, because the file tree is saved only periodically. This class shows those
 * files in the tree, where users list, copy, move and delete them. It applies such changes to the disk while etcd is
 * not running.
 */
class EtcdDataFiles {
  readonly #machine: Machine
  readonly #links = new Map<string, Link>()
  /** The data directories of running members. */
  readonly #inUse = new Set<string>()
  readonly #scratchOwners = new Map<string, DirectoryInode>()

  constructor(machine: Machine) {
    this.#machine = machine
    const paths = machine.disk.list('').filter((path) => dataFile.test(path))
    const directories = new Map<string, DirectoryInode>()
    for (const path of paths) {
      if (path.startsWith(scratch)) machine.disk.remove(path)
      else if (path.endsWith('.wal')) directories.set(dataFile.exec(path)![1]!, new DirectoryInode())
    }
    for (const [dataDir, member] of directories) {
      this.#root.plant(`${decodeURIComponent(dataDir)}/member`, member)
      for (const path of paths) if (path.startsWith(`${dataDir}/member/`)) this.#link(path, member)
    }
  }

  /** Prepares `path`, as a container sees it, for etcd. Throws FileError when it cannot be used. */
  open(files: FileSystem, path: string, owner: 'cluster' | 'workload' = 'cluster'): OpenDataDirectory {
    const { disk } = this.#machine
    this.reconcile()
    for (const kind of ['snap', 'wal']) files.makeDirectory(`${path}/member/${kind}`, { parents: true, mode: 0o700 })
    // etcd's own test that the directory is writable.
    files.write(`${path}/.touch`, '')
    files.remove(`${path}/.touch`)
    const member = files.get(`${path}/member`) as DirectoryInode
    const hostPath = this.#hostPathOf(files.get(path), path)
    const dataDir = hostPath?.map(escapeName).join('/') ?? this.#scratchDirectory(member)
    if (this.#inUse.has(dataDir)) throw new Error(`cannot open ${path}: fileutil: file already locked`)
    for (const stale of disk.list(`${dataDir}/member/`)) if (!this.#links.has(stale)) disk.remove(stale)
    // Copy the WAL last: a directory without one is ignored when the lab opens.
    for (const kind of ['snap', 'wal']) {
      for (const name of files.list(`${path}/member/${kind}`)) {
        const target = `${dataDir}/member/${kind}/${name}`
        if (!dataFile.test(target) || this.#links.has(target)) continue
        this.#import(target, files.read(`${path}/member/${kind}/${name}`).slice(), member)
      }
    }
    if (owner === 'cluster' && dataDir !== defaultDataDir && disk.list(`${dataDir}/member/`).length === 0)
      this.#adoptLegacyData(dataDir, member)
    // The manifest that names this directory must be as durable as what etcd writes there.
    if (dataDir !== defaultDataDir) runtimeState(this.#machine).kept.save()
    this.#inUse.add(dataDir)
    return {
      dataDir,
      disk: this.#mirror(member),
      isPersistent: hostPath !== undefined,
      close: () => {
        this.#inUse.delete(dataDir)
        this.reconcile()
      },
    }
  }

  /** Turns moved files into ordinary files, and removes moved and deleted files from the disk. */
  reconcile(): void {
    const gone = [...this.#links].filter(
      ([path, { inode }]) =>
        !this.#inUse.has(dataFile.exec(path)?.[1] ?? '') && this.#find(decodeURIComponent(path)) !== inode,
    )
    if (gone.length === 0) return
    for (const [path, link] of gone) {
      link.release(true)
      this.#links.delete(path)
    }
    if (runtimeState(this.#machine).kept.save()) for (const [path] of gone) this.#machine.disk.remove(path)
  }

  /** Version 0.1 ignored the manifest's data directory. Its data moves to where the manifest points. */
  #adoptLegacyData(dataDir: string, member: DirectoryInode): void {
    const disk = this.#mirror(member)
    try {
      const { owner } = readDataDirectory(disk, defaultDataDir)
      if (!owner || owner.founders) return
    } catch {
      // Damage in the old directory must not keep etcd from using another.
      return
    }
    const paths = disk.list(`${defaultDataDir}/member/`).filter((path) => dataFile.test(path))
    for (const path of paths) this.#import(dataDir + path.slice(defaultDataDir.length), disk.read(path)!, member)
    if (dataDir.startsWith(scratch))
      disk.report(
        `etcd's --data-dir is not on a volume, so changes are lost when it stops; set it to /${defaultDataDir}`,
      )
    else for (const path of paths) disk.remove(path)
  }

  #import(path: string, bytes: Uint8Array, member: DirectoryInode): void {
    const { disk } = this.#machine
    disk.write(path, bytes)
    disk.sync(path).catch((error: Error) => disk.report(`cannot flush ${path}: ${error.message}`))
    this.#link(path, member)
  }

  get #root(): DirectoryInode {
    return runtimeState(this.#machine).files.root
  }

  #link(path: string, member: DirectoryInode): void {
    const { disk, kernel } = this.#machine
    const [, , kind = '', name = ''] = dataFile.exec(path)!
    const attributes = { mode: 0o600, mtime: kernel.now() }
    let last: Uint8Array | undefined
    const inode = new FileInode(() => last ?? disk.read(path) ?? '', attributes)
    member.plant(`${kind}/${name}`, inode)
    const parent = member.get(kind) as DirectoryInode
    const holders = withData.get(kernel) ?? new Set()
    withData.set(kernel, holders.add(this))
    this.#links.set(path, {
      inode,
      release(keep) {
        if (keep) last = disk.read(path)
        if (parent.get(name) !== inode) return
        if (last) parent.set(name, new FileInode(last, attributes))
        else parent.delete(name)
      },
    })
  }

  /** Wraps the machine's disk so that `member` mirrors the files that etcd creates and removes. */
  #mirror(member: DirectoryInode): LogDisk {
    const { disk } = this.#machine
    return {
      read: disk.read.bind(disk),
      list: disk.list.bind(disk),
      sync: disk.sync.bind(disk),
      truncate: disk.truncate.bind(disk),
      report: disk.report.bind(disk),
      append: (path, bytes) => {
        disk.append(path, bytes)
        if (!this.#links.has(path)) this.#link(path, member)
      },
      remove: (path) => {
        this.#links.get(path)?.release(false)
        this.#links.delete(path)
        disk.remove(path)
      },
    }
  }

  #find(path: string): Inode | undefined {
    let inode: Inode | undefined = this.#root
    for (const name of namesOf(path)) inode = inode?.kind === 'directory' ? inode.get(name) : undefined
    return inode
  }

  /** A place on the disk for data in a container's own files. Each running member has its own. */
  #scratchDirectory(member: DirectoryInode): string {
    for (let number = 1; ; number++) {
      const path = `${scratch}etcd${number === 1 ? '' : `-${number}`}`
      if (this.#inUse.has(path) && this.#scratchOwners.get(path) !== member) continue
      this.#scratchOwners.set(path, member)
      return path
    }
  }

  /**
   * Mounts do not record their source, so this searches the node's tree. Returns undefined if the directory is not on a
   * volume.
   */
  #hostPathOf(wanted: Inode, likelyPath: string): string[] | undefined {
    if (this.#find(likelyPath) === wanted) return namesOf(likelyPath)
    const queue: [DirectoryInode, string[]][] = [[this.#root, []]]
    for (const [directory, path] of queue) {
      for (const name of directory.names()) {
        const child = directory.get(name)
        if (child === wanted) return [...path, name]
        if (child?.kind !== 'directory' || child instanceof DynamicDirectory || inSharedFolder(child)) continue
        if (path.length > 0 || !['proc', 'sys', 'run'].includes(name)) queue.push([child, [...path, name]])
      }
    }
    return undefined
  }
}

/** The machines that have held etcd's data: a few, even in a large lab. */
const withData = new WeakMap<Kernel, Set<{ reconcile(): void }>>()

export function reconcileDataFiles(kernel: Kernel): void {
  for (const files of withData.get(kernel) ?? []) files.reconcile()
}

const namesOf = (path: string): string[] => path.split('/').filter((name) => name !== '')

/** Disk paths become file names on the host, which may ignore case or forbid characters. */
function escapeName(name: string): string {
  return name.replace(/[^a-z\d._-]|\.$/gu, (character) =>
    [...new TextEncoder().encode(character)].map((byte) => `%${byte.toString(16).padStart(2, '0')}`).join(''),
  )
}
