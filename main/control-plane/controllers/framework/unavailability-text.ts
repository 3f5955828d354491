import type { Pod } from '../../../api/generated/types.ts'
import type { PodUnavailability } from '../../../../preload/contract/topics/hold-values.ts'
import { code, prose, type Prose } from '../../../text/marked-text.ts'

/** Words why a controller waits for a pod, as a clause. */
export function unavailabilityText({ metadata }: Pod, state: PodUnavailability, minReadySeconds = 0): Prose {
  const states: Record<PodUnavailability, Prose> = {
    terminating: 'is still Terminating',
    'not-ready': 'is not Ready',
    'warming-up': prose`has not been Ready for ${minReadySeconds} s (${code('minReadySeconds')})`,
  }
  return prose`Pod ${code(metadata.name)} ${states[state]}`
}
