import type { Prose } from '../../../text/marked-text.ts'
import type { Diagnosis } from '../diagnosis.ts'
import { explainSymptom } from '../symptoms.ts'
import { logStep } from '../wording.ts'
import type { PodCall } from './call.ts'

/** An empty or broken name, port or URL in a call usually comes from a variable that is not set. */
export function explainEmptyValue({ pod, context }: PodCall, reason: string, cause: Prose): Diagnosis {
  return explainSymptom(
    {
      origin: pod,
      code: 'wrong-setting',
      reason,
      cause,
      evidence: [],
      next: logStep(pod, "Read the error in the pod's log"),
    },
    [pod],
    context,
  )
}
