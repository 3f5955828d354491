import {
  csiService,
  RpcError,
  type CsiMethods,
  type CsiSnapshot,
  type VolumeCapability,
} from '../../../api/contracts/csi.ts'
import type { CommandLine } from '../../../api/machinery/command-line.ts'
import { sizeOf } from '../../../programs/lib/options.ts'
import type { ProcessContext, Program } from '../../../node/runtime/processes/program.ts'
import type { AddonNode } from '../../shared/addon.ts'
import { serveDriver } from '../../shared/csi-socket.ts'
import { withFlags } from '../../shared/flags.ts'
import { hostPathDriverUsage } from './flags.ts'
import { HostPathVolumes, type HostPathSnapshot, type HostPathVolume } from './hostpath-volumes.ts'

const topologyKey = 'topology.hostpath.csi/node'
const callMs = 4
const ephemeralBytes = 100 * 1_048_576

/**
 * SIG Storage's hostpath CSI driver. Volumes are directories on its node, or files used as block devices. Follows the
 * real driver's errors, flags and file layout. Not modelled: per-kind storage capacity and group snapshots.
 */
export const hostPathDriver = (node: AddonNode): Program =>
  withFlags(hostPathDriverUsage, async (context, flags) => {
    const driver = new HostPathDriver(context, node, flags)
    serveDriver(context, flags, driver.service)
    await context.untilSignal('TERM', 'INT')
    return 0
  })

class HostPathDriver {
  readonly #context: ProcessContext
  readonly #name: string
  readonly #nodeId: string
  readonly #volumes: HostPathVolumes
  readonly #flag: (name: string, fallback: string) => string

  constructor(context: ProcessContext, node: AddonNode, flags: CommandLine) {
    this.#context = context
    this.#flag = (name, fallback) => flags.text(name) ?? fallback
    this.#name = this.#flag('drivername', 'hostpath.csi.k8s.io')
    this.#nodeId = this.#flag('nodeid', '')
    this.#volumes = new HostPathVolumes(context, node, this.#flag('statedir', '/csi-data-dir'))
  }

