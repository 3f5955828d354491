import type { CommandSummary, HistoryRecord } from '../../../preload/contract/history.ts'
import type { CloudAction } from '../../../preload/contract/topics/cloud.ts'
import { cloudWords } from '../../../preload/contract/work-wording.ts'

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

/** The words before the operation's name. */
export function callCause({ reason, kind, operation }: CloudAction): string {
  const [, todo, object] = cloudWords(operation)
  return `${reason}, so the ${kind} controller asked to ${todo} a ${object}`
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

/** Why a subject has no call, as a clause. */
export function callAbsence(command: CommandSummary | undefined): string {
  if (command && !command.changed) return 'it changed no object'
  return 'no call to the provider has followed. Only Nodes and Services of type LoadBalancer need one'
}
