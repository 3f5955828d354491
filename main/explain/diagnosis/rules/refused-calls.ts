/** A container's refusals in a finding: as its cause if the failure followed from one, and else as evidence. */
import type { RecordedRefusal, Refusal } from '../../../api/machinery/refusal.ts'
import { prose, unmarked, type Prose } from '../../../text/marked-text.ts'
import { code, evidence, type Evidence, type Finding } from '../diagnosis.ts'
import { judgeRefusal, refusedText, verdictText } from '../judges/refusal/judge.ts'
import type { PodContainer } from './container-subject.ts'

const shownMax = 2

/** Explains a failure by a refused system call. `opening` is a sentence that says what fails. */
export function causedByRefusal(
  opening: Prose,
  refusal: Refusal,
  subject: PodContainer,
): Pick<Finding, 'cause' | 'suspects' | 'next' | 'isSymptom' | 'refusal' | 'checked'> {
  const verdict = judgeRefusal(refusal, subject)
  const { suspects, fix, checked } = verdict
  const { name, namespace = '' } = subject.object.metadata
  return {
    cause: prose`${opening} ${verdictText(refusal, verdict, 'It')}`,
    suspects: suspects.length > 0 ? suspects : undefined,
    isSymptom: suspects.length === 0,
    ...(checked && { checked }),
    next: fix,
    refusal: { pod: { namespace, name }, container: subject.spec.name, refusal },
  }
}

export function refusalEvidence(refusals: readonly RecordedRefusal[] = []): Evidence[] {
  return refusals
    .filter(({ origin, endedRun }) => origin === 'command' && !endedRun)
    .slice(-shownMax)
    .flatMap((each) =>
      evidence('Refused earlier, maybe harmless', unmarked(prose`${code(each.program)} ${refusedText(each)}`)),
    )
}
