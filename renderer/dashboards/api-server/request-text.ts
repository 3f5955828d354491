import type { RequestDetail, RequestStage, RequestSummary } from '../../../preload/contract/dashboards.ts'
import { listText } from '../picture/words.ts'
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

export function requestOutcome(detail: RequestDetail): string {
  const { code, key, watchers, durationMs, error, summary } = detail
  const failed = failedStage(detail)
  if (failed?.name === 'etcd' && code >= 500)
    return `It passed the gates, but the call to etcd failed, so the answer was ${code}.`
  if (failed)
    return `${failed.name} refused it with ${code}: ${failed.summary.charAt(0).toLowerCase()}${failed.summary.slice(1)}.`
  if (key)
    return `It passed the gates, was stored, and ${
      watchers.length > 0
        ? `sent to ${listText(
            watchers.map(({ name }) => name),
            2,
          )}`
        : 'no client watches it'
    }.`
  if (durationMs === undefined)
    return summary.verb === 'watch' ? 'It was allowed, and stays open for changes.' : 'It has no final answer yet.'
  if (code === 0) return 'The connection closed before the answer ended.'
  if (error) return `It failed with ${code}.`
  return /^(get|list|watch)$/.test(summary.verb)
    ? 'It was allowed and answered. A read skips admission and changes nothing.'
    : 'It was allowed, and stored nothing.'
}

export function requestSteps(detail: RequestDetail): string[] {
  return [
    `${detail.summary.client} sends ${detail.title}.`,
    ...visitedStages(detail).map(
      ({ name, summary }) => `${name} ${stages[name].text.toLowerCase()}. Result: ${summary}.`,
    ),
  ]
}
