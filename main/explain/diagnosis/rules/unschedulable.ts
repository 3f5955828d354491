import { objectFilters } from '../../../api/machinery/node-fit.ts'
import { matchesNodeSelector, matchesRequiredNodeAffinity } from '../../../api/machinery/node-selector.ts'
import { podRequests } from '../../../api/machinery/pod-resources.ts'
import { proseList } from '../../../api/machinery/prose-list.ts'
import { prose, type Prose } from '../../../text/marked-text.ts'
import type { FieldPath } from '../../objects/field-path.ts'
import { dependenciesOf } from '../../objects/relations/references.ts'
import { causedBy, code, evidence, kubectl, labelText, listStep, type Context, type RuleResult } from '../diagnosis.ts'
import { nodeChoice, whyUnfit, type Unfit } from '../judges/pending.ts'
import type { Snapshot, Stored } from '../snapshot.ts'
import { fieldOf, podField } from '../suspects.ts'
import { titleOf } from '../wording.ts'
import { fixStep, suggestionText, withoutValue } from './advice.ts'
import { deviceObstacle } from './devices.ts'
import { nearestVolume, unprovisionable, withDefaultClass } from './claim.ts'
import { failureEvidence } from './failure-messages.ts'
import { failureOf } from './failures.ts'
import { barrierOf, labelKeysOf, type Obstacle } from './node-choice.ts'
import { amountOf, amountText, hostPortField, largestField, quantityText, resourceText } from './pod-resources.ts'
import { heldByOldPod } from './rollout-deadlock.ts'
import { hostPortTaken, preemptedBy, repelledBy, termSelects, type Rivalry } from './rival-pods.ts'

type Pod = Stored<'Pod'>
type Volume = Stored<'PersistentVolume'>
type Rejection = Unfit['obstacles'][number]

const filters = new Map([
  ['NodeUnschedulable', 'a cordon'],
  ['NodeName', "the pod's `nodeName`"],
  ['TaintToleration', 'a taint that the pod does not tolerate'],
  ['NodeAffinity', "the pod's node selector or affinity"],
  ['NodePorts', 'a host port that is already in use'],
  ['NodeResourcesFit', "the pod's resource requests"],
  ['VolumeRestrictions', 'a volume that another pod uses'],
  ['NodeVolumeLimits', 'the limit on attached volumes'],
  ['VolumeBinding', "the pod's volumes"],
  ['VolumeZone', "the zone of the pod's volumes"],
  ['PodTopologySpread', "the pod's topology spread constraints"],
  ['InterPodAffinity', 'pod affinity or anti-affinity rules'],
  ['DynamicResources', "the pod's resource claims"],
  ['NodeDeclaredFeatures', 'a missing feature that the pod needs'],
])
const placement = listStep('pods', '', 'See where the other pods run', { '-A': true, '-o': 'wide' })
const required = 'requiredDuringSchedulingIgnoredDuringExecution'

function claimsOf(pod: Pod, snapshot: Snapshot): Stored<'PersistentVolumeClaim'>[] {
  return dependenciesOf(pod).flatMap(({ kind, name }) =>
    kind === 'PersistentVolumeClaim' ? (snapshot.get(kind, name, pod.metadata.namespace) ?? []) : [],
  )
}

/** Reports a pod for which the scheduler found no node. */
export function unschedulable(pod: Pod, context: Context): RuleResult {
  const { snapshot } = context
  const subject = { object: pod, snapshot }
  const report = failureOf(subject, 'scheduling') ?? { rejections: [] }
  const { rejections } = report
  // The first attempts often fail while a volume is being provisioned.
  const isNew = snapshot.secondsSince(pod.metadata.creationTimestamp) < 15
  if (isNew && rejections.some(({ filter }) => filter.includes('Volume'))) return undefined
  const isPinned = claimsOf(pod, snapshot).every(({ spec }) => spec?.volumeName)
  const unfit = whyUnfit(pod, snapshot.list('Node'), report, isPinned)
  const first = unfit.obstacles.find(({ filter }) => filter === 'NodeAffinity') ?? unfit.obstacles[0]
  const obstacle: Partial<Rivalry> & Obstacle =
    (first?.filter === 'DynamicResources' ? deviceObstacle(pod, report.devices, snapshot) : undefined) ??
    rivalryOf(pod, first, unfit.node, snapshot) ??
    heldByOldPod(pod, unfit, snapshot) ??
    obstacleOf(pod, first, unfit.node, snapshot)
  const { why, more = '', node, facts = [], ...advice } = obstacle
  const others = unfit.obstacles.filter((each) => each !== first).map(ruleText)
  const also =
    others.length > 0 ? prose` Node ${code(unfit.node)} is also ruled out by ${proseList(others, Infinity)}.` : ''
  const isShort = rejections.some(({ filter }) => filter === 'NodeResourcesFit')
  const requests = (pod.spec?.containers ?? []).map(({ resources }) => labelText(resources?.requests)).filter(Boolean)
  return (
    causedBy(context, [node], prose`${titleOf(pod)} does not fit on any other node.`) ?? {
      code: 'unschedulable',
      reason: 'Unschedulable',
      cause: prose`No node fits the pod${why && prose`, because ${why}`}.${more}${also}`,
      evidence: [
        ...failureEvidence(subject, 'scheduling'),
        ...facts,
        ...evidence('spec.nodeSelector', labelText(pod.spec?.nodeSelector)),
        ...evidence('Requests', isShort ? requests.join('; ') : ''),
      ],
      ...advice,
    }
  )
}

