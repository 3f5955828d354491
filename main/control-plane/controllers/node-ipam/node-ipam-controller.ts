import { defineController, type ControllerDefinition } from '../../../api/client/controller.ts'
import type { Node } from '../../../api/generated/types.ts'
import { nodeKind } from '../../../api/kinds/core/cluster/node.ts'
import { code, prose } from '../../../text/marked-text.ts'
import { CidrPool } from './cidr-pool.ts'

/**
 * Allocates each node a pod CIDR from each cluster CIDR. `maskSizes` gives the prefix length per IP family. Follows the
 * range allocator in pkg/controller/nodeipam.
 */
export function nodeIpamController(
  clusterCidrs: readonly string[],
  maskSizes: { readonly IPv4: number; readonly IPv6: number },
  serviceCidrs: readonly string[] = [],
): ControllerDefinition {
  const newPools = (): CidrPool[] =>
    clusterCidrs.map((cidr) => new CidrPool(cidr, maskSizes[cidr.includes(':') ? 'IPv6' : 'IPv4']))
  // Ranges that do not fit must fail the manager's start.
  if (newPools().some(({ count }) => count > 2 ** 20))
    throw new Error('New CIDR set failed; the node CIDR size is too big')
  return defineController({
    name: 'node-ipam-controller',
    eventSource: 'cidrAllocator',
    noun: 'node',
    queueName: 'cidrallocator_node',
    workers: 30,
    setUp({ because, client, informers, events, metrics }, queue) {
      const nodes = informers.of(nodeKind)
      const pools = newPools()
      for (const pool of pools) for (const cidr of serviceCidrs) pool.exclude(cidr)
      const allocations = metrics.counter(
        'node_ipam_controller_cidrset_cidrs_allocations_total',
        'ALPHA',
        'Node CIDRs allocated',
      )
      const releases = metrics.counter(
        'node_ipam_controller_cidrset_cidrs_releases_total',
        'ALPHA',
        'Node CIDRs released',
      )
      metrics.gauge('node_ipam_controller_cirdset_max_cidrs', 'ALPHA', 'Node CIDRs that fit in the cluster range', () =>
        pools.map((pool) => [{ clusterCIDR: pool.clusterCidr }, pool.count]),
      )
      metrics.gauge('node_ipam_controller_cidrset_usage_cidrs', 'ALPHA', 'Share of node CIDRs in use', () =>
        pools.map((pool) => [{ clusterCIDR: pool.clusterCidr }, pool.usedCount / pool.count]),
      )
      /** CIDRs allocated but not confirmed. A write whose response was lost is retried with the same CIDRs. */
      const chosen = new Map<string, readonly string[]>()
      const seen = (node: Node): void => {
        for (const cidr of node.spec?.podCIDRs ?? [])
          for (const pool of pools) if (pool.occupy(cidr)) allocations.add({ clusterCIDR: pool.clusterCidr })
        if (!node.spec?.podCIDR) queue.add(node.metadata.name)
      }
      nodes.onChange({
        added: seen,
        updated: seen,
        deleted: (node) => {
          const cidrs = node.spec?.podCIDRs ?? chosen.get(node.metadata.name) ?? []
          chosen.delete(node.metadata.name)
          for (const cidr of cidrs)
            for (const pool of pools) if (pool.release(cidr)) releases.add({ clusterCIDR: pool.clusterCidr })
        },
      })
      return async (name) => {
        const node = nodes.get(undefined, name)
        if (!node || node.spec?.podCIDR) {
          chosen.delete(name)
          return undefined
        }
        const known = chosen.get(name)
        const cidrs = known ?? allocateFrom(pools)
        if (cidrs === undefined) {
          events.event(node, 'Normal', 'CIDRNotAvailable', `Node ${name} status is now: CIDRNotAvailable`)
          throw new Error('CIDR allocation failed; there are no remaining CIDRs left to allocate in the accepted range')
        }
        if (!known) for (const pool of pools) allocations.add({ clusterCIDR: pool.clusterCidr })
        chosen.set(name, cidrs)
        because(
          name,
          'Node',
          () => prose`node ${code(name)} has no address range for its pods, and ${code(cidrs[0])} is free`,
        )
        await client.patch(nodeKind, name, undefined, 'strategic', { spec: { podCIDR: cidrs[0], podCIDRs: cidrs } })
        return undefined
      }
    },
  })
}

/** Allocates one CIDR from each pool, or none if any pool is exhausted. */
function allocateFrom(pools: readonly CidrPool[]): string[] | undefined {
  const cidrs: string[] = []
  for (const pool of pools) {
    const cidr = pool.allocate()
    if (cidr === undefined) {
      cidrs.forEach((given, index) => pools[index]!.release(given))
      return undefined
    }
    cidrs.push(cidr)
  }
  return cidrs
}
