import type { Node, Pod, TopologySpreadConstraint } from '../../../api/generated/types.ts'
import { semanticEqual } from '../../../api/machinery/equality.ts'
import { cachedSelectorOf, formatSelector, matchesSelector, type Selector } from '../../../api/machinery/labels.ts'
import { matchesRequiredNodeAffinity } from '../../../api/machinery/node-selector.ts'
import { controllerOf } from '../../../api/machinery/object.ts'
import { schedulingEffects, untoleratedTaint } from '../../../api/machinery/taints.ts'
import type { ClusterEvent } from '../framework/cluster-event.ts'
import { StateKey, type CycleState } from '../framework/cycle-state.ts'
import type { NodeInfo } from '../framework/node-info.ts'
import { maxNodeScore, type ClusterView, type Plugin } from '../framework/plugin.ts'
import type { PodInfo } from '../framework/pod-info.ts'
import { detailed, skip, unresolvable, unschedulable } from '../framework/status.ts'
import { SelectorCounts } from './selector-counts.ts'
import { podCounts, withinText } from './contrast.ts'

const hostnameLabel = 'kubernetes.io/hostname'
const zoneLabel = 'topology.kubernetes.io/zone'
const tooUneven = unschedulable("node(s) didn't match pod topology spread constraints")
const noLabel = detailed(
  unresolvable("node(s) didn't match pod topology spread constraints (missing required label)"),
  'label',
)

interface Constraint {
  readonly maxSkew: number
  readonly topologyKey: string
  readonly selector: Selector
  readonly minDomains: number
  readonly honorsAffinity: boolean
  readonly honorsTaints: boolean
}

type DefaultConstraint = Omit<TopologySpreadConstraint, 'labelSelector'>

export interface SpreadOptions {
  /** For pods without their own constraints. Requires defaultingType `List`. */
  readonly defaultConstraints?: readonly DefaultConstraint[]
  readonly defaultingType?: 'System' | 'List'
}

const systemConstraints: readonly DefaultConstraint[] = [
  { maxSkew: 3, topologyKey: hostnameLabel, whenUnsatisfiable: 'ScheduleAnyway' },
  { maxSkew: 5, topologyKey: zoneLabel, whenUnsatisfiable: 'ScheduleAnyway' },
]

interface FilterState {
  readonly constraints: readonly Constraint[]
  /** For each constraint: matching pods by topology value. */
  readonly counts: readonly Map<string, number>[]
}

interface ScoreState {
  readonly constraints: readonly Constraint[]
  readonly ignored: ReadonlySet<string>
  readonly counts: readonly Map<string, number>[]
  readonly perNode: readonly ((node: NodeInfo) => number)[]
  readonly weights: readonly number[]
}

const filterKey = new StateKey<FilterState>('PreFilterPodTopologySpread', ({ constraints, counts }) => ({
  constraints,
  counts: counts.map((each) => new Map(each)),
}))
const scoreKey = new StateKey<ScoreState>('PreScorePodTopologySpread')

/**
 * Spreads pods over topology domains: DoNotSchedule constraints filter, and ScheduleAnyway ones score. By upstream's
 * system default, unconstrained pods of a Service or workload are spread softly over nodes (maxSkew 3) and zones
 * (maxSkew 5).
 */