function ruleText({ filter, detail }: Rejection): Prose {
  if (filter !== 'NodeResourcesFit') return filters.get(filter) ?? prose`plugin ${code(filter)}`
  return detail === 'pods' ? 'its pod limit' : prose`the pod's ${resourceText(detail)} request`
}

function rivalryOf(
  pod: Pod,
  rejection: Rejection | undefined,
  node: string | undefined,
  snapshot: Snapshot,
): Rivalry | undefined {
  if (rejection?.filter === 'NodeResourcesFit') return preemptedBy(pod, rejection.detail, snapshot)
  if (rejection?.filter === 'NodePorts') return hostPortTaken(pod, node, snapshot)
  return rejection?.detail === 'other-pods' ? repelledBy(pod, node, snapshot) : undefined
}

const reaches = (node: Stored<'Node'>, { spec }: Volume): boolean =>
  !spec?.nodeAffinity?.required || matchesNodeSelector(spec.nodeAffinity.required, node)

/**
 * Finds a cordon or taint on the only nodes that have the pod's volumes. This is for when the scheduler left no record.
 */
function barrierAtVolumes(pod: Pod, volumes: readonly Volume[], snapshot: Snapshot): Obstacle | undefined {
  if (!volumes.some(({ spec }) => spec?.nodeAffinity?.required)) return undefined
  const { open, barred } = nodeChoice(pod, snapshot.list('Node'))
  const hasVolumes = (node: Stored<'Node'>): boolean => volumes.every((volume) => reaches(node, volume))
  if (open.some(hasVolumes)) return undefined
  for (const { node: name, failures } of barred) {
    const node = snapshot.get('Node', name)
    if (node && hasVolumes(node) && failures.every(({ plugin }) => plugin !== 'NodeAffinity'))
      return barrierOf(pod, node, failures[0]!.plugin, snapshot)
  }
  return undefined
}

/** Adds the volume that keeps the pod from the nodes that would otherwise take it. */
function withTyingVolume(obstacle: Obstacle, pod: Pod, volumes: readonly Volume[], snapshot: Snapshot): Obstacle {
  const { open } = nodeChoice(pod, snapshot.list('Node'))
  const volume = volumes.find((each) => open.some((node) => !reaches(node, each)))
  if (!volume) return obstacle
  const { more = '', suspects } = obstacle
  return {
    ...obstacle,
    more: prose`${more} The pod's claim ${code(volume.spec?.claimRef?.name)} is bound to ${titleOf(volume)}, whose node affinity rules out other nodes.`,
    suspects: suspects && [...suspects, withoutValue(fieldOf(volume, 'spec.nodeAffinity'))],
  }
}

