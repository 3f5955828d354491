import type { Cluster } from '../../cluster/cluster.ts'
import { mappedPorts } from '../../cluster/nodes/kind-nodes.ts'
import { awaitingClick, type PublishedPort } from '../../node-commands/clients/listening.ts'
import type { HostPorts } from './host-ports.node.ts'
import { openPortForwarder } from './port-forwarder.node.ts'
import { nodePortsOf, nodePortEndpoint } from './node-ports.ts'

/**
 * The port forwarders on the host's 127.0.0.1: one for each port of a cloud load balancer or of a kind configuration,
 * and one for each remaining node port. Each prefers its configured port or the Service's node port,
 * so that its address is predictable.
 */
export interface PortForwarders {
  close(): void
}

interface Wanted {
  /** For example `load balancer of default/web: 203.0.113.1:80`. */
  readonly what: string
  readonly protocol: 'tcp' | 'udp'
  readonly hostPort: number
  readonly nodePort?: number
  readonly to: () => { readonly address: string; readonly port: number } | undefined
  readonly balancer?: { readonly name: string; readonly port: number }
  readonly isMapping?: true
}

interface Forwarder {
  readonly wanted: Wanted
  readonly published: PublishedPort
  /** Set once it is open. */
  port?: number
}

/** The most node ports that are forwarded. A test may create thousands. */
const nodePortsMax = 200

export function openPortForwarders(
  cluster: Cluster,
  hostPorts: HostPorts,
  log: (line: string) => void,
): PortForwarders {
  const forwarders = new Map<string, Forwarder>()
  const provider = cluster.cloud?.provider

  const publish = (balancer: string): void => {
    if (!provider) return
    const ports = [...forwarders.values()].flatMap(({ wanted, port }) =>
      wanted.balancer?.name === balancer && port ? { port: wanted.balancer.port, hostPort: port } : [],
    )
    if (ports.length === 0) provider.hostPorts.delete(balancer)
    else provider.hostPorts.set(balancer, ports)
    provider.notifyChanged()
  }

  const mapped = mappedPorts(cluster.options.spec).map(({ node, protocol, hostPort, to }, index): [string, Wanted] => [
    `mapping ${index}`,
    { what: `port ${to.port} of ${node}`, protocol, hostPort, nodePort: to.port, to: () => to, isMapping: true },
  ])

  const wantedNow = (): Map<string, Wanted> => {
    const balanced = (provider?.loadBalancers() ?? []).flatMap(({ name, address, description, ports }) =>
      ports.map(({ protocol, port, nodePort }): [string, Wanted] => [
        `${name} ${address} ${protocol} ${port}`,
        {
          what: `load balancer of ${description}: ${address}:${port}`,
          protocol: protocol === 'UDP' ? 'udp' : 'tcp',
          hostPort: nodePort,
          nodePort,
          to: () => ({ address, port }),
          balancer: { name, port },
        },
      ]),
    )
    // A mapping that has a node port's number may lead somewhere else.
    const served = new Set(
      [...mapped, ...balanced].flatMap(([, { protocol, hostPort, nodePort }]) =>
        hostPort === nodePort ? `${protocol} ${nodePort}` : [],
      ),
    )
    const plain = nodePortsOf(cluster.machines.values())
      .filter(({ protocol, nodePort }) => !served.has(`${protocol} ${nodePort}`))
      .slice(0, nodePortsMax)
      .map((each): [string, Wanted] => [
        `${each.protocol} ${each.nodePort}`,
        {
          what: `node port of ${each.service}: ${each.nodePort}`,
          protocol: each.protocol,
          hostPort: each.nodePort,
          nodePort: each.nodePort,
          to: () => nodePortEndpoint(cluster.machines.values(), each),
        },
      ])
    return new Map([...mapped, ...balanced, ...plain])
  }

  const add = (id: string, wanted: Wanted): void => {
    const { what, protocol, hostPort, nodePort, balancer } = wanted
    const onOpen = (port: number): void => {
      const forwarder = forwarders.get(id)
      if (forwarder?.wanted !== wanted) return
      forwarder.port = port
      if (balancer) publish(balancer.name)
      if (wanted.isMapping) noteHostPort(cluster, wanted, port)
      // A node port that is forwarded under its own number is not logged.
      if (balancer || port !== hostPort) log(`${what} is at ${protocol === 'udp' ? 'udp' : 'http'}://127.0.0.1:${port}`)
    }
    const published = hostPorts.add({ id, what, protocol, wanted: hostPort, nodePort }, () => {
      const opened = openPortForwarder(cluster, wanted)
      void opened.port.then(onOpen)
      return opened
    })
    forwarders.set(id, { wanted, published })
    void published.port.then((port) => {
      if (port === awaitingClick)
        log(`${what} is closed, because the lab is untrusted; open it under Labs, or run "orrery lab trust NAME"`)
    })
  }

  const reconcile = (): void => {
    const wanted = wantedNow()
    for (const [key, { published, wanted: was }] of forwarders) {
      // A click allows the port for one Service, not for the next one that gets its number.
      if (wanted.get(key)?.what === was.what && wanted.get(key)?.nodePort === was.nodePort) continue
      forwarders.delete(key)
      published.close()
      if (was.balancer) publish(was.balancer.name)
    }
    for (const [key, each] of wanted) if (!forwarders.has(key)) add(key, each)
  }
  const forget = [
    provider?.onChange(reconcile),
    // Every node has the same node ports, so watching one node is enough.
    [...cluster.machines.values()][0]?.onEvent((event) => {
      if (event.type === 'changed' && event.topic === 'rules') reconcile()
    }),
  ]
  reconcile()
  return {
    close: () => {
      for (const stop of forget) stop?.()
      for (const { published } of forwarders.values()) published.close()
      forwarders.clear()
    },
  }
}

/** Tells the user where a mapped port is, unless it is the configured one. An earlier start may have chosen another. */
function noteHostPort({ kernel: { notes } }: Cluster, { what, protocol, hostPort }: Wanted, port: number): void {
  const feature = `the mapping of ${hostPort ? `hostPort ${hostPort}` : 'any hostPort'} to ${protocol.toUpperCase()} ${what}`
  notes.forget(feature)
  if (port === hostPort) return
  const instead = `${hostPort ? 'this computer refused that port; ' : ''}use 127.0.0.1:${port}`
  notes.record({ feature, instead, manual: 'labs.md#labs-from-a-kind-configuration' }, 'the kind configuration')
}
