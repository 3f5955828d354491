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
export function stateText(container: KubeletContainer): string {
  const { waiting, running, terminated } = container.state ?? {}
  const state = waiting?.reason ?? terminated?.reason ?? (running ? (container.ready ? 'ready' : 'not ready') : 'new')
  return `${container.name} ${state}${container.restartCount > 0 ? ` ×${container.restartCount}` : ''}`
}
