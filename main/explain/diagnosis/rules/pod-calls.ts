import type { FailingCall } from '../../../../preload/contract/evidence.ts'
import { unmarked } from '../../../text/marked-text.ts'
import { keepsFailing } from '../calls/calls.ts'
import { evidence, type Context, type Diagnosis, type RuleResult } from '../diagnosis.ts'
import type { Snapshot, Stored } from '../snapshot.ts'
import { explainSymptom } from '../symptoms.ts'
import { isApiServerCall } from './backend.ts'
import { lastLimitOf } from './last-error.ts'

type Pod = Stored<'Pod'>

/** A program that gives up on a call exits within this time of starting it. A lookup can take 20 seconds to time out. */
const givesUpMs = 45_000
/** Status times have whole seconds. */
const roundingMs = 1_000

/** Checks whether the container exited because of the call, or is not ready while the call keeps failing. */
function mayExplain(call: FailingCall, { metadata, status }: Pod, snapshot: Snapshot): boolean {
  const { caller, since, lastAt } = call
  if (caller.type !== 'pod' || caller.isSession || isApiServerCall(call)) return false
  return [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])].some((each) => {
    if (caller.container !== undefined && caller.container !== each.name) return false
    const exit = each.state?.terminated ?? each.lastState?.terminated
    const [startedAt, finishedAt] = [Date.parse(exit?.startedAt ?? ''), Date.parse(exit?.finishedAt ?? '')]
    // Only the last attempt is known, and a replica may have made it a moment before this pod made its own.
    const slackMs = caller.pod.name === metadata.name ? 0 : givesUpMs
    const wasLast = lastAt + slackMs >= Math.max(startedAt, finishedAt - givesUpMs - roundingMs)
    const hasExited = exit?.exitCode !== 0 && wasLast && since <= finishedAt + roundingMs
    return hasExited || (!each.ready && each.state?.running !== undefined && keepsFailing(call, snapshot))
  })
}

/** Checks whether this very pod makes the call. A replica on another node, or of an older revision, may work. */
function makes(call: FailingCall, { metadata }: Pod): boolean {
  const { caller } = call
  return caller.type === 'pod' && caller.pod.name === metadata.name && !isApiServerCall(call)
}

/** Puts a pod's failing calls behind its symptom, or reports them for a pod that looks healthy. */
export function withCalls(pod: Pod, own: RuleResult, context: Context): RuleResult {
  const { snapshot } = context
  if (!own) {
    const causes = context.failingCalls(pod, (call) => makes(call, pod) && keepsFailing(call, snapshot))
    const unexpected = causes.filter(
      ({ denial, warning }) => !(warning && denial && snapshot.sources.isExpected(denial)),
    )
    return unexpected.find(({ warning }) => !warning) ?? unexpected[0]
  }
  if (!own.isSymptom || 'effect' in own) return own
  const symptom: Diagnosis = { ...own, origin: pod }
  const causes = context.failingCalls(pod, (call) => mayExplain(call, pod, snapshot))
  const cause = causes.find(({ checked }) => !checked) ?? (own.suspects?.length ? undefined : causes[0])
  if (!cause || (cause.checked && lastLimitOf(own, snapshot))) return explainSymptom(symptom, [pod], context)
  return {
    ...cause,
    warning: false,
    effect: own.cause,
    log: own.log,
    evidence: [...cause.evidence, ...evidence(`Effect on ${pod.metadata.name}`, unmarked(own.cause))],
  }
}
