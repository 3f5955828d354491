import { csiService, RpcError, type CsiMethods, type CsiSnapshot, type RpcService } from '../../../api/contracts/csi.ts'
import type { CommandLine } from '../../../api/machinery/command-line.ts'
import { DirectoryInode, FileInode } from '../../../node/runtime/files/inode.ts'
import { sizeOf } from '../../../programs/lib/options.ts'
import type { ProcessContext, Program } from '../../../node/runtime/processes/program.ts'
import { serveDriver } from '../../shared/csi-socket.ts'
import {
  copyOf,
  diskArray,
  shownOf,
  type DiskArray,
  type DiskSnapshot,
  type NetworkDisk,
} from '../../../node/runtime/network-disks.ts'
import { withFlags } from '../../shared/flags.ts'
import { diskDriverUsage } from './flags.ts'

/** The latency of each CSI call, in ms. As with real disks, attaching is the slowest. */
const costs: Readonly<Record<string, number>> = {
  CreateVolume: 900,
  DeleteVolume: 400,
  ControllerPublishVolume: 1_800,
  ControllerUnpublishVolume: 1_500,
  ControllerExpandVolume: 700,
  CreateSnapshot: 1_200,
  NodeStageVolume: 250,
  NodeExpandVolume: 200,
}
const callMs = 3
/** How often disk changes are saved, so that they survive closing the lab. */
const keepMs = 10_000

/**
 * A CSI driver for network disks, which attach to the node that runs their pod. One program provides both the
 * controller and node services.
 */
export const diskDriver: Program = withFlags(diskDriverUsage, async (context, flags) => {
  const driver = new DiskDriver(context, flags)
  serveDriver(context, flags, driver.service)
  // Only the controller instance, which has no --nodeid, saves the disks.
  const saving = flags.has('nodeid')
    ? undefined
    : context.clock.every(
        () => keepMs,
        () => diskArray(context.stack.network.kernel).save(),
      )
  await context.untilSignal('TERM', 'INT')
  saving?.cancel()
  return 0
})

class DiskDriver {
  readonly #context: ProcessContext
  readonly #flags: CommandLine
  readonly #array: DiskArray

  constructor(context: ProcessContext, flags: CommandLine) {
    this.#context = context
    this.#flags = flags
    this.#array = diskArray(context.stack.network.kernel)
  }

