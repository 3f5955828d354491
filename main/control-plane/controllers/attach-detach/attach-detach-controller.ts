import type { Informer } from '../../../api/client/contract.ts'
import { defineController, type ControllerContext, type Outcome } from '../../../api/client/controller.ts'
import type { WorkQueue } from '../../../api/client/work-queue.ts'
import type {
  AttachedVolume,
  CSIDriver,
  Node,
  PersistentVolume,
  PersistentVolumeClaim,
  Pod,
  VolumeAttachment,
} from '../../../api/generated/types.ts'
import { nodeKind } from '../../../api/kinds/core/cluster/node.ts'
import { persistentVolumeClaimKind } from '../../../api/kinds/core/volume/persistent-volume-claim.ts'
import { persistentVolumeKind } from '../../../api/kinds/core/volume/persistent-volume.ts'
import { podKind } from '../../../api/kinds/core/pod/pod.ts'
import { csiDriverKind } from '../../../api/kinds/storage/csi-driver.ts'
import { volumeAttachmentKind } from '../../../api/kinds/storage/volume-attachment.ts'
import { hasCondition } from '../../../api/machinery/conditions.ts'
import { jsonEqual } from '../../../api/machinery/equality.ts'
import { tally, type MetricSet } from '../../../api/machinery/metrics/metric-set.ts'
import { keyOf, objectKey, splitKey } from '../../../api/machinery/object.ts'
import { isAlreadyExists, isNotFound } from '../../../api/machinery/status-error.ts'
import { claimKeysOf, indexByClaim, mounts, podsOfClaim } from '../framework/claims-of-pods.ts'
import { OwnWrites } from '../framework/own-writes.ts'
import { indexByNode, podsOnNode } from '../framework/pods-by-node.ts'
import {
  attachmentOf,
  isDone,
  isManaged,
  maxWaitForUnmountMs,
  allowsMultiAttach,
  mayDetach,
  mayForce,
  multiAttachMessage,
  uniqueVolumeName,
} from './attachable.ts'
import { code, prose } from '../../../text/marked-text.ts'
import { AttachAttempts } from './attach-attempts.ts'
import { reportFailure } from '../../../api/machinery/typed-failure.ts'
import { counted } from '../../../api/client/loop/wording.ts'
import { objectKeyOf } from '../../../api/machinery/component-record.ts'

const csiPrefix = 'kubernetes.io/csi/'
/** The retry delay when a node marks a volume in use just before its detach. */
const unsafeRetryMs = 500

/**
 * Creates VolumeAttachments for the CSI volumes that each node's pods need, reports them in
 * node.status.volumesAttached, and detaches volumes that are neither needed nor mounted. Follows
 * pkg/controller/volume/attachdetach with the CSI plugin, using a queue key per node instead of a scan every 100 ms.
 * Upstream remembers its own attachments; here it owns every VolumeAttachment that names a PersistentVolume and is
 * called `csi-…`.
 * Not modelled: inline volumes, CSI migration.
 */
export const attachDetachController = defineController({
  name: 'persistentvolume-attach-detach-controller',
  eventSource: 'attachdetach-controller',
  noun: 'node',
  queueName: 'pvcs',
  workers: 10,
  setUp(context, queue) {
    const controller = new AttachDetachController(context, queue)
    return (key) => controller.sync(key)
  },
})

/** A volume that pods on a node need. */
interface DesiredVolume {
  readonly volume: PersistentVolume
  readonly pods: Pod[]
}

class AttachDetachController {
  readonly #context: ControllerContext
  readonly #queue: WorkQueue
  readonly #pods: Informer<Pod>
  readonly #claims: Informer<PersistentVolumeClaim>
  readonly #volumes: Informer<PersistentVolume>
  readonly #attachments: Informer<VolumeAttachment>
  readonly #drivers: Informer<CSIDriver>
  readonly #nodeInformer: Informer<Node>
  readonly #nodes: OwnWrites<Node>
  readonly #attempts: AttachAttempts
  /** By attachment UID: when its volume stopped being needed. */
  readonly #undesiredSince = new Map<string, number>()
  /** UIDs of attachments that were deleted but are still in the cache. */
  readonly #deleted = new Set<string>()
  /** UIDs of attachments whose success event has been recorded. */
  readonly #reportedAttached = new Set<string>()
  /** The `node volume` pairs whose Multi-Attach error has been recorded. */
  readonly #reportedMultiAttach = new Set<string>()
  /** The node chosen for a single-node volume, from before its attachment is created until the cache shows it. */
  readonly #reserved = new Map<string, string>()

