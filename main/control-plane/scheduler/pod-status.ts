import type { ApiClient } from '../../api/client/contract.ts'
import type { Pod, PodCondition } from '../../api/generated/types.ts'
import { podKind } from '../../api/kinds/core/pod/pod.ts'
import { conditionOf } from '../../api/machinery/conditions.ts'
import { formatTime } from '../../api/machinery/time.ts'

/** The pod status fields that the scheduler writes. */
export interface StatusChange {
  readonly condition?: Pick<PodCondition, 'type' | 'status' | 'reason' | 'message'>
  /** An empty string clears the nomination; absent leaves it unchanged. */
  readonly nominatedNode?: string
}

/** The strategic merge patch for the change; undefined if nothing changes. */
function statusPatch(pod: Pod, change: StatusChange, now: number): object | undefined {
  const status: Record<string, unknown> = {}
  const { condition } = change
  if (condition) {
    const old = conditionOf(pod.status?.conditions, condition.type)
    const same =
      old?.status === condition.status &&
      old.reason === condition.reason &&
      (old.message ?? '') === (condition.message ?? '')
    if (!same) {
      const lastTransitionTime = old?.status === condition.status ? old.lastTransitionTime : formatTime(now)
      status['conditions'] = [
        {
          ...condition,
          ...(pod.metadata.generation && { observedGeneration: pod.metadata.generation }),
          lastProbeTime: null,
          lastTransitionTime,
        },
      ]
    }
  }
  const { nominatedNode } = change
  if (nominatedNode !== undefined && nominatedNode !== (pod.status?.nominatedNodeName ?? ''))
    status['nominatedNodeName'] = nominatedNode === '' ? null : nominatedNode
  return Object.keys(status).length === 0 ? undefined : { status }
}

/** Patches the status if it changes. Rejects with the client's error. */
export async function patchStatus(client: ApiClient, pod: Pod, change: StatusChange, now: number): Promise<void> {
  const patch = statusPatch(pod, change, now)
  if (patch)
    await client.patch(podKind, pod.metadata.name, pod.metadata.namespace, 'strategic', patch, {
      subresource: 'status',
    })
}