export function podTopologySpread({
  defaultConstraints: listed,
  defaultingType = 'System',
}: SpreadOptions = {}): Plugin {
  const defaults: readonly DefaultConstraint[] = defaultingType === 'System' ? systemConstraints : (listed ?? [])
  /** The pod's constraints for this whenUnsatisfiable, or the defaults if it has none at all. */
  const constraintsOf = (pod: Pod, view: ClusterView, whenUnsatisfiable: string): readonly Constraint[] =>
    (pod.spec?.topologySpreadConstraints?.length ?? 0) > 0
      ? readConstraints(pod, whenUnsatisfiable)
      : defaultConstraints(pod, view, defaults, whenUnsatisfiable)
  const matching = new SelectorCounts()
  return {
    name: 'PodTopologySpread',
    interests: [
      {
        events: [
          'AssignedPodAdd',
          'AssignedPodDelete',
          'AssignedPodLabelChange',
          'PodLabelChange',
          'PodTolerationChange',
        ],
        hint: hintForPod,
      },
      { events: ['NodeAdd', 'NodeDelete', 'NodeLabelChange', 'NodeTaintChange'], hint: hintForNode },
    ],
    preFilter(state, { pod, namespace }, view) {
      const constraints = constraintsOf(pod, view, 'DoNotSchedule')
      if (constraints.length === 0) return { status: skip }
      const counts = constraints.map(() => new Map<string, number>())
      const counters = constraints.map(({ selector }) => matching.counter(selector, namespace))
      for (const node of view.nodes) {
        if (!hasAllKeys(node.labels, constraints)) continue
        constraints.forEach((constraint, index) => {
          if (!includes(constraint, pod, node.node)) return
          const value = node.labels[constraint.topologyKey]!
          counts[index]!.set(value, (counts[index]!.get(value) ?? 0) + counters[index]!(node))
        })
      }
      state.write(filterKey, { constraints, counts })
      return undefined
    },
    addPod: (state, pod, added, node) => update(state.find(filterKey), pod, added, node, 1),
    removePod: (state, pod, removed, node) => update(state.find(filterKey), pod, removed, node, -1),
    filter(state, { pod }, node) {
      const skew = skewIn(state.read(filterKey), pod, node)
      return skew && (skew.value === undefined ? noLabel : tooUneven)
    },
    preScore(state, { pod, namespace }, nodes, view) {
      const own = (pod.spec?.topologySpreadConstraints?.length ?? 0) > 0 || defaultingType !== 'System'
      const declared = constraintsOf(pod, view, 'ScheduleAnyway')
      if (declared.length === 0) return skip
      // A system default whose label no candidate has adds nothing to any score.
      const constraints = declared.filter(({ topologyKey }) => own || nodes.some((node) => topologyKey in node.labels))
      const ignored = new Set<string>()
      const counts = constraints.map(() => new Map<string, number>())
      const values = (node: NodeInfo, { topologyKey }: Constraint): string => node.labels[topologyKey] ?? ''
      for (const node of nodes) {
        // System defaults also spread over nodes that have no zone label.
        if (own && !hasAllKeys(node.labels, constraints)) ignored.add(node.name)
        else
          constraints.forEach(
            (constraint, index) =>
              constraint.topologyKey !== hostnameLabel && counts[index]!.set(values(node, constraint), 0),
          )
      }
      const weights = constraints.map(({ topologyKey }, index) =>
        Math.log((topologyKey === hostnameLabel ? nodes.length - ignored.size : counts[index]!.size) + 2),
      )
      const perNode = constraints.map(({ selector }) => matching.counter(selector, namespace))
      for (const [index, constraint] of constraints.entries()) {
        if (constraint.topologyKey === hostnameLabel) continue
        const present = counts[index]!
        for (const node of view.nodes) {
          if (own && !hasAllKeys(node.labels, constraints)) continue
          const value = values(node, constraint)
          const sum = present.get(value)
          if (sum === undefined || !includes(constraint, pod, node.node)) continue
          present.set(value, sum + perNode[index]!(node))
        }
      }
      state.write(scoreKey, { constraints, ignored, counts, perNode, weights })
      return undefined
    },
    score(state, _, node) {
      const scoring = state.read(scoreKey)
      if (scoring.ignored.has(node.name)) return 0
      let score = 0
      for (let index = 0; index < scoring.constraints.length; index++) score += penaltyOf(scoring, index, node)
      return Math.round(score)
    },
    contrast(state, { pod }, better, worse) {
      const scoring = state.read(scoreKey)
      const { constraints, ignored } = scoring
      const missing = ignored.has(worse.name) && constraints.find(({ topologyKey }) => !(topologyKey in worse.labels))
      if (missing)
        return {
          better: `the label ${missing.topologyKey}`,
          worse: `no label ${missing.topologyKey} to spread by`,
          worseBrief: 'none to spread by',
        }
      const gaps = constraints.map((_, index) => penaltyOf(scoring, index, worse) - penaltyOf(scoring, index, better))
      const index = gaps.indexOf(Math.max(...gaps))
      const { topologyKey, selector } = constraints[index]!
      if (!(topologyKey in better.labels))
        return {
          better: `no label ${topologyKey}`,
          worse: `the label ${topologyKey}`,
          worseBrief: 'one',
          note: 'default spreading counts only against nodes that have it',
        }
      const which = `${peersText(pod, selector)}${withinText(topologyKey)}`
      return podCounts(peersOf(scoring, index, better), peersOf(scoring, index, worse), which)
    },
    normalize(state, _, scores, nodes) {
      const { ignored } = state.read(scoreKey)
      let min = Infinity
      let max = 0
      for (const [index, score] of scores.entries()) {
        if (ignored.has(nodes[index]!.name)) continue
        min = Math.min(min, score)
        max = Math.max(max, score)
      }
      for (const [index, score] of scores.entries()) {
        if (ignored.has(nodes[index]!.name)) scores[index] = 0
        else scores[index] = max === 0 ? maxNodeScore : Math.trunc((maxNodeScore * (max + min - score)) / max)
      }
    },
  }
}

