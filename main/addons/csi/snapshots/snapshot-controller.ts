import type { Informer } from '../../../api/client/contract.ts'
import { defineController, type ControllerContext, type Outcome } from '../../../api/client/controller.ts'
import type { WorkQueue } from '../../../api/client/work-queue.ts'
import type { PersistentVolume, PersistentVolumeClaim } from '../../../api/generated/types.ts'
import { persistentVolumeClaimKind } from '../../../api/kinds/core/volume/persistent-volume-claim.ts'
import { persistentVolumeKind } from '../../../api/kinds/core/volume/persistent-volume.ts'
import type { Kind } from '../../../api/kinds/kind.ts'
import { quote } from '../../../api/machinery/go-text.ts'
import { keyOf, splitKey, type KubeObject } from '../../../api/machinery/object.ts'
import { isAlreadyExists, isNotFound } from '../../../api/machinery/status-error.ts'
import { formatTime } from '../../../api/machinery/time.ts'
import { errorMessage } from '../../../kernel/thrown.ts'
import {
  beingDeletedAnnotation,
  contentFinalizer,
  defaultSnapshotClassAnnotation,
  volumeSnapshotClassKind,
  volumeSnapshotContentKind,
  volumeSnapshotKind,
  type VolumeSnapshot,
  type VolumeSnapshotClass,
  type VolumeSnapshotContent,
} from './kinds.ts'
import { anyKind } from '../../../api/client/reconcile-record.ts'
import { code, prose, type Prose } from '../../../text/marked-text.ts'

const boundFinalizer = 'snapshot.storage.kubernetes.io/volumesnapshot-bound-protection'
const sourceFinalizer = 'snapshot.storage.kubernetes.io/volumesnapshot-as-source-protection'
const claimFinalizer = 'snapshot.storage.kubernetes.io/pvc-as-source-protection'

/**
 * The common snapshot controller: binds VolumeSnapshots to VolumeSnapshotContents, creates contents for dynamic
 * snapshots, and copies their status.
 * Not modelled: group snapshots, protecting a snapshot while a claim is restored from it.
 */
export const snapshotController = defineController({
  name: 'snapshot-controller',
  noun: 'volumesnapshot',
  workers: 10,
  queue: { baseDelayMs: 1_000, maxDelayMs: 300_000 },
  setUp(context, queue) {
    const controller = new SnapshotController(context, queue)
    return (key) => controller.sync(key)
  },
})

class SnapshotController {
  readonly #context: ControllerContext
  readonly #snapshots: Informer<VolumeSnapshot>
  readonly #contents: Informer<VolumeSnapshotContent>
  readonly #classes: Informer<VolumeSnapshotClass>
  readonly #claims: Informer<PersistentVolumeClaim>
  readonly #volumes: Informer<PersistentVolume>

  constructor(context: ControllerContext, queue: WorkQueue) {
    const { informers } = context
    this.#context = context
    this.#snapshots = informers.of(volumeSnapshotKind)
    this.#contents = informers.of(volumeSnapshotContentKind)
    this.#classes = informers.of(volumeSnapshotClassKind)
    this.#claims = informers.of(persistentVolumeClaimKind)
    this.#volumes = informers.of(persistentVolumeKind)
    const seen = (snapshot: VolumeSnapshot): void => queue.add(keyOf(snapshot))
    const contentSeen = ({
      spec: {
        volumeSnapshotRef: { namespace, name },
      },
    }: VolumeSnapshotContent): void => queue.add(`${namespace}/${name}`)
    this.#snapshots.onChange({ added: seen, updated: seen })
    this.#contents.onChange({ added: contentSeen, updated: contentSeen, deleted: contentSeen })
  }

