import type { Pod } from '../../../api/generated/types.ts'
import type { Labels } from '../../../api/machinery/labels.ts'
import type { ClusterEvent } from '../framework/cluster-event.ts'
import { StateKey } from '../framework/cycle-state.ts'
import type { NodeInfo } from '../framework/node-info.ts'
import { maxNodeScore, type ClusterView, type Plugin } from '../framework/plugin.ts'
import { podInfoOf, termMatches, type AffinityTerm, type PodInfo } from '../framework/pod-info.ts'
import { detailed, skip, unresolvable, unschedulable } from '../framework/status.ts'
import { podCounts, withinText } from './contrast.ts'

export interface InterPodAffinityOptions {
  /** The score weight of an existing pod's required affinity to the incoming pod; default 1. */
  readonly hardPodAffinityWeight?: number
  /** Ignore existing pods' preferred terms if the incoming pod has none. */
  readonly ignorePreferredTermsOfExistingPods?: boolean
}

const affinityMissed = detailed(unresolvable("node(s) didn't match pod affinity rules"), 'affinity')
const antiAffinityMissed = detailed(unschedulable("node(s) didn't match pod anti-affinity rules"), 'anti-affinity')
const existingAntiAffinityMissed = detailed(
  unschedulable("node(s) didn't satisfy existing pods anti-affinity rules"),
  'other-pods',
)

/** Pods by topology: key -> value -> count (or sum of weights). */
type TopologyCounts = Map<string, Map<string, number>>

const sought = 'that this pod’s affinity seeks'
const avoided = 'that this pod’s anti-affinity avoids'
const seeking = 'with an affinity for this pod'
const avoiding = 'with an anti-affinity to this pod'

/** The part of the score that comes from one kind of term and one topology key. */
interface ScoreRule {
  readonly which: string
  readonly topologyKey: string
  readonly sums: TopologyCounts
  readonly pods: TopologyCounts
  /** The last pod counted, since a pod may match several terms. */
  last?: PodInfo
}

interface ScoreState {
  readonly sums: TopologyCounts
  readonly rules: readonly ScoreRule[]
}

interface FilterState {
  readonly existingAntiAffinity: TopologyCounts
  readonly affinity: TopologyCounts
  readonly antiAffinity: TopologyCounts
}

const filterKey = new StateKey<FilterState>('PreFilterInterPodAffinity', (state) => ({
  existingAntiAffinity: copy(state.existingAntiAffinity),
  affinity: copy(state.affinity),
  antiAffinity: copy(state.antiAffinity),
}))
const scoreKey = new StateKey<ScoreState>('PreScoreInterPodAffinity')

type NamespaceLabels = (namespace: string) => Labels | undefined

/**
 * Pod affinity and anti-affinity. Required terms filter and preferred terms score, for both the incoming and existing
 * pods.
 */
