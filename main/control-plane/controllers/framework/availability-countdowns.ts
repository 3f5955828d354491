import type { ControllerContext } from '../../../api/client/controller.ts'
import type { Pod } from '../../../api/generated/types.ts'
import { podKind } from '../../../api/kinds/core/pod/pod.ts'
import { podAvailableAt } from '../../../api/machinery/pod.ts'
import { code, prose } from '../../../text/marked-text.ts'

/** Counts down minReadySeconds on each of a workload's pods that is ready and not yet available. */
export function countDownAvailability(
  context: ControllerContext,
  key: string,
  pods: readonly Pod[],
  minReadySeconds: number,
): void {
  const now = context.process.clock.now()
  for (const pod of pods) {
    const at = podAvailableAt(pod, minReadySeconds) ?? 0
    if (at > now)
      context.countDown(key, podKind, pod, () => ({
        at,
        label: 'available',
        event: 'the end of minReadySeconds',
        sentence: prose`Pod ${code(pod.metadata.name)} counts as available`,
        condition: 'if it stays ready',
      }))
  }
}
