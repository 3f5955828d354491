import type { ApiClient } from '../../../api/client/contract.ts'
import type {
  AllocationResult,
  ContainerExtendedResourceRequest,
  Pod,
  ResourceClaim,
} from '../../../api/generated/types.ts'
import { podKind } from '../../../api/kinds/core/pod/pod.ts'
import { resourceClaimKind } from '../../../api/kinds/resource/resource-claim.ts'
import { hasFinalizer, keyOf } from '../../../api/machinery/object.ts'
import { isConflict } from '../../../api/machinery/status-error.ts'
import { formatTime } from '../../../api/machinery/time.ts'
import type { Clock } from '../../../kernel/clock.ts'

const finalizer = 'resource.kubernetes.io/delete-protection'
const triesMax = 5

/** Writes allocations and reservations to ResourceClaims. */
export class ClaimWriter {
  readonly #client: ApiClient
  readonly #clock: Clock

  constructor(client: ApiClient, clock: Clock) {
    this.#client = client
    this.#clock = clock
  }

  /** Writes the allocation, if it is new, and reserves the claim for the pod. */
  async reserve(pod: Pod, claim: ResourceClaim, allocation: AllocationResult | undefined): Promise<ResourceClaim> {
    return this.#retried(claim, async (latest) => {
      if (latest.metadata.deletionTimestamp) throw new Error(`claim ${keyOf(latest)} got deleted in the meantime`)
      if (allocation && latest.status?.allocation)
        throw new Error(`claim ${keyOf(latest)} got allocated elsewhere in the meantime`)
      const known = latest.status?.allocation ?? allocation
      if (!known) throw new Error(`claim ${keyOf(latest)} got deallocated elsewhere in the meantime`)
      const current =
        allocation && !hasFinalizer(latest, finalizer)
          ? await this.#client.update(
              resourceClaimKind,
              withFinalizers(latest, [...(latest.metadata.finalizers ?? []), finalizer]),
            )
          : latest
      const reservedFor = [
        ...(current.status?.reservedFor ?? []),
        { resource: 'pods', name: pod.metadata.name, uid: pod.metadata.uid! },
      ]
      const status = {
        ...current.status,
        allocation: { ...known, allocationTimestamp: known.allocationTimestamp ?? formatTime(this.#clock.now()) },
        reservedFor,
      }
      return this.#client.update(resourceClaimKind, { ...current, status }, { subresource: 'status' })
    })
  }

  async release({ metadata: { uid } }: Pod, claim: ResourceClaim): Promise<void> {
    const patch = { metadata: { uid: claim.metadata.uid }, status: { reservedFor: [{ $patch: 'delete', uid }] } }
    await this.#client.patch(resourceClaimKind, claim.metadata.name, claim.metadata.namespace, 'strategic', patch, {
      subresource: 'status',
    })
  }

  async deallocate(claim: ResourceClaim): Promise<void> {
    const { allocation: _, reservedFor: __, devices: ___, ...status } = claim.status ?? {}
    await this.#client.update(resourceClaimKind, { ...claim, status }, { subresource: 'status' })
  }

  /** Creates the claim for a pod's extended resources. */
  create({ metadata, ...claim }: ResourceClaim): Promise<ResourceClaim> {
    const { uid: _, name: __, ...rest } = metadata
    return this.#client.create(resourceClaimKind, { ...claim, metadata: rest } as ResourceClaim)
  }

  async delete(claim: ResourceClaim): Promise<void> {
    await this.#retried(claim, (latest) =>
      this.#client.update(
        resourceClaimKind,
        withFinalizers(
          latest,
          (latest.metadata.finalizers ?? []).filter((name) => name !== finalizer),
        ),
      ),
    )
    await this.#client.delete(resourceClaimKind, claim.metadata.name, claim.metadata.namespace)
  }

  /** Sets the pod's extendedResourceClaimStatus, which maps its extended resources to devices for the kubelet. */
  async setExtendedClaimStatus(
    { metadata }: Pod,
    resourceClaimName: string,
    requestMappings: readonly ContainerExtendedResourceRequest[],
  ): Promise<void> {
    await this.#client.patch(
      podKind,
      metadata.name,
      metadata.namespace,
      'strategic',
      { status: { extendedResourceClaimStatus: { requestMappings, resourceClaimName } } },
      { subresource: 'status' },
    )
  }

  /** Retries on conflict with the latest version of the claim. */
  async #retried(
    claim: ResourceClaim,
    write: (latest: ResourceClaim) => Promise<ResourceClaim>,
  ): Promise<ResourceClaim> {
    let latest = claim
    for (let tries = 1; ; tries++) {
      try {
        return await write(latest)
      } catch (error) {
        if (!isConflict(error) || tries === triesMax) throw error
        latest = await this.#client.get(resourceClaimKind, claim.metadata.name, claim.metadata.namespace)
      }
    }
  }
}

function withFinalizers(claim: ResourceClaim, finalizers: string[]): ResourceClaim {
  return { ...claim, metadata: { ...claim.metadata, finalizers } }
}
