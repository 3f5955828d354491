import { splitKey } from '../../../main/api/machinery/object.ts'
import { code } from '../../../main/text/marked-text.ts'
import type { HistoryRecord } from '../../../preload/contract/history.ts'
import { lowerFirst } from '../../../preload/contract/letter-case.ts'
import type { CloudAction } from '../../../preload/contract/topics/cloud.ts'
import { cloudWords } from '../../../preload/contract/work-wording.ts'
import { markedName } from '../picture/marked-name.ts'

type CallRecord = HistoryRecord<'cloud-call'>

/** The call to describe: one that failed, else the last for a Service, else the last. `records` are oldest first. */
export function mainCall(records: readonly CallRecord[]): CallRecord | undefined {
  const current = [...new Map(records.map((each) => [`${each.facts.kind} ${each.facts.key}`, each])).values()].sort(
    (a, b) => a.time - b.time,
  )
  return (
    current.findLast(({ facts }) => facts.state === 'failed') ??
    current.findLast(({ facts }) => facts.kind !== 'route') ??
    current.at(-1)
  )
}

const owners = { service: 'Service', node: 'Node', route: 'pod range' } as const

/** Marks the words with a digit, such as addresses, and the first that is `name`. */
function withNames(text: string, name: string): string {
  const words = text.split(' ')
  const at = words.indexOf(name)
  return words.map((word, index) => (index === at || /\d/.test(word) ? code(word) : word)).join(' ')
}

/** Words a call as the dashboard's sentence. The picture has the operation's name, and the error. */
export function callCaption({ kind, key, operation, state, reason, result, resource }: CloudAction): string {
  const [, todo, object] = cloudWords(operation)
  const owner = `${owners[kind]} ${markedName(key)}`
  const task = object === 'Node' ? `${todo} ${owner}` : `${todo} a ${object} for ${owner}`
  if (state === 'pending') return `It asked to ${task}, and had no answer yet.`
  if (state === 'failed') return `It failed to ${task}, and queued a retry.`
  const name = kind === 'service' ? splitKey(key).name : key
  const cause = withNames(reason, name)
  if (operation === 'PutLoadBalancer' && resource) {
    const address = code(resource.name)
    return reason.endsWith('changed')
      ? `${cause}, so it updated the load balancer ${address}.`
      : `It set up a load balancer for ${owner}, with the external IP ${address}.`
  }
  if (operation === 'DeleteLoadBalancer') return `${cause}, so it removed the load balancer.`
  if (operation === 'DescribeInstances') return `It looked up the machine of ${owner}. ${withNames(result, name)}.`
  return `${cause}, so ${withNames(lowerFirst(result), name)}.`
}

export function callOutcome({ state, result, isRetry }: CloudAction): string {
  if (state === 'pending') return 'It had no answer yet.'
  if (state === 'failed') return `The call failed, and was queued for a retry: ${result}.`
  return `${isRetry ? 'A retry succeeded. ' : ''}${result}.`
}

export const callSteps = (call: CloudAction): string[] => [
  `${call.reason}.`,
  `The ${call.kind} controller called ${call.operation}.`,
  callOutcome(call),
]
