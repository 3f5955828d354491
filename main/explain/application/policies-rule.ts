/** A rule of a drafted policy, in either direction. */
import type { NetworkPolicyPeer, NetworkPolicyPort, Pod } from '../../api/generated/types.ts'
import { targetPortOf } from '../../api/machinery/pod.ts'
import { groupBy } from '../objects/group-by.ts'

/** An empty list stands for all, as in a policy. */
export type Ports = readonly NetworkPolicyPort[]
export type Peers = readonly NetworkPolicyPeer[]

export interface Rule {
  readonly peers: Peers
  readonly ports: Ports
}

export const unique = <T>(items: readonly T[]): T[] => [
  ...new Map(items.map((each) => [JSON.stringify(each), each])).values(),
]

export const anyOf = (lists: readonly Peers[]): Peers =>
  lists.some((peers) => peers.length === 0) ? [] : unique(lists.flat())

/** Replaces each name by the numbers that it has in the server's pods. A name that none has is left out. */
export const numbered = (ports: Ports, pods: readonly Pod[]): Ports =>
  unique(
    ports.flatMap(({ port, protocol = 'TCP' }) => {
      const numbers =
        typeof port === 'string' ? pods.flatMap((pod) => targetPortOf(pod, port, protocol) ?? []) : [port!]
      return numbers.map((number) => ({ port: number, protocol }))
    }),
  )

/** One rule for all peers with the same ports. */
export function mergedRules(rules: readonly Rule[], field: 'from' | 'to'): object[] {
  return [...groupBy(rules, ({ ports }) => [JSON.stringify(ports)]).values()].map((alike) => {
    const peers = anyOf(alike.map((rule) => rule.peers))
    return {
      ...(peers.length > 0 && { [field]: peers }),
      ...(alike[0]!.ports.length > 0 && { ports: alike[0]!.ports }),
    }
  })
}
