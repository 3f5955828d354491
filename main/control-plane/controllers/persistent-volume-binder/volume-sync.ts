import type { ControllerContext } from '../../../api/client/controller.ts'
import type { PersistentVolume, PersistentVolumeClaim } from '../../../api/generated/types.ts'
import { persistentVolumeClaimKind } from '../../../api/kinds/core/volume/persistent-volume-claim.ts'
import { persistentVolumeKind } from '../../../api/kinds/core/volume/persistent-volume.ts'
import { reclaimOf } from '../../../api/kinds/core/volume/reclaim.ts'
import {
  boundByControllerAnnotation,
  provisionedByAnnotation,
  volumeModesMismatch,
} from '../../../api/kinds/core/volume/volume-match.ts'
import { quote } from '../../../api/machinery/go-text.ts'
import { keyOf, objectKey } from '../../../api/machinery/object.ts'
import { isNotFound } from '../../../api/machinery/status-error.ts'
import { code, prose, type Prose } from '../../../text/marked-text.ts'
import { unbound } from './binding.ts'
import type { BinderStore } from './store.ts'
import { objectKeyOf } from '../../../api/machinery/component-record.ts'

/** Starts the queue key of a volume. */
export const volumePrefix = 'volume '

/** Reconciles one volume, like upstream's syncVolume. */
export class VolumeSync {
  readonly #context: ControllerContext
  readonly #store: BinderStore
  readonly #addClaim: (key: string) => void

  constructor(context: ControllerContext, store: BinderStore, addClaim: (key: string) => void) {
    this.#context = context
    this.#store = store
    this.#addClaim = addClaim
  }

  async sync(name: string): Promise<void> {
    const volume = this.#store.volume(name)
    if (!volume) return
    const reference = volume.spec?.claimRef
    if (!reference?.uid) {
      this.#because(volume, () => 'no claim is bound to the volume')
      await this.#store.setVolumePhase(volume, 'Available')
      // Sync the pre-bound claim now instead of at its next resync.
      if (reference?.name) this.#addClaim(objectKey(reference.namespace, reference.name))
      return
    }
    const claim = await this.#claimOf(volume)
    if (!claim) {
      this.#because(volume, () => prose`claim ${code(reference.name)} is gone`)
      return this.#release(volume)
    }
    if (!claim.spec?.volumeName) return this.#syncPendingBinding(volume, claim)
    this.#because(volume, () => prose`claim ${code(claim.metadata.name)} is bound to ${code(claim.spec?.volumeName)}`)
    if (claim.spec.volumeName === name) return void (await this.#store.setVolumePhase(volume, 'Bound'))
    const { annotations } = volume.metadata
    // The volume was provisioned for this claim, which then bound to another.
    if (annotations?.[provisionedByAnnotation] !== undefined && volume.spec?.persistentVolumeReclaimPolicy === 'Delete')
      return this.#release(volume)
    await this.#store.setVolumePhase(await this.#store.updateVolume(unbound(volume)), 'Available')
  }

  /**
   * The volume's claim with a matching UID, or undefined if it was deleted. Reads from the API server when the cache
   * may be stale.
   */
  async #claimOf({ spec, status }: PersistentVolume): Promise<PersistentVolumeClaim | undefined> {
    const { namespace, name, uid } = spec!.claimRef!
    const cached = this.#store.claim(namespace, name!)
    if (cached?.metadata.uid === uid) return cached
    if (status?.phase === 'Released' || status?.phase === 'Failed') return undefined
    try {
      const fresh = await this.#context.client.get(persistentVolumeClaimKind, name!, namespace)
      return fresh.metadata.uid === uid ? fresh : undefined
    } catch (error) {
      if (isNotFound(error)) return undefined
      throw error
    }
  }

  #because({ metadata }: PersistentVolume, reason: () => Prose): void {
    this.#context.because(volumePrefix + metadata.name, 'PersistentVolume', reason)
  }

  /** The claim has no volumeName yet; its own sync completes the binding. */
  #syncPendingBinding(volume: PersistentVolume, claim: PersistentVolumeClaim): void {
    if (volumeModesMismatch(volume, claim)) {
      const { events } = this.#context
      events.event(
        volume,
        'Warning',
        'VolumeMismatch',
        `Cannot bind PersistentVolume to requested PersistentVolumeClaim ${quote(claim.metadata.name)} due to incompatible volumeMode.`,
      )
      events.event(
        claim,
        'Warning',
        'VolumeMismatch',
        `Cannot bind PersistentVolume ${quote(volume.metadata.name)} to requested PersistentVolumeClaim due to incompatible volumeMode.`,
      )
      return
    }
    this.#context.process.journal.info('Volume not bound yet, waiting for syncClaim to fix it', {
      volumeName: volume.metadata.name,
      boundByController: volume.metadata.annotations?.[boundByControllerAnnotation] !== undefined,
    })
    this.#addClaim(keyOf(claim))
  }

  /** Releases a volume whose claim was deleted, and applies its reclaim policy. */
  async #release(volume: PersistentVolume): Promise<void> {
    const { phase } = volume.status ?? {}
    // Keep a Failed phase from an earlier reclaim attempt.
    const released =
      phase === 'Released' || phase === 'Failed' ? volume : await this.#store.setVolumePhase(volume, 'Released')
    const reclaim = reclaimOf(released)
    if (reclaim.type === 'retained' && released !== volume)
      this.#context.decided(volumePrefix + volume.metadata.name, {
        type: 'keeps',
        object: objectKeyOf('PersistentVolume', volume),
        saw: prose`the reclaim policy of volume ${code(volume.metadata.name)} is Retain`,
        action: 'keeps the volume and its data, and does not give it to another claim',
      })
    if (reclaim.type === 'host-path') return this.#delete(released)
    if (reclaim.type !== 'failed') return
    if (reclaim.why === 'recycler-not-simulated')
      this.#context.process.notSimulated(
        'the reclaim policy Recycle',
        'the volume becomes Failed, and keeps its data',
        {
          place: `PersistentVolume ${volume.metadata.name}`,
        },
      )
    return this.#fail(released, reclaim.reason, reclaim.message)
  }

  async #delete(volume: PersistentVolume): Promise<void> {
    try {
      await this.#context.client.delete(persistentVolumeKind, volume.metadata.name)
    } catch (error) {
      if (!isNotFound(error)) throw error
    }
  }

  async #fail(volume: PersistentVolume, reason: string, message: string): Promise<void> {
    if (volume.status?.phase === 'Failed') return
    const failed = await this.#store.setVolumePhase(volume, 'Failed', message)
    this.#context.events.event(failed, 'Warning', reason, message)
  }
}