  constructor(context: ControllerContext, queue: WorkQueue) {
    const { informers, process } = context
    this.#context = context
    this.#queue = queue
    this.#attempts = new AttachAttempts(process.clock)
    this.#pods = informers.of(podKind)
    this.#claims = informers.of(persistentVolumeClaimKind)
    this.#volumes = informers.of(persistentVolumeKind)
    this.#attachments = informers.of(volumeAttachmentKind)
    this.#drivers = informers.of(csiDriverKind)
    this.#nodeInformer = informers.of(nodeKind)
    this.#nodes = new OwnWrites(this.#nodeInformer)
    indexByNode(this.#pods)
    indexByClaim(this.#pods)
    this.#volumes.addIndex(inNodeIndex, (volume) => [uniqueVolumeName(volume) ?? ''].filter(Boolean))
    this.#attachments.addIndex(nodeIndex, (attachment) => (isOwn(attachment) ? [attachment.spec.nodeName] : []))
    this.#attachments.addIndex(volumeIndex, (attachment) =>
      isOwn(attachment) ? [attachment.spec.source.persistentVolumeName!] : [],
    )
    this.#watch()
    this.#count(context.metrics)
  }

  #count(metrics: MetricSet): void {
    const wanted = (): (DesiredVolume & { readonly node: string })[] =>
      this.#nodeInformer
        .list()
        .flatMap(({ metadata }) =>
          [...this.#desiredOn(metadata.name).values()].map((each) => ({ ...each, node: metadata.name })),
        )
    const attached = (): VolumeAttachment[] =>
      this.#attachments.list().filter((attachment) => isOwn(attachment) && attachment.status?.attached)
    const plugin = (driver: string): string => `kubernetes.io/csi:${driver}`
    metrics.gauge(
      'attachdetach_controller_total_volumes',
      'ALPHA',
      'Volumes that the attach-detach controller tracks',
      () => [
        ...tally(wanted(), ({ volume }) => ({
          plugin_name: plugin(volume.spec!.csi!.driver),
          state: 'desired_state_of_world',
        })),
        ...tally(attached(), ({ spec }) => ({ plugin_name: plugin(spec.attacher), state: 'actual_state_of_world' })),
      ],
    )
    metrics.gauge('storage_count_attachable_volumes_in_use', 'ALPHA', 'Volumes that pods use', () =>
      tally(
        wanted().flatMap((each) => each.pods.map(() => each)),
        ({ node, volume }) => ({ node, volume_plugin: plugin(volume.spec!.csi!.driver) }),
      ),
    )
  }

  #watch(): void {
    const podSeen = (pod: Pod): void => {
      if (pod.spec?.nodeName && claimKeysOf(pod).length > 0) this.#queue.add(pod.spec.nodeName)
    }
    this.#pods.onChange({
      added: podSeen,
      updated: (pod, old) => {
        if (pod.spec?.nodeName !== old.spec?.nodeName || isDone(pod) !== isDone(old)) podSeen(pod)
      },
      deleted: podSeen,
    })
    this.#claims.onChange({
      added: (claim) => podsOfClaim(this.#pods, keyOf(claim)).forEach(podSeen),
      updated: (claim, old) => {
        if (claim.spec?.volumeName !== old.spec?.volumeName || claim.status?.phase !== old.status?.phase)
          podsOfClaim(this.#pods, keyOf(claim)).forEach(podSeen)
      },
    })
    const volumeSeen = (volume: PersistentVolume): void => {
      if (!volume.spec?.csi) return
      this.#podsOf(volume).forEach(podSeen)
      for (const { spec } of this.#attachments.byIndex(volumeIndex, volume.metadata.name))
        this.#queue.add(spec.nodeName)
    }
    this.#volumes.onChange({
      added: volumeSeen,
      updated: (volume, old) => {
        if (!jsonEqual(volume.spec, old.spec)) volumeSeen(volume)
      },
    })
    const attachmentSeen = (attachment: VolumeAttachment): void => {
      if (!isOwn(attachment)) return
      const volume = this.#volumes.get(undefined, attachment.spec.source.persistentVolumeName!)
      const name = volume && uniqueVolumeName(volume)
      if (name !== undefined && this.#reserved.get(name) === attachment.spec.nodeName) this.#reserved.delete(name)
      this.#queue.add(attachment.spec.nodeName)
      // Other nodes may be waiting for the volume.
      if (name !== undefined) this.#enqueueNodesFor(name)
    }
    this.#attachments.onChange({
      added: attachmentSeen,
      updated: attachmentSeen,
      deleted: (attachment) => {
        const uid = attachment.metadata.uid!
        this.#deleted.delete(uid)
        this.#reportedAttached.delete(uid)
        this.#undesiredSince.delete(uid)
        this.#attempts.forget(uid)
        attachmentSeen(attachment)
      },
    })
    const nodeSeen = ({ metadata }: Node): void => this.#queue.add(metadata.name)
    this.#nodeInformer.onChange({
      added: nodeSeen,
      updated: (node, old) => {
        if (!jsonEqual(relevantFieldsOf(node), relevantFieldsOf(old))) nodeSeen(node)
      },
      deleted: nodeSeen,
    })
    const driverSeen = (): void => this.#nodeInformer.list().forEach(nodeSeen)
    this.#drivers.onChange({
      added: driverSeen,
      updated: (driver, old) => {
        if (driver.spec.attachRequired !== old.spec.attachRequired) driverSeen()
      },
      deleted: driverSeen,
    })
  }

  /** Enqueues every node whose pods need the volume. */
  #enqueueNodesFor(name: string): void {
    for (const volume of this.#volumes.byIndex(inNodeIndex, name)) {
      for (const { spec } of this.#podsOf(volume)) if (spec?.nodeName) this.#queue.add(spec.nodeName)
    }
  }

  #podsOf({ spec }: PersistentVolume): readonly Pod[] {
    const claim = spec?.claimRef
    return claim?.name ? podsOfClaim(this.#pods, objectKey(claim.namespace, claim.name)) : []
  }

  async sync(nodeName: string): Promise<Outcome> {
    const node = this.#nodes.get(undefined, nodeName)
    const wanted = this.#desiredOn(nodeName)
    const present = this.#actualOn(nodeName)
    const leaving = new Map<string, { readonly attachment: VolumeAttachment; readonly forced: boolean }>()
    const waits: number[] = []
    const now = this.#context.process.clock.now()

    for (const [name, attachment] of present) {
      const uid = attachment.metadata.uid!
      const user = wanted.get(name)
      if (user) {
        this.#undesiredSince.delete(uid)
        const waitMs = this.#checkAttachment(name, attachment, user, node)
        if (waitMs !== undefined) waits.push(waitMs)
        continue
      }
      if (attachment.metadata.deletionTimestamp || this.#deleted.has(uid)) continue
      const since = this.#undesiredSince.get(uid) ?? now
      this.#undesiredSince.set(uid, since)
      if (mayDetach(node, name, now - since)) leaving.set(name, { attachment, forced: mayForce(node, now - since) })
      else if (now - since < maxWaitForUnmountMs) {
        waits.push(since + maxWaitForUnmountMs - now)
        if (!hasCondition(node?.status?.conditions, 'Ready'))
          this.#context.decided(nodeName, {
            type: 'waits',
            object: objectKeyOf('VolumeAttachment', attachment),
            saw: prose`node ${code(nodeName)} is not Ready and has not confirmed that it unmounted volume ${code(attachment.spec.source.persistentVolumeName)}`,
            action: `waits ${maxWaitForUnmountMs / 60_000} minutes before it detaches the volume by force`,
            awaits: [`Node//${nodeName}`],
          })
      }
    }
    this.#forgetUnwanted(nodeName, wanted, present)

    const errors: unknown[] = []
    const attempt = async (act: () => Promise<void>): Promise<void> =>
      act().catch((error: unknown) => void errors.push(error))
    await attempt(async () => {
      if (node) await this.#updateVolumesAttached(node, present, leaving)
      const current = leaving.size > 0 ? await this.#getLiveNode(nodeName) : undefined
      for (const [name, { attachment, forced }] of leaving) {
        if (!forced && (current?.status?.volumesInUse ?? []).includes(name)) waits.push(unsafeRetryMs)
        else {
          const isInUse = node?.status?.volumesInUse?.includes(name)
          this.#context.because(
            nodeName,
            'VolumeAttachment',
            () =>
              prose`no pod on ${code(nodeName)} needs the volume${forced && isInUse ? ', and the unhealthy node cannot unmount it' : ''}`,
          )
          await this.#detach(attachment)
        }
      }
    })
    for (const [name, user] of wanted) {
      if (!present.has(name) && isManaged(node) && this.#mayAttach(name, user, nodeName)) {
        this.#context.because(
          nodeName,
          'VolumeAttachment',
          () => prose`Pod ${code(user.pods[0]?.metadata.name)} on ${code(nodeName)} needs the volume`,
        )
        await attempt(() => this.#attach(user.volume, nodeName))
      }
    }
    if (errors.length > 0) throw errors[0]
    return waits.length > 0 ? { requeueAfterMs: Math.min(...waits) } : undefined
  }

  /** The volumes that the node's pods need, keyed by their unique name in node.status. */
  #desiredOn(nodeName: string): Map<string, DesiredVolume> {
    const wanted = new Map<string, DesiredVolume>()
    for (const pod of podsOnNode(this.#pods, nodeName)) {
      if (isDone(pod)) continue
      for (const key of claimKeysOf(pod)) {
        const volume = this.#volumeOf(pod, key)
        const name = volume && uniqueVolumeName(volume)
        if (
          name === undefined ||
          this.#drivers.get(undefined, volume!.spec!.csi!.driver)?.spec.attachRequired === false
        )
          continue
        const known = wanted.get(name)
        if (!known) wanted.set(name, { volume: volume!, pods: [pod] })
        else if (!known.pods.includes(pod)) known.pods.push(pod)
      }
    }
    return wanted
  }

  #volumeOf(pod: Pod, claimKey: string): PersistentVolume | undefined {
    const { namespace, name } = splitKey(claimKey)
    const claim = this.#claims.get(namespace, name)
    if (!claim?.spec?.volumeName || claim.status?.phase !== 'Bound' || !mounts(pod, claim)) return undefined
    const volume = this.#volumes.get(undefined, claim.spec.volumeName)
    return volume?.spec?.claimRef?.uid === claim.metadata.uid ? volume : undefined
  }

  /**
   * The node's attachments, keyed by the volume's unique name. An attachment of a deleted volume has no such name and
   * is left alone.
   */
  #actualOn(nodeName: string): Map<string, VolumeAttachment> {
    const present = new Map<string, VolumeAttachment>()
    for (const attachment of this.#attachments.byIndex(nodeIndex, nodeName)) {
      const volume = this.#volumes.get(undefined, attachment.spec.source.persistentVolumeName!)
      const name = volume && uniqueVolumeName(volume)
      if (name !== undefined) present.set(name, attachment)
    }
    return present
  }

  /** Records attach events on the pods. Returns the delay before the next check. */
  #checkAttachment(
    name: string,
    attachment: VolumeAttachment,
    { volume, pods }: DesiredVolume,
    node: Node | undefined,
  ): number | undefined {
    const { uid, deletionTimestamp } = attachment.metadata
    if (deletionTimestamp) return undefined
    const { events } = this.#context
    if (attachment.status?.attached) {
      this.#attempts.forget(uid!)
      if (this.#reportedAttached.has(uid!)) return undefined
      this.#reportedAttached.add(uid!)
      if (node?.status?.volumesAttached?.some((each) => each.name === name)) return undefined
      // Upstream's text ends with this space.
      for (const pod of pods)
        events.event(
          pod,
          'Normal',
          'SuccessfulAttachVolume',
          `AttachVolume.Attach succeeded for volume "${volume.metadata.name}" `,
        )
      return undefined
    }
    const { driver, volumeHandle } = volume.spec!.csi!
    const { failure, requeueAfterMs } = this.#attempts.check(
      uid!,
      attachment.status?.attachError?.message,
      `timed out waiting for external-attacher of ${driver} CSI driver to attach volume ${volumeHandle}`,
    )
    if (failure !== undefined)
      for (const pod of pods) {
        reportFailure(this.#context.process.kernel.trace, pod.metadata.uid, 'setup', { reason: 'attach' })
        events.event(
          pod,
          'Warning',
          'FailedAttachVolume',
          `AttachVolume.Attach failed for volume "${volume.metadata.name}" : ${failure}`,
        )
      }
    return requeueAfterMs
  }

  #forgetUnwanted(
    nodeName: string,
    wanted: ReadonlyMap<string, DesiredVolume>,
    present: ReadonlyMap<string, VolumeAttachment>,
  ): void {
    for (const key of this.#reportedMultiAttach) {
      if (!key.startsWith(`${nodeName} `)) continue
      const name = key.slice(nodeName.length + 1)
      if (!wanted.has(name) || present.has(name)) this.#reportedMultiAttach.delete(key)
    }
    for (const [name, holder] of this.#reserved) {
      if (holder !== nodeName || wanted.has(name)) continue
      this.#reserved.delete(name)
      this.#enqueueNodesFor(name)
    }
  }

  /** Writes node.status.volumesAttached. */
  async #updateVolumesAttached(
    node: Node,
    present: ReadonlyMap<string, VolumeAttachment>,
    leaving: ReadonlyMap<string, unknown>,
  ): Promise<void> {
    const attached = [...present].filter(
      ([name, { metadata, status }]) =>
        status?.attached && !metadata.deletionTimestamp && !this.#deleted.has(metadata.uid!) && !leaving.has(name),
    )
    const old = node.status?.volumesAttached ?? []
    const next: AttachedVolume[] = [
      ...old.filter(({ name }) => !name.startsWith(csiPrefix)),
      ...attached.map(([name]) => ({ name, devicePath: '' })),
    ].sort((a, b) => (a.name < b.name ? -1 : 1))
    if (
      jsonEqual(
        old.map(({ name }) => name).sort(),
        next.map(({ name }) => name),
      )
    )
      return
    this.#context.because(
      node.metadata.name,
      'Node',
      () => prose`node ${code(node.metadata.name)} has ${counted(next.length, 'attached volume')}`,
    )
    const status = { volumesAttached: next.length > 0 ? next : null }
    this.#nodes.wrote(
      await this.#context.client.patch(
        nodeKind,
        node.metadata.name,
        undefined,
        'strategic',
        { status },
        { subresource: 'status' },
      ),
    )
  }

  /** Reads the node from the API server instead of the cache, because the kubelet may have just begun to mount. */
  async #getLiveNode(nodeName: string): Promise<Node | undefined> {
    return this.#context.client.get(nodeKind, nodeName).catch((error: unknown) => {
      if (isNotFound(error)) return undefined
      throw error
    })
  }

  async #detach({ metadata }: VolumeAttachment): Promise<void> {
    await this.#context.client
      .delete(volumeAttachmentKind, metadata.name, undefined, { preconditions: { uid: metadata.uid! } })
      .catch((error: unknown) => {
        if (!isNotFound(error)) throw error
      })
    // The cache may already have seen the deletion.
    if (this.#attachments.get(undefined, metadata.name)?.metadata.uid === metadata.uid) this.#deleted.add(metadata.uid!)
  }

  /** False if the volume is exclusive to another node. Records the Multi-Attach error once. */
  #mayAttach(name: string, { volume, pods }: DesiredVolume, nodeName: string): boolean {
    if (allowsMultiAttach(volume)) return true
    const holder = this.#reserved.get(name)
    if (holder !== undefined && holder !== nodeName) return false
    const elsewhere = this.#volumes
      .byIndex(inNodeIndex, name)
      .flatMap((each) => this.#attachments.byIndex(volumeIndex, each.metadata.name))
      .filter(({ spec }) => spec.nodeName !== nodeName)
    if (elsewhere.length === 0) {
      this.#reserved.set(name, nodeName)
      return true
    }
    const key = `${nodeName} ${name}`
    // No Multi-Attach error is recorded while the other node's attach is still pending.
    if (this.#reportedMultiAttach.has(key) || !elsewhere.some(({ status }) => status?.attached)) return false
    this.#reportedMultiAttach.add(key)
    const others = elsewhere.flatMap(({ spec }) => this.#desiredOn(spec.nodeName).get(name)?.pods ?? [])
    for (const pod of pods) {
      reportFailure(this.#context.process.kernel.trace, pod.metadata.uid, 'setup', { reason: 'multi-attach' })
      this.#context.decided(nodeName, {
        type: 'waits',
        object: objectKeyOf('Pod', pod),
        saw: prose`volume ${code(volume.metadata.name)} can be attached to only one node, and is still attached to ${code(elsewhere[0]!.spec.nodeName)}`,
        action: prose`waits before it attaches the volume to ${code(nodeName)} (Multi-Attach error)`,
        awaits: [
          ...others.map((other) => objectKeyOf('Pod', other)),
          ...elsewhere.map((each) => objectKeyOf('VolumeAttachment', each)),
        ],
      })
      this.#context.events.event(
        pod,
        'Warning',
        'FailedAttachVolume',
        multiAttachMessage(volume.metadata.name, pod, others),
      )
    }
    return false
  }

  async #attach(volume: PersistentVolume, nodeName: string): Promise<void> {
    try {
      await this.#context.client.create(volumeAttachmentKind, attachmentOf(volume, nodeName))
    } catch (error) {
      if (!isAlreadyExists(error)) throw error
    }
  }
}

const inNodeIndex = 'name in node'
const nodeIndex = 'node'
const volumeIndex = 'volume'

function isOwn({ metadata, spec }: VolumeAttachment): boolean {
  return spec.source.persistentVolumeName !== undefined && metadata.name.startsWith('csi-')
}

/** The node fields whose changes require a sync. */
function relevantFieldsOf(node: Node): object {
  const { volumesInUse = [], volumesAttached = [], conditions } = node.status ?? {}
  return {
    volumesInUse,
    volumesAttached,
    ready: hasCondition(conditions, 'Ready'),
    taints: (node.spec?.taints ?? []).map(({ key }) => key),
    managed: isManaged(node),
  }
}
