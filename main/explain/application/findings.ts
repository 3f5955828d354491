/** Shows the diagnosis' findings on the picture's cards and lines. */
import type { ShownFinding } from '../../../preload/contract/finding.ts'
import { shownFinding } from '../diagnosis/brief.ts'
import type { Diagnosis } from '../diagnosis/diagnosis.ts'
import type { Findings } from '../diagnosis/findings.ts'
import { markOf } from '../diagnosis/marks.ts'
import { problemId, type Problem } from '../diagnosis/problems.ts'
import type { Snapshot } from '../diagnosis/snapshot.ts'
import { workloadOf } from '../diagnosis/suspects.ts'
import { referenceTo } from '../objects/object.ts'
import type { Call, CallStop, Card } from './application.ts'

export const wrongTargetPort = 'wrong targetPort'

/** `label` names the symptom on the line. */
export function stopFor(finding: Diagnosis, at: CallStop['at'], label: string, snapshot: Snapshot): CallStop {
  const shown = shownFinding(finding)
  const target = shown.culprit?.target
  const culprit = target && 'kind' in target ? target : referenceTo(workloadOf(finding.origin, snapshot))
  return { at, label, reason: shown.cause, culprit, finding: shown, problemId: problemId(finding) }
}

/** The picture diagnoses only what its lines lead to. Problems has seen every victim, and may rate the fault otherwise. */
export function withListedStop(call: Call, problems: readonly Problem[], snapshot: Snapshot): Call {
  const { stop } = call
  const listed = stop?.finding && problems.find(({ id }) => id === stop.problemId)?.diagnosis
  if (!stop?.finding || !listed) return call
  const isSame = listed.code === stop.finding.code && (listed.warning ?? false) === stop.finding.warning
  return isSame ? call : { ...call, stop: stopFor(listed, stop.at, stop.label ?? '', snapshot) }
}

interface CardFinding {
  readonly finding: ShownFinding
  readonly isOwn: boolean
}

const rankOf = ({ finding, isOwn }: CardFinding): number => (finding.warning ? 0 : 2) + Number(isOwn)

/** Marks a card if its workload, its Services or its claims have a finding. An error and a fault of its own come first. */
export function withFinding(card: Card, findingFor: Findings['findingFor'], snapshot: Snapshot): Card {
  const references = [card.reference, ...[...card.services, ...card.claims].map(({ reference }) => reference)]
  const [worst] = references
    .flatMap((reference): CardFinding[] => {
      const object = reference && snapshot.find(reference)
      const diagnosis = findingFor(object)
      if (!object || !diagnosis) return []
      return [{ finding: shownFinding(diagnosis), isOwn: !markOf(object, diagnosis, snapshot).isVictim }]
    })
    .sort((a, b) => rankOf(b) - rankOf(a))
  if (!worst || card.mark === 'terminating') return card
  const { finding, isOwn } = worst
  const hasFailed = !finding.warning && (isOwn || card.mark === 'failed')
  // The line or the card at fault has the reason, so a card that only suffers from it does not repeat it.
  const trouble = card.trouble ?? (isOwn ? finding.reason : undefined)
  return { ...card, mark: hasFailed ? 'failed' : 'pending', trouble, finding }
}
