import type { Informer } from '../../../api/client/contract.ts'
import {
  defineController,
  type ControllerContext,
  type ControllerDefinition,
  type Outcome,
} from '../../../api/client/controller.ts'
import type { WorkQueue } from '../../../api/client/work-queue.ts'
import type {
  CSINode,
  Node,
  PersistentVolume,
  PersistentVolumeClaim,
  StorageClass,
  VolumeAttachment,
} from '../../../api/generated/types.ts'
import { storageClassOf } from '../../../api/kinds/core/volume/access-modes.ts'
import { nodeKind } from '../../../api/kinds/core/cluster/node.ts'
import { persistentVolumeClaimKind } from '../../../api/kinds/core/volume/persistent-volume-claim.ts'
import { persistentVolumeKind } from '../../../api/kinds/core/volume/persistent-volume.ts'
import { csiNodeKind } from '../../../api/kinds/storage/csi-node.ts'
import { storageClassKind } from '../../../api/kinds/storage/storage-class.ts'
import { volumeAttachmentKind } from '../../../api/kinds/storage/volume-attachment.ts'
import { volumeAttributesClassKind } from '../../../api/kinds/storage/volume-attributes-class.ts'
import { objectKey, objectKeyOf } from '../../../api/machinery/component-record.ts'
import { quote } from '../../../api/machinery/go-text.ts'
import { hasFinalizer, keyOf, splitKey, withFinalizer, withoutFinalizer } from '../../../api/machinery/object.ts'
import { quantityValue } from '../../../api/machinery/quantity.ts'
import { isAlreadyExists, isNotFound } from '../../../api/machinery/status-error.ts'
import { callCsi, RpcError, type ContentSource, type RpcService } from '../../../api/contracts/csi.ts'
import { errorMessage } from '../../../kernel/thrown.ts'
import {
  isProvisionerOf,
  isToBeDeleted,
  shouldProvision,
  selectedNodeAnnotation,
  volumeNameOf,
} from '../../shared/external-provisioning.ts'
import { volumeSnapshotContentKind, volumeSnapshotKind } from '../snapshots/kinds.ts'
import { code, prose } from '../../../text/marked-text.ts'
import { accessibility, createRequest, provisionerFinalizer, volumeOf, withFileSystem } from './volume-request.ts'
import { reportFailure } from '../../../api/machinery/typed-failure.ts'

const claimPrefix = 'claim '
const volumePrefix = 'volume '
const cloningProtection = 'provisioner.storage.kubernetes.io/cloning-protection'

export interface CsiProvisionerOptions {
  /** For example `hostpath.csi.k8s.io`. */
  readonly driver: string
  readonly service: RpcService
  /** Distinguishes this provisioner from the driver's other instances: `<pod>_<uuid>`. */
  readonly identity: string
  /** --default-fstype: the file system for StorageClasses that specify none. */
  readonly defaultFsType?: string
}

/**
 * The external-provisioner sidecar: creates and deletes a CSI driver's volumes for claims, including clones and
 * restores from snapshots.
 * Not modelled: secrets, distributed provisioning, CSI migration.
 */
export function csiProvisionerController(options: CsiProvisionerOptions): ControllerDefinition {
  return defineController({
    name: `csi-provisioner-${options.driver}`,
    eventSource: `${options.driver}_${options.identity}`,
    noun: 'persistentvolume',
    workers: 10,
    queue: { baseDelayMs: 1_000, maxDelayMs: 300_000 },
    setUp(context, queue) {
      const controller = new CsiProvisioner(context, queue, options)
      return (key) => controller.sync(key)
    },
  })
}

class CsiProvisioner {
  readonly #context: ControllerContext
  readonly #driver: string
  readonly #service: RpcService
  readonly #identity: string
  readonly #defaultFsType: string
  readonly #claims: Informer<PersistentVolumeClaim>
  readonly #volumes: Informer<PersistentVolume>
  readonly #classes: Informer<StorageClass>
  readonly #nodes: Informer<Node>
  readonly #csiNodes: Informer<CSINode>
  readonly #attachments: Informer<VolumeAttachment>
  /** Claims whose Provisioning event has been recorded. */
  readonly #reportedProvisioning = new Set<string>()