  async sync(key: string): Promise<Outcome> {
    const { namespace, name } = splitKey(key)
    const snapshot = this.#snapshots.get(namespace, name)
    if (!snapshot) return undefined
    this.#context.because(key, anyKind, () => snapshotReason(snapshot))
    if (snapshot.metadata.deletionTimestamp) return this.#delete(snapshot)
    if (snapshot.status?.readyToUse) {
      await this.#releaseClaim(snapshot)
      return undefined
    }
    try {
      const content =
        snapshot.spec.source.volumeSnapshotContentName === undefined
          ? await this.#dynamicContent(snapshot)
          : await this.#preProvisionedContent(snapshot, snapshot.spec.source.volumeSnapshotContentName)
      await this.#updateSnapshotStatus(snapshot, content)
    } catch (error) {
      const message = errorMessage(error)
      this.#context.because(key, 'VolumeSnapshot', () => `the snapshot cannot be taken (${message})`)
      if (snapshot.status?.error?.message !== message)
        await this.#status(snapshot, {
          readyToUse: false,
          error: { message, time: formatTime(this.#context.process.clock.now()) },
        })
      throw error
    }
    return undefined
  }

  /** Finds or creates the VolumeSnapshotContent of a dynamic snapshot. */
  async #dynamicContent(snapshot: VolumeSnapshot): Promise<VolumeSnapshotContent> {
    const { client, events } = this.#context
    const { namespace, name, uid, resourceVersion } = snapshot.metadata
    const contentName = `snapcontent-${uid}`
    const existing = this.#contents.get(undefined, contentName)
    if (existing) return existing
    const claimName = snapshot.spec.source.persistentVolumeClaimName!
    const fail = (text: string): never => {
      events.event(
        snapshot,
        'Warning',
        'SnapshotContentCreationFailed',
        `Failed to create snapshot content with error ${text}`,
      )
      throw new Error(`Failed to create snapshot content with error ${text}`)
    }
    const claim =
      this.#claims.get(namespace, claimName) ??
      fail(`snapshot controller failed to update ${name} on API server: cannot get claim from snapshot`)
    const volume = this.#volumes.get(undefined, claim.spec?.volumeName ?? '')
    if (claim.status?.phase !== 'Bound' || !volume)
      return fail(`the PVC ${claimName} is not yet bound to a PV, will not attempt to take a snapshot`)
    if (!volume.spec?.csi) return fail(`cannot find CSI PersistentVolumeSource for volume ${volume.metadata.name}`)
    const snapshotClass = await this.#classOf(snapshot, volume.spec.csi.driver)
    await this.#addFinalizer(volumeSnapshotKind, snapshot, [sourceFinalizer, boundFinalizer])
    await this.#addFinalizer(persistentVolumeClaimKind, claim, [claimFinalizer])
    events.event(
      snapshot,
      'Normal',
      'CreatingSnapshot',
      `Waiting for a snapshot ${keyOf(snapshot)} to be created by the CSI driver.`,
    )
    const content: VolumeSnapshotContent = {
      apiVersion: 'snapshot.storage.k8s.io/v1',
      kind: 'VolumeSnapshotContent',
      metadata: { name: contentName, finalizers: [contentFinalizer] },
      spec: {
        driver: snapshotClass.driver,
        deletionPolicy: snapshotClass.deletionPolicy,
        source: { volumeHandle: volume.spec.csi.volumeHandle },
        sourceVolumeMode: volume.spec.volumeMode ?? 'Filesystem',
        volumeSnapshotClassName: snapshotClass.metadata.name,
        volumeSnapshotRef: {
          apiVersion: 'snapshot.storage.k8s.io/v1',
          kind: 'VolumeSnapshot',
          namespace: namespace!,
          name,
          uid: uid!,
          ...(resourceVersion ? { resourceVersion } : {}),
        },
      },
    }
    return client.create(volumeSnapshotContentKind, content).catch((error: unknown) => {
      if (isAlreadyExists(error)) return client.get(volumeSnapshotContentKind, contentName)
      throw error
    })
  }

  async #classOf(snapshot: VolumeSnapshot, driver: string): Promise<VolumeSnapshotClass> {
    const { client, events } = this.#context
    const { metadata, spec } = snapshot
    const fail = (text: string): never => {
      events.event(
        snapshot,
        'Warning',
        spec.volumeSnapshotClassName ? 'GetSnapshotClassFailed' : 'SetDefaultSnapshotClassFailed',
        text,
      )
      throw new Error(text)
    }
    if (spec.volumeSnapshotClassName) {
      const named =
        this.#classes.get(undefined, spec.volumeSnapshotClassName) ??
        fail(
          `Failed to get snapshot class with error volumesnapshotclass.snapshot.storage.k8s.io ${quote(spec.volumeSnapshotClassName)} not found`,
        )
      return named.driver === driver
        ? named
        : fail(
            `Failed to create snapshot content with error snapshot class ${named.metadata.name} is of driver ${named.driver}, the volume of ${driver}`,
          )
    }
    const defaults = this.#classes
      .list()
      .filter(
        (each) => each.driver === driver && each.metadata.annotations?.[defaultSnapshotClassAnnotation] === 'true',
      )
    if (defaults.length !== 1)
      return fail(
        `Failed to set default snapshot class with error ${defaults.length === 0 ? 'cannot find default snapshot class' : `${defaults.length} default snapshot classes were found`}`,
      )
    await client.patch(volumeSnapshotKind, metadata.name, metadata.namespace, 'merge', {
      metadata: { uid: metadata.uid },
      spec: { volumeSnapshotClassName: defaults[0]!.metadata.name },
    })
    return defaults[0]!
  }

  /** The VolumeSnapshotContent of a pre-provisioned snapshot. */
  async #preProvisionedContent(snapshot: VolumeSnapshot, contentName: string): Promise<VolumeSnapshotContent> {
    const { client, events } = this.#context
    const content = this.#contents.get(undefined, contentName)
    const fail = (reason: string, text: string): never => {
      events.event(snapshot, 'Warning', reason, text)
      throw new Error(text)
    }
    if (!content) return fail('SnapshotContentMissing', 'VolumeSnapshotContent is missing')
    const reference = content.spec.volumeSnapshotRef
    const { namespace, name, uid } = snapshot.metadata
    if (reference.namespace !== namespace || reference.name !== name || (reference.uid && reference.uid !== uid))
      return fail('SnapshotContentMisbound', `VolumeSnapshotContent [${contentName}] is bound to a different snapshot`)
    await this.#addFinalizer(volumeSnapshotKind, snapshot, [sourceFinalizer, boundFinalizer])
    await this.#addFinalizer(volumeSnapshotContentKind, content, [contentFinalizer])
    if (!reference.uid)
      await client.patch(volumeSnapshotContentKind, contentName, undefined, 'merge', {
        spec: { volumeSnapshotRef: { uid } },
      })
    return content
  }

  /** Copies the content's status to its snapshot. */
  async #updateSnapshotStatus(snapshot: VolumeSnapshot, { metadata, status }: VolumeSnapshotContent): Promise<void> {
    const { events } = this.#context
    const made = status?.creationTime !== undefined
    const error = status?.error
    const shown = snapshot.status
    if (
      shown?.boundVolumeSnapshotContentName === metadata.name &&
      (shown.readyToUse ?? false) === (status?.readyToUse ?? false) &&
      (shown.creationTime !== undefined) === made &&
      shown.error?.message === error?.message
    )
      return
    await this.#status(snapshot, {
      boundVolumeSnapshotContentName: metadata.name,
      readyToUse: status?.readyToUse ?? false,
      error: error ?? null,
      ...(made ? { creationTime: formatTime(status!.creationTime! / 1_000_000) } : {}),
      ...(status?.restoreSize === undefined ? {} : { restoreSize: String(status.restoreSize) }),
    })
    if (made && shown?.creationTime === undefined)
      events.event(
        snapshot,
        'Normal',
        'SnapshotCreated',
        `Snapshot ${keyOf(snapshot)} was successfully created by the CSI driver.`,
      )
    if (!status?.readyToUse) return
    events.event(snapshot, 'Normal', 'SnapshotReady', `Snapshot ${keyOf(snapshot)} is ready to use.`)
    await this.#releaseClaim(snapshot)
  }

  async #delete(snapshot: VolumeSnapshot): Promise<Outcome> {
    const { client } = this.#context
    const content = this.#contents.get(
      undefined,
      snapshot.status?.boundVolumeSnapshotContentName ?? `snapcontent-${snapshot.metadata.uid}`,
    )
    if (content && content.spec.volumeSnapshotRef.uid === snapshot.metadata.uid) {
      if (content.metadata.annotations?.[beingDeletedAnnotation] !== 'yes')
        await client.patch(volumeSnapshotContentKind, content.metadata.name, undefined, 'merge', {
          metadata: { annotations: { [beingDeletedAnnotation]: 'yes' } },
        })
      if (content.spec.deletionPolicy === 'Delete') {
        if (!content.metadata.deletionTimestamp) await client.delete(volumeSnapshotContentKind, content.metadata.name)
        // The content's deletion requeues the snapshot.
        return undefined
      }
    }
    await this.#releaseClaim(snapshot)
    await this.#removeFinalizer(volumeSnapshotKind, snapshot, [sourceFinalizer, boundFinalizer])
    return undefined
  }

  /** Removes the source claim's finalizer once no snapshot of it is in progress. */
  async #releaseClaim({ metadata, spec }: VolumeSnapshot): Promise<void> {
    const name = spec.source.persistentVolumeClaimName
    const claim = name === undefined ? undefined : this.#claims.get(metadata.namespace, name)
    const others = this.#snapshots
      .list(metadata.namespace)
      .some(
        (other) =>
          other.metadata.uid !== metadata.uid &&
          other.spec.source.persistentVolumeClaimName === name &&
          !other.status?.readyToUse &&
          !other.metadata.deletionTimestamp,
      )
    if (claim && !others) await this.#removeFinalizer(persistentVolumeClaimKind, claim, [claimFinalizer])
  }

  async #addFinalizer<T extends KubeObject>(
    kind: Kind<T>,
    { metadata }: T,
    finalizers: readonly string[],
  ): Promise<void> {
    const missing = finalizers.filter((each) => !metadata.finalizers?.includes(each))
    if (missing.length > 0) await this.#finalizers(kind, metadata, [...(metadata.finalizers ?? []), ...missing])
  }

  async #removeFinalizer<T extends KubeObject>(
    kind: Kind<T>,
    { metadata }: T,
    finalizers: readonly string[],
  ): Promise<void> {
    const left = (metadata.finalizers ?? []).filter((each) => !finalizers.includes(each))
    if (left.length < (metadata.finalizers ?? []).length) await this.#finalizers(kind, metadata, left)
  }

  async #finalizers(
    kind: Kind,
    { name, namespace, uid, resourceVersion }: KubeObject['metadata'],
    finalizers: readonly string[],
  ): Promise<void> {
    await this.#context.client
      .patch(kind, name, namespace, 'merge', { metadata: { uid, resourceVersion, finalizers } })
      .catch((error: unknown) => {
        if (!isNotFound(error)) throw error
      })
  }

  async #status({ metadata: { name, namespace, uid } }: VolumeSnapshot, status: object): Promise<void> {
    await this.#context.client.patch(
      volumeSnapshotKind,
      name,
      namespace,
      'merge',
      { metadata: { uid }, status },
      { subresource: 'status' },
    )
  }
}

function snapshotReason({ metadata: { name, deletionTimestamp }, spec: { source }, status }: VolumeSnapshot): Prose {
  if (deletionTimestamp) return prose`VolumeSnapshot ${code(name)} is being deleted`
  if (status?.readyToUse) return prose`VolumeSnapshot ${code(name)} is ready to use`
  return source.persistentVolumeClaimName
    ? prose`VolumeSnapshot ${code(name)} asks for a snapshot of claim ${code(source.persistentVolumeClaimName)}`
    : prose`VolumeSnapshot ${code(name)} names the existing content ${code(source.volumeSnapshotContentName)}`
}
