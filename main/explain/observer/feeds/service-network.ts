import type { EndpointHost, ServiceNetwork } from '../../../../preload/contract/topics/node-network.ts'
import type { EndpointSlice, Node, Service } from '../../../api/generated/types.ts'
import { nodeKind } from '../../../api/kinds/core/cluster/node.ts'
import { serviceKind } from '../../../api/kinds/core/service/service.ts'
import { endpointSliceKind, serviceNameLabel } from '../../../api/kinds/discovery/endpoint-slice.ts'
import { zoneLabel } from '../../../api/kinds/discovery/service-endpoints.ts'
import { jsonEqual } from '../../../api/machinery/equality.ts'
import { keyOf } from '../../../api/machinery/object.ts'
import type { Machine } from '../../../kernel/machine.ts'
import type { Protocol } from '../../../kernel/network/connection.ts'
import type { Network } from '../../../kernel/network/network.ts'
import { routeTo } from '../../../kernel/network/routes.ts'
import type { NetworkStack } from '../../../kernel/network/stack.ts'
import { installedRules } from '../../../node/proxy/node-rules.ts'
import { rulesForService, type ServicePortRules } from '../../../node/proxy/service-rules.ts'
import type { ObjectCache } from '../../../api/kinds/object-cache.ts'

const addressesMax = 1_000
const socketsMax = 12
/** A working kube-proxy follows a change within a second. */
const syncGraceMs = 2_000

interface Lab {
  readonly objects: ObjectCache
  readonly machines: ReadonlyMap<string, Machine>
  readonly network: Network
  readonly outside: NetworkStack
}

/** Reads a Service's rules on each node, and the sockets at its endpoints. */
export class ServiceReader {
  readonly #lab: Lab
  readonly #namespace: string
  readonly #name: string
  /** The versions of the Service and its slices at the last read, and when they were first seen. */
  #seen = { versions: '', since: -Infinity }
  #isCurrent = new WeakMap<readonly ServicePortRules[], boolean>()

  constructor(lab: Lab, namespace: string, name: string) {
    this.#lab = lab
    this.#namespace = namespace
    this.#name = name
  }

  read(): ServiceNetwork | null {
    const { objects, machines, network, outside } = this.#lab
    const service = objects.get<Service>(serviceKind, this.#namespace, this.#name)
    if (!service) return null
    const slices = objects
      .list<EndpointSlice>(endpointSliceKind, this.#namespace)
      .filter(({ metadata }) => metadata.labels?.[serviceNameLabel] === this.#name)
    const versions = [service, ...slices].map(({ metadata }) => metadata.resourceVersion).join()
    if (versions !== this.#seen.versions) {
      this.#seen = { versions, since: this.#seen.versions ? network.kernel.now() : -Infinity }
      this.#isCurrent = new WeakMap()
    }
    const isSettled = network.kernel.now() - this.#seen.since >= syncGraceMs
    // The Service alone decides whether it gets any rules, so a nameless node and no slices are enough to ask.
    const needsRules = rulesForService(service, [], { name: '', zone: '' }).length > 0
    const nodeFaults: Record<string, 'down' | 'missing' | 'outdated'> = {}
    const running: NetworkStack[] = []
    for (const node of objects.list<Node>(nodeKind)) {
      const { name } = node.metadata
      const machine = machines.get(name)
      if (!machine?.poweredOn) {
        nodeFaults[name] = 'down'
        continue
      }
      running.push(machine.stack)
      if (!needsRules) continue
      const rules = installedRules(machine.stack)?.rulesFor(keyOf(service)) ?? []
      if (rules.length === 0) nodeFaults[name] = 'missing'
      else if (isSettled && !this.#matches(rules, service, slices, node)) nodeFaults[name] = 'outdated'
    }
    return { outsideAddress: outside.address, nodeFaults, hosts: hostsOf(network, slices, running) }
  }

  #matches(rules: readonly ServicePortRules[], service: Service, slices: EndpointSlice[], { metadata }: Node): boolean {
    const node = { name: metadata.name, zone: metadata.labels?.[zoneLabel] ?? '' }
    const matches = this.#isCurrent.get(rules) ?? jsonEqual(rules, rulesForService(service, slices, node))
    this.#isCurrent.set(rules, matches)
    return matches
  }
}

function hostsOf(
  network: Network,
  slices: readonly EndpointSlice[],
  nodes: readonly NetworkStack[],
): ServiceNetwork['hosts'] {
  const ports = new Map<string, { readonly protocol: Protocol; readonly port: number }>()
  for (const { port, protocol: upper = 'TCP' } of slices.flatMap((slice) => slice.ports ?? [])) {
    const protocol = upper.toLowerCase() as Protocol
    if (port !== undefined) ports.set(`${protocol}/${port}`, { protocol, port })
  }
  const hostAt = (address: string): EndpointHost => {
    const stack = network.stackAt(address)
    if (!stack) return { state: 'absent', accepts: [], sockets: [] }
    if (stack.down || stack.parent?.down) return { state: 'down', accepts: [], sockets: [] }
    const other = nodes.find(({ machine }) => machine !== stack.machine)
    return {
      state: other && routeTo(other, address) === 'no-route' ? 'no-route' : 'up',
      accepts: [...ports].flatMap(([key, { protocol, port }]) =>
        stack.listenerOn({ address, port }, protocol) ? key : [],
      ),
      sockets: stack
        .listening()
        .filter(({ port }) => port > 0)
        .sort((a, b) => Number(ports.has(`${b.protocol}/${b.port}`)) - Number(ports.has(`${a.protocol}/${a.port}`)))
        .slice(0, socketsMax),
    }
  }
  // Replicas usually look alike, so equal hosts share one entry, which keeps the feed's messages small.
  const hosts = new Map<string, EndpointHost & { readonly addresses: string[] }>()
  const addresses = slices.flatMap(({ endpoints }) => endpoints ?? []).flatMap((each) => each.addresses[0] ?? [])
  for (const address of new Set(addresses.slice(0, addressesMax))) {
    const host = hostAt(address)
    const key = JSON.stringify(host)
    const group = hosts.get(key) ?? { ...host, addresses: [] }
    group.addresses.push(address)
    hosts.set(key, group)
  }
  return [...hosts.values()]
}