/** The pods that a constraint matches in the node's domain. */
function peersOf({ constraints, counts, perNode }: ScoreState, index: number, node: NodeInfo): number {
  const { topologyKey } = constraints[index]!
  return topologyKey === hostnameLabel ? perNode[index]!(node) : (counts[index]!.get(node.labels[topologyKey]!) ?? 0)
}

function penaltyOf(scoring: ScoreState, index: number, node: NodeInfo): number {
  const { topologyKey, maxSkew } = scoring.constraints[index]!
  if (node.labels[topologyKey] === undefined) return 0
  return peersOf(scoring, index, node) * scoring.weights[index]! + (maxSkew - 1)
}

/** A default constraint takes its selector from the pod's workload and Services. */
function peersText(pod: Pod, selector: Selector): string {
  if (pod.spec?.topologySpreadConstraints?.length) return `with ${formatSelector(selector) || 'any labels'}`
  const { kind = '' } = controllerOf(pod) ?? {}
  return `of the same ${['ReplicaSet', 'StatefulSet', 'ReplicationController'].includes(kind) ? kind : 'Service'}`
}

/** The values by which a DoNotSchedule constraint rejects a node. `value` is undefined if it lacks the label. */
export interface Skew extends Pick<Constraint, 'topologyKey' | 'maxSkew'> {
  readonly value: string | undefined
  readonly count: number
  readonly fewest: number
  /** The constraint's place in the pod's list. */
  readonly index: number
  /** Set if there are fewer domains, so that `fewest` counts as 0. */
  readonly minDomains?: number | undefined
}

function skewIn({ constraints, counts }: FilterState, pod: Pod, node: NodeInfo): Skew | undefined {
  for (const [index, { topologyKey, maxSkew, selector, minDomains }] of constraints.entries()) {
    const value = node.labels[topologyKey]
    if (value === undefined) return { topologyKey, maxSkew, value, count: 0, fewest: 0, index }
    const count = counts[index]!.get(value) ?? 0
    const fewest = smallest(counts[index]!, minDomains)
    const self = matchesSelector(selector, pod.metadata.labels) ? 1 : 0
    if (count + self - fewest > maxSkew)
      return {
        topologyKey,
        maxSkew,
        value,
        count,
        fewest,
        index,
        minDomains: counts[index]!.size < minDomains ? minDomains : undefined,
      }
  }
  return undefined
}

export function skewOf(state: CycleState, pod: Pod, node: NodeInfo): Skew | undefined {
  const filterState = state.find(filterKey)
  return filterState && skewIn(filterState, pod, node)
}

function readConstraints(pod: Pod, whenUnsatisfiable: string): readonly Constraint[] {
  const constraints: Constraint[] = []
  for (const constraint of pod.spec?.topologySpreadConstraints ?? [])
    if (constraint.whenUnsatisfiable === whenUnsatisfiable) constraints.push(readConstraint(constraint))
  return constraints
}

function readConstraint(constraint: TopologySpreadConstraint): Constraint {
  return {
    maxSkew: constraint.maxSkew,
    topologyKey: constraint.topologyKey,
    // The API server has merged matchLabelKeys into the selector.
    selector: cachedSelectorOf(constraint.labelSelector),
    minDomains: constraint.minDomains ?? 1,
    honorsAffinity: constraint.nodeAffinityPolicy !== 'Ignore',
    honorsTaints: constraint.nodeTaintsPolicy === 'Honor',
  }
}

