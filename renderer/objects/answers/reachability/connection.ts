import { type Direction } from '../../../../main/api/kinds/networking/policy-rules.ts'
import {
  decide,
  nearestMiss,
  type Miss,
  type PeerGroup,
  type Port,
} from '../../../../main/explain/diagnosis/judges/policies.ts'
import { gapsText } from '../../../../main/explain/diagnosis/judges/policy-text.ts'

/** What the policies of one end decide. A connection needs both ends to allow it. */
export interface EndVerdict {
  readonly direction: Direction
  readonly allowed: boolean
  readonly reason: string
}

export function checkConnection(from: PeerGroup, to: PeerGroup, port: Port): EndVerdict[] {
  if (from.key === to.key) return [{ direction: 'ingress', allowed: true, reason: 'A pod can always reach itself.' }]
  const { hostIP, hostIPs = [] } = to.pod?.status ?? {}
  if (!from.pod && [hostIP, ...hostIPs.map(({ ip }) => ip)].includes(from.address))
    return [{ direction: 'ingress', allowed: true, reason: 'A node can always reach its own pods.' }]
  return (['egress', 'ingress'] as const).map((direction) => {
    const near = direction === 'egress' ? from : to
    const { isolated, allowedBy } = decide(direction, from, to, port)
    if (!isolated) return { direction, allowed: true, reason: `No policy isolates ${near.name}.` }
    if (allowedBy) return { direction, allowed: true, reason: `Policy ${allowedBy.name} allows it.` }
    return { direction, allowed: false, reason: missSentence(nearestMiss(direction, from, to, port)!, from, to, port) }
  })
}

export const missSentence = (miss: Miss, from: PeerGroup, to: PeerGroup, port?: Port): string =>
  `Policy ${miss.policy.name} ${gapsText(miss, from, to, port)}.`
