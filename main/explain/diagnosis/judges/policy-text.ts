import { containerPorts, type CompiledPeer, type CompiledRule } from '../../../api/kinds/networking/policy-rules.ts'
import { cidrText } from '../../../api/machinery/ip.ts'
import { formatSelector, isEverything } from '../../../api/machinery/labels.ts'
import { missText } from '../../../api/machinery/selector-misses.ts'
import type { RuleGap, Miss, PeerGroup, Port } from './policies.ts'

/** How a rule differs from a connection, as a clause whose subject is the policy or its rule. */
export function gapsText(
  { direction, policy, gaps }: Miss,
  from: PeerGroup | undefined,
  to: PeerGroup,
  port?: Port,
): string {
  const far = direction === 'egress' ? to : from
  const textOf = (gap: RuleGap): string => {
    switch (gap.type) {
      case 'port':
        return `allows ${portsText(gap.ports, to)}, not ${port?.number}/${port?.protocol.toUpperCase()}`
      case 'address': {
        const allowed = 'range' in gap.peer ? peerText(gap.peer, policy.namespace) : 'only pods'
        return `allows ${allowed}, not ${far?.address || 'a pod without an address'}`
      }
      case 'namespace':
        return `needs namespace ${policy.namespace}, not ${far?.pod?.metadata.namespace}`
      case 'namespace-label':
        return `needs namespace label ${missText(gap.miss)}`
      case 'peer-label':
        return `needs label ${missText(gap.miss)}`
      case 'podSelector':
        return `applies to pods with ${missText(gap.miss)}`
      case 'policyTypes':
        return `would allow it, but its policyTypes does not list ${direction}`
    }
  }
  return gaps.map(textOf).join(', and ') || `allows no ${direction}`
}

export function peerText(peer: CompiledPeer | undefined, policyNamespace: string, isInSentence = false): string {
  const [any, all, some] = isInSentence ? ['any', 'all', 'pods'] : ['Any', 'All', 'Pods']
  if (!peer) return `${any} pod or address`
  if ('range' in peer)
    return cidrText(peer.range) + (peer.except.length > 0 ? ` except ${peer.except.map(cidrText).join(', ')}` : '')
  const pods = !peer.pods || isEverything(peer.pods) ? `${all} pods` : `${some} ${formatSelector(peer.pods)}`
  if (!peer.namespaces) return `${pods} in ${policyNamespace}`
  const namespaces = formatSelector(peer.namespaces)
  const named = /^kubernetes\.io\/metadata\.name=([^,]+)$/.exec(namespaces)?.[1]
  return `${pods} in ${named ?? (isEverything(peer.namespaces) ? 'any namespace' : `namespaces ${namespaces}`)}`
}

/** With a `target`, a port's name is followed by its number there. */
export function portsText(ports: CompiledRule['ports'], target?: PeerGroup): string {
  const texts = ports?.map(({ port, endPort, protocol }) => {
    const upper = protocol.toUpperCase()
    if (port === undefined) return `all ${upper}`
    if (typeof port === 'number') return `${port}${endPort > port ? `–${endPort}` : ''}/${upper}`
    return `${port}/${upper}${target ? ` (${containerPorts(target.pod, port, protocol).join(', ') || 'no such port'})` : ''}`
  })
  return texts?.join(', ') ?? 'all ports'
}
