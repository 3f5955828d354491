import type { Informer } from '../../../api/client/contract.ts'
import type { ControllerContext } from '../../../api/client/controller.ts'
import type { PersistentVolume, PersistentVolumeClaim, Pod, StorageClass } from '../../../api/generated/types.ts'
import { betaStorageClassAnnotation, storageClassOf } from '../../../api/kinds/core/volume/access-modes.ts'
import {
  bestMatch,
  bindCompletedAnnotation,
  boundByControllerAnnotation,
  isBoundTo,
  selectedNodeAnnotation,
} from '../../../api/kinds/core/volume/volume-match.ts'
import { podKind } from '../../../api/kinds/core/pod/pod.ts'
import { isDefaultClass, storageClassKind } from '../../../api/kinds/storage/storage-class.ts'
import { compareBytes, quote } from '../../../api/machinery/go-text.ts'
import type { Counter } from '../../../api/machinery/metrics/metric-set.ts'
import { keyOf, splitKey } from '../../../api/machinery/object.ts'
import { isPodTerminal } from '../../../api/machinery/pod.ts'
import { notFound } from '../../../api/machinery/status-error.ts'
import { errorMessage } from '../../../kernel/thrown.ts'
import { indexByClaim, podsOfClaim } from '../framework/claims-of-pods.ts'
import { code, prose, type Prose } from '../../../text/marked-text.ts'
import { claimFor, externalProvisioner, mismatchOf } from './binding.ts'
import type { BinderStore } from './store.ts'
import { anyKind } from '../../../api/client/reconcile-record.ts'
import { objectKeyOf } from '../../../api/machinery/component-record.ts'
import type { ObjectKey } from '../../../../preload/contract/topics/records.ts'

/** Starts the queue key of a claim. */
export const claimPrefix = 'claim '

const anyVolume: ObjectKey = 'PersistentVolume//*'

const noVolumeFits = ({ spec }: PersistentVolumeClaim): string =>
  `no free volume of the claim’s class offers ${spec?.resources?.requests?.['storage']} with ${spec?.accessModes?.join(' and ')}`

/** Reconciles one claim, like upstream's syncClaim. */
export class ClaimSync {
  readonly #context: ControllerContext
  readonly #store: BinderStore
  readonly #pods: Informer<Pod>
  readonly #assigned: Counter
  readonly #assignFailures: Counter

