import { addressAt, cidrText, ipText, networkSize, offsetIn, parseIp, type IpNetwork } from '../../api/machinery/ip.ts'
import type { AddressRange } from '../cni.ts'

/** Caps the usable size of large (IPv6) ranges. */
const addressesMax = 2 ** 32

/**
 * Allocates addresses like the host-local IPAM plugin: the next free one after the last allocation, wrapping around.
 * The network, gateway (.1) and broadcast addresses are reserved.
 */
export class AddressPool {
  readonly range: IpNetwork
  readonly gateway: string
  readonly #taken = new Set<number>()
  readonly #start: number
  readonly #end: number
  #last: number

  constructor(range: IpNetwork, { rangeStart, rangeEnd, gateway }: Partial<AddressRange> = {}) {
    this.range = range
    this.gateway = gateway ?? this.#textOf(1)
    this.#start = Math.min(this.#offsetOf(rangeStart) ?? 1, addressesMax)
    this.#end = Math.min(this.#offsetOf(rangeEnd) ?? networkSize(range) - 2, addressesMax - 2)
    this.#last = this.#start - 1
  }

  get used(): number {
    return this.#taken.size
  }

  /** Throws the plugin's error when the range is exhausted. */
  allocate(isInUse?: (address: string) => boolean): string {
    const count = this.#end - this.#start + 1
    for (let step = 1; step <= count; step++) {
      const candidate = this.#start + ((this.#last - this.#start + step) % count)
      if (this.#taken.has(candidate)) continue
      const address = this.#textOf(candidate)
      if (address === this.gateway || isInUse?.(address)) continue
      this.#taken.add(candidate)
      this.#last = candidate
      return address
    }
    throw new Error(
      `failed to allocate for range 0: no IP addresses available in range set: ${this.#textOf(this.#start)}-${this.#textOf(this.#end)} (${cidrText(this.range)})`,
    )
  }

  release(address: string): void {
    const offset = this.#offsetOf(address)
    if (offset !== undefined) this.#taken.delete(offset)
  }

  #offsetOf(address: string | undefined): number | undefined {
    const parsed = address ? parseIp(address) : undefined
    return parsed && offsetIn(this.range, parsed)
  }

  #textOf(offset: number): string {
    return ipText(addressAt(this.range, offset)!)
  }
}
