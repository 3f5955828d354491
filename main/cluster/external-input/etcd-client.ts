import type { EtcdMaintenance } from '../../control-plane/etcd/callers.ts'
import { EtcdError, type EtcdClient, type RangeResponse } from '../../control-plane/etcd/client.ts'
import { etcdClient } from '../../control-plane/etcd/network-client.ts'
import type { Machine, Process } from '../../kernel/machine.ts'
import { clientEndpointOf } from '../../control-plane/etcd/server.ts'
import { hostPort } from '../../kernel/network/connection.ts'

/** The nodes of a cluster. Any of them may run etcd. */
export interface EtcdHosts {
  readonly nodes: ReadonlyMap<
    string,
    { readonly machine: Machine; readonly spec: { readonly role: string; readonly address: string } }
  >
}

type Client = EtcdClient & EtcdMaintenance

const clients = new WeakMap<Process, { readonly target: string; readonly client: Client }>()

/**
 * Returns the etcd client for external calls. It runs as an `etcdctl` process on the node of the member at address
 * `member`, or else of the first member that has a leader. There is none while that node is off. Call inside an event.
 */
export function externalEtcdClient(cluster: EtcdHosts): (member?: string) => Client | undefined {
  return (member) => {
    const machines = [...cluster.nodes.values()]
      .filter(({ spec, machine }) => (spec.role === 'control-plane' && machine.poweredOn) || machine.process('etcd'))
      .filter(({ spec }) => member === undefined || spec.address === member)
      .map(({ machine }) => machine)
    const machine =
      machines.length > 1
        ? (machines.find(hasLeader) ?? machines.find((each) => each.process('etcd')) ?? machines[0])
        : machines[0]
    if (!machine) return undefined
    const process = machine.process('etcdctl') ?? machine.start('etcdctl', () => ({}))
    const endpoint = clientEndpointOf(machine.process('etcd')?.program)
    const target = hostPort(endpoint)
    if (clients.get(process)?.target !== target)
      clients.set(process, { target, client: etcdClient(process, [endpoint]) })
    return clients.get(process)!.client
  }
}

function hasLeader(machine: Machine): boolean {
  return Boolean(machine.process('etcd')?.view('etcd')?.leader)
}

/** Reads the first `limit` keys under a prefix, with their values. Call inside an event. */
export async function rangeOfPrefix(cluster: EtcdHosts, prefix: string, limit: number): Promise<RangeResponse> {
  const client = externalEtcdClient(cluster)()
  if (!client) throw new EtcdError('unavailable', 'the control-plane node is off')
  return client.range(
    prefix === '' ? { key: '\0', rangeEnd: '\0', limit } : { key: prefix, rangeEnd: afterPrefix(prefix), limit },
  )
}

/** The range end for a prefix: the first key that does not start with it. */
function afterPrefix(prefix: string): string {
  return prefix.slice(0, -1) + String.fromCharCode(prefix.charCodeAt(prefix.length - 1) + 1)
}
