import type { Informer } from '../../../api/client/contract.ts'
import {
  defineController,
  type ControllerContext,
  type ControllerDefinition,
  type Outcome,
} from '../../../api/client/controller.ts'
import type { WorkQueue } from '../../../api/client/work-queue.ts'
import type { CSINode, PersistentVolume, VolumeAttachment } from '../../../api/generated/types.ts'
import { persistentVolumeKind } from '../../../api/kinds/core/volume/persistent-volume.ts'
import { csiNodeKind } from '../../../api/kinds/storage/csi-node.ts'
import { volumeAttachmentKind } from '../../../api/kinds/storage/volume-attachment.ts'
import { isNotFound } from '../../../api/machinery/status-error.ts'
import { formatTime } from '../../../api/machinery/time.ts'
import { callCsi, csiAccessMode, type RpcService } from '../../../api/contracts/csi.ts'
import { anyKind } from '../../../api/client/reconcile-record.ts'
import { errorMessage } from '../../../kernel/thrown.ts'
import { code, prose } from '../../../text/marked-text.ts'

export interface CsiAttacherOptions {
  /** For example `disk.example.com`. */
  readonly driver: string
  readonly service: RpcService
}

/** The capability of drivers that implement ControllerPublishVolume. */
const publishes = 'PUBLISH_UNPUBLISH_VOLUME'
const volumePrefix = 'volume '
const nodeIdKey = 'csi.alpha.kubernetes.io/node-id'
const index = 'volume'

/**
 * The external-attacher sidecar of one CSI driver: adds finalizers to the VolumeAttachment and its volume, calls
 * ControllerPublishVolume and updates the status, and reverses this on deletion.
 * Not modelled: CSI migration, secrets, inline volumes, periodic reconciliation with ListVolumes.
 */
export function csiAttacherController({ driver, service }: CsiAttacherOptions): ControllerDefinition {
  return defineController({
    name: `csi-attacher-${driver}`,
    eventSource: `csi-attacher-${driver}`,
    noun: 'volumeattachment',
    workers: 10,
    queue: { baseDelayMs: 1000, maxDelayMs: 300_000 },
    setUp(context, queue) {
      const attacher = new CsiAttacher(context, queue, driver, service)
      return (key) => attacher.sync(key)
    },
  })
}

class CsiAttacher {
  readonly #context: ControllerContext
  readonly #driver: string
  readonly #service: RpcService
  readonly #finalizer: string
  readonly #attachments: Informer<VolumeAttachment>
  readonly #volumes: Informer<PersistentVolume>
  readonly #csiNodes: Informer<CSINode>