  constructor(context: ControllerContext, store: BinderStore) {
    this.#context = context
    this.#store = store
    this.#pods = context.informers.of(podKind)
    indexByClaim(this.#pods)
    this.#assigned = context.metrics.counter(
      'retroactive_storageclass_total',
      'ALPHA',
      'Existing claims given the default StorageClass',
      false,
    )
    this.#assignFailures = context.metrics.counter(
      'retroactive_storageclass_errors_total',
      'ALPHA',
      'Failures to give an existing claim the default StorageClass',
      false,
    )
  }

  /** Returns whether the claim is still waiting for a volume. */
  async sync(key: string): Promise<boolean> {
    const { namespace, name } = splitKey(key)
    const claim = this.#store.claim(namespace, name)
    if (!claim) return false
    if (claim.metadata.annotations?.[bindCompletedAnnotation] !== undefined) {
      await this.#syncBound(claim)
      return false
    }
    return claim.spec?.volumeName ? this.#syncNamed(claim, claim.spec.volumeName) : this.#syncUnbound(claim)
  }

  /** A claim that has been bound either stays bound or becomes Lost. */
  async #syncBound(claim: PersistentVolumeClaim): Promise<void> {
    const volumeName = claim.spec?.volumeName
    if (!volumeName)
      return this.#markLost(
        claim,
        'ClaimLost',
        'Bound claim has lost reference to PersistentVolume. Data on the volume is lost!',
      )
    const volume = this.#store.volume(volumeName)
    if (!volume)
      return this.#markLost(
        claim,
        'ClaimLost',
        'Bound claim has lost its PersistentVolume. Data on the volume is lost!',
      )
    const uid = volume.spec?.claimRef?.uid
    if (volume.spec?.claimRef && uid !== claim.metadata.uid)
      return this.#markLost(
        claim,
        'ClaimMisbound',
        'Two claims are bound to the same volume, this one is bound incorrectly',
      )
    await this.#bind(volume, claim)
  }

  #bind(volume: PersistentVolume, claim: PersistentVolumeClaim): Promise<void> {
    this.#because(
      claim,
      () =>
        prose`claim ${code(claim.metadata.name)} requests ${claim.spec?.resources?.requests?.['storage']}, and the volume has ${volume.spec?.capacity?.['storage']}`,
    )
    return this.#store.bind(volume, claim)
  }

  #because(claim: PersistentVolumeClaim, reason: () => Prose): void {
    this.#context.because(claimPrefix + keyOf(claim), anyKind, reason)
  }

  #waits(claim: PersistentVolumeClaim, saw: Prose, awaits: readonly ObjectKey[], isFault = false): void {
    this.#context.decided(claimPrefix + keyOf(claim), {
      type: 'waits',
      object: objectKeyOf('PersistentVolumeClaim', claim),
      saw,
      action: prose`leaves claim ${code(claim.metadata.name)} Pending`,
      awaits,
      isFault,
    })
  }

  async #markLost(claim: PersistentVolumeClaim, reason: string, message: string): Promise<void> {
    if (claim.status?.phase === 'Lost') return
    this.#because(claim, () =>
      reason === 'ClaimLost' ? 'the claim’s volume no longer exists' : 'the claim’s volume is bound to another claim',
    )
    const lost = await this.#store.setClaimPhase(claim, 'Lost')
    this.#context.events.event(lost, 'Warning', reason, message)
  }

  /** Syncs a claim that sets volumeName. */
  async #syncNamed(claim: PersistentVolumeClaim, volumeName: string): Promise<boolean> {
    const { events } = this.#context
    const volume = this.#store.volume(volumeName)
    if (volume && (!volume.spec?.claimRef || isBoundTo(volume, claim))) {
      const mismatch = volume.spec?.claimRef ? undefined : mismatchOf(volume, claim)
      if (mismatch === undefined) {
        await this.#bind(volume, claim)
        return false
      }
      events.event(
        claim,
        'Warning',
        'VolumeMismatch',
        `Cannot bind to requested volume ${quote(volumeName)}: ${mismatch}`,
      )
    } else if (volume) {
      events.event(claim, 'Warning', 'FailedBinding', `volume ${quote(volumeName)} already bound to a different claim.`)
      if (claim.metadata.annotations?.[boundByControllerAnnotation] !== undefined) {
        const { namespace, name } = volume.spec!.claimRef!
        throw new Error(
          `invalid binding of claim ${quote(keyOf(claim))} to volume ${quote(volumeName)}: volume already claimed by ${quote(`${namespace}/${name}`)}`,
        )
      }
    }
    const obstacle = !volume
      ? 'does not exist'
      : volume.spec?.claimRef
        ? 'belongs to another claim'
        : 'does not match it'
    const saw = prose`the claim names volume ${code(volumeName)}, which ${obstacle}`
    this.#waits(claim, saw, [`PersistentVolume//${volumeName}`], volume !== undefined)
    this.#because(claim, () => saw)
    await this.#store.setClaimPhase(claim, 'Pending')
    return true
  }

  /** Binds the claim to any matching volume, or starts provisioning. */
  async #syncUnbound(claim: PersistentVolumeClaim): Promise<boolean> {
    const { events } = this.#context
    const className = storageClassOf(claim)
    const storageClass = className ? this.#store.classes.get(undefined, className) : undefined
    const delayed = storageClass?.volumeBindingMode === 'WaitForFirstConsumer'
    const volume = bestMatch(claim, this.#store.candidates(claim), delayed)
    if (volume) {
      await this.#bind(volume, claim)
      return false
    }
    if (await this.#assignDefaultClass(claim)) return true
    if (delayed && claim.metadata.annotations?.[selectedNodeAnnotation] === undefined) this.#recordDelayedBinding(claim)
    else if (className !== '') {
      await this.#provision(claim, className, storageClass)
      return true
    } else {
      events.event(
        claim,
        'Normal',
        'FailedBinding',
        'no persistent volumes available for this claim and no storage class is set',
      )
      const mayGetClass = claim.spec?.storageClassName === undefined
      const awaits: ObjectKey[] = mayGetClass ? [anyVolume, 'StorageClass//*'] : [anyVolume]
      this.#waits(claim, `${noVolumeFits(claim)}, and no StorageClass is set to create one`, awaits)
    }
    this.#because(claim, () => (delayed ? 'no pod that uses the claim has a node yet' : 'no volume fits the claim'))
    await this.#store.setClaimPhase(claim, 'Pending')
    return true
  }

  /** Assigns the default StorageClass retroactively to a claim without a class. */
  async #assignDefaultClass(claim: PersistentVolumeClaim): Promise<boolean> {
    if (
      claim.spec?.storageClassName !== undefined ||
      claim.metadata.annotations?.[betaStorageClassAnnotation] !== undefined
    )
      return false
    const [newest] = this.#store.classes
      .list()
      .filter(isDefaultClass)
      .sort(
        (a, b) =>
          compareBytes(b.metadata.creationTimestamp ?? '', a.metadata.creationTimestamp ?? '') ||
          compareBytes(a.metadata.name, b.metadata.name),
      )
    if (!newest) return false
    this.#because(claim, () => prose`the claim names no StorageClass, and ${code(newest.metadata.name)} is the default`)
    this.#assigned.add()
    try {
      await this.#store.updateClaim({ ...claim, spec: { ...claim.spec, storageClassName: newest.metadata.name } })
    } catch (error) {
      this.#assignFailures.add()
      throw error
    }
    return true
  }

  #recordDelayedBinding(claim: PersistentVolumeClaim): void {
    const { events } = this.#context
    const waiting = podsOfClaim(this.#pods, keyOf(claim))
      .filter((pod) => !pod.spec?.nodeName && !isPodTerminal(pod))
      .map((pod) => pod.metadata.name)
    if (waiting.length === 0)
      this.#waits(
        claim,
        prose`StorageClass ${code(storageClassOf(claim))} provides a volume only after a pod that uses the claim has a node (WaitForFirstConsumer)`,
        [`Pod/${claim.metadata.namespace}/*`],
      )
    if (waiting.length === 0)
      events.event(claim, 'Normal', 'WaitForFirstConsumer', 'waiting for first consumer to be created before binding')
    else
      events.event(
        claim,
        'Normal',
        'WaitForPodScheduled',
        `waiting for ${waiting.length > 1 ? 'pods' : 'pod'} ${waiting.join(',')} to be scheduled`,
      )
  }

  async #provision(
    claim: PersistentVolumeClaim,
    className: string,
    storageClass: StorageClass | undefined,
  ): Promise<void> {
    const { events } = this.#context
    let provisioner: string
    try {
      if (!storageClass)
        throw notFound({ group: storageClassKind.group, resource: storageClassKind.singular }, className)
      provisioner = externalProvisioner(storageClass)
    } catch (error) {
      events.event(claim, 'Warning', 'ProvisioningFailed', errorMessage(error))
      const saw = prose`${noVolumeFits(claim)}, and StorageClass ${code(className)} ${storageClass ? 'cannot create one' : 'does not exist'}`
      this.#waits(claim, saw, [anyVolume, `StorageClass//${className}`], true)
      return
    }
    const marked = claimFor(claim, provisioner)
    this.#because(
      claim,
      () => prose`no volume fits, and StorageClass ${code(className)} has the provisioner ${code(provisioner)}`,
    )
    const saved = marked === claim ? claim : await this.#store.updateClaim(marked)
    this.#waits(claim, prose`the provisioner ${code(provisioner)} has not created a volume yet`, [anyVolume])
    events.event(
      saved,
      'Normal',
      'ExternalProvisioning',
      `Waiting for a volume to be created either by the external provisioner '${provisioner}' or manually by the system administrator. If volume creation is delayed, please verify that the provisioner is running and correctly registered.`,
    )
  }
}
