import { referenceTo, type ApiObject } from '../../../../main/explain/objects/object.ts'
import { labelQueryOf, queryText } from '../../../../main/explain/objects/relations/selectors.ts'
import { buildCommand } from '../../../../main/text/build-command.ts'
import { counted } from '../../../../main/text/number.ts'
import type { UsageChart, UsageQuery, UsageSample } from '../../../../preload/contract/topics/usage.ts'
import { figureText } from './plot.ts'

export function buildQuery(object: ApiObject, container: string | undefined): UsageQuery {
  const labels = labelQueryOf(object)
  return { ...referenceTo(object), container, selector: labels?.type === 'Pod' ? queryText(labels) : undefined }
}

/** Builds the command that prints the chart's latest figures. */
export function buildTopCommand({ kind, namespace, name, selector, container }: UsageQuery): string {
  if (kind === 'Node') return buildCommand('kubectl top node', [name])
  if (kind === 'Pod') return buildCommand('kubectl top pod', [name], { '-n': namespace, '--containers': !!container })
  return buildCommand('kubectl top pods', [], { '-n': namespace, '-l': selector, '--sum': true })
}

export function describeSample({ cpu, memory, count, throttled }: UsageSample, kind: string): string {
  const pods = kind === 'Pod' || kind === 'Node' ? '' : `, in ${counted(count, 'pod')}`
  const throttling = throttled ? ` A container was throttled in ${Math.round(100 * throttled)} % of its periods.` : ''
  return `${figureText('cpu', cpu)} of CPU and ${figureText('memory', memory)} of memory${pods}.${throttling}`
}

/** Says why there is no figure for the chart's last instant. */
export function describeState(state: Exclude<UsageChart['state'], 'measured'>, kind: string): string {
  return {
    unsampled:
      'There is no current sample. metrics-server needs up to a minute after a start, and a kubelet that answers.',
    stopped: kind === 'Pod' ? 'The pod is not running, so it has no usage.' : 'None of its pods is running.',
    gone: `The ${kind} has been deleted. Its samples stay for 30 minutes.`,
    silent: 'The metrics API is not answering. metrics-server may be starting, or may have failed.',
    'no-api': 'Nothing measures usage, because this cluster has no metrics API. Install metrics-server to get one.',
  }[state]
}
