import type { RequestDetail, RequestStage, RequestSummary, StageName } from '../../../preload/contract/dashboards.ts'
import type { CommandSummary } from '../../../preload/contract/history.ts'
import { lowerFirst } from '../../../preload/contract/letter-case.ts'
import { counted } from '../../../main/text/number.ts'
import { listText } from '../picture/words.ts'
import { hasFailed } from './shown-requests.ts'
import { stages } from './stages.ts'

export const requestLabel = ({ verb, resource, name }: RequestSummary): string => `${verb} ${resource} ${name}`.trim()

/** Why components send their most common requests, as the end of a sentence. */
export function requestPurpose({ verb, resource }: RequestSummary): string {
  if (!/^(create|update|patch)$/.test(verb)) return ''
  if (resource.endsWith('/status')) return ', to report its current state'
  if (resource === 'pods/binding') return ', to assign the pod to a node'
  return resource === 'events' ? ', to record what happened' : ''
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

const errorMax = 80

/** Go wraps an error in its callers' words, so a long one keeps its last clauses. */
function briefly(error: string): string {
  const line = error.replace(/\s+/g, ' ').replace(/\.$/, '')
  if (line.length <= errorMax) return `${line}.`
  const clause = line.indexOf(': ', line.length - errorMax)
  return clause < 0 ? `${line.slice(0, errorMax)}…` : `…${line.slice(clause + 2)}.`
}

const effects = {
  created: 'the object was stored in etcd',
  updated: 'the change was stored in etcd',
  terminating: 'the object was marked for deletion in etcd',
  deleted: 'the object was deleted from etcd',
} as const

function storedOutcome({ effect = 'updated', watchers }: RequestDetail): string {
  const names = listText(
    watchers.map(({ name }) => name),
    2,
  )
  return `It passed the gates, and ${effects[effect]}. ${names ? `A watch event went to ${names}.` : 'No watch event followed.'}`
}

function relayOutcome({ relay, error, exitCode, durationMs, code }: RequestDetail): string {
  if (error) return `It passed the gates, but the relay to ${relay} ended in an error: ${briefly(error)}`
  if (exitCode !== undefined) return `It was relayed to ${relay}, and the command exited with code ${exitCode}.`
  if (code === 0) return `It passed the gates, but had no answer from ${relay}.`
  return `It was allowed, and relayed to ${relay}.${durationMs === undefined ? ' The stream was still open.' : ''}`
}

function serverOutcome(detail: RequestDetail): string {
  const { code, key, durationMs, error, summary, relay, events } = detail
  const failed = failedStage(detail)
  if (failed?.name === 'etcd' && code >= 500)
    return `It passed the gates, but the call to etcd failed, so the answer was ${code}.`
  if (failed) return `${failed.name} refused it with ${code}: ${lowerFirst(failed.summary)}.`
  if (relay) return relayOutcome(detail)
  if (code >= 400) return `It failed with ${code}: ${briefly(error)}`
  if (error) return `Its stream ended in an error: ${briefly(error)}`
  if (key) return storedOutcome(detail)
  if (events)
    return durationMs === undefined
      ? `It was allowed and stayed open, and had sent ${counted(events.count, 'event')}.`
      : `It was allowed, and sent ${counted(events.count, 'event')} before it closed.`
  if (durationMs === undefined) return 'It had no final answer yet.'
  if (code === 0) return 'The connection closed before the answer.'
  if (/^(get|list|watch)$/.test(summary.verb))
    return 'It was allowed and answered. A read skips admission and changes nothing.'
  return 'It was allowed, and stored nothing.'
}

/** The command that sent the request, if it had ended at the viewed time. */
export function endedSender(
  { summary }: RequestDetail,
  command: CommandSummary | undefined,
  at = Infinity,
): CommandSummary | undefined {
  return summary.isUsers && command?.endedAt !== undefined && command.endedAt <= at ? command : undefined
}

/** It gives the sender's exit code where the request alone would suggest another. */
export function requestOutcome(detail: RequestDetail, sender: CommandSummary | undefined): string {
  const outcome = serverOutcome(detail)
  if (sender?.failed && !hasFailed(detail)) {
    const answer = outcome.startsWith('It was allowed and answered') ? `The answer was ${detail.code}.` : outcome
    return `${answer} The command then failed, with exit code ${sender.exitCode}.`
  }
  return sender?.exitCode === 0 && hasFailed(detail) ? `${outcome} The command still succeeded.` : outcome
}

/** Why a subject has no request, as a clause. */
export function requestAbsence(command: CommandSummary | undefined, at = Infinity): string {
  if (!command) return 'no request has changed it'
  return command.endedAt === undefined || command.endedAt > at
    ? 'no request has arrived yet'
    : 'no request from it arrived'
}

export function requestSteps(detail: RequestDetail): string[] {
  return [
    `${detail.summary.client} sends ${detail.title}.`,
    ...visitedStages(detail).map(
      ({ name, summary }) => `${name} ${stages[name].text.toLowerCase()}. Result: ${summary}.`,
    ),
    ...(detail.relay ? [relayOutcome(detail)] : []),
    ...(!detail.relay && detail.code >= 400 && !failedStage(detail)
      ? [`No gate refused it. ${serverOutcome(detail)}`]
      : []),
  ]
}
