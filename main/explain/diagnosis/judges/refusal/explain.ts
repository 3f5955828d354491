/** The judge's sentences for a refusal that was recorded with only the names of its pod and container. */
import type { Refusal } from '../../../../api/machinery/refusal.ts'
import type { Prose } from '../../../../text/marked-text.ts'
import { containerNamed } from '../../rules/container-subject.ts'
import type { Snapshot } from '../../snapshot.ts'
import { isPlainMiss, judgeRefusal, refusedText, verdictText, type RefusalVerdict } from './judge.ts'

export interface RefusalInPod {
  readonly pod: { readonly namespace?: string | undefined; readonly name: string } | undefined
  readonly container: string | undefined
  readonly refusal: Refusal
}

export interface RefusalExplanation {
  /** Whole sentences, with a finding's marks. Without a verdict, they say only what was refused. */
  readonly text: Prose
  /** Absent if the snapshot lacks the container, or the pod has the file nowhere. */
  readonly verdict: RefusalVerdict | undefined
}

/** `starter` stands for the program if that could not start at all. */
export function explainRefusal(
  { pod, container, refusal }: RefusalInPod,
  snapshot: Snapshot | undefined,
  starter: Prose = 'The container',
): RefusalExplanation {
  const object = pod && !isPlainMiss(refusal) ? snapshot?.get('Pod', pod.name, pod.namespace) : undefined
  const subject = object && snapshot && containerNamed({ object, snapshot }, container)
  const verdict = subject && judgeRefusal(refusal, subject)
  return { text: verdictText(refusal, verdict ?? { what: refusedText(refusal), why: '' }, starter), verdict }
}
