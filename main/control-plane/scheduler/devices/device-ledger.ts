import type { DeviceHolder } from '../../../../preload/contract/object-failure.ts'
import type { AllocationResult, Pod, ResourceClaim } from '../../../api/generated/types.ts'
import { addQuantities, mustParseQuantity, subtractQuantities, type Quantity } from '../../../api/machinery/quantity.ts'
import type { Consumption } from './capacity.ts'
import type { DeviceSources } from './device-sources.ts'

export function deviceId(driver: string, pool: string, device: string): string {
  return `${driver}/${pool}/${device}`
}

/** One allocation's use of a device. */
interface Use {
  readonly id: string
  /** The consumed capacity of a shared device; undefined for exclusive use. */
  readonly share: Readonly<Record<string, string>> | undefined
}

interface Shares {
  count: number
  readonly consumed: Map<string, Quantity>
}

/**
 * Tracks allocated devices and the consumed capacity of shared ones, for stored and pending allocations. Updated from
 * claim events, so lookups are cheap.
 */
export class DeviceLedger {
  /** By claim uid. */
  readonly #stored = new Map<string, readonly Use[]>()
  readonly #pending = new Map<string, { readonly allocation: AllocationResult; readonly uses: readonly Use[] }>()
  readonly #holders = new Map<string, DeviceHolder>()
  /** The UIDs of the claims on each device. A claim is there twice while it is both pending and stored. */
  readonly #users = new Map<string, string[]>()
  readonly #taken = new Map<string, number>()
  readonly #shared = new Map<string, Shares>()

  constructor(claims: DeviceSources['claims']) {
    const store = (claim: ResourceClaim): void => {
      const uid = claim.metadata.uid ?? ''
      this.#set(uid, usesOf(claim.status?.allocation))
      // The stored allocation replaces the pending one.
      if (!claim.status?.allocation) return
      this.forget(uid)
      const pods = (claim.status.reservedFor ?? []).flatMap(({ resource, name }) => (resource === 'pods' ? name : []))
      this.#hold(claim, pods)
    }
    claims.onChange({ added: store, updated: store, deleted: ({ metadata }) => this.#set(metadata.uid ?? '', []) })
  }

  isTaken(id: string): boolean {
    return this.#taken.has(id)
  }

  /** The consumed capacity of a shared device; undefined if it is unused. */
  consumedOf(id: string): Consumption | undefined {
    return this.#shared.get(id)?.consumed
  }

  holdersOf(id: string): DeviceHolder[] {
    return (this.#users.get(id) ?? []).flatMap((uid) => this.#holders.get(uid) ?? [])
  }

  /** A claim's allocation that is decided but not yet written. */
  pending(uid: string): AllocationResult | undefined {
    return this.#pending.get(uid)?.allocation
  }

  assume(claim: ResourceClaim, allocation: AllocationResult, pod: Pod): void {
    const uid = claim.metadata.uid ?? ''
    this.forget(uid)
    const uses = usesOf(allocation)
    this.#pending.set(uid, { allocation, uses })
    this.#hold(claim, [pod.metadata.name])
    for (const use of uses) this.#count(uid, use, 1)
  }

  forget(uid: string): void {
    const known = this.#pending.get(uid)
    if (!known) return
    this.#pending.delete(uid)
    for (const use of known.uses) this.#count(uid, use, -1)
    if (!this.#stored.has(uid)) this.#holders.delete(uid)
  }

  #set(uid: string, uses: readonly Use[]): void {
    for (const use of this.#stored.get(uid) ?? []) this.#count(uid, use, -1)
    for (const use of uses) this.#count(uid, use, 1)
    if (uses.length > 0) this.#stored.set(uid, uses)
    else this.#stored.delete(uid)
    if (uses.length === 0 && !this.#pending.has(uid)) this.#holders.delete(uid)
  }

  #hold({ metadata: { uid = '', namespace = '', name } }: ResourceClaim, pods: readonly string[]): void {
    this.#holders.set(uid, { namespace, claim: name, pods })
  }

  #count(uid: string, { id, share }: Use, change: 1 | -1): void {
    const users = this.#users.get(id) ?? []
    if (change === 1) users.push(uid)
    else users.splice(users.indexOf(uid), 1)
    if (users.length > 0) this.#users.set(id, users)
    else this.#users.delete(id)
    if (!share) {
      const count = (this.#taken.get(id) ?? 0) + change
      if (count > 0) this.#taken.set(id, count)
      else this.#taken.delete(id)
      return
    }
    const shares = this.#shared.get(id) ?? { count: 0, consumed: new Map<string, Quantity>() }
    shares.count += change
    for (const [name, value] of Object.entries(share)) {
      const amount = mustParseQuantity(value)
      const before = shares.consumed.get(name) ?? mustParseQuantity('0')
      shares.consumed.set(name, change === 1 ? addQuantities(before, amount) : subtractQuantities(before, amount))
    }
    if (shares.count > 0) this.#shared.set(id, shares)
    else this.#shared.delete(id)
  }
}

/** Admin access does not consume a device. */
function usesOf(allocation: AllocationResult | undefined): readonly Use[] {
  return (allocation?.devices?.results ?? [])
    .filter(({ adminAccess }) => !adminAccess)
    .map(({ driver, pool, device, shareID, consumedCapacity }) => ({
      id: deviceId(driver, pool, device),
      share: shareID === undefined ? undefined : (consumedCapacity ?? {}),
    }))
}
