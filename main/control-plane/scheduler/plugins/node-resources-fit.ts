import type { DeviceClass, Node, Pod } from '../../../api/generated/types.ts'
import { unsetRequestNote } from '../../../api/machinery/decision-reason.ts'
import { proseList } from '../../../api/machinery/prose-list.ts'
import type { NodeResourcesFitArguments } from '../configuration/plugin-arguments.ts'
import type { ClusterEvent } from '../framework/cluster-event.ts'
import { NodeInfo } from '../framework/node-info.ts'
import { maxNodeScore, type Plugin } from '../framework/plugin.ts'
import { podInfoOf, type PodInfo } from '../framework/pod-info.ts'
import { amountOf, isScalar, type Resources } from '../framework/resources.ts'
import { detailed, unresolvable, unschedulable } from '../framework/status.ts'
import { ratioRate } from './utilization-shape.ts'
import { resourceText } from './contrast.ts'

/** An insufficient resource. `unresolvable` means that even the empty node has too little. */
interface Shortage {
  readonly resource: string
  readonly unresolvable: boolean
}

const defaultResources = [
  { name: 'cpu', weight: 1 },
  { name: 'memory', weight: 1 },
]

/** The DeviceClass that backs an extended resource, if any. */
type BackingClassOf = (resource: string) => DeviceClass | undefined

/**
 * Filters out nodes with insufficient resources, and prefers those with more free (or less, with MostAllocated).
 * Device-backed resources that the node does not provide itself are left to DynamicResources.
 */
export function nodeResourcesFit(
  { ignoredResources = [], ignoredResourceGroups = [], scoringStrategy = {} }: NodeResourcesFitArguments = {},
  backingClassOf: BackingClassOf = () => undefined,
): Plugin {
  const { type = 'LeastAllocated', resources = defaultResources, requestedToCapacityRatio } = scoringStrategy
  const byShape = type === 'RequestedToCapacityRatio'
  const rate =
    type === 'LeastAllocated'
      ? leastRequested
      : byShape
        ? ratioRate(requestedToCapacityRatio?.shape ?? [])
        : mostRequested
  const ignored = (name: string): boolean =>
    ignoredResources.includes(name) || ignoredResourceGroups.includes(name.split('/')[0]!)
  function scoreWith(amount: typeof scoredAmount, pod: PodInfo, node: NodeInfo): number {
    let sum = 0
    let weights = 0
    for (const { name, weight = 1 } of resources) {
      if (!isScored(pod, node, name)) continue
      const points = rate(amount(pod, node, name), amountOf(node.allocatable, name))
      // As upstream, RequestedToCapacityRatio ignores resources that score 0.
      if (byShape && points <= 0) continue
      sum += points * weight
      weights += weight
    }
    return weights === 0 ? 0 : byShape ? Math.round(sum / weights) : Math.floor(sum / weights)
  }
  return {
    name: 'NodeResourcesFit',
    nodeLocal: true,
    interests: [
      { events: ['AssignedPodDelete', 'AssignedPodScaleDown', 'PodScaleDown'], hint: hintForPod },
      { events: ['NodeAdd', 'NodeAllocatableChange'], hint: (pod, event) => hintForNode(pod, event, backingClassOf) },
      { events: ['DeviceClassAdd', 'DeviceClassUpdate'], hint: hintForClass },
    ],
    filter(_, pod, node) {
      const shortages = shortagesOf(pod, node, backingClassOf, ignored)
      if (shortages.length === 0) return undefined
      const scarce = shortages.map(({ resource }) => resource)
      const reasons = scarce.map((resource) => (resource === 'pods' ? 'Too many pods' : `Insufficient ${resource}`))
      const reject = shortages.some((shortage) => shortage.unresolvable) ? unresolvable : unschedulable
      return detailed(reject(...reasons), ...scarce)
    },
    score: (_, pod, node) => scoreWith(scoredAmount, pod, node),
    contrast(_, pod, better, worse) {
      const isLeast = type === 'LeastAllocated'
      // By the requests that users can see, `worse` may have as much room. The defaults have then decided.
      const isByDefaults = isLeast && scoreWith(requestedAmount, pod, better) <= scoreWith(requestedAmount, pod, worse)
      const share = (node: NodeInfo, name: string): string => {
        if (!isScored(pod, node, name)) return 'no'
        const percent = isLeast ? leastRequested : mostRequested
        return `${percent(scoredAmount(pod, node, name), amountOf(node.allocatable, name))}%`
      }
      const names = resources
        .map(({ name }) => name)
        .filter((name) => isScored(pod, better, name) || isScored(pod, worse, name))
      const shares = (node: NodeInfo): string =>
        proseList(names.map((name) => `${share(node, name)} ${resourceText(name)}`))
      const state = isLeast ? 'left' : 'requested'
      return {
        better: `${shares(better)} ${state}`,
        worse: `${shares(worse)} ${state}`,
        worseBrief: shares(worse),
        ...(isByDefaults && { note: unsetRequestNote }),
        ...(!isLeast && { note: `the scoring strategy is ${type}` }),
      }
    },
  }
}

