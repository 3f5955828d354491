import type {
  NetworkPolicy,
  NetworkPolicyEgressRule,
  NetworkPolicyIngressRule,
  NetworkPolicyPeer,
  NetworkPolicyPort,
} from '../../../../../../main/api/generated/types.ts'
import { facts, table, type Section } from '../../../../parts/section.ts'
import { chips, inline, lines, words, type Value } from '../../../../parts/value.ts'
import { defineOverview } from '../../overview.ts'
import { selectorValue } from '../../sections/selector.ts'

function peerValue({ ipBlock, podSelector, namespaceSelector }: NetworkPolicyPeer, index: number): Value {
  const or = index > 0 ? words('or') : undefined
  if (ipBlock)
    return inline(or, ipBlock.cidr, ipBlock.except?.length ? words('except') : undefined, chips(ipBlock.except))
  const pods = selectorValue(podSelector, '')
  const namespaces = selectorValue(namespaceSelector, '')
  const where = namespaces ? 'in namespaces' : namespaceSelector ? 'in all namespaces' : 'in this namespace'
  return inline(or, words(pods ? 'pods' : 'all pods'), pods, words(where), namespaces)
}

const portText = ({ port, endPort, protocol = 'TCP' }: NetworkPolicyPort): string =>
  `${[port ?? 'all', endPort].filter(Boolean).join('–')}/${protocol}`

function ruleSection({ spec }: NetworkPolicy, direction: 'Ingress' | 'Egress'): Section {
  const [list, peers, label] =
    direction === 'Ingress' ? (['ingress', 'from', 'Allows from'] as const) : (['egress', 'to', 'Allows to'] as const)
  const applies = spec?.policyTypes?.includes(direction)
  const rules: readonly (NetworkPolicyIngressRule & NetworkPolicyEgressRule)[] = spec?.[list] ?? []
  return table(
    direction,
    rules,
    {
      [label]: [peers, (rule) => lines(rule[peers]?.map(peerValue)) ?? words('anywhere')],
      Ports: ['ports', ({ ports }) => lines(ports?.map(portText)) ?? 'all'],
    },
    {
      field: `spec.${list}`,
      empty: applies ? `This policy allows no ${list}.` : `This policy does not restrict ${list}.`,
      note:
        !applies && rules.length > 0 ? `These rules apply only if the policy types include ${direction}.` : undefined,
    },
  )
}

export const overview = defineOverview<NetworkPolicy>(
  'NetworkPolicy.networking.k8s.io',
  (policy) => [
    facts('', policy, {
      'Pod selector': ['spec.podSelector', selectorValue(policy.spec?.podSelector ?? {})],
      'Policy types': 'spec.policyTypes',
    }),
    ruleSection(policy, 'Ingress'),
    ruleSection(policy, 'Egress'),
  ],
  3,
)