  constructor(context: ControllerContext, queue: WorkQueue, driver: string, service: RpcService) {
    const { informers } = context
    this.#context = context
    this.#driver = driver
    this.#service = service
    this.#finalizer = `external-attacher/${driver.replace(/[^a-zA-Z0-9-]/g, '-')}`
    this.#attachments = informers.of(volumeAttachmentKind)
    this.#volumes = informers.of(persistentVolumeKind)
    this.#csiNodes = informers.of(csiNodeKind)
    this.#attachments.addIndex(index, ({ spec }) =>
      spec.source.persistentVolumeName === undefined ? [] : [spec.source.persistentVolumeName],
    )
    const seen = ({ metadata, spec }: VolumeAttachment): void => {
      if (spec.attacher === driver) queue.add(metadata.name)
    }
    this.#attachments.onChange({
      added: seen,
      // Ignore the attacher's own error updates, so that retries follow the backoff.
      updated: (attachment, old) => {
        const lost = !attachment.metadata.deletionTimestamp && old.status?.attached && !attachment.status?.attached
        if (lost || attachment.metadata.deletionTimestamp !== old.metadata.deletionTimestamp) seen(attachment)
      },
      deleted: ({ spec }) => {
        if (spec.attacher === driver && spec.source.persistentVolumeName !== undefined)
          queue.add(volumePrefix + spec.source.persistentVolumeName)
      },
    })
    const volumeSeen = ({ metadata }: PersistentVolume): void => {
      if (metadata.deletionTimestamp && metadata.finalizers?.includes(this.#finalizer))
        queue.add(volumePrefix + metadata.name)
    }
    this.#volumes.onChange({ added: volumeSeen, updated: volumeSeen })
  }

  async sync(key: string): Promise<Outcome> {
    if (key.startsWith(volumePrefix)) await this.#removeVolumeFinalizer(key.slice(volumePrefix.length))
    else {
      const attachment = this.#attachments.get(undefined, key)
      if (attachment?.metadata.deletionTimestamp) await this.#detach(attachment)
      else if (attachment && !attachment.status?.attached) await this.#attach(attachment)
    }
    return undefined
  }

  async #attach(attachment: VolumeAttachment): Promise<void> {
    const { metadata, spec } = attachment
    this.#context.because(metadata.name, anyKind, () => prose`the volume must be attached to ${code(spec.nodeName)}`)
    let published: { readonly held: VolumeAttachment; readonly told: Readonly<Record<string, string>> }
    try {
      published = await this.#publish(attachment)
    } catch (error) {
      await this.#patchStatus(attachment, {
        attachError: { message: errorMessage(error), time: formatTime(this.#context.process.clock.now()) },
      })
      throw error
    }
    this.#context.because(
      metadata.name,
      anyKind,
      () => prose`the driver has attached the volume to ${code(spec.nodeName)}`,
    )
    const { held, told } = published
    await this.#patchStatus(held, {
      attached: true,
      attachmentMetadata: Object.keys(told).length > 0 ? told : null,
      attachError: null,
      detachError: null,
    })
  }

  async #publish(
    attachment: VolumeAttachment,
  ): Promise<{ readonly held: VolumeAttachment; readonly told: Readonly<Record<string, string>> }> {
    const volume = await this.#volumeOf(attachment)
    const { csi, accessModes = [] } = volume.spec!
    const nodeId = this.#nodeIdOf(attachment)
    await this.#addVolumeFinalizer(volume)
    const held = await this.#mark(attachment, nodeId)
    // A volume whose only access mode is ReadOnlyMany is published read-only.
    const readOnly = csi!.readOnly ?? (accessModes.length > 0 && accessModes.every((mode) => mode === 'ReadOnlyMany'))
    const capabilities = await this.#capabilities()
    if (!capabilities.includes(publishes)) return { held, told: {} }
    const mount =
      volume.spec!.volumeMode === 'Block'
        ? {}
        : { mount: { fsType: csi!.fsType ?? '', mountFlags: volume.spec!.mountOptions ?? [] } }
    const volumeCapability = {
      accessMode: csiAccessMode(accessModes, capabilities.includes('SINGLE_NODE_MULTI_WRITER')),
      ...mount,
    }
    const { publishContext } = await callCsi(this.#service, 'ControllerPublishVolume', {
      volumeId: csi!.volumeHandle,
      nodeId,
      readonly: readOnly,
      volumeCapability,
      volumeContext: csi!.volumeAttributes ?? {},
    })
    return { held, told: publishContext }
  }

  async #capabilities(): Promise<readonly string[]> {
    return (await callCsi(this.#service, 'ControllerGetCapabilities', {})).capabilities
  }

  async #detach(attachment: VolumeAttachment): Promise<void> {
    const { metadata, spec } = attachment
    if (!metadata.finalizers?.includes(this.#finalizer)) return
    this.#context.because(metadata.name, anyKind, () => prose`the volume must be detached from ${code(spec.nodeName)}`)
    try {
      const { csi } = (await this.#volumeOf(attachment)).spec!
      if ((await this.#capabilities()).includes(publishes))
        await callCsi(this.#service, 'ControllerUnpublishVolume', {
          volumeId: csi!.volumeHandle,
          nodeId: metadata.annotations?.[nodeIdKey] ?? this.#nodeIdOf(attachment),
        })
    } catch (error) {
      await this.#patchStatus(attachment, {
        detachError: { message: errorMessage(error), time: formatTime(this.#context.process.clock.now()) },
      })
      throw error
    }
    this.#context.process.journal.info('Fully detached', { VolumeAttachment: metadata.name, node: spec.nodeName })
    await this.#patchStatus(attachment, { attached: false, detachError: null, attachmentMetadata: null })
    await this.#patch(metadata.name, {
      metadata: { uid: metadata.uid, finalizers: metadata.finalizers.filter((each) => each !== this.#finalizer) },
    })
  }

  async #volumeOf({ spec }: VolumeAttachment): Promise<PersistentVolume> {
    const name = spec.source.persistentVolumeName
    if (name === undefined) throw new Error('neither InlineVolumeSpec nor PersistentVolumeName specified in VA source')
    const volume = this.#volumes.get(undefined, name) ?? (await this.#context.client.get(persistentVolumeKind, name))
    if (!volume.spec?.csi) throw new Error(`persistent volume ${name} is not a CSI volume`)
    return volume
  }

  #nodeIdOf({ spec: { nodeName } }: VolumeAttachment): string {
    const csiNode = this.#csiNodes.get(undefined, nodeName)
    if (!csiNode) throw new Error(`failed to get node id: csinode.storage.k8s.io "${nodeName}" not found`)
    const driver = csiNode.spec.drivers.find(({ name }) => name === this.#driver)
    if (!driver) throw new Error(`CSINode ${nodeName} does not contain driver ${this.#driver}`)
    return driver.nodeID
  }

  /** Adds the finalizer that keeps the volume while it is attached. */
  async #addVolumeFinalizer({ metadata }: PersistentVolume): Promise<void> {
    if (metadata.finalizers?.includes(this.#finalizer)) return
    if (metadata.deletionTimestamp) throw new Error(`PersistentVolume "${metadata.name}" is marked for deletion`)
    const finalizers = [...(metadata.finalizers ?? []), this.#finalizer]
    await this.#context.client.patch(persistentVolumeKind, metadata.name, undefined, 'merge', {
      metadata: { uid: metadata.uid, resourceVersion: metadata.resourceVersion, finalizers },
    })
  }

  async #mark(attachment: VolumeAttachment, nodeId: string): Promise<VolumeAttachment> {
    const { name, uid, resourceVersion, annotations, finalizers = [] } = attachment.metadata
    if (finalizers.includes(this.#finalizer) && annotations?.[nodeIdKey] === nodeId) return attachment
    return this.#context.client.patch<VolumeAttachment>(volumeAttachmentKind, name, undefined, 'merge', {
      metadata: {
        uid,
        resourceVersion,
        finalizers: [...new Set([...finalizers, this.#finalizer])],
        annotations: { [nodeIdKey]: nodeId },
      },
    })
  }

  async #patchStatus({ metadata: { name, uid } }: VolumeAttachment, status: object): Promise<void> {
    await this.#patch(name, { metadata: { uid }, status }, 'status')
  }

  async #patch(name: string, patch: object, subresource?: string): Promise<void> {
    await this.#context.client
      .patch(volumeAttachmentKind, name, undefined, 'merge', patch, subresource === undefined ? {} : { subresource })
      .catch((error: unknown) => {
        if (!isNotFound(error)) throw error
      })
  }

  /** Removes the finalizer from a deleted volume that has no attachments. */
  async #removeVolumeFinalizer(name: string): Promise<void> {
    const volume = this.#volumes.get(undefined, name)
    if (
      !volume?.metadata.deletionTimestamp ||
      !volume.metadata.finalizers?.includes(this.#finalizer) ||
      this.#attachments.byIndex(index, name).length > 0
    )
      return
    this.#context.because(volumePrefix + name, anyKind, () => 'the deleted volume is not attached to any node')
    const { uid, resourceVersion, finalizers } = volume.metadata
    await this.#context.client.patch(persistentVolumeKind, name, undefined, 'merge', {
      metadata: { uid, resourceVersion, finalizers: finalizers.filter((each) => each !== this.#finalizer) },
    })
  }
}
