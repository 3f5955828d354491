import { unenforcedNodes } from '../../../api/kinds/networking/policy-enforcement.ts'
import type { ConnectionFailure } from '../../../../preload/contract/evidence.ts'
import type { Suspect } from '../../../../preload/contract/finding.ts'
import { capitalized } from '../../../../preload/contract/letter-case.ts'
import { workloadKey } from '../../../api/machinery/workloads.ts'
import { joined, prose, type Prose } from '../../../text/marked-text.ts'
import { code, evidence, kubectl, labelText, type RuleResult } from '../diagnosis.ts'
import {
  addressPeer,
  isLikelyMistake,
  nearestMiss,
  policiesForOthers,
  PolicySet,
  type RuleGap,
  type Miss,
  type Typo,
} from '../judges/policies.ts'
import { gapsText } from '../judges/policy-text.ts'
import { fieldAt, leavesOf, type FieldPath } from '../../objects/field-path.ts'
import { referenceTo, type ApiObject } from '../../objects/object.ts'
import { present } from '../present.ts'
import type { Snapshot, Stored } from '../snapshot.ts'
import { fieldOf, podField, workloadOf } from '../suspects.ts'
import { nameOf, titleOf } from '../wording.ts'
import type { PodCall } from './call.ts'

type Pod = Stored<'Pod'>
type Policy = Stored<'NetworkPolicy'>

const sets = new WeakMap<readonly Policy[], { readonly lists: readonly unknown[]; readonly set: PolicySet }>()

export const unenforcedIn = (snapshot: Snapshot): ReadonlySet<string> =>
  unenforcedNodes(snapshot.sources.evidence()?.networkPlugins)

/** Compiled once for all the calls of a pass. */
export function policySetOf(snapshot: Snapshot): PolicySet {
  const [policies, namespaces, pods] = [
    snapshot.list('NetworkPolicy'),
    snapshot.list('Namespace'),
    snapshot.list('Pod'),
  ]
  const unenforced = unenforcedIn(snapshot)
  const nodes = [...unenforced].join()
  const known = sets.get(policies)
  if (known?.lists[0] === namespaces && known.lists[1] === pods && known.lists[2] === nodes) return known.set
  const set = new PolicySet(policies, namespaces, pods, unenforced)
  sets.set(policies, { lists: [namespaces, pods, nodes], set })
  return set
}

/** Adds the namespace of a caller from outside the server's namespace, if a pod elsewhere has the same name. */
function callerName({ who, pod, snapshot }: Pick<PodCall, 'who' | 'pod' | 'snapshot'>, server: Pod | undefined): Prose {
  const { namespace = '' } = pod.metadata
  const { name } = workloadOf(pod, snapshot).metadata
  if (!server || server.metadata.namespace === namespace) return who
  const isNamesake = (each: Pod): boolean =>
    each.metadata.namespace !== namespace && workloadOf(each, snapshot).metadata.name === name
  return snapshot.list('Pod').some(isNamesake) ? prose`${who} in namespace ${code(namespace)}` : who
}

