import type { CallRecord, CriView } from '../../../preload/contract/topics/node.ts'
import type { Pod } from '../../../main/api/generated/types.ts'
import { keyOf } from '../../../main/api/machinery/object.ts'
import type { FlowStep } from '../charts/flow.ts'

const conditions = {
  PodScheduled: 'Bound to this node',
  PodReadyToStartContainers: 'Sandbox and network exist',
  Initialized: 'Init containers completed',
  ContainersReady: 'Running and passing probes',
  Ready: 'Can receive Service traffic',
}

export function lifecycleSteps(pod: Pod): FlowStep[] {
  return Object.entries(conditions).map(([title, text]) => {
    const { status = 'Unknown', reason } = pod.status?.conditions?.find(({ type }) => type === title) ?? {}
    return {
      title,
      text,
      mark: status === 'True' ? 'running' : 'pending',
      value: reason ? `${status}: ${reason}` : status,
    }
  })
}

/** A pod's CRI calls, oldest first. */
export function callsOf(pod: Pod, { calls }: CriView): CallRecord[] {
  return calls
    .filter((call) => call.pod === keyOf(pod) && call.method !== 'ExecSync')
    .map((call) => ({ ...call, about: call.container ?? call.about }))
}
