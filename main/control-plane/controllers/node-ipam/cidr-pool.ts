import {
  addressAt,
  cidrText,
  maskedNetwork,
  networkContains,
  offsetIn,
  parseCidr,
  widthOf,
  type IpNetwork,
} from '../../../api/machinery/ip.ts'

/** Allocates equal-sized node CIDRs from a cluster CIDR, round-robin, like nodeipam's CidrSet. */
export class CidrPool {
  readonly clusterCidr: string
  readonly #whole: IpNetwork
  readonly #maskSize: number
  readonly #count: number
  readonly #used = new Set<number>()
  #next = 0

  /** Throws if `clusterCidr` is invalid or smaller than one node CIDR. */
  constructor(clusterCidr: string, maskSize: number) {
    const whole = parseCidr(clusterCidr)
    if (!whole) throw new Error(`invalid CIDR address: ${clusterCidr}`)
    if (maskSize < whole.prefixLength || maskSize > widthOf(whole.address))
      throw new Error(`node CIDR mask size ${maskSize} does not fit into ${clusterCidr}`)
    this.clusterCidr = clusterCidr
    this.#whole = maskedNetwork(whole)
    this.#maskSize = maskSize
    this.#count = 2 ** (maskSize - whole.prefixLength)
  }

  /** The next free range; undefined when none is left. */
  allocate(): string | undefined {
    for (let tried = 0; tried < this.#count; tried++) {
      const index = this.#next
      this.#next = (index + 1) % this.#count
      if (this.#used.has(index)) continue
      this.#used.add(index)
      return cidrText({ address: addressAt(this.#whole, index * this.#size)!, prefixLength: this.#maskSize })
    }
    return undefined
  }

  /** Keeps nodes out of a range, such as the Services'. */
  exclude(cidr: string): void {
    const range = parseCidr(cidr)
    if (!range) return
    const first = networkContains(range, this.#whole.address) ? 0 : this.#indexOf(cidrText(maskedNetwork(range)))
    if (first === undefined) return
    const end = Math.min(this.#count, first + Math.ceil(2 ** (this.#maskSize - range.prefixLength)))
    for (let index = first; index < end; index++) this.#used.add(index)
  }

  /** Returns whether the CIDR was free. */
  occupy(cidr: string): boolean {
    const index = this.#indexOf(cidr)
    if (index === undefined || this.#used.has(index)) return false
    this.#used.add(index)
    return true
  }

  /** Returns whether the CIDR was in use. */
  release(cidr: string): boolean {
    const index = this.#indexOf(cidr)
    return index !== undefined && this.#used.delete(index)
  }

  get usedCount(): number {
    return this.#used.size
  }

  /** The total number of node CIDRs. */
  get count(): number {
    return this.#count
  }

  get #size(): number {
    return 2 ** (widthOf(this.#whole.address) - this.#maskSize)
  }

  /** Undefined for a CIDR outside the pool. */
  #indexOf(cidr: string): number | undefined {
    const offset = offsetIn(this.#whole, parseCidr(cidr)!.address)
    return offset === undefined ? undefined : Math.floor(offset / this.#size)
  }
}
