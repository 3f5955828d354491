import type { Cluster } from '../cluster.ts'
import type { PublishPort } from '../../node-commands/clients/listening.ts'

export interface NodePort {
  readonly machine: string
  readonly port: number
}

const portsMax = 32

/** Returns a function that publishes a node's port on the host until the lab stops, and resolves to the host port. */
export function portPublisher(cluster: Cluster, publish: PublishPort): (target: NodePort) => Promise<number> {
  const published = new Map<string, ReturnType<PublishPort>>()
  return ({ machine, port }) => {
    const address = cluster.nodes.get(machine)?.spec.address
    if (!address) throw new Error(`there is no node ${machine}`)
    const key = `${machine}:${port}`
    if (!published.has(key)) published.set(key, publish(machine, { address, port }))
    for (const [oldest, listener] of [...published].slice(0, -portsMax)) {
      listener.close()
      published.delete(oldest)
    }
    return published.get(key)!.port
  }
}