export function interPodAffinity(
  view: Pick<ClusterView, 'namespaceLabels'>,
  { hardPodAffinityWeight = 1, ignorePreferredTermsOfExistingPods = false }: InterPodAffinityOptions = {},
): Plugin {
  const namespaceLabels: NamespaceLabels = (namespace) => view.namespaceLabels(namespace)
  return {
    name: 'InterPodAffinity',
    interests: [
      {
        events: ['AssignedPodAdd', 'AssignedPodDelete', 'AssignedPodLabelChange', 'PodLabelChange'],
        hint: (pod, event) => hintForPod(pod, event, namespaceLabels),
      },
      { events: ['NodeAdd', 'NodeLabelChange'], hint: hintForNode },
    ],
    preFilter(state, pod, { nodes, nodesWithRequiredAntiAffinity }) {
      const counts: FilterState = { existingAntiAffinity: new Map(), affinity: new Map(), antiAffinity: new Map() }
      for (const node of nodesWithRequiredAntiAffinity)
        for (const other of node.podsWithRequiredAntiAffinity.values())
          countExisting(counts, pod, other, node, 1, namespaceLabels)
      if (pod.requiredAffinity.length + pod.requiredAntiAffinity.length > 0) {
        for (const node of nodes)
          for (const other of node.pods.values()) countIncoming(counts, pod, other, node, 1, namespaceLabels)
      } else if (counts.existingAntiAffinity.size === 0) return { status: skip }
      state.write(filterKey, counts)
      return undefined
    },
    addPod: (state, pod, added, node) => update(state.find(filterKey), pod, added, node, 1, namespaceLabels),
    removePod: (state, pod, removed, node) => update(state.find(filterKey), pod, removed, node, -1, namespaceLabels),
    filter(state, pod, node) {
      const counts = state.read(filterKey)
      if (!affinityHolds(counts, pod, node, namespaceLabels)) return affinityMissed
      if (pod.requiredAntiAffinity.some(({ topologyKey }) => countAt(counts.antiAffinity, topologyKey, node) > 0))
        return antiAffinityMissed
      for (const topologyKey of counts.existingAntiAffinity.keys())
        if (countAt(counts.existingAntiAffinity, topologyKey, node) > 0) return existingAntiAffinityMissed
      return undefined
    },
    preScore(state, pod, _, { nodes, nodesWithAffinity }) {
      const own = pod.preferredAffinity.length + pod.preferredAntiAffinity.length > 0
      if (ignorePreferredTermsOfExistingPods && !own) return skip
      const sums: TopologyCounts = new Map()
      const rules = new Map<string, ScoreRule>()
      const add = (
        which: string,
        { topologyKey }: AffinityTerm,
        node: NodeInfo,
        weight: number,
        other: PodInfo,
      ): void => {
        addAt(sums, topologyKey, node, weight)
        const key = `${which} ${topologyKey}`
        let rule = rules.get(key)
        if (!rule) rules.set(key, (rule = { which, topologyKey, sums: new Map(), pods: new Map() }))
        addAt(rule.sums, topologyKey, node, weight)
        if (rule.last !== other) addAt(rule.pods, topologyKey, node, 1)
        rule.last = other
      }
      for (const node of own ? nodes : nodesWithAffinity) {
        for (const other of (own ? node.pods : node.podsWithAffinity).values()) {
          for (const term of pod.preferredAffinity)
            if (termMatches(term, other.pod, namespaceLabels)) add(sought, term, node, term.weight, other)
          for (const term of pod.preferredAntiAffinity)
            if (termMatches(term, other.pod, namespaceLabels)) add(avoided, term, node, -term.weight, other)
          for (const term of other.requiredAffinity)
            if (termMatches(term, pod.pod, namespaceLabels)) add(seeking, term, node, hardPodAffinityWeight, other)
          for (const term of other.preferredAffinity)
            if (termMatches(term, pod.pod, namespaceLabels)) add(seeking, term, node, term.weight, other)
          for (const term of other.preferredAntiAffinity)
            if (termMatches(term, pod.pod, namespaceLabels)) add(avoiding, term, node, -term.weight, other)
        }
      }
      if (sums.size === 0) return skip
      state.write(scoreKey, { sums, rules: [...rules.values()] })
      return undefined
    },
    score(state, _, node) {
      let score = 0
      const { sums } = state.read(scoreKey)
      for (const topologyKey of sums.keys()) score += countAt(sums, topologyKey, node)
      return score
    },
    contrast(state, _, better, worse) {
      const gap = ({ sums, topologyKey }: ScoreRule): number =>
        countAt(sums, topologyKey, better) - countAt(sums, topologyKey, worse)
      const { which, topologyKey, pods } = state.read(scoreKey).rules.reduce((a, b) => (gap(b) > gap(a) ? b : a))
      const onBetter = countAt(pods, topologyKey, better)
      const onWorse = countAt(pods, topologyKey, worse)
      const countExplains = which === sought || which === seeking ? onBetter > onWorse : onBetter < onWorse
      return {
        ...podCounts(onBetter, onWorse, `${withinText(topologyKey)} ${which}`.trim()),
        ...(!countExplains && { note: 'their terms have different weights' }),
      }
    },
    normalize(_, __, scores) {
      let min = Infinity
      let max = -Infinity
      for (const score of scores) {
        min = Math.min(min, score)
        max = Math.max(max, score)
      }
      for (const [index, score] of scores.entries())
        scores[index] = max > min ? Math.trunc(maxNodeScore * ((score - min) / (max - min))) : 0
    },
  }
}

/**
 * Each term needs a matching pod in the node's topology domain. If no pod in the cluster matches, a pod that matches
 * its own terms may be the first.
 */
function affinityHolds(
  { affinity }: FilterState,
  pod: PodInfo,
  node: NodeInfo,
  namespaceLabels: NamespaceLabels,
): boolean {
  let all = true
  for (const { topologyKey } of pod.requiredAffinity) {
    if (node.labels[topologyKey] === undefined) return false
    if (countAt(affinity, topologyKey, node) <= 0) all = false
  }
  return all || (affinity.size === 0 && matchesAll(pod.requiredAffinity, pod.pod, namespaceLabels))
}

