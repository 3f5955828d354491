import type { Node, Taint } from '../../../api/generated/types.ts'
import { conditionOf } from '../../../api/machinery/conditions.ts'
import { cordonTaint } from '../../../api/machinery/node-fit.ts'
import { code, prose, type Prose } from '../../../text/marked-text.ts'

const notReadyKey = 'node.kubernetes.io/not-ready'
const unreachableKey = 'node.kubernetes.io/unreachable'

const conditionTaints: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  Ready: { False: notReadyKey, Unknown: unreachableKey },
  MemoryPressure: { True: 'node.kubernetes.io/memory-pressure' },
  DiskPressure: { True: 'node.kubernetes.io/disk-pressure' },
  NetworkUnavailable: { True: 'node.kubernetes.io/network-unavailable' },
  PIDPressure: { True: 'node.kubernetes.io/pid-pressure' },
}

const kept = new Set([
  cordonTaint.key,
  ...Object.values(conditionTaints).flatMap((byStatus) => Object.values(byStatus)),
])

/** The node's taints, with the NoSchedule ones matching its conditions. Returns the same list if they already do. */
export function schedulingTaints(node: Node, timestamp: string): readonly Taint[] {
  const wanted = new Set<string>()
  for (const { type, status } of node.status?.conditions ?? []) {
    const key = conditionTaints[type]?.[status]
    if (key) wanted.add(key)
  }
  if (node.spec?.unschedulable) wanted.add(cordonTaint.key)
  const present = node.spec?.taints ?? []
  const stays = present.filter(
    (taint) => taint.effect !== 'NoSchedule' || !kept.has(taint.key) || wanted.delete(taint.key),
  )
  if (wanted.size === 0 && stays.length === present.length) return present
  return [...stays, ...[...wanted].map((key): Taint => ({ key, effect: 'NoSchedule', timeAdded: timestamp }))]
}

export function conditionReason({ metadata, status }: Node, type: string): Prose {
  return prose`the ${type} condition of node ${code(metadata.name)} is ${conditionOf(status?.conditions, type)?.status ?? 'absent'}`
}

/** The state behind the first NoSchedule taint that `wanted` adds, or else removes. */
export function schedulingReason(node: Node, wanted: readonly Taint[]): Prose {
  const present = node.spec?.taints ?? []
  const changed = wanted.find((taint) => !present.includes(taint)) ?? present.find((taint) => !wanted.includes(taint))
  const [type] =
    Object.entries(conditionTaints).find(([, keys]) => Object.values(keys).includes(changed?.key ?? '')) ?? []
  if (type) return conditionReason(node, type)
  return prose`node ${code(node.metadata.name)} is ${node.spec?.unschedulable ? '' : 'no longer '}cordoned`
}

/** The NoExecute taint key for a Ready status; undefined for a ready node. */
export function evictionKeyOf(readyStatus: string | undefined): string | undefined {
  return readyStatus === 'False' ? notReadyKey : readyStatus === 'Unknown' ? unreachableKey : undefined
}

/** The node's not-ready or unreachable NoExecute taint, if any. */
export function evictionTaintOf(node: Node): Taint | undefined {
  return node.spec?.taints?.find(
    (taint) => taint.effect === 'NoExecute' && (taint.key === notReadyKey || taint.key === unreachableKey),
  )
}

/** Replaces the not-ready or unreachable NoExecute taint with `key`, or removes it. */
export function withEvictionTaint(node: Node, key: string | undefined, timestamp: string): readonly Taint[] {
  const others = (node.spec?.taints ?? []).filter(
    (taint) => taint.effect !== 'NoExecute' || (taint.key !== notReadyKey && taint.key !== unreachableKey),
  )
  return key === undefined ? others : [...others, { key, effect: 'NoExecute', timeAdded: timestamp }]
}
