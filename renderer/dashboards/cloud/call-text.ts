import { code, prose, type Prose } from '../../../main/text/marked-text.ts'
import type { HistoryRecord } from '../../../preload/contract/history.ts'
import { asSentence } from '../../../preload/contract/letter-case.ts'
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

/** Words a call as the dashboard's sentence. The picture has the operation's name, and the error. */
export function callCaption({ kind, key, operation, state, reason, isUpdate, result, resource }: CloudAction): Prose {
  const [, todo, object] = cloudWords(operation)
  const owner = prose`${owners[kind]} ${markedName(key)}`
  const task = object === 'Node' ? prose`${todo} ${owner}` : prose`${todo} a ${object} for ${owner}`
  if (state === 'pending') return prose`It asked to ${task}, and had no answer yet.`
  if (state === 'failed') return prose`It failed to ${task}, and queued a retry.`
  if (operation === 'PutLoadBalancer' && resource) {
    const address = code(resource.name)
    return isUpdate
      ? prose`${reason}, so it updated the load balancer ${address}.`
      : prose`It set up a load balancer for ${owner}, with the external IP ${address}.`
  }
  if (operation === 'DeleteLoadBalancer') return prose`${reason}, so it removed the load balancer.`
  if (operation === 'DescribeInstances') return prose`It looked up the machine of ${owner}. ${asSentence(result)}`
  return prose`${reason}, so ${result}.`
}

export function callOutcome({ state, result, isRetry }: CloudAction): Prose {
  if (state === 'pending') return 'It had no answer yet.'
  if (state === 'failed') return prose`The call failed, and was queued for a retry: ${result}.`
  return prose`${isRetry ? 'A retry succeeded. ' : ''}${asSentence(result)}`
}

export const callSteps = (call: CloudAction): Prose[] => [
  prose`${call.reason}.`,
  `The ${call.kind} controller called ${call.operation}.`,
  callOutcome(call),
]
