/** Asks the diagnosis why a call failed, and finds the box of the picture that decided it. */
import type { ShownFinding, Suspect } from '../../../../preload/contract/finding.ts'
import { attemptText, decisiveAttempt } from '../../../../preload/contract/network-wording.ts'
import type { PodName } from '../../../../preload/contract/evidence.ts'
import { workloadKey } from '../../../api/machinery/workloads.ts'
import type { CallTrace } from '../../../kernel/network/call-trace.ts'
import { endOf } from '../../../kernel/network/hop.ts'
import { shownFinding } from '../../diagnosis/brief.ts'
import type { Diagnosis } from '../../diagnosis/diagnosis.ts'
import { findingsOf } from '../../diagnosis/findings.ts'
import type { Snapshot } from '../../diagnosis/snapshot.ts'
import { failingCallsOf } from '../../observer/evidence/traced-calls.ts'
import { code, prose, type Prose } from '../../../text/marked-text.ts'
import type { SnapshotAtCall } from './fields.ts'
import { decidingCall, idOf, serviceHopOf } from './names.ts'
import type { HopDecision } from './sequence.ts'

export interface Cause {
  readonly decision: HopDecision
  readonly sentence: Prose
  readonly field: Suspect | undefined
  readonly finding: ShownFinding | undefined
}

/** Asks about the client's call first, and then about each call inside it, down to the one that decided. */
function findingOf(call: CallTrace, atCall: Snapshot): Diagnosis | undefined {
  const { findingFor, findingForCall } = findingsOf(atCall)
  const workloadOf = ({ name, namespace }: PodName): string | undefined => {
    const pod = atCall.get('Pod', name, namespace)
    return pod && workloadKey(pod.metadata)
  }
  const chain = [decidingCall(call)]
  while (chain[0] !== call) chain.unshift(chain[0]!.parent!)
  // Problems lists a probe's or a webhook's failure under the object that asks for the call.
  let finding = call.hasFailed && call.declaredIn ? findingFor(atCall.find(idOf(call.declaredIn))) : undefined
  for (const failing of chain.flatMap((each) => failingCallsOf(each, workloadOf))) finding ??= findingForCall(failing)
  return finding
}

/** The timeline drops the past before the history drops the story. */
const finalFindings = new WeakMap<CallTrace, Pick<Diagnosis, 'call'> & { readonly shown: ShownFinding }>()

/** Finds the hop that chose a wrong port or address. The call only ends later. */
function choiceOf(
  last: HopDecision,
  decisions: readonly HopDecision[],
  causeCode: string | undefined,
): HopDecision | undefined {
  const { call } = last
  const lastOf = (owner: CallTrace | undefined, types: RegExp): HopDecision | undefined =>
    decisions.findLast((each) => each.call === owner && types.test(each.words.type))
  if (!call.hasFailed) return undefined
  if (!call.dialed) return call.lookup?.lost && decisions[decisions.indexOf(last) - 1]
  const { party, obstacle } = endOf(call.hops) ?? {}
  if (obstacle && serviceHopOf(call)?.isStale && !party) return lastOf(call, /^service$/)
  if (causeCode === 'wrong-address' && !party) return lastOf(call, /^lookup$/)
  if (causeCode !== 'wrong-port' || !party?.pod) return undefined
  return lastOf(call, /^(service|declared|forward)$/) ?? lastOf(call.parent, /^proxy(-pass)?$/)
}

/** Says what the hop did, for a call that worked or that the diagnosis does not explain. */
function ownSentence({ call, words }: HopDecision): Prose {
  const attempt = words.type === 'lookup' && !call.dialed ? decisiveAttempt(call.lookup!) : undefined
  if (attempt) {
    const reply = attemptText(attempt)
    return words.failed ? prose`${words.sentence} ${reply}` : reply
  }
  const rule = serviceHopOf(call)
  const isPinned = words.type === 'answer' && rule?.affinity === 'kept' && rule.choices > 1
  return isPinned
    ? prose`${words.sentence} The Service’s ${code('sessionAffinity')} keeps this client on that pod.`
    : words.sentence
}

export function causeOf(call: CallTrace, decisions: readonly HopDecision[], atCall: SnapshotAtCall): Cause {
  const deciding = decidingCall(call)
  const asked = deciding.hasFailed && atCall && !finalFindings.has(call) ? findingOf(call, atCall) : undefined
  const found = asked ? { call: asked.call, shown: shownFinding(asked) } : finalFindings.get(call)
  if (found && call.end) finalFindings.set(call, found)
  const finding = found?.shown
  const last = decisions.findLast((each) => each.call === deciding) ?? decisions.at(-1)!
  const decision = choiceOf(last, decisions, finding?.code) ?? last
  const field = finding?.culprit ?? decision.words.field
  if (!finding) return { decision, sentence: ownSentence(decision), field, finding }
  // A finding about an object or a component does not say where this call stopped.
  const stop = finding.code === 'wrong-port' ? last : decision
  const lead = found.call ? '' : prose`${stop.words.sentence} `
  return { decision, sentence: prose`${lead}${finding.cause}`, field, finding }
}
