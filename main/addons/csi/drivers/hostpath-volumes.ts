import { RpcError, type ContentSource } from '../../../api/contracts/csi.ts'
import { BlockInode } from '../../../node/runtime/files/inode.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { copyOf } from '../../../node/runtime/network-disks.ts'
import type { AddonNode } from '../../shared/addon.ts'

export interface HostPathVolume {
  readonly volName: string
  readonly volID: string
  readonly volSize: number
  readonly volAccessType: 'mount' | 'block'
  readonly ephemeral: boolean
  readonly nodeID: string
  readonly attached: boolean
  readonly readOnlyAttach: boolean
  readonly staged: readonly string[]
  readonly published: readonly string[]
  readonly parentVolID?: string
  readonly parentSnapID?: string
}

export interface HostPathSnapshot {
  readonly name: string
  readonly id: string
  readonly volID: string
  readonly creationTime: number
  readonly sizeBytes: number
  readonly readyToUse: boolean
}

interface State {
  readonly volumes: readonly HostPathVolume[]
  readonly snapshots: readonly HostPathSnapshot[]
}

/**
 * The volumes and snapshots of the hostpath driver: directories and files in its data directory, and a file that lists
 * them.
 */
export class HostPathVolumes {
  readonly #context: ProcessContext
  readonly #node: AddonNode
  readonly #directory: string
  readonly #volumes = new Map<string, HostPathVolume>()
  readonly #snapshots = new Map<string, HostPathSnapshot>()

  constructor(context: ProcessContext, node: AddonNode, directory: string) {
    this.#context = context
    this.#node = node
    this.#directory = directory
    const { files } = context
    if (!files.exists(directory)) files.makeDirectory(directory, { parents: true })
    if (!files.exists(this.#stateFile)) return
    const state = JSON.parse(files.readText(this.#stateFile)) as State
    for (const volume of state.volumes) this.#volumes.set(volume.volID, volume)
    for (const snapshot of state.snapshots) this.#snapshots.set(snapshot.id, snapshot)
  }

  get #stateFile(): string {
    return `${this.#directory}/state.json`
  }

  list(): HostPathVolume[] {
    return [...this.#volumes.values()]
  }

  find(id: string): HostPathVolume | undefined {
    return this.#volumes.get(id)
  }

  /** Returns a volume, or throws the real driver's NotFound error. */
  get(id: string): HostPathVolume {
    const volume = this.#volumes.get(id)
    if (!volume) throw new RpcError('NotFound', `volume id ${id} does not exist in the volumes list`)
    return volume
  }

  put(volume: HostPathVolume): void {
    this.#volumes.set(volume.volID, volume)
    this.#save()
  }

  snapshots(): HostPathSnapshot[] {
    return [...this.#snapshots.values()]
  }

  snapshot(id: string): HostPathSnapshot | undefined {
    return this.#snapshots.get(id)
  }

  /** The path of a volume's backing directory, or of a block volume's backing file. */
  pathOf(id: string): string {
    return `${this.#directory}/${id}`
  }

  /** Creates a volume's storage, either empty or copied from its content source. */
  create(volume: HostPathVolume, source: ContentSource | undefined): void {
    const { files } = this.#context
    const path = this.pathOf(volume.volID)
    const from =
      source === undefined
        ? undefined
        : 'snapshotId' in source
          ? this.#snapshotFile(source.snapshotId)
          : this.pathOf(source.volumeId)
    if (from !== undefined) files.place(path, copyOf(files.get(from)))
    else if (volume.volAccessType === 'mount') files.makeDirectory(path, { mode: 0o777 })
    if (volume.volAccessType === 'block') files.fileForWriting(path, { create: true }).allocate(volume.volSize)
    this.put(volume)
  }

  delete(id: string): void {
    const path = this.pathOf(id)
    if (this.#context.files.exists(path)) this.#context.files.remove(path, { recursive: true })
    this.#volumes.delete(id)
    this.#save()
  }

  takeSnapshot(snapshot: HostPathSnapshot): void {
    this.#context.files.place(
      this.#snapshotFile(snapshot.id),
      copyOf(this.#context.files.get(this.pathOf(snapshot.volID))),
    )
    this.#snapshots.set(snapshot.id, snapshot)
    this.#save()
  }

  deleteSnapshot(id: string): void {
    if (!this.#snapshots.delete(id)) return
    this.#context.files.remove(this.#snapshotFile(id), { recursive: true })
    this.#save()
  }

  /** Publishes a volume at a path on the node, as a mounted directory or as a block device backed by its file. */
  publish(volume: HostPathVolume, path: string, readOnly: boolean): void {
    const { files } = this.#context
    const source = this.pathOf(volume.volID)
    if (volume.volAccessType === 'mount') {
      files.bind(source, path, readOnly)
      return
    }
    const data = files.get(source)
    if (data.kind !== 'file') throw new RpcError('Internal', `${source} is not a file`)
    const device = new BlockInode(data)
    if (!files.exists(path)) files.write(path, '')
    files.mount(path, { type: 'devtmpfs', readOnly, root: () => device })
  }

  #snapshotFile(id: string): string {
    return `${this.#directory}/${id}.snap`
  }

  #save(): void {
    const state: State = { volumes: this.list(), snapshots: this.snapshots() }
    this.#context.files.write(this.#stateFile, `${JSON.stringify(state)}\n`, { mode: 0o600 })
    // The API records the driver's answer next, and a crash must not leave a PersistentVolume without its directory.
    this.#node.saveFiles()
  }
}
