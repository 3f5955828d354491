import type { Service } from '../../../api/generated/types.ts'
import {
  needsHealthCheckPort,
  needsNodePort,
  normalizeClusterIps,
  patchAllocatedValues,
} from '../../../api/kinds/core/service/service-defaults.ts'
import { fieldInvalid } from '../../../api/machinery/field-error.ts'
import { addressAt, ipText, parseCidr } from '../../../api/machinery/ip.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import { internalError } from '../../../api/machinery/status-error.ts'
import type { Process } from '../../../kernel/machine.ts'
import type { StoreHooks } from '../registry/store-hooks.ts'
import type { Storage } from '../storage/storage.ts'
import type { AddressClaims, Holder } from './address-claims.ts'
import type { AddressRanges } from './address-ranges.ts'
import { ownsAllPorts, NodePortSelection, portsOf, refused } from './node-port-selection.ts'
import { PortClaims } from './port-claims.ts'
import { familyOf, initIpFamilies, type IpFamily } from './service-families.ts'

export interface ServiceAllocatorOptions {
  readonly process: Process
  readonly storage: Storage
  readonly addresses: AddressClaims
  readonly ranges: AddressRanges
  /** The CIDRs from --service-cluster-ip-range. They determine the cluster's IP families, primary first. */
  readonly cidrs: readonly string[]
  readonly nodePorts: { readonly first: number; readonly last: number }
}

/** Rolls back an allocation in the background. The repair loop frees any that leak. */
type Undo = () => void

/**
 * Allocates cluster IPs and node ports. etcd is the source of truth (`AddressClaims`, `PortClaims`), so several servers
 * never allocate the same value. The local cache only suggests which address to try first.
 */
export class ServiceAllocator implements StoreHooks {
  readonly addresses: AddressClaims
  readonly ports: PortClaims
  readonly #options: ServiceAllocatorOptions
  readonly #families: readonly IpFamily[]

  constructor(options: ServiceAllocatorOptions) {
    this.#options = options
    this.addresses = options.addresses
    this.ports = new PortClaims(options.storage, options.nodePorts, options.process.random)
    this.#families = options.cidrs.map(familyOf)
  }

  /** The first address of the primary range, which belongs to the `kubernetes` Service. */
  get firstAddress(): string {
    const [cidr = ''] = this.#options.cidrs
    const range = parseCidr(cidr)
    if (!range) throw new Error(`invalid CIDR address: ${cidr}`)
    return ipText(addressAt(range, 1)!)
  }

  beginCreate(object: KubeObject, dryRun: boolean): Promise<(written: boolean) => void> {
    normalizeClusterIps(object as Service, undefined)
    return this.#allocate(object as Service, undefined, dryRun)
  }

  beginUpdate(object: KubeObject, old: KubeObject, dryRun: boolean): Promise<(written: boolean) => void> {
    patchAllocatedValues(object as Service, old as Service)
    normalizeClusterIps(object as Service, old as Service)
    return this.#allocate(object as Service, old as Service, dryRun)
  }

  afterDelete(object: KubeObject): void {
    this.#release(object as Service, undefined)
  }

