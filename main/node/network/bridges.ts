import { cidrText, isInNetwork, parseCidr } from '../../api/machinery/ip.ts'
import type { NetworkStack } from '../../kernel/network/stack.ts'
import type { AddressRange, LocalNetwork } from '../cni.ts'
import { AddressPool } from './address-pool.ts'

export interface Lease {
  readonly pool: AddressPool
  readonly address: string
}

/** The node's address on a bridge. */
export interface BridgeAddress {
  readonly name: string
  readonly address: string
  readonly subnet: string
}

/** The bridge and host-local plugins of one node. Nothing tells other machines about their subnets. */
export class Bridges {
  readonly #node: NetworkStack
  readonly #pools = new Map<string, AddressPool>()
  #addresses: BridgeAddress[] = []

  constructor(node: NetworkStack) {
    this.#node = node
  }

  /** A reboot takes the addresses from the node's stack, and so removes the bridges. */
  list(): BridgeAddress[] {
    return this.#addresses.filter(({ address }) => this.#node.attached?.has(address))
  }

  /** Deletes a bridge, which cuts off its pods. */
  remove(name: string): void {
    const { attached } = this.#node
    for (const bridge of this.list().filter((each) => each.name === name))
      for (const address of [...attached!.keys()])
        if (address === bridge.address || isInNetwork(address, bridge.subnet)) attached!.delete(address)
  }

  /** Allocates a pod's addresses, and gives the node the gateways. Throws the plugins' errors. */
  lease(config: LocalNetwork, isInUse: (address: string) => boolean): Lease[] {
    const leases: Lease[] = []
    try {
      for (const ranges of config.rangeSets)
        leases.push(
          this.#allocate(ranges, (address) => isInUse(address) || leases.some((each) => each.address === address)),
        )
      if (config.isGateway) for (const { pool } of leases) this.#setGateway(config, pool)
      return leases
    } catch (error) {
      for (const { pool, address } of leases) pool.release(address)
      throw error
    }
  }

  /** Gives a pod its routes and its masquerading rule. */
  connect(pod: NetworkStack, { isGateway, routes, ipMasq }: LocalNetwork, leases: readonly Lease[]): void {
    const node = this.#node
    const subnets = leases.map(({ pool }) => cidrText(pool.range))
    const isIn = (ranges: readonly string[], address: string): boolean =>
      ranges.some((range) => isInNetwork(address, range))
    pod.hasRouteTo = (address) => isIn(subnets, address) || (isGateway && isIn(routes, address))
    pod.masqueradeToward = (address) =>
      ipMasq && !isIn(subnets, address) && !node.owns(address) ? node.sourceAddressFor(address) : undefined
  }

  #allocate([range, ...others]: readonly AddressRange[], isInUse: (address: string) => boolean): Lease {
    const key = JSON.stringify(range)
    const pool = this.#pools.get(key) ?? new AddressPool(parseCidr(range!.subnet)!, range)
    this.#pools.set(key, pool)
    try {
      return { pool, address: pool.allocate(isInUse) }
    } catch (error) {
      if (others.length === 0) throw error
      return this.#allocate(others, isInUse)
    }
  }

  #setGateway({ bridge: name, forceAddress, rangeSets }: LocalNetwork, { gateway, range }: AddressPool): void {
    if (name !== undefined) {
      const subnets = rangeSets.flat().map(({ subnet }) => subnet)
      if (this.list().some((each) => each.name === name && !subnets.includes(each.subnet))) {
        if (!forceAddress)
          throw new Error(
            `failed to set bridge addr: "${name}" already has an IP address different from ${gateway}/${range.prefixLength}`,
          )
        this.remove(name)
      }
      const others = this.list().filter(({ address }) => address !== gateway)
      this.#addresses = [...others, { name, address: gateway, subnet: cidrText(range) }]
    }
    this.#node.network.attach(this.#node, gateway)
  }
}
