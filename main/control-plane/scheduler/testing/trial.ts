import type { ScoreContrast } from '../../../../preload/contract/topics/scheduler.ts'
import type { Node, Pod } from '../../../api/generated/types.ts'
import type { Labels, Selector } from '../../../api/machinery/labels.ts'
import { SchedulerCache } from '../cache/cache.ts'
import { CycleState } from '../framework/cycle-state.ts'
import type { Plugin } from '../framework/plugin.ts'
import { podInfoOf } from '../framework/pod-info.ts'
import type { Status } from '../framework/status.ts'

/** One plugin's results for a pod on a set of nodes. */
export interface Trial {
  /** Each node's rejection, or undefined if it passed. */
  readonly statuses: Readonly<Record<string, Status | undefined>>
  readonly raw: Readonly<Record<string, number>>
  readonly scores: Readonly<Record<string, number>>
  /** What the plugin says of two scored nodes. */
  contrast(better: string, worse: string): ScoreContrast | undefined
  /** The status from PreFilter or PreScore. */
  readonly preFilter: Status | undefined
  readonly preScore: Status | undefined
  readonly nodeNames: readonly string[] | undefined
}

export interface TrialOptions {
  readonly nodes: readonly Node[]
  /** Existing pods, with spec.nodeName set. */
  readonly existing?: readonly Pod[]
  readonly namespaces?: Readonly<Record<string, Labels>>
  readonly spreadingSelector?: Selector
}

/** Runs one plugin's filter and score extension points for a pod. `make` builds the plugin from the cluster view. */
export function tryPlugin(make: (view: SchedulerCache) => Plugin, pod: Pod, options: TrialOptions): Trial {
  const cache = new SchedulerCache({
    namespaceLabels: (name) => options.namespaces?.[name],
    spreadingSelector: () => options.spreadingSelector,
  })
  for (const node of options.nodes) cache.setNode(node)
  for (const other of options.existing ?? []) cache.setPod(other)
  const plugin = make(cache)
  const info = podInfoOf(pod)
  const state = new CycleState()
  const preFiltered = plugin.preFilter?.(state, info, cache)
  const skipsFilter = preFiltered?.status !== undefined
  const statuses = Object.fromEntries(
    cache.nodes.map((node) => [node.name, skipsFilter ? undefined : plugin.filter?.(state, info, node)]),
  )
  const preScore = plugin.preScore?.(state, info, cache.nodes, cache)
  const scores = plugin.score && !preScore ? cache.nodes.map((node) => plugin.score!(state, info, node)) : []
  const byNode = (): Record<string, number> =>
    Object.fromEntries(scores.map((score, index) => [cache.nodes[index]!.name, score]))
  const raw = byNode()
  if (scores.length > 0) plugin.normalize?.(state, info, scores, cache.nodes)
  return {
    statuses,
    raw,
    scores: byNode(),
    contrast: (better, worse) => plugin.contrast?.(state, info, cache.node(better)!, cache.node(worse)!),
    preFilter: preFiltered?.status,
    preScore,
    nodeNames: preFiltered?.nodeNames && [...preFiltered.nodeNames],
  }
}

/** The nodes that pass, by name. */
export function passing(trial: Trial): string[] {
  return Object.entries(trial.statuses)
    .filter(([, status]) => !status)
    .map(([node]) => node)
}
