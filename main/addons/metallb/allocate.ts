import type { Service } from '../../api/generated/types.ts'
import { ipText, parseIp, type IpAddress } from '../../api/machinery/ip.ts'
import type { IpAddressPool } from './kinds.ts'
import { rangesOf, type AddressRange } from './pools.ts'
import { matchesAny } from './watch.ts'

export type Allocation = { readonly pool: string; readonly ips: readonly string[] } | { readonly error: string }

type Labels = Readonly<Record<string, string>> | undefined

interface Pool {
  readonly object: IpAddressPool
  readonly ranges: readonly AddressRange[]
}

function annotation({ metadata }: Service, name: string): string | undefined {
  return metadata.annotations?.[`metallb.io/${name}`] ?? metadata.annotations?.[`metallb.universe.tf/${name}`]
}

export const assignedIps = ({ status }: Service): string[] =>
  (status?.loadBalancer?.ingress ?? []).flatMap(({ ip }) => ip ?? [])

/**
 * Allocates addresses to LoadBalancer Services. Valid assignments are kept, and the other Services are served in order.
 */
export function allocate(
  services: readonly Service[],
  pools: readonly IpAddressPool[],
  namespaceLabels: (namespace: string) => Labels,
): Map<Service, Allocation> {
  const allocator = new Allocator(pools, namespaceLabels)
  const kept = services.map((service) => allocator.keep(service))
  return new Map(services.map((service, index) => [service, kept[index] ?? allocator.assign(service)]))
}

class Allocator {
  readonly #pools: readonly Pool[]
  readonly #namespaceLabels: (namespace: string) => Labels
  readonly #users = new Map<string, Service[]>()

  constructor(pools: readonly IpAddressPool[], namespaceLabels: (namespace: string) => Labels) {
    // Pools that are reserved for some Services come first, by priority; 0 is the lowest.
    const rank = ({ spec }: IpAddressPool): number =>
      spec.serviceAllocation ? spec.serviceAllocation.priority || 2 ** 32 : 2 ** 33
    this.#pools = [...pools]
      .sort((a, b) => rank(a) - rank(b) || (a.metadata.name < b.metadata.name ? -1 : 1))
      .map((object) => ({ object, ranges: rangesOf(object) }))
    this.#namespaceLabels = namespaceLabels
  }

  keep(service: Service): Allocation | undefined {
    const ips = assignedIps(service)
    const requested = requestedIps(service)
    if (ips.length === 0 || (requested && String([...requested].sort()) !== String([...ips].sort()))) return undefined
    const allocation = this.#take(service, ips)
    return 'error' in allocation ? undefined : allocation
  }

  assign(service: Service): Allocation {
    const requested = requestedIps(service)
    if (requested) return this.#take(service, requested)
    const named = annotation(service, 'address-pool')
    const candidates = this.#pools.filter(({ object }) =>
      named === undefined ? object.spec.autoAssign !== false : object.metadata.name === named,
    )
    if (named !== undefined && candidates.length === 0) return { error: `unknown pool "${named}"` }
    const { clusterIPs = [], ipFamilyPolicy } = service.spec ?? {}
    for (const pool of candidates.filter((each) => this.#admits(each, service))) {
      const ips = clusterIPs.flatMap((clusterIp) => this.#free(pool, parseIp(clusterIp)?.family, service) ?? [])
      if (ips.length >= (ipFamilyPolicy === 'RequireDualStack' ? clusterIPs.length : 1)) return this.#take(service, ips)
    }
    return { error: named === undefined ? 'no available IPs' : `no available IPs in pool "${named}"` }
  }

  #free(pool: Pool, wanted: IpAddress['family'] | undefined, service: Service): string | undefined {
    for (const { family, first, last } of pool.ranges.filter((range) => range.family === wanted))
      for (let bits = first; bits <= last; bits++) {
        const ip = ipText({ family, bits })
        if (holds(pool, ip) && !this.#conflict(ip, service)) return ip
      }
    return undefined
  }

  #take(service: Service, ips: readonly string[]): Allocation {
    const pool = this.#pools.find((each) => ips.every((ip) => holds(each, ip)))
    const list = JSON.stringify(ips).replace(',', ' ')
    if (!pool) return { error: `${list} is not allowed in config` }
    const { name } = pool.object.metadata
    const named = annotation(service, 'address-pool') ?? name
    if (named !== name)
      return { error: `requested loadBalancer IP(s) ${list} is not compatible with requested address pool ${named}` }
    if (!this.#admits(pool, service)) return { error: `pool ${name} not compatible for ip assignment` }
    const error = ips.map((ip) => this.#conflict(ip, service)).find(Boolean)
    if (error) return { error }
    for (const ip of ips) this.#users.set(ip, [...(this.#users.get(ip) ?? []), service])
    return { pool: name, ips }
  }

  #admits({ object }: Pool, { metadata: { namespace = '', labels } }: Service): boolean {
    const { namespaces = [], namespaceSelectors = [], serviceSelectors = [] } = object.spec.serviceAllocation ?? {}
    const inNamespace =
      namespaces.length + namespaceSelectors.length === 0 ||
      namespaces.includes(namespace) ||
      matchesAny(namespaceSelectors, this.#namespaceLabels(namespace))
    return inNamespace && (serviceSelectors.length === 0 || matchesAny(serviceSelectors, labels))
  }

  /** Services share an address if they have the same sharing key and different ports. */
  #conflict(ip: string, service: Service): string | undefined {
    const key = annotation(service, 'allow-shared-ip')
    for (const other of this.#users.get(ip) ?? []) {
      if (!key || key !== annotation(other, 'allow-shared-ip'))
        return `can't change sharing key for "${keyOf(service)}", address also in use by ${keyOf(other)}`
      const port = portsOf(service).find((each) => portsOf(other).includes(each))
      if (port) return `port ${port} is already in use on "${ip}"`
    }
    return undefined
  }
}

export const keyOf = ({ metadata }: Service): string => `${metadata.namespace}/${metadata.name}`

const portsOf = ({ spec }: Service): string[] => (spec?.ports ?? []).map(({ protocol, port }) => `${protocol}/${port}`)

function requestedIps(service: Service): string[] | undefined {
  const text = annotation(service, 'loadBalancerIPs') ?? service.spec?.loadBalancerIP
  return text ? text.split(',').map((ip) => ip.trim()) : undefined
}

function holds({ object, ranges }: Pool, ip: string): boolean {
  const address = parseIp(ip)
  if (!address || (object.spec.avoidBuggyIPs && /\.(?:0|255)$/.test(ip))) return false
  return ranges.some(
    ({ family, first, last }) => family === address.family && first <= address.bits && address.bits <= last,
  )
}
