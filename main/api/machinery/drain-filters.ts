/** Which pods `kubectl drain` removes, skips or refuses. Follows the filters of kubectl's pkg/drain, in their order. */
import type { Pod } from '../generated/types.ts'
import { controllerOf } from './object.ts'
import { isMirrorPod, isPodTerminal } from './pod.ts'

export const drainFlags = ['ignore-daemonsets', 'delete-emptydir-data', 'force'] as const
export type DrainFlag = (typeof drainFlags)[number]

/** `refuse` stops the whole drain before its first eviction. `filter` is the last one that applied. */
export interface DrainDecision {
  readonly action: 'remove' | 'skip' | 'refuse'
  readonly filter?: 'daemonSet' | 'missingDaemonSet' | 'mirror' | 'localStorage' | 'unreplicated'
}

/** The name of the DaemonSet that drain looks up for a pod. */
export function daemonSetOf(pod: Pod): string | undefined {
  const controller = controllerOf(pod)
  const isDaemon = controller?.kind === 'DaemonSet' && controller.apiVersion === 'apps/v1'
  return isDaemon && !isPodTerminal(pod) ? controller.name : undefined
}

export function drainDecision(pod: Pod, has: (flag: DrainFlag) => boolean, daemonSetExists: boolean): DrainDecision {
  let decision: DrainDecision = { action: 'remove' }
  if (daemonSetOf(pod) !== undefined) {
    if (daemonSetExists) return { action: has('ignore-daemonsets') ? 'skip' : 'refuse', filter: 'daemonSet' }
    if (!has('force')) return { action: 'refuse', filter: 'missingDaemonSet' }
    decision = { action: 'remove', filter: 'missingDaemonSet' }
  }
  if (isMirrorPod(pod)) return { action: 'skip', filter: 'mirror' }
  if (isPodTerminal(pod)) return decision
  if (pod.spec?.volumes?.some(({ emptyDir }) => emptyDir)) {
    if (!has('delete-emptydir-data')) return { action: 'refuse', filter: 'localStorage' }
    decision = { action: 'remove', filter: 'localStorage' }
  }
  return controllerOf(pod) ? decision : { action: has('force') ? 'remove' : 'refuse', filter: 'unreplicated' }
}
