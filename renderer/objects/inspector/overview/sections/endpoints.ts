import type { DiscoveryEndpointPort, Endpoint, EndpointConditions } from '../../../../../main/api/generated/types.ts'
import { chips, lines, link, words, type Value } from '../../../parts/value.ts'

export const addressesOf = (status: { ingress?: readonly { ip?: string; hostname?: string }[] } | undefined): Value =>
  lines(status?.ingress?.map(({ ip, hostname }) => ip ?? hostname))

export const targetLink = (target: Endpoint['targetRef']): Value =>
  link(target?.kind ?? 'Pod', target?.name, target?.namespace)

export const portChips = (ports: readonly DiscoveryEndpointPort[] | undefined): Value =>
  chips(ports?.map(({ name = '', port, protocol }) => `${name} ${port ?? 'all'}/${protocol}`.trim()))

export function endpointState({ ready = true, serving, terminating }: EndpointConditions = {}): Value {
  if (terminating) return words(serving ? 'Terminating, serving' : 'Terminating', 'terminating')
  return ready ? words('Ready', 'running') : words('Not ready', 'pending')
}