function obstacleOf(
  pod: Pod,
  rejection: Rejection | undefined,
  name: string | undefined,
  snapshot: Snapshot,
): Obstacle {
  if (!rejection) return { why: '', next: kubectl('describe', pod, "Read the scheduler's events") }
  const { filter } = rejection
  const claims = claimsOf(pod, snapshot)
  const volumes = claims.flatMap(({ spec }) => snapshot.get('PersistentVolume', spec?.volumeName ?? '') ?? [])
  const all = snapshot.list('Node')
  const node = snapshot.get('Node', name ?? '')
  const barrier = node
    ? objectFilters.includes(filter) && barrierOf(pod, node, filter, snapshot)
    : barrierAtVolumes(pod, volumes, snapshot)
  if (barrier) return withTyingVolume(barrier, pod, volumes, snapshot)
  const remote = volumes.find(
    (volume) => all.length > 0 && !all.some((each) => reaches(each, volume) && matchesRequiredNodeAffinity(pod, each)),
  )
  if (remote)
    return {
      why: prose`the node affinity of its volume ${code(remote.metadata.name)} matches no node that the pod can use`,
      suspects: [withoutValue(fieldOf(remote, 'spec.nodeAffinity'))],
      next: kubectl('describe', remote, "Compare the volume's node affinity with the pod's"),
    }
  const candidate = name ? prose`the best candidate, ${code(name)},` : 'the best candidate'
  if (filter === 'NodeResourcesFit') {
    const usable = nodeChoice(pod, all).open.filter((each) => volumes.every((volume) => reaches(each, volume)))
    return withTyingVolume(shortage(pod, rejection.detail, candidate, usable, snapshot), pod, volumes, snapshot)
  }
  const unbound = claims.find(({ spec }) => !spec?.volumeName)
  const volume =
    filter === 'VolumeBinding' &&
    unbound &&
    withDefaultClass(nearestVolume(unbound, snapshot) ?? unprovisionable(unbound, snapshot), unbound, snapshot)
  if (volume)
    return {
      why: 'its claim is not bound to a volume',
      more: prose` ${volume.cause}`,
      suspects: volume.suspects,
      next: volume.next,
    }
  return filterObstacle(pod, rejection, candidate, snapshot)
}

function shortage(
  pod: Pod,
  resource: string,
  candidate: Prose,
  nodes: readonly Stored<'Node'>[],
  snapshot: Snapshot,
): Obstacle {
  if (resource === 'pods') return { why: prose`even ${candidate} has reached its pod limit`, next: placement }
  const wanted = podRequests(pod)[resource]
  const suspect = podField(pod, largestField(pod.spec, 'requests', resource), snapshot)
  const request = prose`it requests ${amountText(resource, wanted)}`
  const sizes = new Set(nodes.flatMap(({ status }) => status?.allocatable?.[resource] ?? []))
  const [largest] = [...sizes].sort((a, b) => amountOf(resource, b) - amountOf(resource, a))
  if (nodes.length === 0 || amountOf(resource, largest) >= amountOf(resource, wanted))
    return {
      why: prose`${request}, and even ${candidate} has less than that left`,
      suspects: [suspect],
      next: { purpose: "Compare the request with each node's allocated resources", command: 'kubectl describe nodes' },
    }
  const offered = nodes.flatMap(({ status }) => Object.keys(status?.allocatable ?? {}))
  return {
    why: largest
      ? prose`${request}, but the largest eligible node has only ${quantityText(resource, largest)}`
      : prose`${request}, and no node offers that resource`,
    more: largest ? '' : suggestionText(resource, new Set(offered)),
    suspects: [suspect],
    next: fixStep(
      suspect,
      largest ? prose`Lower the ${resourceText(resource)} request` : 'Request a resource that a node has',
      pod,
      snapshot,
    ),
  }
}

function filterObstacle(pod: Pod, rejection: Rejection, candidate: Prose, snapshot: Snapshot): Obstacle {
  const { filter, detail } = rejection
  const ruledOut = (by: Prose): Prose => prose`even ${candidate} is ruled out by ${by}`
  const general = ruledOut(ruleText(rejection))
  const section = (why: Prose, path: FieldPath | string, next = placement): Obstacle => ({
    why,
    suspects: [withoutValue(podField(pod, path, snapshot))],
    next,
  })
  if (filter === 'NodePorts')
    return { why: general, suspects: [podField(pod, hostPortField(pod.spec), snapshot)], next: placement }
  if (filter.includes('Volume'))
    return section(
      general,
      'spec.volumes',
      listStep('pv,pvc', '', 'Compare the claims with the volumes', { '-A': true }),
    )
  if (filter === 'DynamicResources')
    return section(
      general,
      'spec.resourceClaims',
      listStep('resourceslices', '', "Compare the pod's claims with the existing devices"),
    )
  if (filter === 'PodTopologySpread') {
    const path = ['spec', 'topologySpreadConstraints']
    return (
      unknownTopology(pod, path, pod.spec?.topologySpreadConstraints, snapshot) ??
      taintedDomain(pod, general, snapshot) ??
      section(general, path)
    )
  }
  if (filter !== 'InterPodAffinity')
    return { why: general, next: kubectl('describe', pod, "Read the scheduler's events") }
  if (detail === 'other-pods') return { why: ruledOut('the anti-affinity of pods that run there'), next: placement }
  if (detail === 'anti-affinity')
    return section(ruledOut("the pod's anti-affinity to other pods"), ['spec', 'affinity', 'podAntiAffinity', required])
  const path = ['spec', 'affinity', 'podAffinity', required]
  const terms = pod.spec?.affinity?.podAffinity?.[required]
  if (isMetApart(pod, snapshot))
    return {
      ...section(
        'the terms of its pod affinity match different pods. A single pod must match all of the required terms',
        path,
      ),
      next: listStep(
        'pods',
        pod.metadata.namespace,
        'Keep one affinity term as required, and change the others to preferred',
        {
          '--show-labels': true,
        },
      ),
    }
  const labels = snapshot
    .list('Pod', pod.metadata.namespace)
    .flatMap(({ metadata }) => Object.entries(metadata.labels ?? {}).map((pair) => pair.join('=')))
  const [term] = terms ?? []
  const isLocal = !term?.namespaces && !term?.namespaceSelector
  const absent = Object.entries(term?.labelSelector?.matchLabels ?? {}).find((pair) => !labels.includes(pair.join('=')))
  if (!absent || !isLocal)
    return unknownTopology(pod, path, terms, snapshot) ?? section(ruledOut("the pod's affinity to other pods"), path)
  const label = absent.join('=')
  return {
    why: prose`its pod affinity requires a pod with the label ${code(label)}, and no pod has that label`,
    more: suggestionText(label, labels),
    suspects: [podField(pod, [...path, 0, 'labelSelector', 'matchLabels', absent[0]], snapshot)],
    next: listStep('pods', pod.metadata.namespace, "Compare the affinity rule with the pods' labels", {
      '--show-labels': true,
    }),
  }
}

