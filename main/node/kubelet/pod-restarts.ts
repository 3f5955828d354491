import type { KubeletPod } from '../../../preload/contract/topics/node.ts'
import type { PodStatus } from '../../api/generated/types.ts'

/** Counts a pod's restarts for the dashboard. A container that waits for its next one last started with its last run. */
export function restartsIn(status: PodStatus | undefined): KubeletPod['restarts'] {
  const restarted = [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])].filter(
    ({ restartCount }) => restartCount > 0,
  )
  if (restarted.length === 0) return undefined
  const times = restarted
    .map(({ state, lastState }) =>
      Date.parse((state?.running ?? state?.terminated ?? lastState?.terminated)?.startedAt ?? ''),
    )
    .filter((time) => time > 0)
  return {
    count: restarted.reduce((sum, { restartCount }) => sum + restartCount, 0),
    lastAt: times.length > 0 ? Math.max(...times) : undefined,
  }
}
