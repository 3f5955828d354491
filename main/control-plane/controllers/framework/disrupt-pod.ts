import type { ApiClient } from '../../../api/client/contract.ts'
import type { Pod } from '../../../api/generated/types.ts'
import { podKind } from '../../../api/kinds/core/pod/pod.ts'
import type { PendingAction } from '../../../api/machinery/countdowns.ts'
import { conditionOf } from '../../../api/machinery/conditions.ts'
import { formatTime } from '../../../api/machinery/time.ts'
import { code, prose, type Prose } from '../../../text/marked-text.ts'

/**
 * Sets the DisruptionTarget condition on a pod before its deletion. `failed` also sets phase Failed, for pods that no
 * kubelet will report on.
 */
export async function disruptPod(
  client: ApiClient,
  pod: Pod,
  reason: string,
  message: string,
  now: number,
  failed = false,
): Promise<void> {
  const { name, namespace, uid, generation } = pod.metadata
  const present = conditionOf(pod.status?.conditions, 'DisruptionTarget')
  const alreadySet = present?.status === 'True' && present.reason === reason
  if (alreadySet && (!failed || pod.status?.phase === 'Failed')) return
  const condition = {
    type: 'DisruptionTarget',
    status: 'True',
    reason,
    message,
    lastTransitionTime: formatTime(now),
    ...(generation ? { observedGeneration: generation } : {}),
  }
  await client.patch(
    podKind,
    name,
    namespace,
    'strategic',
    { metadata: { uid }, status: { ...(failed ? { phase: 'Failed' } : {}), conditions: [condition] } },
    { subresource: 'status' },
  )
}

export function evictionCountdown({ metadata }: Pod, at: number, condition: Prose): PendingAction {
  return {
    at,
    label: 'evicted',
    event: 'the eviction',
    sentence: prose`Pod ${code(metadata.name)} is evicted`,
    condition,
  }
}