function matchesAll(terms: readonly AffinityTerm[], pod: Pod, namespaceLabels: NamespaceLabels): boolean {
  return terms.length > 0 && terms.every((term) => termMatches(term, pod, namespaceLabels))
}

function countExisting(
  counts: FilterState,
  pod: PodInfo,
  other: PodInfo,
  node: NodeInfo,
  change: number,
  namespaceLabels: NamespaceLabels,
): void {
  for (const term of other.requiredAntiAffinity)
    if (termMatches(term, pod.pod, namespaceLabels)) addAt(counts.existingAntiAffinity, term.topologyKey, node, change)
}

function countIncoming(
  counts: FilterState,
  pod: PodInfo,
  other: PodInfo,
  node: NodeInfo,
  change: number,
  namespaceLabels: NamespaceLabels,
): void {
  if (matchesAll(pod.requiredAffinity, other.pod, namespaceLabels))
    for (const term of pod.requiredAffinity) addAt(counts.affinity, term.topologyKey, node, change)
  for (const term of pod.requiredAntiAffinity)
    if (termMatches(term, other.pod, namespaceLabels)) addAt(counts.antiAffinity, term.topologyKey, node, change)
}

function update(
  counts: FilterState | undefined,
  pod: PodInfo,
  other: PodInfo,
  node: NodeInfo,
  change: number,
  namespaceLabels: NamespaceLabels,
): void {
  if (!counts) return
  countExisting(counts, pod, other, node, change, namespaceLabels)
  countIncoming(counts, pod, other, node, change, namespaceLabels)
}

function addAt(counts: TopologyCounts, topologyKey: string, node: NodeInfo, change: number): void {
  const value = node.labels[topologyKey]
  if (value === undefined) return
  let values = counts.get(topologyKey)
  if (!values) counts.set(topologyKey, (values = new Map()))
  const sum = (values.get(value) ?? 0) + change
  if (sum !== 0) values.set(value, sum)
  else {
    values.delete(value)
    if (values.size === 0) counts.delete(topologyKey)
  }
}

function countAt(counts: TopologyCounts, topologyKey: string, node: NodeInfo): number {
  const value = node.labels[topologyKey]
  return value === undefined ? 0 : (counts.get(topologyKey)?.get(value) ?? 0)
}

function copy(counts: TopologyCounts): TopologyCounts {
  return new Map([...counts].map(([key, values]) => [key, new Map(values)]))
}

/** As upstream, a pod event counts only if that pod matches all affinity terms, or all anti-affinity terms. */
function hintForPod(pod: PodInfo, event: ClusterEvent, namespaceLabels: NamespaceLabels): 'queue' | 'skip' {
  const [before, after] = [event.old as Pod | undefined, event.next as Pod | undefined]
  if (before && after?.metadata.uid === pod.uid) return 'queue'
  if ([before, after].some((other) => other && !other.spec?.nodeName && !other.status?.nominatedNodeName)) return 'skip'
  const near = (other: Pod | undefined): boolean =>
    other !== undefined && matchesAll(pod.requiredAffinity, other, namespaceLabels)
  const far = (other: Pod): boolean => matchesAll(pod.requiredAntiAffinity, other, namespaceLabels)
  if (after) return (near(after) && !near(before)) || (before && far(before) && !far(after)) ? 'queue' : 'skip'
  return before && (far(before) || matchesAll(podInfoOf(before).requiredAntiAffinity, pod.pod, namespaceLabels))
    ? 'queue'
    : 'skip'
}

/** Requeues when a node's topology domain changes, which may satisfy an affinity or escape an anti-affinity. */
function hintForNode(pod: PodInfo, { old, next }: ClusterEvent): 'queue' | 'skip' {
  const valueOf = (object: ClusterEvent['next'], { topologyKey }: AffinityTerm): string | undefined =>
    object?.metadata.labels?.[topologyKey]
  const joins = pod.requiredAffinity.some(
    (term) => valueOf(next, term) !== undefined && valueOf(old, term) !== valueOf(next, term),
  )
  const leaves = pod.requiredAntiAffinity.some(
    (term) => !old || (valueOf(old, term) !== undefined && valueOf(old, term) !== valueOf(next, term)),
  )
  return joins || leaves ? 'queue' : 'skip'
}