  async #allocate(service: Service, old: Service | undefined, dryRun: boolean): Promise<(written: boolean) => void> {
    const undo: Undo[] = []
    const rollBack = (): void => {
      for (const step of undo.splice(0)) step()
    }
    try {
      await this.#allocateAddresses(service, old, dryRun, undo)
      await this.#allocatePorts(service, old, dryRun, undo)
    } catch (error) {
      rollBack()
      throw error
    }
    return (written) => {
      if (!written) rollBack()
      else if (old) this.#release(old, service)
      else if (!dryRun) this.#logAllocation(service)
    }
  }

  #logAllocation({ metadata, spec }: Service): void {
    if (!spec?.clusterIP || spec.clusterIP === 'None') return
    this.#options.process.journal.info('allocated clusterIPs', {
      service: `${metadata.namespace}/${metadata.name}`,
      clusterIPs: Object.fromEntries((spec.ipFamilies ?? []).map((family, at) => [family, spec.clusterIPs?.[at]])),
    })
  }

  async #allocateAddresses(service: Service, old: Service | undefined, dryRun: boolean, undo: Undo[]): Promise<void> {
    const spec = (service.spec ??= {})
    if (spec.type === 'ExternalName') return
    const errors = initIpFamilies(service, old, this.#families)
    if (errors.length > 0) throw refused(service, errors)
    const had = old?.spec?.type === 'ExternalName' ? undefined : old?.spec
    if (spec.clusterIPs?.[0] === 'None' || had?.clusterIPs?.[0] === 'None') return
    // Existing addresses are kept. An update may add a secondary family.
    const kept = had ? Math.max(1, had.ipFamilies?.length ?? 0) : 0
    const addresses = [...(spec.clusterIPs ?? [])]
    for (const [index, family] of (spec.ipFamilies ?? []).entries()) {
      if (index >= kept)
        addresses[index] = await this.#allocateAddress(
          service,
          family as IpFamily,
          addresses[index] ?? '',
          dryRun,
          undo,
        )
    }
    spec.clusterIPs = addresses
    if (!had) spec.clusterIP = addresses[0]
  }

  /**
   * `given` is the requested address, or empty for any. A dry run neither allocates it nor checks whether it is in use.
   */
  async #allocateAddress(
    service: Service,
    family: IpFamily,
    given: string,
    dryRun: boolean,
    undo: Undo[],
  ): Promise<string> {
    const { ranges } = this.#options
    const holder = holderOf(service)
    const bits = family === 'IPv6' ? 6 : 4
    const take = async (address: string): Promise<boolean> => {
      if (!(await this.addresses.claim(address, holder))) return false
      undo.push(() => this.#releaseAddress(address, holder))
      return true
    }
    if (given !== '') {
      const refusal =
        ranges.rangeError(given, dryRun) ??
        (dryRun || (await take(given)) ? undefined : 'provided IP is already allocated')
      if (refusal !== undefined)
        throw refused(service, [
          fieldInvalid('spec.clusterIPs', service.spec?.clusterIPs, `failed to allocate IP ${given}: ${refusal}`),
        ])
      return given
    }
    const placeholder = dryRun ? ranges.placeholder(bits) : undefined
    if (placeholder !== undefined) return placeholder
    for (const address of ranges.free(bits)) if (await take(address)) return address
    throw internalError(
      `failed to allocate a serviceIP for Service ${JSON.stringify(service.metadata.name)}: range is full`,
    )
  }

  async #allocatePorts(service: Service, old: Service | undefined, dryRun: boolean, undo: Undo[]): Promise<void> {
    const spec = service.spec!
    const needsHealthCheck = needsHealthCheckPort(service)
    if (spec.type !== 'NodePort' && spec.type !== 'LoadBalancer') return
    if (!needsNodePort(service) && !needsHealthCheck && !(spec.ports ?? []).some((port) => port.nodePort)) return
    const owned = new Set(portsOf(old))
    if (ownsAllPorts(service, owned)) return
    const { ports, healthCheckNodePort, taken } = await this.ports.transact((range) => {
      const choice = new NodePortSelection(service, range, this.ports.first, owned, dryRun)
      return {
        ports: choice.ports(needsNodePort(service)),
        healthCheckNodePort: needsHealthCheck ? choice.healthCheckPort() : undefined,
        taken: choice.taken,
      }
    }, dryRun)
    if (spec.ports) spec.ports = ports
    if (healthCheckNodePort !== undefined) spec.healthCheckNodePort = healthCheckNodePort
    if (!dryRun && taken.length > 0) undo.push(() => this.#releasePorts(taken))
  }

  /** Releases the addresses and ports that `old` has and `now` does not. */
  #release(old: Service, now: Service | undefined): void {
    for (const address of addressesOf(old))
      if (!addressesOf(now).includes(address)) this.#releaseAddress(address, holderOf(old))
    const kept = new Set(portsOf(now))
    const dropped = portsOf(old).filter((port) => !kept.has(port))
    if (dropped.length > 0) this.#releasePorts(dropped)
  }

  #releaseAddress(address: string, holder: Holder): void {
    this.addresses.release(address, holder).catch((error: unknown) =>
      this.#options.process.journal.warning('Unable to release a cluster IP, the repair loop will free it', {
        address,
        err: error,
      }),
    )
  }

  #releasePorts(ports: readonly number[]): void {
    this.ports
      .transact((range) => {
        for (const port of ports) range.release(port - this.ports.first)
      })
      .catch((error: unknown) =>
        this.#options.process.journal.warning('Unable to release node ports, the repair loop will free them', {
          ports,
          err: error,
        }),
      )
  }
}

function holderOf({ metadata }: Service): Holder {
  return { namespace: metadata.namespace ?? '', name: metadata.name ?? '' }
}

/** A Service's cluster IPs. Empty for a headless Service. */
export function addressesOf(service: Service | undefined): string[] {
  const { type, clusterIP, clusterIPs = clusterIP ? [clusterIP] : [] } = service?.spec ?? {}
  return type === 'ExternalName' ? [] : clusterIPs.filter((address) => address !== 'None' && address !== '')
}
