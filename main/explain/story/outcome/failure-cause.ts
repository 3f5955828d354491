/** The finding on the path of a command that failed. */
import { objectKey } from '../../../api/machinery/component-record.ts'
import { createDiagnoser } from '../../diagnosis/diagnose.ts'
import type { Finding } from '../../diagnosis/diagnosis.ts'
import { explainRefusal } from '../../diagnosis/judges/refusal/explain.ts'
import type { Command } from '../../observer/history/command.ts'
import type { RecordStore } from '../../observer/history/record-store.ts'
import { isOf, type StoryEvent } from '../acts/event.ts'
import type { Snapshots } from './findings.ts'

/** What the judge of refusals says of the command's last exec, for the pod as it was then. */
function sessionRefusal(command: Command, events: readonly StoryEvent[], snapshots: Snapshots): string | undefined {
  const { spanId = 0, session } = command.refusedSession ?? {}
  // kubectl cp goes on after its `test` has failed.
  if (!session || events.filter(isOf('requested')).some(({ order }) => order > spanId)) return undefined
  return explainRefusal(session, snapshots.before(command)).text
}

/** What Problems had for a webhook that the API server called, and that gave no answer. */
function webhookFinding(command: Command, failure: StoryEvent | undefined, snapshots: Snapshots): Finding | undefined {
  const name = failure?.record.request?.calls.findLast(({ attributes }) => 'webhook' in attributes)?.attributes.webhook
  const snapshot = name && failure.act.type === 'rejected' && failure.act.code === 500 && snapshots.before(command)
  if (!snapshot) return undefined
  const all = [...snapshot.list('MutatingWebhookConfiguration'), ...snapshot.list('ValidatingWebhookConfiguration')]
  const configuration = all.find(({ webhooks }) => webhooks?.some((each) => each.name === name))
  return createDiagnoser(snapshot)(configuration)
}

/** The only API server, or its etcd, was already down when the command's request got no answer. */
function outageFinding(command: Command, events: readonly StoryEvent[], snapshots: Snapshots): Finding | undefined {
  const isAnswer = ({ act }: StoryEvent): boolean =>
    act.type !== 'requested' && !(act.type === 'rejected' && act.code >= 500)
  if (command.rootIds.length === 0 || events.some(isAnswer)) return undefined
  const snapshot = snapshots.present()
  const isControlPlane = ({ labels = {} }: { labels?: object | undefined }): boolean =>
    'node-role.kubernetes.io/control-plane' in labels
  if (snapshot.list('Node').filter(({ metadata }) => isControlPlane(metadata)).length > 1) return undefined
  return snapshot.sources
    .componentProblems()
    .find(
      ({ component, fault }) =>
        /^(api-server|etcd)$/.test(component) && fault.state === 'down' && fault.since <= command.startedAt,
    )?.fault
}

export interface FailureCause {
  /** Whole sentences, with a finding's marks. */
  readonly text: string
  /** The command that Problems blames. */
  readonly blamed?: Command | undefined
}

function blamedBy({ history }: Finding, store: RecordStore): Command | undefined {
  const { target, time = 0 } = history?.change ?? {}
  if (!target || !('kind' in target)) return undefined
  const records = [...store.naming(objectKey(target.kind, `${target.namespace}/${target.name}`))]
  return records.find(
    ({ request, time: own }) => request?.userRoot && request.writes.length > 0 && Math.abs(own - time) < 1_000,
  )?.command
}

/** Components are judged only in the present, and the story keeps its cause after their repair. */
const causes = new WeakMap<Command, { readonly endedAt: number; readonly cause: FailureCause }>()

export function failureCause(
  command: Command,
  events: readonly StoryEvent[],
  failure: StoryEvent | undefined,
  snapshots: Snapshots,
  store: RecordStore,
): FailureCause | undefined {
  const { endedAt } = command
  if (causes.get(command)?.endedAt === endedAt) return causes.get(command)!.cause
  const finding = webhookFinding(command, failure, snapshots) ?? outageFinding(command, events, snapshots)
  const text = finding ? (finding.symptom ?? finding.cause) : sessionRefusal(command, events, snapshots)
  if (!text) return undefined
  const cause = { text, blamed: finding && blamedBy(finding, store) }
  causes.set(command, { endedAt, cause })
  return cause
}