function defaultConstraints(
  pod: Pod,
  view: ClusterView,
  defaults: readonly DefaultConstraint[],
  whenUnsatisfiable: string,
): readonly Constraint[] {
  const wanted = defaults.filter((constraint) => constraint.whenUnsatisfiable === whenUnsatisfiable)
  if (wanted.length === 0) return []
  const selector = view.spreadingSelector(pod)
  if (!selector) return []
  return wanted.map(({ maxSkew, topologyKey, minDomains, nodeAffinityPolicy, nodeTaintsPolicy }) => ({
    selector,
    maxSkew,
    topologyKey,
    minDomains: minDomains ?? 1,
    honorsAffinity: nodeAffinityPolicy !== 'Ignore',
    honorsTaints: nodeTaintsPolicy === 'Honor',
  }))
}

/** Whether a node counts for a constraint. */
function includes({ honorsAffinity, honorsTaints }: Constraint, pod: Pod, node: Node): boolean {
  if (honorsAffinity && !matchesRequiredNodeAffinity(pod, node)) return false
  return !honorsTaints || untoleratedTaint(node.spec?.taints, pod.spec?.tolerations, schedulingEffects) === undefined
}

function hasAllKeys(labels: { readonly [key: string]: string }, constraints: readonly Constraint[]): boolean {
  return constraints.every(({ topologyKey }) => labels[topologyKey] !== undefined)
}

/** The fewest matching pods in any domain; 0 if there are fewer domains than minDomains. */
function smallest(counts: ReadonlyMap<string, number>, minDomains: number): number {
  if (counts.size < minDomains) return 0
  let min = Infinity
  for (const count of counts.values()) min = Math.min(min, count)
  return min === Infinity ? 0 : min
}

function update(state: FilterState | undefined, pod: PodInfo, changed: PodInfo, node: NodeInfo, change: 1 | -1): void {
  if (!state || changed.namespace !== pod.namespace || !hasAllKeys(node.labels, state.constraints)) return
  for (const [index, constraint] of state.constraints.entries()) {
    if (!matchesSelector(constraint.selector, changed.pod.metadata.labels) || !includes(constraint, pod.pod, node.node))
      continue
    const counts = state.counts[index]!
    const value = node.labels[constraint.topologyKey]!
    counts.set(value, (counts.get(value) ?? 0) + change)
  }
}

/** A pod without its own constraints was rejected by the profile's defaults, so any pod event may help. */
function hintForPod({ pod }: PodInfo, event: ClusterEvent): 'queue' | 'skip' {
  const [before, after] = [event.old as Pod | undefined, event.next as Pod | undefined]
  if ([before, after].some((other) => other && !isInvolved(other, pod))) return 'skip'
  const constraints = readConstraints(pod, 'DoNotSchedule')
  if (constraints.length === 0) return 'queue'
  const matches = (other: Pod, { selector }: Constraint): boolean => matchesSelector(selector, other.metadata.labels)
  if (!before || !after)
    return constraints.some((constraint) => matches((after ?? before)!, constraint)) ? 'queue' : 'skip'
  if (
    after.metadata.uid === pod.metadata.uid &&
    !semanticEqual(before.spec?.tolerations, after.spec?.tolerations) &&
    constraints.some(({ honorsTaints }) => honorsTaints)
  )
    return 'queue'
  return constraints.some((constraint) => matches(before, constraint) !== matches(after, constraint)) ? 'queue' : 'skip'
}

/** Whether `other` affects the pod's spreading: it is the same pod, or is bound or nominated in the same namespace. */
function isInvolved(other: Pod, pod: Pod): boolean {
  if (other.metadata.uid === pod.metadata.uid) return true
  return (
    Boolean(other.spec?.nodeName ?? other.status?.nominatedNodeName) &&
    other.metadata.namespace === pod.metadata.namespace
  )
}

function hintForNode({ pod }: PodInfo, event: ClusterEvent): 'queue' | 'skip' {
  const constraints = readConstraints(pod, 'DoNotSchedule')
  const [before, after] = [event.old as Node | undefined, event.next as Node | undefined]
  const counted = (node: Node | undefined): boolean =>
    node !== undefined && hasAllKeys(node.metadata.labels ?? {}, constraints)
  if (!before || !after) return counted(after ?? before) ? 'queue' : 'skip'
  if (counted(before) !== counted(after)) return 'queue'
  if (!counted(after)) return 'skip'
  const moved = constraints.some(
    ({ topologyKey }) => before.metadata.labels?.[topologyKey] !== after.metadata.labels?.[topologyKey],
  )
  return moved || !semanticEqual(before.spec?.taints, after.spec?.taints) ? 'queue' : 'skip'
}