/**
 * Blames a topology spread constraint that counts a domain whose nodes all have a taint that the pod does not tolerate.
 */
function taintedDomain(pod: Pod, why: Prose, snapshot: Snapshot): Rivalry | undefined {
  const { open, barred } = nodeChoice(pod, snapshot.list('Node'))
  const constraints = pod.spec?.topologySpreadConstraints ?? []
  for (const [index, { topologyKey, whenUnsatisfiable, nodeTaintsPolicy }] of constraints.entries()) {
    if (whenUnsatisfiable !== 'DoNotSchedule' || nodeTaintsPolicy === 'Honor') continue
    const usable = new Set(open.map(({ metadata }) => metadata.labels?.[topologyKey]))
    const tainted = barred.find(({ node, failures }) => {
      const domain = snapshot.get('Node', node)?.metadata.labels?.[topologyKey]
      return domain !== undefined && !usable.has(domain) && failures.every(({ plugin }) => plugin === 'TaintToleration')
    })
    if (!tainted) continue
    const suspect = podField(pod, ['spec', 'topologySpreadConstraints', index, 'nodeTaintsPolicy'], snapshot)
    return {
      isConflict: true,
      why,
      more: prose` The constraint also counts node ${code(tainted.node)}, although a taint keeps the pod off that node.`,
      suspects: [suspect],
      next: fixStep(suspect, 'Set `nodeTaintsPolicy` to `Honor`', pod, snapshot),
    }
  }
  return undefined
}

/**
 * Checks whether different pods match the required affinity terms. The scheduler counts only pods that match every
 * term.
 */
function isMetApart(pod: Pod, snapshot: Snapshot): boolean {
  const terms = pod.spec?.affinity?.podAffinity?.[required] ?? []
  if (terms.length < 2) return false
  const isLocal = terms.every(({ namespaces, namespaceSelector }) => !namespaces && !namespaceSelector)
  const placed = snapshot.list('Pod', isLocal ? pod.metadata.namespace : '').filter(({ spec }) => spec?.nodeName)
  return (
    terms.every((term) => placed.some((each) => termSelects(term, pod, each, snapshot))) &&
    !placed.some((each) => terms.every((term) => termSelects(term, pod, each, snapshot)))
  )
}

/** Finds a rule whose `topologyKey` is not a label of any node. */
function unknownTopology(
  pod: Pod,
  path: FieldPath,
  rules: readonly { readonly topologyKey: string; readonly whenUnsatisfiable?: string }[] | undefined,
  snapshot: Snapshot,
): Obstacle | undefined {
  const keys = labelKeysOf(snapshot.list('Node'))
  const rule = rules?.find(
    ({ topologyKey, whenUnsatisfiable }) => !keys.has(topologyKey) && whenUnsatisfiable !== 'ScheduleAnyway',
  )
  if (!rules || !rule || keys.size === 0) return undefined
  const suspect = podField(pod, [...path, rules.indexOf(rule), 'topologyKey'], snapshot)
  return {
    why: prose`its ${code('topologyKey')} is ${code(rule.topologyKey)}, and no node has that label`,
    more: suggestionText(rule.topologyKey, keys),
    suspects: [suspect],
    next: fixStep(suspect, 'Set `topologyKey` to a label that the nodes have', pod, snapshot),
  }
}
