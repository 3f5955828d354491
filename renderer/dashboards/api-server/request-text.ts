import type { RequestDetail, RequestStage, RequestSummary, StageName } from '../../../preload/contract/dashboards.ts'
import type { CommandSummary } from '../../../preload/contract/history.ts'
import { counted } from '../../../main/text/number.ts'
import { code, prose, type Prose } from '../../../main/text/marked-text.ts'
import { declaredKinds } from '../../shared/api/kinds.ts'
import { markedName } from '../picture/marked-name.ts'
import { hasFailed } from './shown-requests.ts'
import { stages } from './stages.ts'

export const requestLabel = ({ verb, resource, name }: RequestSummary): string => `${verb} ${resource} ${name}`.trim()

export const senderName = ({ isUsers, client }: RequestSummary): string => (isUsers ? 'You' : client)

const verbs: Readonly<Record<string, string>> = { get: 'read', patch: 'change', update: 'change' }
/** The words before the object, for the subresources whose names a beginner does not know. */
const subresourceAims: Readonly<Record<string, string>> = {
  binding: 'set the node of',
  eviction: 'evict',
  exec: 'run a command in',
  attach: 'attach to',
  portforward: 'forward a port of',
  proxy: 'reach',
  token: 'get a token for',
}

/** Says what a request asked for, in words that follow "asked to". */
function aimOf({ verb, resource, name }: RequestSummary): Prose {
  const action = verbs[verb] ?? verb
  if (resource.startsWith('/')) return prose`${action} ${code(resource)}`
  if (resource === 'events' && /^(create|update|patch)$/.test(verb)) return 'record an Event'
  const [plural, subresource] = resource.split('/')
  if (verb === 'deletecollection') return prose`delete ${code(plural)}`
  const kind = declaredKinds().find((each) => each.plural === plural)?.kind
  if (!name) return prose`${action} ${kind && verb === 'create' ? `one ${kind}` : code(resource)}`
  const object = kind ? prose`${kind} ${markedName(name)}` : code(`${plural}/${name}`)
  if (!subresource) return prose`${action} ${object}`
  return prose`${subresourceAims[subresource] ?? `${action} the ${subresource} of`} ${object}`
}

export const failedStage = ({ stages: all }: RequestDetail): RequestStage | undefined =>
  all.find(({ outcome }) => outcome === 'failed')

/** The stages that the request went through, in order. */
export const visitedStages = ({ stages: all }: RequestDetail): RequestStage[] =>
  all.filter(({ outcome }) => outcome !== 'skipped')

/** What the gates made of a request that none refused. */
export function gatesText(detail: RequestDetail): string {
  const passed = (name: StageName): RequestStage | undefined =>
    detail.stages.find((stage) => stage.name === name && stage.outcome === 'passed')
  const user = passed('Authentication')?.summary
  if (!user || !passed('Authorization')) return ''
  const edits = passed('Mutating admission')?.deltas.length
  const content = passed('Validation') ? ` The object was ${edits ? 'filled in, and found ' : ''}valid.` : ''
  return `The request came from ${user}, who may do this.${content}`
}

const effects = {
  created: 'and etcd stored it',
  updated: 'and etcd stored the change',
  terminating: 'and it was marked for deletion',
  deleted: 'and etcd deleted it',
} as const

function relayOutcome({ relay, error, exitCode, durationMs, code }: RequestDetail): string {
  if (error) return `but the relay to ${relay} ended in an error`
  if (exitCode !== undefined) return `and the command exited with code ${exitCode}`
  if (code === 0) return `but no answer came from ${relay}`
  return durationMs === undefined ? `and a stream to ${relay} opened` : `and the request went on to ${relay}`
}

/** Says how a request ended, as a clause. The picture has the words of an error. */
function serverOutcome(detail: RequestDetail): string {
  const { code, key, durationMs, error, summary, relay, events, effect = 'updated' } = detail
  const failed = failedStage(detail)
  if (failed?.name === 'etcd' && code >= 500) return `but the call to etcd failed, so the answer was ${code}`
  if (failed?.name === 'etcd') return `but that conflicted with what etcd held (${code})`
  if (failed) return `but ${failed.name} refused it with ${code}`
  if (relay) return relayOutcome(detail)
  if (code === 404) return 'but it was not found (404)'
  if (code >= 400) return `but the request failed with ${code}`
  if (error) return 'but the stream ended in an error'
  if (key) return effects[effect]
  if (events)
    return durationMs === undefined
      ? `and the open watch had sent ${counted(events.count, 'event')}`
      : `and the watch sent ${counted(events.count, 'event')} before it closed`
  if (durationMs === undefined) return 'and had no final answer yet'
  if (code === 0) return 'but the connection closed before the answer'
  return /^(get|list|watch)$/.test(summary.verb) ? 'and got the answer' : 'and got an answer, but nothing was stored'
}

/** The command that sent the request, if it had ended at the viewed time. */
export function endedSender(
  { summary }: RequestDetail,
  command: CommandSummary | undefined,
  at = Infinity,
): CommandSummary | undefined {
  return summary.isUsers && command?.endedAt !== undefined && command.endedAt <= at ? command : undefined
}

/** Says how a request ended, with the sender's exit code where the request alone would suggest another. */
export function requestOutcome(detail: RequestDetail, sender: CommandSummary | undefined): string {
  const outcome = `${serverOutcome(detail)}.`
  if (sender?.failed && !hasFailed(detail))
    return `${outcome} The command then failed, with exit code ${sender.exitCode}.`
  return sender?.exitCode === 0 && hasFailed(detail) ? `${outcome} The command still succeeded.` : outcome
}

const subjectOf = ({ isUsers, client }: RequestSummary): Prose => (isUsers ? 'You' : code(client))

/** Tells a request in one sentence, with names between backticks. */
export const requestSentence = (detail: RequestDetail, sender: CommandSummary | undefined): Prose =>
  prose`${subjectOf(detail.summary)} asked to ${aimOf(detail.summary)}, ${requestOutcome(detail, sender)}`

export function requestSteps(detail: RequestDetail): string[] {
  const { summary, title, relay, code } = detail
  const hasEnding = relay || (code >= 400 && !failedStage(detail))
  return [
    `${summary.isUsers ? 'Your client' : summary.client} sends ${title}.`,
    ...visitedStages(detail).map(({ name, summary: result }) => `${name} ${stages[name].action}. Result: ${result}.`),
    ...(hasEnding ? [`No gate refused the request, ${serverOutcome(detail)}.`] : []),
  ]
}
