import type { ApiClient } from '../../../api/client/contract.ts'
import type { PersistentVolume, PersistentVolumeClaim, Pod } from '../../../api/generated/types.ts'
import { persistentVolumeClaimKind } from '../../../api/kinds/core/volume/persistent-volume-claim.ts'
import { quantityValue } from '../../../api/machinery/quantity.ts'
import { formatTime } from '../../../api/machinery/time.ts'
import type { Clock } from '../../../kernel/clock.ts'
import type { KubeletEvents } from '../events/events.ts'
import { code, prose } from '../../../text/marked-text.ts'

const resizeConditions: ReadonlySet<string> = new Set([
  'Resizing',
  'FileSystemResizePending',
  'ControllerResizeError',
  'NodeResizeError',
])

/** Node-side volume expansion: resizes the file system after the controller has expanded the volume. */
export class VolumeExpansion {
  readonly #client: ApiClient
  readonly #clock: Clock
  readonly #events: KubeletEvents

  constructor(client: ApiClient, clock: Clock, events: KubeletEvents) {
    this.#client = client
    this.#clock = clock
    this.#events = events
  }

  /** Whether the claim needs node expansion. */
  pending({ status }: PersistentVolumeClaim): boolean {
    const state = status?.allocatedResourceStatuses?.['storage']
    return state === 'NodeResizePending' || state === 'NodeResizeInProgress'
  }

  /**
   * Calls the driver to expand the volume, and updates the claim's status. Rejects with the driver's error, which also
   * goes into the claim's conditions.
   */
  async expand(
    pod: Pod,
    volume: PersistentVolume,
    claim: PersistentVolumeClaim,
    readOnly: boolean,
    expandOnNode: (sizeBytes: number) => Promise<unknown>,
    supported: boolean,
  ): Promise<void> {
    const { name } = volume.metadata
    const size = volume.spec?.capacity?.['storage']
    if (!supported || quantityValue(claim.status?.capacity?.['storage']) >= quantityValue(size)) return
    if (readOnly) {
      const message = `MountVolume.NodeExpandVolume failed for volume "${name}" requested read-only file system`
      this.#events.pod(pod, 'Warning', 'FileSystemResizeFailed', message)
      this.#events.claim(claim, 'Warning', 'FileSystemResizeFailed', message)
      return
    }
    if (!this.pending(claim)) return
    await this.#patch(claim, { allocatedResourceStatuses: { storage: 'NodeResizeInProgress' } })
    try {
      await expandOnNode(quantityValue(size))
    } catch (error) {
      const message = `failed to expand pvc with ${error instanceof Error ? error.message : String(error)}`
      const conditions = (claim.status?.conditions ?? []).filter(({ type }) => type !== 'NodeResizeError')
      await this.#patch(claim, {
        conditions: [
          ...conditions,
          { type: 'NodeResizeError', status: 'True', lastTransitionTime: formatTime(this.#clock.now()), message },
        ],
      })
      throw error
    }
    const message = `MountVolume.NodeExpandVolume succeeded for volume "${name}" ${pod.spec?.nodeName}`
    this.#events.pod(pod, 'Normal', 'FileSystemResizeSuccessful', message)
    this.#events.claim(claim, 'Normal', 'FileSystemResizeSuccessful', message)
    this.#events.decided(claim, {
      type: 'acts',
      saw: prose`the volume of claim ${code(claim.metadata.name)} has grown`,
      action: `expands the file system to ${size}, without restarting the pod`,
    })
    const conditions = (claim.status?.conditions ?? []).filter(({ type }) => !resizeConditions.has(type))
    await this.#patch(claim, {
      capacity: { storage: size },
      allocatedResourceStatuses: { storage: null },
      conditions: conditions.length > 0 ? conditions : null,
    })
  }

  async #patch({ metadata: { name, namespace, uid } }: PersistentVolumeClaim, status: object): Promise<void> {
    await this.#client.patch(
      persistentVolumeClaimKind,
      name,
      namespace,
      'merge',
      { metadata: { uid }, status },
      { subresource: 'status' },
    )
  }
}
