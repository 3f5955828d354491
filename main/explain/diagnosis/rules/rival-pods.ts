/** A pod that fits on no node because the pods of another workload are there. */
import type { Suspect } from '../../../../preload/contract/finding.ts'
import type { PodAffinityTerm } from '../../../api/generated/types.ts'
import { matchesSelector, selectorOf } from '../../../api/machinery/labels.ts'
import { isPodTerminal } from '../../../api/machinery/pod.ts'
import { podRequests } from '../../../api/machinery/pod-resources.ts'
import { prose, type Prose } from '../../../text/marked-text.ts'
import { groupBy } from '../../objects/group-by.ts'
import { referenceTo } from '../../objects/object.ts'
import { code, eventEvidence, type Evidence } from '../diagnosis.ts'
import { nodeChoice } from '../judges/pending.ts'
import { containersOf } from '../pod-settings.ts'
import { present } from '../present.ts'
import type { Snapshot, Stored } from '../snapshot.ts'
import { fieldOf, podField, workloadOf } from '../suspects.ts'
import { titleOf } from '../wording.ts'
import { fixStep, withoutValue } from './advice.ts'
import { preemptorIn } from './failure-messages.ts'
import type { Obstacle } from './node-choice.ts'
import { hostPortField, largestField, resourceText } from './pod-resources.ts'

type Pod = Stored<'Pod'>
type Node = Stored<'Node'>
type Event = Stored<'Event'>

export interface Rivalry extends Obstacle {
  readonly isConflict: true
  readonly facts?: readonly Evidence[]
}

/** Builds an index once for each version of a list, since every replica asks. */
function indexBy<T>(keysOf: (item: T) => string[]): (list: readonly T[], key: string) => readonly T[] {
  const indexes = new WeakMap<readonly T[], Map<string, T[]>>()
  return (list, key) => {
    if (!indexes.has(list)) indexes.set(list, groupBy(list, keysOf))
    return indexes.get(list)?.get(key) ?? []
  }
}

const isPlaced = (pod: Pod): boolean => !!pod.spec?.nodeName && !isPodTerminal(pod)
const hostPortsOf = (pod: Pod): string[] =>
  containersOf(pod).flatMap(({ container }) =>
    (container.ports ?? []).flatMap(({ hostPort, protocol = 'TCP' }) => (hostPort ? `${hostPort}/${protocol}` : [])),
  )
const antiAffinityOf = ({ spec }: Pod) =>
  spec?.affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? []

const preemptions = indexBy<Event>(({ reason }) => (reason === 'Preempted' ? [''] : []))
const podsWith = indexBy<Pod>((pod) => {
  if (!isPlaced(pod)) return []
  return [
    ...(pod.spec?.priority ? [`uid ${pod.metadata.uid}`, `priority`] : []),
    ...hostPortsOf(pod),
    ...(antiAffinityOf(pod).length > 0 ? ['anti-affinity'] : []),
  ]
})

/**
 * Finds the workload that preempted this one's pods. The scheduler's Event outlasts the victim, whose name shows its
 * workload.
 */
export function preemptedBy(pod: Pod, resource: string, snapshot: Snapshot): Rivalry | undefined {
  const own = workloadOf(pod, snapshot)
  const { name, namespace } = own.metadata
  const isVictim = ({ involvedObject }: Event): boolean =>
    involvedObject.name?.replace(own.kind === 'Deployment' || own.kind === 'CronJob' ? /(-\w+){2}$/ : /-\w+$/, '') ===
    name
  for (const event of preemptions(snapshot.list('Event', namespace), '').filter(isVictim).reverse()) {
    const pods = snapshot.list('Pod')
    const stem = event.related?.name?.replace(/(-\w+){1,2}$/, '')
    // The preemptor may have been replaced by a rollout since.
    const rival =
      podsWith(pods, `uid ${preemptorIn(event.message)}`)[0] ??
      podsWith(pods, 'priority').find(
        (each) =>
          each.metadata.namespace === event.related?.namespace && workloadOf(each, snapshot).metadata.name === stem,
      )
    const [theirs, ours] = [rival?.spec?.priority ?? 0, pod.spec?.priority ?? 0]
    if (!rival || theirs <= ours) continue
    const workload = workloadOf(rival, snapshot)
    const className = rival.spec?.priorityClassName ?? ''
    const priorityClass = snapshot.get('PriorityClass', className)
    const priority = podField(rival, 'spec.priorityClassName', snapshot)
    const replicas = fieldOf(workload, 'spec.replicas')
    const requests =
      podRequests(rival)[resource] && podField(rival, largestField(rival.spec, 'requests', resource), snapshot)
    return {
      isConflict: true,
      why: prose`${titleOf(workload)} has a higher priority and leaves too little ${resourceText(resource)}`,
      more: prose` The scheduler evicted (preempted) pods of ${code(name)} to make room for it. PriorityClass ${code(className)} gives ${code(workload.metadata.name)} priority ${theirs}, while this pod has priority ${ours}.`,
      suspects: present<Suspect>(
        priority,
        requests || undefined,
        replicas.value !== undefined && replicas,
        priorityClass &&
          (priority.value
            ? { target: referenceTo(priorityClass), field: 'value' }
            : fieldOf(priorityClass, 'globalDefault')),
      ),
      facts: eventEvidence(event),
      next: fixStep(
        priority,
        prose`Lower the priority, requests or replicas of ${titleOf(workload)}, or add a node`,
        rival,
        snapshot,
      ),
    }
  }
  return undefined
}