  constructor(
    context: ControllerContext,
    queue: WorkQueue,
    { driver, service, defaultFsType = '' }: CsiProvisionerOptions,
  ) {
    const { informers, process } = context
    this.#context = context
    this.#driver = driver
    this.#service = service
    this.#defaultFsType = defaultFsType
    this.#identity = `${Math.floor(process.clock.now())}-${1_000 + process.random.below(9_000)}-${driver}`
    this.#claims = informers.of(persistentVolumeClaimKind)
    this.#volumes = informers.of(persistentVolumeKind)
    this.#classes = informers.of(storageClassKind)
    this.#nodes = informers.of(nodeKind)
    this.#csiNodes = informers.of(csiNodeKind)
    this.#attachments = informers.of(volumeAttachmentKind)
    const claimSeen = (claim: PersistentVolumeClaim): void => {
      if (shouldProvision(claim, this.#classes.get(undefined, storageClassOf(claim)), driver))
        queue.add(claimPrefix + keyOf(claim))
    }
    const volumeSeen = (volume: PersistentVolume): void => {
      if (this.#isToBeDeleted(volume) || this.#protected(volume) !== volume)
        queue.add(volumePrefix + volume.metadata.name)
    }
    this.#claims.onChange({ added: claimSeen, updated: claimSeen })
    this.#volumes.onChange({ added: volumeSeen, updated: volumeSeen })
    this.#classes.onChange({ added: () => this.#claims.list().forEach(claimSeen) })
  }

  async sync(key: string): Promise<Outcome> {
    if (key.startsWith(volumePrefix)) return this.#syncVolume(key.slice(volumePrefix.length))
    const { namespace, name } = splitKey(key.slice(claimPrefix.length))
    const claim = this.#claims.get(namespace, name)
    const found = claim && this.#classes.get(undefined, storageClassOf(claim))
    const storageClass = found && withFileSystem(found, this.#defaultFsType)
    if (
      !claim ||
      !storageClass ||
      !shouldProvision(claim, storageClass, this.#driver) ||
      this.#volumes.get(undefined, volumeNameOf(claim))
    )
      return undefined
    const { client, events } = this.#context
    if (!this.#reportedProvisioning.has(claim.metadata.uid!)) {
      this.#reportedProvisioning.add(claim.metadata.uid!)
      events.event(
        claim,
        'Normal',
        'Provisioning',
        `External provisioner is provisioning volume for claim ${quote(keyOf(claim))}`,
      )
    }
    try {
      const volume = await this.#provision(claim, storageClass)
      const source = claim.spec?.dataSource
      this.#context.because(
        key,
        'PersistentVolume',
        () =>
          prose`claim ${code(name)} requests ${claim.spec?.resources?.requests?.['storage']} of class ${code(storageClass.metadata.name)}${source ? prose`, copied from ${source.kind} ${code(source.name)}` : ''}`,
      )
      await client.create(persistentVolumeKind, volume).catch((error: unknown) => {
        if (!isAlreadyExists(error)) throw error
      })
      this.#reportedProvisioning.delete(claim.metadata.uid!)
      events.event(claim, 'Normal', 'ProvisioningSucceeded', `Successfully provisioned volume ${volume.metadata.name}`)
    } catch (error) {
      const isFull = error instanceof RpcError && error.code === 'ResourceExhausted'
      reportFailure(this.#context.process.kernel.trace, claim.metadata.uid, 'provisioning', {
        reason: isFull ? 'capacity' : 'other',
      })
      events.event(
        claim,
        'Warning',
        'ProvisioningFailed',
        `failed to provision volume with StorageClass ${quote(storageClass.metadata.name)}: ${errorMessage(error)}`,
      )
      // The selected node has no capacity, so the scheduler must pick another.
      if (isFull && claim.metadata.annotations?.[selectedNodeAnnotation]) {
        const { [selectedNodeAnnotation]: _withdrawn, ...annotations } = claim.metadata.annotations
        await client.update(persistentVolumeClaimKind, { ...claim, metadata: { ...claim.metadata, annotations } })
        return undefined
      }
      throw error
    }
    return undefined
  }

  async #provision(claim: PersistentVolumeClaim, storageClass: StorageClass): Promise<PersistentVolume> {
    const { client } = this.#context
    const { spec = {}, metadata } = claim
    if (spec.selector) throw new Error('claim Selector is not supported')
    const [controller, plugin] = await Promise.all([
      callCsi(this.#service, 'ControllerGetCapabilities', {}),
      callCsi(this.#service, 'GetPluginCapabilities', {}),
    ])
    const request = createRequest(claim, storageClass, controller.capabilities.includes('SINGLE_NODE_MULTI_WRITER'))
    const contentSource = await this.#contentOf(claim)
    const attributes =
      spec.volumeAttributesClassName && controller.capabilities.includes('MODIFY_VOLUME')
        ? await client.get(volumeAttributesClassKind, spec.volumeAttributesClassName)
        : undefined
    try {
      const { volume } = await callCsi(this.#service, 'CreateVolume', {
        ...request,
        ...(contentSource ? { contentSource } : {}),
        ...(attributes?.parameters ? { mutableParameters: attributes.parameters } : {}),
        ...(plugin.capabilities.includes('VOLUME_ACCESSIBILITY_CONSTRAINTS')
          ? {
              accessibility: accessibility(
                this.#driver,
                this.#nodes.list(),
                this.#csiNodes.list(),
                metadata.annotations?.[selectedNodeAnnotation],
              ),
            }
          : {}),
      })
      return volumeOf(claim, storageClass, this.#driver, this.#identity, volume)
    } finally {
      if (contentSource && 'volumeId' in contentSource) await this.#protectSource(claim, false)
    }
  }

  /** The content source for the claim's dataSource, if it has one. */
  async #contentOf(claim: PersistentVolumeClaim): Promise<ContentSource | undefined> {
    const { namespace, name } = claim.metadata
    const { spec = {} } = claim
    const source = spec.dataSource
    if (!source) return undefined
    const { client } = this.#context
    const waits = (state: string, isFault: boolean): void =>
      this.#context.decided(claimPrefix + keyOf(claim), {
        type: 'waits',
        object: objectKeyOf('PersistentVolumeClaim', claim),
        saw: prose`claim ${code(name)} must be filled from ${source.kind} ${code(source.name)}, which ${state}`,
        action: 'creates no volume yet, and tries again later',
        awaits: [objectKey(source.kind, `${namespace}/${source.name}`)],
        isFault,
      })
    if (source.kind === 'VolumeSnapshot' && source.apiGroup === volumeSnapshotKind.group) {
      const snapshot = await client.get(volumeSnapshotKind, source.name, namespace).catch((error: unknown) => {
        if (isNotFound(error)) waits('does not exist', true)
        throw new Error(
          `error getting handle for DataSource Type VolumeSnapshot by Name ${source.name}: error getting snapshot ${source.name} from api server: ${errorMessage(error)}`,
        )
      })
      const contentName = snapshot.status?.boundVolumeSnapshotContentName
      if (!snapshot.status?.readyToUse || !contentName) {
        waits('is not ready to use', false)
        throw new Error(
          `error getting handle for DataSource Type VolumeSnapshot by Name ${source.name}: snapshot ${source.name} is not Ready`,
        )
      }
      const content = await client.get(volumeSnapshotContentKind, contentName)
      if (content.spec.driver !== this.#driver)
        throw new Error(
          `error getting handle for DataSource Type VolumeSnapshot by Name ${source.name}: claim in dataSource not bound or invalid`,
        )
      if (quantityValue(spec.resources?.requests?.['storage']) < quantityValue(snapshot.status.restoreSize))
        throw new Error(
          `requested volume size ${quantityValue(spec.resources?.requests?.['storage'])} is less than the size ${quantityValue(snapshot.status.restoreSize)} for the source snapshot ${source.name}`,
        )
      return { snapshotId: content.status!.snapshotHandle! }
    }
    // Other kinds are handled by a volume populator.
    if (source.kind !== 'PersistentVolumeClaim') return undefined
    const fail = (text: string): never => {
      throw new Error(`error getting handle for DataSource Type PersistentVolumeClaim by Name ${source.name}: ${text}`)
    }
    const found = this.#claims.get(namespace, source.name)
    if (found?.status?.phase !== 'Bound') waits(found ? 'is not bound to a volume' : 'does not exist', !found)
    const original =
      found ??
      fail(
        `error getting PVC ${source.name} (namespace ${quote(namespace ?? '')}) from api server: persistentvolumeclaims ${quote(source.name)} not found`,
      )
    if (original.metadata.deletionTimestamp) fail('the PVC is being deleted')
    const volume = this.#volumes.get(undefined, original.spec?.volumeName ?? '')
    if (original.status?.phase !== 'Bound' || !volume) fail('the PVC DataSource is not bound')
    if (volume!.spec?.csi?.driver !== this.#driver)
      fail(
        `the source volume ${volume!.metadata.name} for PVC ${source.name} is handled by a different CSI driver than requested StorageClass`,
      )
    if (quantityValue(spec.resources?.requests?.['storage']) < quantityValue(volume!.spec?.capacity?.['storage']))
      fail('new PVC request must be greater than or equal in size to the specified PVC data source')
    await this.#protectSource({ metadata: { name: '', namespace }, spec } as PersistentVolumeClaim, true)
    return { volumeId: volume!.spec!.csi!.volumeHandle }
  }

  /** Adds or removes the finalizer that protects a source claim during cloning. */
  async #protectSource({ metadata: { namespace }, spec }: PersistentVolumeClaim, on: boolean): Promise<void> {
    const { client } = this.#context
    const source = await client.get(persistentVolumeClaimKind, spec!.dataSource!.name, namespace)
    if (hasFinalizer(source, cloningProtection) !== on)
      await client.update(
        persistentVolumeClaimKind,
        on ? withFinalizer(source, cloningProtection) : withoutFinalizer(source, cloningProtection),
      )
  }

  /**
   * Keeps the finalizer on exactly those volumes, static or provisioned, that the driver must delete after their claim.
   */
  #protected(volume: PersistentVolume): PersistentVolume {
    if (!isProvisionerOf(volume, this.#driver)) return volume
    if (volume.spec?.persistentVolumeReclaimPolicy !== 'Delete') return withoutFinalizer(volume, provisionerFinalizer)
    return volume.metadata.deletionTimestamp || volume.status?.phase !== 'Bound'
      ? volume
      : withFinalizer(volume, provisionerFinalizer)
  }

  #isToBeDeleted(volume: PersistentVolume): boolean {
    return (
      isToBeDeleted(volume, this.#driver) &&
      (!volume.metadata.deletionTimestamp || hasFinalizer(volume, provisionerFinalizer))
    )
  }

  async #syncVolume(name: string): Promise<Outcome> {
    const { client, events } = this.#context
    const seen = this.#volumes.get(undefined, name)
    if (!seen) return undefined
    const guarded = this.#protected(seen)
    const volume = guarded === seen ? seen : await this.#setFinalizers(seen, guarded.metadata.finalizers ?? [])
    if (!this.#isToBeDeleted(volume)) return undefined
    this.#context.because(
      volumePrefix + name,
      'PersistentVolume',
      () => 'the volume’s claim is gone, and the reclaim policy is Delete',
    )
    try {
      const attachment = this.#attachments.list().find(({ spec }) => spec.source.persistentVolumeName === name)
      if (attachment) throw new Error(`persistentvolume ${name} is still attached to node ${attachment.spec.nodeName}`)
      await callCsi(this.#service, 'DeleteVolume', { volumeId: volume.spec!.csi!.volumeHandle })
    } catch (error) {
      events.event(volume, 'Warning', 'VolumeFailedDelete', errorMessage(error))
      throw error
    }
    if (!volume.metadata.deletionTimestamp) await client.delete(persistentVolumeKind, name).catch(unlessGone)
    const current = await client.get(persistentVolumeKind, name).catch(unlessGone)
    if (!current) return undefined
    const finalizers = (current.metadata.finalizers ?? []).filter((each) => each !== provisionerFinalizer)
    await this.#setFinalizers(current, finalizers).catch(unlessGone)
    return undefined
  }

  /** Provisioners may patch volumes, not update them. */
  #setFinalizers(
    { metadata: { name, uid, resourceVersion } }: PersistentVolume,
    finalizers: readonly string[],
  ): Promise<PersistentVolume> {
    return this.#context.client.patch(persistentVolumeKind, name, undefined, 'merge', {
      metadata: { uid, resourceVersion, finalizers },
    })
  }
}

function unlessGone(error: unknown): undefined {
  if (!isNotFound(error)) throw error
  return undefined
}
