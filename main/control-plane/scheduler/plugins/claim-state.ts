import type { AllocationResult, ContainerExtendedResourceRequest, ResourceClaim } from '../../../api/generated/types.ts'
import type { Refusal } from '../devices/shortage.ts'

/** The devices that a pod's unallocated claims would get on one node. */
export interface NodeDevices {
  /** In the order of the unallocated claims, with the extended resource claim last. */
  readonly allocations: readonly AllocationResult[]
  /** The extended resource claim for this node. */
  readonly extended:
    { readonly claim: ResourceClaim; readonly mappings: readonly ContainerExtendedResourceRequest[] } | undefined
}

/** A claim with its chosen allocation. */
export interface Decided {
  readonly claim: ResourceClaim
  readonly allocation: AllocationResult
  /** Set only for the extended resource claim. */
  readonly mappings?: readonly ContainerExtendedResourceRequest[]
}

/** The state of a pod's claims during one cycle, from PreFilter to PreBind. */
export class ClaimState {
  static readonly none = new ClaimState([], undefined)

  readonly allocated: readonly ResourceClaim[]
  readonly open: readonly ResourceClaim[]
  /** The extended resource claim. It has no name until it is created. */
  readonly extended: ResourceClaim | undefined
  readonly byNode = new Map<string, NodeDevices>()
  /** By node name. */
  readonly refusals = new Map<string, Refusal>()
  /** Allocated claims that are unavailable on at least one node. */
  readonly unavailable = new Set<ResourceClaim>()
  /** Set by Reserve. */
  reserved: readonly Decided[] = []
  /** The claims that PreBind has reserved for the pod or created. */
  readonly written: ResourceClaim[] = []
  extendedWritten: ResourceClaim | undefined

  constructor(claims: readonly ResourceClaim[], extended: ResourceClaim | undefined) {
    this.allocated = claims.filter(({ status }) => status?.allocation)
    this.open = claims.filter(({ status }) => !status?.allocation)
    this.extended = extended
  }

  get isEmpty(): boolean {
    return this.allocated.length + this.open.length === 0 && !this.extended
  }

  /** Whether any request has `firstAvailable` subrequests, so that nodes can be scored. */
  get hasAlternatives(): boolean {
    return [...this.allocated, ...this.open].some(({ spec }) =>
      spec.devices?.requests?.some(({ firstAvailable }) => firstAvailable?.length),
    )
  }

  allocationsOn(node: string): readonly Decided[] {
    const found = this.byNode.get(node)
    const decided = this.allocated.map((claim) => ({ claim, allocation: claim.status!.allocation! }))
    return found ? [...decided, ...this.#decide(found)] : decided
  }

  reserve(found: NodeDevices): void {
    this.reserved = this.#decide(found)
  }

  wrote(claim: ResourceClaim): ResourceClaim {
    const before = this.written.findIndex(({ metadata }) => metadata.uid === claim.metadata.uid)
    if (before >= 0) this.written[before] = claim
    else this.written.push(claim)
    if (this.extendedWritten?.metadata.uid === claim.metadata.uid) this.extendedWritten = claim
    return claim
  }

  wroteExtended(claim: ResourceClaim): ResourceClaim {
    this.extendedWritten = claim
    return this.wrote(claim)
  }

  #decide({ allocations, extended }: NodeDevices): Decided[] {
    return allocations.map((allocation, index) => {
      const claim = this.open[index]
      return claim ? { claim, allocation } : { claim: extended!.claim, allocation, mappings: extended!.mappings }
    })
  }
}
