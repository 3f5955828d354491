import { scoreLabels } from '../../../main/api/machinery/decision-reason.ts'
import { remedyText } from '../../../main/api/machinery/node-fit.ts'
import { capitalized } from '../../../preload/contract/letter-case.ts'
import type { Decision, NodeLoad, ScoredNode } from '../../../preload/contract/topics/scheduler.ts'

export interface ScoreSegment {
  readonly label: string
  readonly plugin: string
  /** The points that every node has, which are not drawn. */
  readonly floor: number
  readonly colour: string
}

export interface NodeRow {
  readonly node: string
  readonly load: NodeLoad | undefined
  readonly score?: ScoredNode
  /** Why a filter rejected it. */
  readonly rejection?: { readonly plugin: string; readonly reason: string; readonly remedy: string }
}

/** One unit for a pod's request, a node's room and the shortfall, so that they can be compared. */
export const millicoreText = (millis: number): string => `${Math.round(millis)}m`

export const pointsOf = ({ plugins }: ScoredNode, { plugin, floor }: ScoreSegment): number =>
  (plugins.find((each) => each.plugin === plugin)?.weighted ?? floor) - floor

/** The plugins that tell the nodes apart. */
export function scoreSegments(scored: readonly ScoredNode[]): ScoreSegment[] {
  return (scored[0]?.plugins ?? [])
    .map(({ plugin }, at) => ({ plugin, points: scored.map(({ plugins }) => plugins[at]!.weighted) }))
    .filter(({ points }) => new Set(points).size > 1)
    .map(({ plugin, points }, at) => ({
      label: scoreLabels[plugin] ?? plugin,
      plugin,
      floor: Math.min(...points),
      colour: `var(--workload-${at % 8})`,
    }))
}

/** What set a scored node apart: from the chosen node, or for that node, from those that it beat. */
export function differenceText({ ranking, node: chosen, scored }: Decision, { node, total }: ScoredNode): string {
  if (!ranking) return ''
  const { leads, tiedCount } = ranking
  const strengths = node === chosen ? [...new Set(leads.map(({ better }) => better))] : []
  const isTied = tiedCount > 0 && total === scored[0]?.total
  if (isTied) return strengths[0] ? `Tied, with ${strengths[0]}` : 'Tied, so chance decides'
  if (node === chosen) return capitalized(strengths.slice(0, 2).join('; '))
  return capitalized(leads.find((lead) => lead.node === node)?.worse ?? '')
}

/** The taints that Kubernetes sets itself, the gravest first. */
const taintMeanings: readonly (readonly [key: string, meaning: string])[] = [
  ['node.kubernetes.io/unreachable', 'Unreachable: its kubelet stopped reporting'],
  ['node.kubernetes.io/not-ready', 'Not ready'],
  ['node.kubernetes.io/network-unavailable', 'Its network is not set up'],
  ['node.kubernetes.io/memory-pressure', 'Short of memory'],
  ['node.kubernetes.io/disk-pressure', 'Short of disk space'],
  ['node.kubernetes.io/pid-pressure', 'Short of process IDs'],
  ['node-role.kubernetes.io/control-plane', 'Reserved for the control plane'],
]

/** What the taints that barred a pod say about their node. Empty if there are none. */
export function taintMeaning(taints: readonly string[] = []): string {
  const keys = taints.map((taint) => taint.split(/[=:]/)[0])
  return taintMeanings.find(([key]) => keys.includes(key))?.[1] ?? taints.join(', ')
}

/** `node(s) had untolerated taint(s)` becomes `Untolerated taint`. */
export function reasonText(reason: string): string {
  const text = reason
    .replace(/^node\(s\) (had |were )?/, '')
    .replace("didn't", 'does not')
    .replaceAll('(s)', '')
  return capitalized(text)
}

/** At most `max` nodes: the best ones, and rejected ones with different reasons first. */
export function nodeRows({ scored, rejected, loads, explained }: Decision, max: number): NodeRow[] {
  const loadOf = (name: string): NodeLoad | undefined => loads.find(({ node }) => node === name)
  const firstOfEach = rejected.filter((each) => rejected.find(({ plugin }) => plugin === each.plugin) === each)
  const passed = scored.slice(0, max - Math.min(rejected.length, Math.floor(max / 3)))
  const failed = [...new Set([...firstOfEach, ...rejected])].slice(0, max - passed.length)
  const rows: NodeRow[] = [
    ...passed.map((score) => ({ node: score.node, load: loadOf(score.node), score })),
    ...failed.map(({ node, plugin, reasons }) => {
      const remedy = remedyText(explained.find((each) => each.node === node) ?? { node, failures: [] })
      return { node, load: loadOf(node), rejection: { plugin, reason: reasons.map(reasonText).join(', '), remedy } }
    }),
  ]
  // Nodes keep their places from one decision to the next.
  return rows.sort((a, b) => a.node.localeCompare(b.node, 'en', { numeric: true }))
}