  get service(): RpcService {
    const answer = csiService({
      GetPluginInfo: () => ({ name: this.#flags.text('drivername') ?? 'disk.csi.orrery', vendorVersion: 'v1.0.0' }),
      GetPluginCapabilities: () => ({ capabilities: ['CONTROLLER_SERVICE'] }),
      Probe: () => ({ ready: true }),
      ControllerGetCapabilities: () => ({
        capabilities: [
          'CREATE_DELETE_VOLUME',
          'PUBLISH_UNPUBLISH_VOLUME',
          'GET_CAPACITY',
          'CREATE_DELETE_SNAPSHOT',
          'LIST_SNAPSHOTS',
          'CLONE_VOLUME',
          'EXPAND_VOLUME',
          'SINGLE_NODE_MULTI_WRITER',
          'MODIFY_VOLUME',
        ],
      }),
      NodeGetCapabilities: () => ({
        capabilities: ['STAGE_UNSTAGE_VOLUME', 'EXPAND_VOLUME', 'SINGLE_NODE_MULTI_WRITER'],
      }),
      NodeGetInfo: () => ({
        nodeId: this.#flags.text('nodeid') ?? '',
        maxVolumesPerNode: this.#flags.number('max-volumes-per-node', 16),
      }),
      GetCapacity: () => ({ availableCapacity: this.#freeBytes }),
      CreateVolume: (request) => this.#create(request),
      DeleteVolume: ({ volumeId }) => this.#delete(volumeId),
      ControllerPublishVolume: ({ volumeId, nodeId }) => this.#attach(volumeId, nodeId),
      ControllerUnpublishVolume: ({ volumeId, nodeId }) => this.#detach(volumeId, nodeId),
      ControllerExpandVolume: ({ volumeId, capacityRange }) => this.#expand(volumeId, capacityRange.requiredBytes),
      ControllerModifyVolume: () => ({}),
      CreateSnapshot: ({ name, sourceVolumeId }) => ({
        snapshot: snapshotAnswer(this.#snapshot(name, sourceVolumeId)),
      }),
      DeleteSnapshot: ({ snapshotId }) => {
        this.#array.removeSnapshot(snapshotId)
        return {}
      },
      ListSnapshots: ({ snapshotId }) => ({
        entries: [...this.#array.snapshots.values()].filter(({ id }) => id === snapshotId).map(snapshotAnswer),
      }),
      NodeStageVolume: ({ volumeId, stagingTargetPath }) => this.#stage(volumeId, stagingTargetPath),
      NodeUnstageVolume: ({ stagingTargetPath }) => this.#unmount(stagingTargetPath),
      NodePublishVolume: ({ volumeId, targetPath, readonly }) => this.#publish(volumeId, targetPath, readonly),
      NodeUnpublishVolume: ({ targetPath }) => this.#unmount(targetPath),
      NodeExpandVolume: ({ volumeId, capacityRange }) => {
        // The file system grows to the disk's size only in this call.
        const disk = this.#disk(volumeId)
        const sizeBytes = Math.max(disk.sizeBytes, capacityRange.requiredBytes)
        this.#array.putDisk({ ...disk, sizeBytes })
        return { capacityBytes: sizeBytes }
      },
    })
    return async (method, request) => {
      await this.#context.sleep(this.#context.random.jitter(costs[method] ?? callMs, 0.3))
      return answer(method, request)
    }
  }

  get #freeBytes(): number {
    return sizeOf(this.#flags.text('capacity') ?? '1T') - this.#array.allocatedBytes
  }

  #disk(id: string): NetworkDisk {
    const disk = this.#array.disks.get(id)
    if (!disk) throw new RpcError('NotFound', `disk ${id} not found`)
    return disk
  }

  #create({
    name,
    capacityRange,
    volumeCapabilities,
    contentSource,
  }: CsiMethods['CreateVolume'][0]): CsiMethods['CreateVolume'][1] {
    const shared = volumeCapabilities.find(({ accessMode }) => accessMode.startsWith('MULTI_NODE'))
    if (shared)
      throw new RpcError(
        'InvalidArgument',
        'a disk can be attached to one node at a time: use ReadWriteOnce or ReadWriteOncePod',
      )
    const existing = [...this.#array.disks.values()].find((disk) => disk.name === name)
    const sizeBytes = capacityRange.requiredBytes
    if (!existing && sizeBytes > this.#freeBytes)
      throw new RpcError(
        'ResourceExhausted',
        `not enough space for a disk of ${sizeBytes} bytes: ${this.#freeBytes} left`,
      )
    const disk = existing ?? {
      id: `disk-${this.#context.random.uuid().slice(0, 8)}`,
      name,
      sizeBytes,
      content: this.#contentFor(
        contentSource,
        volumeCapabilities.some(({ mount }) => mount),
        sizeBytes,
      ),
    }
    if (!existing) this.#array.putDisk(disk)
    return { volume: { volumeId: disk.id, capacityBytes: disk.sizeBytes, ...(contentSource ? { contentSource } : {}) } }
  }

  #contentFor(
    source: CsiMethods['CreateVolume'][0]['contentSource'],
    fileSystem: boolean,
    sizeBytes: number,
  ): NetworkDisk['content'] {
    if (source && 'volumeId' in source) return copyOf(this.#disk(source.volumeId).content)
    if (source) {
      const snapshot = this.#array.snapshots.get(source.snapshotId)
      if (!snapshot) throw new RpcError('NotFound', `snapshot ${source.snapshotId} not found`)
      return copyOf(snapshot.content)
    }
    if (fileSystem)
      return new DirectoryInode(new Map([['lost+found', new DirectoryInode(new Map(), { mode: 0o700 })]]), {
        mtime: this.#context.clock.now(),
      })
    const device = new FileInode()
    device.truncate(sizeBytes)
    return device
  }

  #delete(id: string): Record<string, never> {
    const disk = this.#array.disks.get(id)
    if (disk?.attachedTo !== undefined)
      throw new RpcError('FailedPrecondition', `disk ${id} is attached to ${disk.attachedTo}`)
    this.#array.removeDisk(id)
    return {}
  }

  #attach(id: string, nodeId: string): CsiMethods['ControllerPublishVolume'][1] {
    const disk = this.#disk(id)
    if (disk.attachedTo !== undefined && disk.attachedTo !== nodeId)
      throw new RpcError('FailedPrecondition', `disk ${id} is attached to ${disk.attachedTo} already`)
    this.#array.putDisk({ ...disk, attachedTo: nodeId })
    return { publishContext: { devicePath: `/dev/disk/by-id/${id}` } }
  }

  #detach(id: string, nodeId: string): Record<string, never> {
    const disk = this.#array.disks.get(id)
    if (disk?.attachedTo === nodeId) this.#array.putDisk({ ...disk, attachedTo: undefined })
    return {}
  }

  #expand(id: string, sizeBytes: number): CsiMethods['ControllerExpandVolume'][1] {
    const disk = this.#disk(id)
    if (sizeBytes - disk.sizeBytes > this.#freeBytes)
      throw new RpcError('OutOfRange', `not enough space to expand disk ${id} to ${sizeBytes} bytes`)
    const { content } = disk
    if (content.kind === 'file') {
      content.truncate(Math.max(content.size, sizeBytes))
      this.#array.putDisk({ ...disk, sizeBytes: Math.max(disk.sizeBytes, sizeBytes) })
    }
    return { capacityBytes: sizeBytes, nodeExpansionRequired: content.kind === 'directory' }
  }

  #snapshot(name: string, diskId: string): DiskSnapshot {
    const existing = [...this.#array.snapshots.values()].find((snapshot) => snapshot.name === name)
    if (existing) return existing
    const disk = this.#disk(diskId)
    const snapshot = {
      id: `snap-${this.#context.random.uuid().slice(0, 8)}`,
      name,
      diskId,
      sizeBytes: disk.sizeBytes,
      createdAt: this.#context.clock.now(),
      content: copyOf(disk.content),
    }
    this.#array.putSnapshot(snapshot)
    return snapshot
  }

  #stage(id: string, path: string): Record<string, never> {
    const disk = this.#disk(id)
    const nodeId = this.#flags.text('nodeid')
    if (disk.attachedTo !== nodeId) throw new RpcError('FailedPrecondition', `disk ${id} is not attached to ${nodeId}`)
    if (disk.content.kind === 'directory' && !this.#context.files.mounts.has(path))
      this.#context.files.mount(path, shownOf(this.#array, id, false))
    return {}
  }

  #publish(id: string, path: string, readOnly: boolean): Record<string, never> {
    const { files } = this.#context
    const disk = this.#disk(id)
    if (files.mounts.has(path)) return {}
    if (disk.content.kind === 'directory') files.makeDirectory(path, { parents: true })
    else files.write(path, '')
    files.mount(path, shownOf(this.#array, id, readOnly))
    return {}
  }

  #unmount(path: string): Record<string, never> {
    const { files } = this.#context
    files.unmount(path)
    if (files.exists(path)) files.remove(path, { recursive: true })
    return {}
  }
}

function snapshotAnswer({ id, diskId, sizeBytes, createdAt }: DiskSnapshot): CsiSnapshot {
  return { snapshotId: id, sourceVolumeId: diskId, sizeBytes, creationTime: createdAt, readyToUse: true }
}