/** Builds a conflict between two pods' fields. The newer workload is the first suspect. */
function between(
  pod: Pod,
  own: Suspect,
  rival: Pod,
  theirs: Suspect,
  why: Prose,
  fix: string,
  snapshot: Snapshot,
): Rivalry {
  const createdAt = (each: Pod): string => workloadOf(each, snapshot).metadata.creationTimestamp ?? ''
  const isRivalNewer = createdAt(rival) > createdAt(pod)
  const suspects = isRivalNewer ? [theirs, own] : [own, theirs]
  return { isConflict: true, why, suspects, next: fixStep(suspects[0]!, fix, isRivalNewer ? rival : pod, snapshot) }
}

const nodesWith = indexBy<Node>(({ metadata }) => [
  metadata.name,
  ...Object.entries(metadata.labels ?? {}).map((label) => label.join('=')),
])

/** Returns the node that comes closest to fitting, if that is known, or else the nodes that the pod may use. */
function nodesAtIssue(pod: Pod, node: string | undefined, snapshot: Snapshot): readonly Node[] {
  return node === undefined ? nodeChoice(pod, snapshot.list('Node')).open : present(snapshot.get('Node', node))
}

export function hostPortTaken(pod: Pod, node: string | undefined, snapshot: Snapshot): Rivalry | undefined {
  const own = workloadOf(pod, snapshot)
  const nodes = nodesAtIssue(pod, node, snapshot)
  const isInTheWay = ({ spec }: Pod): boolean =>
    nodes.length > 0 ? nodesWith(nodes, spec?.nodeName ?? '').length > 0 : node === undefined || spec?.nodeName === node
  for (const port of hostPortsOf(pod)) {
    const rival = podsWith(snapshot.list('Pod'), port).find(
      (each) => isInTheWay(each) && workloadOf(each, snapshot) !== own,
    )
    if (!rival) continue
    const field = (each: Pod): Suspect => podField(each, hostPortField(each.spec, Number.parseInt(port)), snapshot)
    const why = prose`${titleOf(workloadOf(rival, snapshot))} already uses host port ${code(port)} on node ${code(rival.spec?.nodeName)}`
    return between(
      pod,
      field(pod),
      rival,
      field(rival),
      why,
      'Give one of the two workloads a different host port',
      snapshot,
    )
  }
  // In a rollout, the nearest node may have an old replica, while a rival holds the nodes that were free.
  return node === undefined ? undefined : hostPortTaken(pod, undefined, snapshot)
}

/** Checks whether a term of `owner` selects `pod`. */
export function termSelects(
  { labelSelector, namespaces, namespaceSelector }: PodAffinityTerm,
  owner: Pod,
  pod: Pod,
  snapshot: Snapshot,
): boolean {
  const { namespace = '', labels } = pod.metadata
  const listed = namespaces?.length || namespaceSelector ? (namespaces ?? []) : [owner.metadata.namespace]
  const ofNamespace = snapshot.get('Namespace', namespace)?.metadata.labels ?? {
    'kubernetes.io/metadata.name': namespace,
  }
  const isCovered =
    listed.includes(namespace) || (!!namespaceSelector && matchesSelector(selectorOf(namespaceSelector), ofNamespace))
  return isCovered && !!labelSelector && matchesSelector(selectorOf(labelSelector), labels)
}

export function repelledBy(pod: Pod, node: string | undefined, snapshot: Snapshot): Rivalry | undefined {
  const own = workloadOf(pod, snapshot)
  const nodes = nodesAtIssue(pod, node, snapshot)
  for (const rival of podsWith(snapshot.list('Pod'), 'anti-affinity')) {
    const home = snapshot.get('Node', rival.spec?.nodeName ?? '')?.metadata.labels ?? {}
    const barredBy = ({ topologyKey }: PodAffinityTerm): string | undefined =>
      Object.hasOwn(home, topologyKey)
        ? nodesWith(nodes, `${topologyKey}=${home[topologyKey]}`)[0]?.metadata.name
        : undefined
    const term = antiAffinityOf(rival).find((each) => barredBy(each) && termSelects(each, rival, pod, snapshot))
    if (!term || workloadOf(rival, snapshot) === own) continue
    const key = Object.keys(term.labelSelector?.matchLabels ?? {})[0] ?? term.labelSelector?.matchExpressions?.[0]?.key
    const label = podField(pod, ['metadata', 'labels', ...present(key)], snapshot)
    const rule = withoutValue(podField(rival, 'spec.affinity.podAntiAffinity', snapshot))
    const why = prose`the anti-affinity of ${titleOf(workloadOf(rival, snapshot))} keeps the pod off node ${code(barredBy(term))}`
    return between(
      pod,
      label,
      rival,
      rule,
      why,
      "Change the anti-affinity rule or the pod's label, so that they no longer match",
      snapshot,
    )
  }
  return undefined
}