/** Describes the rule that comes nearest to allowing a dropped connection. Undefined if the policies now allow it. */
export function explainPolicy(
  call: Pick<PodCall<ConnectionFailure>, 'pod' | 'snapshot' | 'who'> & {
    readonly failure: Pick<ConnectionFailure, 'protocol' | 'destination' | 'dialed' | 'obstacle' | 'masqueradedAs'>
  },
  server: Pod | undefined,
  service: Stored<'Service'> | undefined,
  /** What a sentence calls a destination that is no pod. Its address is the default. */
  destinationName = service?.metadata.name === 'kubernetes' ? 'the API server' : code(call.failure.destination.address),
): RuleResult {
  const { failure, pod, snapshot } = call
  const { protocol, destination, dialed, obstacle } = failure
  if (obstacle.type !== 'policy') return undefined
  const { direction } = obstacle
  const { address, port: number } = destination
  const set = policySetOf(snapshot)
  // A node replaces the source on the way to a pod, so that pod's policies never see the caller's labels.
  const seenAs = direction === 'ingress' && !pod.spec?.hostNetwork ? failure.masqueradedAs : undefined
  const [from, to] = [
    seenAs ? addressPeer(seenAs) : set.of(pod),
    server ? set.of(server, address) : addressPeer(address),
  ]
  const [local, peer] = direction === 'ingress' ? [to, from] : [from, to]
  const port = { protocol, number, dialed: dialed.port }
  const miss = nearestMiss(direction, from, to, port)
  const origin = miss && snapshot.get('NetworkPolicy', miss.policy.name, miss.policy.namespace)
  if (!miss || !origin) return undefined

  const who = callerName(call, server)
  const isMapped = dialed.port !== number && service?.spec?.ports?.some((each) => each.port === dialed.port)
  const portName = isMapped ? 'target port' : 'port'
  const onPort = prose`${[number, dialed.port].includes(53) ? 'the DNS port' : portName} ${code(`${number}/${protocol.toUpperCase()}`)}`
  const callee = prose`${server ? nameOf(server, snapshot) : destinationName} on ${onPort}`
  const policies = snapshot.list('NetworkPolicy', origin.metadata.namespace)
  const common = {
    origin,
    code: 'dropped' as const,
    reason: 'Dropped by policy',
    warning: true,
    denial: `${workloadKey(pod.metadata)} to ${server ? workloadKey(server.metadata) : address} ${number}/${protocol}`,
    path: [...policies, ...present(service, server && workloadOf(server, snapshot))],
    evidence: [
      ...evidence(`Policies that isolate ${local.name} for ${direction}`, obstacle.policies.join(', ')),
      ...evidence(`Labels of ${peer.name}`, labelText(peer.pod?.metadata.labels)),
    ],
  }
  const [gap] = miss.gaps.length === 1 ? miss.gaps : []
  const holders = { podSelector: local.pod, 'peer-label': peer.pod, 'namespace-label': peer.namespace }
  const holder = gap && 'miss' in gap ? (holders[gap.type] as ApiObject | undefined) : undefined
  const label = gap && holder && labelOf(gap, holder, snapshot)
  if (gap?.type === 'port' && service && isMapped && gap.typo?.written === dialed.port)
    return {
      ...common,
      cause: prose`${titleOf(origin)} allows port ${code(dialed.port)} of ${titleOf(service)}, but not its target port ${code(number)}. ${capitalized(who)} calls port ${code(dialed.port)}, but the Service changes that to the target port before any policy is checked.`,
      suspects: [fieldOf(origin, typoPath(origin, miss, gap, gap.typo))],
      next: kubectl('edit', origin, prose`Change port ${code(dialed.port)} to ${code(number)} in the policy`),
    }
  if (gap?.typo) {
    const { written, meant } = gap.typo
    const owner =
      holder &&
      (holder === peer.namespace ? prose`namespace ${code(holder.metadata.name)}` : nameOf(holder as Pod, snapshot))
    return {
      ...common,
      cause: owner
        ? prose`${titleOf(origin)} selects ${code(written)}, but the label of ${owner} has ${code(meant)}. So no rule allows ${who} to call ${callee}.`
        : prose`${titleOf(origin)} allows port ${code(written)}, but ${who} calls ${callee}.`,
      suspects: present(fieldOf(origin, typoPath(origin, miss, gap, gap.typo)), label),
      next: kubectl('edit', origin, prose`Change ${code(written)} to ${code(meant)} in the policy`),
    }
  }
  const policyType = direction === 'ingress' ? 'Ingress' : 'Egress'
  if (gap?.type === 'policyTypes')
    return {
      ...common,
      cause: prose`${titleOf(origin)} has a rule that would let ${who} call ${callee}, but the rule has no effect. The policy's ${code('policyTypes')} does not list ${code(policyType)}.`,
      suspects: [fieldOf(origin, 'spec.policyTypes')],
      next: kubectl('edit', origin, prose`Add ${code(policyType)} to the policy's ${code('policyTypes')}`),
    }
  const selectorOf = (policy: Policy): Suspect => fieldOf(policy, 'spec.podSelector')
  if (gap?.type === 'podSelector' && local.pod) {
    const name = nameOf(local.pod as Pod, snapshot)
    return {
      ...common,
      cause: prose`${titleOf(origin)} would let ${who} call ${callee}, but it applies to no pod. It selects ${code(gap.miss.wanted)}, and ${name} does not have that label. Meanwhile, ${name} is isolated by ${joined(obstacle.policies.map(code), ' and ')}.`,
      suspects: [
        selectorOf(origin),
        label ?? podField(local.pod as Pod, ['metadata', 'labels', gap.miss.key], snapshot),
      ],
      next: kubectl('edit', origin, "Change the policy's `podSelector` to match the pod's labels"),
    }
  }
  const isPlain = !isLikelyMistake(miss)
  const forOthers = (isPlain ? policiesForOthers(direction, from, to, port) : []).flatMap(
    ({ name, namespace }) => snapshot.get('NetworkPolicy', name, namespace) ?? [],
  )
  const unselected = forOthers[0]
    ? prose` ${titleOf(forOthers[0])} would allow the call, but it selects other pods.`
    : ''
  const hidden = seenAs
    ? prose` The policy sees the address ${code(seenAs)}, because a node replaced the caller's address with its own.`
    : ''
  const rivals = policies.filter((each) => each !== origin && obstacle.policies.includes(each.metadata.name))
  const isOpen = rivals.length + forOthers.length > 0 && isPlain
  const rulesOf = (policy: Policy): Suspect => ({ target: referenceTo(policy), field: `spec.${direction}` })
  const nearest = miss.rule === undefined ? '' : `spec.${direction}[${miss.rule}] ${gapsText(miss, from, to, port)}`
  return {
    ...common,
    cause: prose`No ${direction} rule of a NetworkPolicy lets ${who} call ${callee}, so the connection is dropped.${hidden}${unselected}`,
    suspects: present(
      rulesOf(origin),
      gap && 'miss' in gap && gap.miss.typo && label,
      ...forOthers.map(selectorOf),
      ...(isOpen ? rivals.map(rulesOf) : []),
    ),
    checked: isOpen
      ? ['no existing rule has a typo that explains this, so the missing rule could go in any of these policies']
      : undefined,
    evidence: [...evidence('Closest rule', nearest), ...common.evidence],
    next: kubectl('edit', origin, `If the call should be allowed, add an ${direction} rule for it`),
  }
}

/** Finds the field of the policy that has the typo, as its value or as its key. */
function typoPath(policy: Policy, { direction, rule = 0, peer = 0 }: Miss, gap: RuleGap, { written }: Typo): FieldPath {
  const selector = gap.type === 'peer-label' ? 'podSelector' : 'namespaceSelector'
  const peers = direction === 'ingress' ? 'from' : 'to'
  const inRule = gap.type === 'port' ? ['ports'] : [peers, peer, selector]
  const section = gap.type === 'podSelector' ? ['spec', 'podSelector'] : ['spec', direction, rule, ...inRule]
  const leaves = leavesOf(fieldAt(policy, section), section)
  return leaves.find(({ path, value }) => value === written || path.at(-1) === written)?.path ?? section
}

/** Finds the label that a selector misses, which may be the one with the typo. */
function labelOf(gap: RuleGap, holder: ApiObject, snapshot: Snapshot): Suspect | undefined {
  const key = 'miss' in gap ? gap.miss.foundKey : undefined
  // A namespace cannot be renamed.
  if (key === undefined || key === 'kubernetes.io/metadata.name') return undefined
  return podField(holder, ['metadata', 'labels', key], snapshot)
}
