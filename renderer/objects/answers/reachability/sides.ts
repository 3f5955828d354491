import { allowsPeer, type CompiledPolicy, type Direction } from '../../../../main/api/kinds/networking/policy-rules.ts'
import { nearestMiss, type PeerGroup } from '../../../../main/explain/diagnosis/judges/policies.ts'
import { peerText, portsText } from '../../../../main/explain/diagnosis/judges/policy-text.ts'
import { reach } from '../../../dashboards/network/reachability.ts'
import { missSentence } from './connection.ts'
import type { PeerClass } from './peers.ts'

/** One peer of one rule, or everything for a pod that is not isolated. */
export interface Opening {
  readonly title: string
  readonly ports: string
  readonly policy?: CompiledPolicy
  /** Whether it selects pods, and none exists. */
  readonly unmatched: boolean
  /** The classes that it admits. `ports` is set where their own policies decide too. */
  readonly admitted: readonly { readonly peer: PeerClass; readonly ports: string }[]
}

/** A pod's sources or destinations. */
export interface Side {
  readonly direction: Direction
  readonly isolated: boolean
  readonly openings: readonly Opening[]
  /** Those that come closest to a rule first. */
  readonly denied: readonly { readonly peer: PeerClass; readonly reason: string }[]
  readonly allowedPods: number
}

export function sideOf(direction: Direction, own: PeerGroup, classes: readonly PeerClass[]): Side {
  const opposite = direction === 'ingress' ? 'egress' : 'ingress'
  const allowed: { peer: PeerClass; ports: string }[] = []
  const denied: { peer: PeerClass; reason: string; distance: number }[] = []
  const isForeign = ({ pod }: PeerGroup): number => Number(pod?.metadata.namespace !== own.pod?.metadata.namespace)
  for (const peer of classes.toSorted((a, b) => isForeign(a) - isForeign(b))) {
    const [from, to] = direction === 'ingress' ? [peer, own] : [own, peer]
    const here = nearestMiss(direction, from, to)
    if (here) {
      denied.push({ peer, reason: missSentence(here, from, to), distance: here.distance })
      continue
    }
    const result = reach(from, to)
    if (result.allowed !== 'none') {
      allowed.push({ peer, ports: peer.policies.some((policy) => policy[opposite]) ? result.ports : '' })
      continue
    }
    const there = nearestMiss(opposite, from, to)
    denied.push({
      peer,
      distance: 0,
      reason: there
        ? `Stopped at its own ${opposite}. ${missSentence(there, from, to)}`
        : 'No port is allowed at both ends.',
    })
  }

  const isolated = own.policies.some((policy) => policy[direction])
  const openings = own.policies.flatMap((policy) =>
    (policy[direction] ?? []).flatMap(({ peers, ports }) =>
      (peers ?? [undefined]).map((selector): Opening => {
        const matches = (peer: PeerGroup): boolean => allowsPeer(selector && [selector], policy.namespace, peer)
        return {
          title: peerText(selector, policy.namespace),
          ports: portsText(ports, direction === 'ingress' ? own : undefined),
          policy,
          unmatched: selector !== undefined && !('range' in selector) && !classes.some(matches),
          admitted: allowed.filter(({ peer }) => matches(peer)),
        }
      }),
    ),
  )
  return {
    direction,
    isolated,
    openings: isolated
      ? openings
      : [{ title: peerText(undefined, ''), ports: portsText(undefined), unmatched: false, admitted: allowed }],
    denied: denied.sort((a, b) => a.distance - b.distance),
    allowedPods: allowed.reduce((sum, { peer }) => sum + peer.count, 0),
  }
}
