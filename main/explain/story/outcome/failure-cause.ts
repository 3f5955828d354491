/** Finds the diagnosis that explains why a command failed. */
import { prose, type Prose } from '../../../text/marked-text.ts'
import type { Finding } from '../../diagnosis/diagnosis.ts'
import { findingsOf } from '../../diagnosis/findings.ts'
import { explainRefusal } from '../../diagnosis/judges/refusal/explain.ts'
import { memo } from '../../objects/memo.ts'
import type { Command } from '../../observer/history/command.ts'
import { isOf, type StoryEvent } from '../acts/event.ts'
import type { Snapshots } from './findings.ts'

/** Explains why the command's last exec was refused, for the pod as it was then. */
function sessionRefusal(command: Command, events: readonly StoryEvent[], snapshots: Snapshots): Prose | undefined {
  const { spanId = 0, session } = command.refusedSession ?? {}
  // kubectl cp goes on after its `test` has failed.
  if (!session || events.filter(isOf('requested')).some(({ order }) => order > spanId)) return undefined
  return explainRefusal(session, snapshots.before(command)).text
}

/** Finds the problem of a webhook that the API server called, and that did not answer. */
function webhookFinding(command: Command, failure: StoryEvent | undefined, snapshots: Snapshots): Finding | undefined {
  const name = failure?.record.request?.calls.findLast(({ attributes }) => 'webhook' in attributes)?.attributes.webhook
  const snapshot = name && failure.act.type === 'rejected' && failure.act.code === 500 && snapshots.before(command)
  if (!snapshot) return undefined
  const all = [...snapshot.list('MutatingWebhookConfiguration'), ...snapshot.list('ValidatingWebhookConfiguration')]
  const configuration = all.find(({ webhooks }) => webhooks?.some((each) => each.name === name))
  const finding = findingsOf(snapshot).findingFor(configuration)
  return finding?.effect
    ? { ...finding, symptom: prose`${finding.effect} ${finding.symptom ?? finding.cause}` }
    : finding
}

export interface FailureCause {
  /** Whole sentences, with a finding's marks. */
  readonly text: Prose
  /** The command that Problems blames. */
  readonly blamed?: Command | undefined
}

/** The timeline drops the past before the history drops the story. */
const causes = memo<FailureCause | undefined>()

export function failureCause(
  command: Command,
  events: readonly StoryEvent[],
  failure: StoryEvent | undefined,
  snapshots: Snapshots,
): FailureCause | undefined {
  // The refusal or the outage may be recorded after the command's end.
  return causes(command, [command.endedAt, command.outage, command.refusedSession, failure?.record], () => {
    const finding = webhookFinding(command, failure, snapshots) ?? command.outage
    const text = finding ? (finding.symptom ?? finding.cause) : sessionRefusal(command, events, snapshots)
    return text ? { text, blamed: finding && snapshots.blamedFor(finding) } : undefined
  })
}
