import type { KubeletContainer, KubeletPod } from '../../../preload/contract/topics/node.ts'
import type { HealthMark } from '../../../main/api/kinds/kind.ts'

export function podMark(pod: KubeletPod): HealthMark {
  if (pod.state !== 'sync') return pod.state === 'terminated' ? 'completed' : 'terminating'
  if (pod.phase === 'Succeeded') return 'completed'
  if (pod.phase === 'Failed') return 'failed'
  if (pod.containers.some((container) => /BackOff|Err|Error/.test(container.state?.waiting?.reason ?? '')))
    return 'failed'
  return pod.phase === 'Running' && pod.containers.every((container) => container.ready) ? 'running' : 'pending'
}

/** `nginx ready`, `main CrashLoopBackOff ×5`. */
function stateText(container: KubeletContainer): string {
  const { waiting, running, terminated } = container.state ?? {}
  const state = waiting?.reason ?? terminated?.reason ?? (running ? (container.ready ? 'ready' : 'not ready') : 'new')
  return `${state}${container.restartCount > 0 ? ` ×${container.restartCount}` : ''}`
}

/** A pod's only container goes without its name, which could push its state out of sight. */
export const containersText = (containers: readonly KubeletContainer[]): string =>
  containers.map((each) => (containers.length > 1 ? `${each.name} ${stateText(each)}` : stateText(each))).join(', ')
