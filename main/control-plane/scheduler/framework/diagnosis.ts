import type { NodeToStatus } from './plugin.ts'
import { type Status } from './status.ts'
import type { FilterRejection } from '../../../../preload/contract/object-failure.ts'

/** Why a pod is unschedulable. */
export interface Diagnosis {
  readonly nodeCount: number
  readonly nodeToStatus: NodeToStatus
  /** Plugins whose rejection may be lifted by a cluster event. */
  readonly unschedulablePlugins: ReadonlySet<string>
  readonly pendingPlugins: ReadonlySet<string>
  readonly preFilterMessage: string
  readonly postFilterMessage: string
}

export const noNodesMessage = 'no nodes available to schedule pods'

const nodesNamedMax = 3

/** The counts of `fitErrorMessage`, as data. Nodes that a PreFilter left out of the search are not among them. */
export function filterRejections({ byNode, absent }: NodeToStatus, nodeCount: number): FilterRejection[] {
  if (byNode.size === 0 && absent.plugin) return [{ filter: absent.plugin, detail: '', count: nodeCount }]
  const found = new Map<string, { filter: string; detail: string; count: number; nodes: string[] }>()
  for (const [node, { plugin: filter = '', details = [''] }] of byNode)
    for (const detail of details) {
      const key = `${filter} ${detail}`
      const rejection = found.get(key) ?? { filter, detail, count: 0, nodes: [] }
      found.set(key, rejection)
      if (rejection.count++ < nodesNamedMax) rejection.nodes.push(node)
    }
  return [...found.values()]
}

/**
 * Upstream's FitError message: `0/4 nodes are available: 1 node(s) were unschedulable, 3 Insufficient cpu. preemption:
 * …`. Reasons are counted across nodes and sorted as strings.
 */
export function fitErrorMessage({
  nodeCount,
  nodeToStatus,
  preFilterMessage,
  postFilterMessage,
}: Pick<Diagnosis, 'nodeCount' | 'nodeToStatus' | 'preFilterMessage' | 'postFilterMessage'>): string {
  let text = `0/${nodeCount} nodes are available:`
  if (preFilterMessage !== '') text += ` ${preFilterMessage}.`
  else {
    const counts = new Map<string, number>()
    const count = (status: Status, times: number): void => {
      for (const reason of status.reasons) counts.set(reason, (counts.get(reason) ?? 0) + times)
    }
    for (const status of nodeToStatus.byNode.values()) count(status, 1)
    if (nodeToStatus.byNode.size < nodeCount) count(nodeToStatus.absent, nodeCount - nodeToStatus.byNode.size)
    const reasons = [...counts].map(([reason, times]) => `${times} ${reason}`).sort()
    if (reasons.length > 0) text += ` ${reasons.join(', ')}.`
  }
  return postFilterMessage === '' ? text : `${text} ${postFilterMessage}`
}
