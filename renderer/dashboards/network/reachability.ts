import type { Namespace, Pod } from '../../../main/api/generated/types.ts'
import { type CompiledPolicy, type Direction } from '../../../main/api/kinds/networking/policy-rules.ts'
import { matchesSelector } from '../../../main/api/machinery/labels.ts'
import { controllerOf, keyOf } from '../../../main/api/machinery/object.ts'
import { decide, type PeerGroup } from '../../../main/explain/diagnosis/judges/policies.ts'

export interface Reach {
  readonly allowed: 'all' | 'some' | 'none'
  /** `80/TCP, 8000–8080/TCP`. */
  readonly ports: string
  readonly reasons: readonly string[]
}

/** An address from the documentation range (RFC 5737) represents the internet. */
export const external: PeerGroup = { key: '', name: '203.0.113.1', address: '203.0.113.1', policies: [], count: 1 }

const protocols = ['tcp', 'udp', 'sctp']
const portMax = 65_535

export function peerGroups(
  pods: readonly Pod[],
  namespaces: readonly Namespace[],
  policies: readonly CompiledPolicy[],
  unenforced?: ReadonlySet<string>,
): PeerGroup[] {
  // An ipBlock can distinguish replicas, so pods are then grouped by address too.
  const byAddress = policies.some(({ ingress = [], egress = [] }) =>
    [...ingress, ...egress].some(({ peers }) => peers?.some((peer) => 'range' in peer)),
  )
  const groups = new Map<string, PeerGroup>()
  for (const pod of pods) {
    const { metadata, spec, status } = pod
    if (!status?.podIP || spec?.hostNetwork || status.phase === 'Succeeded' || status.phase === 'Failed') continue
    const owner = byAddress ? undefined : controllerOf(pod)
    const isEnforced = !unenforced?.has(spec?.nodeName ?? '')
    const key = owner ? JSON.stringify([owner.uid, metadata.labels, isEnforced]) : keyOf(pod)
    const known = groups.get(key)
    if (known) {
      known.count++
      continue
    }
    const namespace = namespaces.find((each) => each.metadata.name === metadata.namespace)
    const hash = metadata.labels?.['pod-template-hash']
    groups.set(key, {
      key,
      pod,
      ...(namespace && { namespace }),
      name: owner && hash ? owner.name.replace(`-${hash}`, '') : metadata.name,
      address: status.podIP,
      count: 1,
      policies: policies.filter(
        (policy) =>
          isEnforced && policy.namespace === metadata.namespace && matchesSelector(policy.selects, metadata.labels),
      ),
    })
  }
  return [...groups.values()].sort((a, b) => keyOf(a.pod!).localeCompare(keyOf(b.pod!)))
}

/** The first port of each range within which every rule gives the same result. */
function rangeStarts(from: PeerGroup, to: PeerGroup): number[] {
  const rules = [
    ...from.policies.flatMap(({ egress }) => egress ?? []),
    ...to.policies.flatMap(({ ingress }) => ingress ?? []),
  ]
  const { containers = [], initContainers = [] } = to.pod?.spec ?? {}
  const named = [...containers, ...initContainers]
    .flatMap(({ ports }) => ports ?? [])
    .flatMap(({ containerPort }) => [containerPort, containerPort + 1])
  const edges = rules
    .flatMap(({ ports }) => ports ?? [])
    .flatMap(({ port, endPort }) => (typeof port === 'number' ? [port, endPort + 1] : named))
  return [...new Set([1, ...edges])].filter((port) => port <= portMax).sort((a, b) => a - b)
}

/** Evaluates every port with the same policy code that the nodes use. */
export function reach(from: PeerGroup, to: PeerGroup): Reach {
  if (from === to && from.count === 1) return { allowed: 'all', ports: '', reasons: ['A pod can always reach itself.'] }
  const allowing = { egress: new Set<string>(), ingress: new Set<string>() }
  const allows = (direction: Direction, protocol: string, port: number): boolean => {
    const { isolated, allowedBy } = decide(direction, from, to, { protocol, number: port })
    if (allowedBy) allowing[direction].add(allowedBy.name)
    return !isolated || allowedBy !== undefined
  }
  const starts = rangeStarts(from, to)
  const ranges = protocols.flatMap((protocol) => {
    const open = starts.map((port) =>
      [allows('egress', protocol, port), allows('ingress', protocol, port)].every(Boolean),
    )
    return starts.flatMap((first, index) => {
      if (!open[index] || open[index - 1]) return []
      const last = (starts[open.indexOf(false, index)] ?? portMax + 1) - 1
      return `${first === last ? first : `${first}–${last}`}/${protocol.toUpperCase()}`
    })
  })
  const reason = (direction: Direction, title: string, { policies, pod }: PeerGroup): string[] => {
    if (!pod) return []
    const isolating = policies.filter((policy) => policy[direction]).map(({ name }) => name)
    if (isolating.length === 0) return [`${title}: no policy isolates it.`]
    if (allowing[direction].size > 0) return [`${title}: allowed by ${[...allowing[direction]].join(', ')}.`]
    return [`${title}: isolated by ${isolating.join(', ')}, and no rule matches.`]
  }
  const reasons = [
    ...reason('egress', `Egress from ${from.name}`, from),
    ...reason('ingress', `Ingress to ${to.name}`, to),
  ]
  if (ranges.length === 0 && allowing.egress.size > 0 && allowing.ingress.size > 0)
    reasons.push('The two have no port in common.')
  const isOpen = ranges.filter((range) => range.startsWith(`1–${portMax}/`)).length === protocols.length
  return {
    allowed: isOpen ? 'all' : ranges.length > 0 ? 'some' : 'none',
    ports: isOpen ? '' : ranges.join(', '),
    reasons,
  }
}
