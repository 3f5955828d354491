import { isNearTie, scoreLabels } from '../../../main/api/machinery/decision-reason.ts'
import { remedyText } from '../../../main/api/machinery/node-fit.ts'
import { capitalized, lowerFirst } from '../../../preload/contract/letter-case.ts'
import type { Decision, NodeLoad, ScoredNode } from '../../../preload/contract/topics/scheduler.ts'

export interface ScoreSegment {
  readonly label: string
  readonly plugin: string
  /** The points that every node has, which are drawn in grey. */
  readonly floor: number
  readonly colour: string
}

export interface BarPart extends Pick<ScoreSegment, 'label' | 'colour'> {
  readonly points: number
  /** Of the best score. */
  readonly share: number
}

export const sharedSegment = { label: 'points that all share', colour: 'var(--hairline-strong)' }

export interface NodeRow {
  readonly node: string
  readonly load: NodeLoad | undefined
  readonly score?: ScoredNode
  /** Why a filter rejected it. */
  readonly rejection?: Rejection
}

interface Rejection {
  readonly plugin: string
  /** Kubernetes' own words. */
  readonly reason: string
  /** Names the label or the taint, where one decided. */
  readonly title: string
  /** The change that would make the pod fit, or else more about the reason. */
  readonly detail: string
}

/** One unit for a pod's request, a node's room and the shortfall, so that they can be compared. */
export const millicoreText = (millis: number): string => `${Math.round(millis)}m`

const pointsOf = ({ plugins }: ScoredNode, { plugin, floor }: ScoreSegment): number =>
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

/** A node's bar, from 0 to the best score: the points that all nodes have, and then those that tell them apart. */
export function scoreBar(node: ScoredNode, segments: readonly ScoreSegment[], best: number): BarPart[] {
  const extras = segments.map((segment) => ({ ...segment, points: pointsOf(node, segment) }))
  const points = extras.reduce((rest, extra) => rest - extra.points, node.total)
  return [{ ...sharedSegment, points }, ...extras]
    .filter((part) => part.points > 0)
    .map((part) => ({ ...part, share: part.points / best }))
}

/** What set a scored node apart: from the chosen node, or for that node, from those that it beat. */
export function differenceText({ ranking, node: chosen, scored }: Decision, { node, total }: ScoredNode): string {
  if (!ranking) return ''
  const { leads, tiedCount } = ranking
  const isTied = tiedCount > 0 && total === scored[0]?.total
  if (isTied) return node === chosen && leads[0] ? `Tied, with ${leads[0].better}` : 'Tied, so chance decides'
  const lead = node === chosen ? leads[0] : leads.find((each) => each.node === node)
  // Two readings of one plugin would repeat each other.
  const strongest = leads.filter((each) => each === leads.find(({ plugin }) => plugin === each.plugin))
  const text =
    node === chosen
      ? strongest
          .slice(0, 2)
          .map(({ better }) => better)
          .join('; ')
      : (lead?.worse ?? '')
  return lead && isNearTie(lead) ? `Near tie: ${text}` : capitalized(text)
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

/** What the taints that barred a pod say about their node. Empty if Kubernetes set none of them. */
export function taintMeaning(taints: readonly string[] = []): string {
  const keys = taints.map((taint) => taint.split(/[=:]/)[0])
  return taintMeanings.find(([key]) => keys.includes(key))?.[1] ?? ''
}

function rejectionOf(
  { plugin, reasons }: Decision['rejected'][number],
  load: NodeLoad | undefined,
  remedy: string,
): Rejection {
  const reason = reasons.map(reasonText).join(', ')
  const taints = load?.taints?.join(', ')
  const obstacle = capitalized(load?.obstacle?.replace(/^it /, 'the pod ').replace(/\bits\b/, 'the pod’s') ?? '')
  const worded = (title: string, detail: string): Rejection => ({ plugin, reason, title, detail: remedy || detail })
  const meaning = taintMeaning(load?.taints)
  if (meaning) return worded(meaning, `${reason} ${taints}`)
  if (taints) return worded(`Has the taint ${taints}`, 'The pod does not tolerate it')
  if (plugin === 'NodeAffinity' && obstacle) return worded(obstacle, reason)
  return worded(reason, obstacle || `Filtered out by ${plugin}`)
}

/** `node(s) had untolerated taint(s)` becomes `Untolerated taint`. */
export function reasonClause(reason: string): string {
  const text = reason
    .replace(/^node\(s\) (had |were )?/, '')
    .replace("didn't", 'does not')
    .replaceAll('(s)', '')
  return lowerFirst(text)
}

export const reasonText = (reason: string): string => capitalized(reasonClause(reason))

/** At most `max` nodes: the best ones, and rejected ones with different reasons first. */
export function nodeRows({ node: chosen, scored, rejected, loads, explained }: Decision, max: number): NodeRow[] {
  const loadOf = (name: string): NodeLoad | undefined => loads.find(({ node }) => node === name)
  const firstOfEach = rejected.filter((each) => rejected.find(({ plugin }) => plugin === each.plugin) === each)
  const passed = scored.slice(0, max - Math.min(rejected.length, Math.floor(max / 3)))
  const failed = [...new Set([...firstOfEach, ...rejected])].slice(0, max - passed.length)
  const rows: NodeRow[] = [
    ...passed.map((score) => ({ node: score.node, load: loadOf(score.node), score })),
    ...failed.map((each) => {
      const { node } = each
      const trial = chosen ? undefined : explained.find((other) => other.node === node)
      return { node, load: loadOf(node), rejection: rejectionOf(each, loadOf(node), trial ? remedyText(trial) : '') }
    }),
  ]
  // Nodes keep their places from one decision to the next.
  return rows.sort((a, b) => a.node.localeCompare(b.node, 'en', { numeric: true }))
}