/** An extended resource is scored only for pods that request it. */
function isScored(pod: PodInfo, node: NodeInfo, name: string): boolean {
  return amountOf(node.allocatable, name) > 0 && !(isScalar(name) && amountOf(pod.requests, name) === 0)
}

function requestedAmount(pod: PodInfo, node: NodeInfo, name: string): number {
  return amountOf(node.requested, name) + amountOf(pod.requests, name)
}

/** The same with a default for each unset CPU or memory request. */
function scoredAmount(pod: PodInfo, node: NodeInfo, name: string): number {
  if (name !== 'cpu' && name !== 'memory') return requestedAmount(pod, node, name)
  return amountOf(node.nonZeroRequested, name) + amountOf(pod.scoredRequests, name)
}

function leastRequested(asked: number, allocatable: number): number {
  return asked > allocatable ? 0 : Math.floor(((allocatable - asked) * maxNodeScore) / allocatable)
}

function mostRequested(asked: number, allocatable: number): number {
  return Math.floor((Math.min(asked, allocatable) * maxNodeScore) / allocatable)
}

function shortagesOf(
  { requests }: PodInfo,
  node: NodeInfo,
  backingClassOf: BackingClassOf,
  ignored: (name: string) => boolean = () => false,
): readonly Shortage[] {
  const shortages: Shortage[] = []
  if (node.pods.size + 1 > node.allowedPods) shortages.push({ resource: 'pods', unresolvable: false })
  const check = (resource: string, wanted: number, used: number, allocatable: number): void => {
    if (wanted > 0 && wanted > allocatable - used) shortages.push({ resource, unresolvable: wanted > allocatable })
  }
  check('cpu', requests.milliCpu, node.requested.milliCpu, node.allocatable.milliCpu)
  check('memory', requests.memory, node.requested.memory, node.allocatable.memory)
  check(
    'ephemeral-storage',
    requests.ephemeralStorage,
    node.requested.ephemeralStorage,
    node.allocatable.ephemeralStorage,
  )
  for (const [name, wanted] of requests.scalars ?? []) {
    const allocatable = node.allocatable.scalars?.get(name) ?? 0
    if (wanted === 0 || (name.includes('/') && (ignored(name) || (allocatable === 0 && backingClassOf(name))))) continue
    check(name, wanted, node.requested.scalars?.get(name) ?? 0, allocatable)
  }
  return shortages
}

function hintForPod(pod: PodInfo, event: ClusterEvent): 'queue' | 'skip' {
  const old = event.old as Pod
  const next = event.next as Pod | undefined
  if (!next) return old.spec?.nodeName || old.status?.nominatedNodeName ? 'queue' : 'skip'
  if (next.metadata.uid === pod.uid) return 'queue'
  if (!next.spec?.nodeName) return 'skip'
  return anyIncreased(pod.requests, podInfoOf(next).requests, podInfoOf(old).requests) ? 'queue' : 'skip'
}

/** Requeues when a DeviceClass starts to back a resource that the pod requests. */
function hintForClass({ requests }: PodInfo, { old, next }: ClusterEvent): 'queue' | 'skip' {
  const [before, after] = [
    (old as DeviceClass | undefined)?.spec.extendedResourceName,
    (next as DeviceClass).spec.extendedResourceName,
  ]
  const asks = (name: string | undefined): boolean => name !== undefined && requests.scalars?.has(name) === true
  if (!old && asks(`deviceclass.resource.kubernetes.io/${next!.metadata.name}`)) return 'queue'
  return before !== after && asks(after) ? 'queue' : 'skip'
}

function hintForNode(pod: PodInfo, event: ClusterEvent, backingClassOf: BackingClassOf): 'queue' | 'skip' {
  const next = new NodeInfo(event.next as Node)
  if (shortagesOf(pod, next, backingClassOf).length > 0) return 'skip'
  if (!event.old) return 'queue'
  const old = new NodeInfo(event.old as Node)
  return next.allowedPods > old.allowedPods || anyIncreased(pod.requests, old.allocatable, next.allocatable)
    ? 'queue'
    : 'skip'
}

/** Whether any requested resource increased. */
function anyIncreased(wanted: Resources, before: Resources, after: Resources): boolean {
  const names = ['cpu', 'memory', 'ephemeral-storage', ...(wanted.scalars?.keys() ?? [])]
  return names.some((name) => amountOf(wanted, name) > 0 && amountOf(after, name) > amountOf(before, name))
}