  get service(): ReturnType<typeof csiService> {
    const modifies = this.#flag('enable-controller-modify-volume', 'false') === 'true'
    const attaches = this.#flag('enable-attach', 'false') === 'true'
    const answer = csiService({
      GetPluginInfo: () => ({ name: this.#name, vendorVersion: 'v1.17.1' }),
      GetPluginCapabilities: () => ({
        capabilities: [
          'CONTROLLER_SERVICE',
          ...(this.#flag('enable-topology', 'true') === 'true' ? ['VOLUME_ACCESSIBILITY_CONSTRAINTS'] : []),
        ],
      }),
      Probe: () => ({ ready: true }),
      ControllerGetCapabilities: () => ({
        capabilities: [
          'CREATE_DELETE_VOLUME',
          'GET_VOLUME',
          'GET_CAPACITY',
          'LIST_VOLUMES',
          'CREATE_DELETE_SNAPSHOT',
          'LIST_SNAPSHOTS',
          'CLONE_VOLUME',
          'EXPAND_VOLUME',
          'SINGLE_NODE_MULTI_WRITER',
          ...(attaches ? ['PUBLISH_UNPUBLISH_VOLUME'] : []),
          ...(modifies ? ['MODIFY_VOLUME'] : []),
        ],
      }),
      NodeGetCapabilities: () => ({
        capabilities: ['STAGE_UNSTAGE_VOLUME', 'GET_VOLUME_STATS', 'SINGLE_NODE_MULTI_WRITER', 'EXPAND_VOLUME'],
      }),
      NodeGetInfo: () => ({
        nodeId: this.#nodeId,
        maxVolumesPerNode: Number(this.#flag('maxvolumespernode', '0')),
        accessibleTopology: { [topologyKey]: this.#nodeId },
      }),
      GetCapacity: () => this.#capacity(),
      CreateVolume: (request) => this.#create(request),
      DeleteVolume: ({ volumeId }) => this.#delete(volumeId),
      ControllerPublishVolume: ({ volumeId, nodeId, readonly }) => this.#attach(volumeId, nodeId, readonly),
      ControllerUnpublishVolume: ({ volumeId }) => this.#detach(volumeId),
      ControllerExpandVolume: (request) => this.#expand(request),
      ControllerModifyVolume: ({ volumeId, mutableParameters }) => this.#modify(volumeId, mutableParameters),
      CreateSnapshot: ({ name, sourceVolumeId }) => this.#snapshot(name, sourceVolumeId),
      DeleteSnapshot: ({ snapshotId }) => {
        this.#volumes.deleteSnapshot(snapshotId)
        return {}
      },
      ListSnapshots: ({ snapshotId }) => ({
        entries: this.#volumes
          .snapshots()
          .filter(({ id }) => id === snapshotId)
          .map(snapshotAnswer),
      }),
      NodeStageVolume: ({ volumeId, stagingTargetPath }) => this.#stage(volumeId, stagingTargetPath),
      NodeUnstageVolume: ({ volumeId, stagingTargetPath }) => this.#unstage(volumeId, stagingTargetPath),
      NodePublishVolume: (request) => this.#publish(request),
      NodeUnpublishVolume: ({ volumeId, targetPath }) => this.#unpublish(volumeId, targetPath),
      NodeExpandVolume: ({ volumeId, capacityRange }) => {
        this.#volumes.get(volumeId)
        return { capacityBytes: capacityRange.requiredBytes }
      },
    })
    return async (method, request) => {
      await this.#context.sleep(this.#context.random.jitter(callMs, 0.5))
      return answer(method, request)
    }
  }

  #capacity(): CsiMethods['GetCapacity'][1] {
    return {
      availableCapacity: sizeOf(this.#flag('max-volume-size', '1099511627776')),
      maximumVolumeSize: sizeOf(this.#flag('max-volume-size', '1099511627776')),
    }
  }

  #create({
    name,
    capacityRange,
    volumeCapabilities,
    parameters,
    mutableParameters,
    contentSource,
  }: CsiMethods['CreateVolume'][0]): CsiMethods['CreateVolume'][1] {
    const max = sizeOf(this.#flag('max-volume-size', '1099511627776'))
    const size = capacityRange.requiredBytes
    if (size > max) throw new RpcError('OutOfRange', `Requested capacity ${size} exceeds maximum allowed ${max}`)
    if (mutableParameters) this.#checkMutable(mutableParameters)
    const existing = this.#volumes.list().find(({ volName }) => volName === name)
    if (existing && existing.volSize < size)
      throw new RpcError('AlreadyExists', `Volume with the same name: ${name} but with different size already exist`)
    const volume =
      existing ??
      this.#volume(name, this.#context.random.uuid(), size, volumeCapabilities[0], {
        ...(contentSource && 'snapshotId' in contentSource
          ? { parentSnapID: contentSource.snapshotId }
          : contentSource
            ? { parentVolID: contentSource.volumeId }
            : {}),
      })
    if (!existing) {
      if (contentSource && 'snapshotId' in contentSource && !this.#volumes.snapshot(contentSource.snapshotId))
        throw new RpcError('NotFound', `cannot find snapshot ${contentSource.snapshotId}`)
      if (contentSource && 'volumeId' in contentSource) this.#volumes.get(contentSource.volumeId)
      this.#volumes.create(volume, contentSource)
    }
    return {
      volume: {
        volumeId: volume.volID,
        capacityBytes: volume.volSize,
        volumeContext: parameters,
        accessibleTopology: [{ [topologyKey]: this.#nodeId }],
        ...(contentSource ? { contentSource } : {}),
      },
    }
  }

  #volume(
    volName: string,
    volID: string,
    volSize: number,
    capability: VolumeCapability | undefined,
    more: Partial<HostPathVolume> = {},
  ): HostPathVolume {
    return {
      volName,
      volID,
      volSize,
      volAccessType: capability && !capability.mount ? 'block' : 'mount',
      ephemeral: false,
      nodeID: this.#nodeId,
      attached: false,
      readOnlyAttach: false,
      staged: [],
      published: [],
      ...more,
    }
  }

  #delete(id: string): Record<string, never> {
    const volume = this.#volumes.find(id)
    if (!volume) return {}
    if (volume.attached || volume.published.length > 0 || volume.staged.length > 0) {
      const message = `volume '${id}' is still used (attached: ${volume.attached}, staged: ${volume.staged.length > 0}, published: ${volume.published.length > 0}) by '${volume.nodeID}' node`
      if (this.#flag('check-volume-lifecycle', 'false') === 'true') throw new RpcError('Internal', message)
      void this.#context.stderr.write(`${message}\n`)
    }
    this.#volumes.delete(id)
    return {}
  }

  #attach(id: string, nodeId: string, readOnlyAttach: boolean): CsiMethods['ControllerPublishVolume'][1] {
    if (nodeId !== this.#nodeId)
      throw new RpcError('NotFound', `Not matching Node ID ${nodeId} to hostpath Node ID ${this.#nodeId}`)
    const volume = this.#volumes.get(id)
    const most = Number(this.#flag('attach-limit', '0'))
    if (!volume.attached && most > 0 && this.#volumes.list().filter(({ attached }) => attached).length >= most)
      throw new RpcError('ResourceExhausted', 'Cannot attach any more volumes to this node')
    if (volume.attached && volume.readOnlyAttach !== readOnlyAttach)
      throw new RpcError('AlreadyExists', 'Volume published but has incompatible readonly flag')
    this.#volumes.put({ ...volume, attached: true, readOnlyAttach })
    return { publishContext: {} }
  }

  #detach(id: string): Record<string, never> {
    const volume = this.#volumes.find(id)
    if (!volume) return {}
    if (volume.staged.length > 0 || volume.published.length > 0)
      throw new RpcError(
        'Internal',
        `Volume '${id}' is still used (staged: ${volume.staged.length > 0}, published: ${volume.published.length > 0}) by '${volume.nodeID}' node`,
      )
    this.#volumes.put({ ...volume, attached: false })
    return {}
  }

  #expand({
    volumeId,
    capacityRange,
  }: CsiMethods['ControllerExpandVolume'][0]): CsiMethods['ControllerExpandVolume'][1] {
    const volume = this.#volumes.get(volumeId)
    const max = sizeOf(this.#flag('max-volume-size', '1099511627776'))
    if (capacityRange.requiredBytes > max)
      throw new RpcError(
        'OutOfRange',
        `Requested capacity ${capacityRange.requiredBytes} exceeds maximum allowed ${max}`,
      )
    if (volume.volSize < capacityRange.requiredBytes) {
      if (volume.volAccessType === 'block')
        this.#context.files
          .fileForWriting(this.#volumes.pathOf(volumeId), { create: false })
          .allocate(capacityRange.requiredBytes)
      this.#volumes.put({ ...volume, volSize: capacityRange.requiredBytes })
    }
    return {
      capacityBytes: this.#volumes.get(volumeId).volSize,
      nodeExpansionRequired: this.#flag('disable-node-expansion', 'false') !== 'true',
    }
  }

  #modify(id: string, parameters: Readonly<Record<string, string>>): Record<string, never> {
    this.#checkMutable(parameters)
    this.#volumes.get(id)
    return {}
  }

  #checkMutable(parameters: Readonly<Record<string, string>>): void {
    const accepted = this.#flag('accepted-mutable-parameter-names', '')
      .split(',')
      .filter((name) => name !== '')
    const unknown = Object.keys(parameters).filter((name) => accepted.length > 0 && !accepted.includes(name))
    if (unknown.length > 0) throw new RpcError('InvalidArgument', `invalid parameters: ${unknown.sort().join(', ')}`)
  }

  #snapshot(name: string, volID: string): CsiMethods['CreateSnapshot'][1] {
    const existing = this.#volumes.snapshots().find((snapshot) => snapshot.name === name)
    if (existing && existing.volID !== volID)
      throw new RpcError(
        'AlreadyExists',
        `snapshot with the same name: ${name} but with different SourceVolumeId already exist`,
      )
    const snapshot = existing ?? {
      name,
      id: this.#context.random.uuid(),
      volID,
      creationTime: this.#context.clock.now(),
      sizeBytes: this.#volumes.get(volID).volSize,
      readyToUse: true,
    }
    if (!existing) this.#volumes.takeSnapshot(snapshot)
    return { snapshot: snapshotAnswer(snapshot) }
  }

  #stage(id: string, path: string): Record<string, never> {
    const volume = this.#volumes.get(id)
    if (this.#flag('enable-attach', 'false') === 'true' && !volume.attached)
      throw new RpcError('Internal', `ControllerPublishVolume must be called on volume '${id}' before staging on node`)
    this.#volumes.put({ ...volume, staged: [...new Set([...volume.staged, path])] })
    return {}
  }

  #unstage(id: string, path: string): Record<string, never> {
    const volume = this.#volumes.get(id)
    if (volume.published.length > 0)
      throw new RpcError(
        'Internal',
        `volume ${JSON.stringify(id)} is still published at ${JSON.stringify(volume.published[0])} on node ${JSON.stringify(volume.nodeID)}`,
      )
    this.#volumes.put({ ...volume, staged: volume.staged.filter((each) => each !== path) })
    return {}
  }

  #publish({
    volumeId,
    targetPath,
    volumeCapability,
    volumeContext,
    readonly,
  }: CsiMethods['NodePublishVolume'][0]): Record<string, never> {
    const ephemeral = volumeContext['csi.storage.k8s.io/ephemeral'] === 'true'
    if (ephemeral && !this.#volumes.find(volumeId))
      this.#volumes.create(
        this.#volume(
          `ephemeral-${volumeId}`,
          volumeId,
          sizeOf(volumeContext['size'] ?? String(ephemeralBytes)),
          volumeCapability,
          { ephemeral },
        ),
        undefined,
      )
    const volume = this.#volumes.get(volumeId)
    if (!ephemeral && volume.staged.length === 0)
      throw new RpcError('FailedPrecondition', `volume ${JSON.stringify(volumeId)} must be staged before publishing`)
    const block = !volumeCapability.mount
    if (block !== (volume.volAccessType === 'block'))
      throw new RpcError(
        'InvalidArgument',
        `cannot publish a ${block ? 'non-block volume as block volume' : 'non-mount volume as mount volume'}`,
      )
    if (volume.published.includes(targetPath)) return {}
    if (volumeCapability.accessMode === 'SINGLE_NODE_SINGLE_WRITER' && volume.published.length > 0)
      throw new RpcError(
        'FailedPrecondition',
        `volume ${JSON.stringify(volumeId)} is already published at ${JSON.stringify(volume.published[0])}`,
      )
    this.#volumes.publish(volume, targetPath, readonly)
    this.#volumes.put({ ...this.#volumes.get(volumeId), published: [...volume.published, targetPath] })
    return {}
  }

  #unpublish(id: string, path: string): Record<string, never> {
    const volume = this.#volumes.get(id)
    const { files } = this.#context
    files.unmount(path)
    if (files.exists(path)) files.remove(path, { recursive: true })
    if (volume.ephemeral) this.#volumes.delete(id)
    else this.#volumes.put({ ...volume, published: volume.published.filter((each) => each !== path) })
    return {}
  }
}

function snapshotAnswer({ id, volID, sizeBytes, creationTime, readyToUse }: HostPathSnapshot): CsiSnapshot {
  return { snapshotId: id, sourceVolumeId: volID, sizeBytes, creationTime, readyToUse }
}
