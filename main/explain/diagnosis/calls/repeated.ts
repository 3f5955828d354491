/** Finds the listed call that a single attempt repeats, such as a user's `curl` in the pod whose calls fail. */
import type { Caller, CallFailure, FailingCall } from '../../../../preload/contract/evidence.ts'
import { labelText } from '../diagnosis.ts'
import type { Snapshot } from '../snapshot.ts'
import { callingPod } from './call.ts'

function failureKey(failure: CallFailure): string | undefined {
  if (failure.type === 'name') return `name ${failure.name} ${failure.status}`
  if (failure.type !== 'connection' && failure.type !== 'http') return undefined
  const dialed = `${failure.protocol} ${failure.dialed.address} ${failure.dialed.port}`
  if (failure.type === 'connection') return `${dialed} ${failure.obstacle.type}`
  const { proxied, host, path, outcome } = failure
  return `${proxied ? `${host} ${proxied.outcome} ${proxied.nearest?.part}` : dialed} ${path} ${outcome}`
}

function clientKey(caller: Caller, snapshot: Snapshot): string {
  const { namespace, labels = {} } = callingPod(caller, snapshot)?.metadata ?? {}
  return `${namespace} ${labelText(Object.fromEntries(Object.entries(labels).sort()))}`
}

export function repeats({ id, caller, failure }: FailingCall, listed: FailingCall, snapshot: Snapshot): boolean {
  if (id === listed.id) return true
  const key = failureKey(failure)
  if (!key || key !== failureKey(listed.failure)) return false
  if (caller.type === 'pod') return listed.caller.type === 'pod' && listed.caller.workload === caller.workload
  // A proxy gives the same answer to every client, and a policy only to those with the same labels.
  if (failure.type === 'http' && failure.proxied) return true
  return caller.type === 'traffic' && clientKey(listed.caller, snapshot) === clientKey(caller, snapshot)
}

/** Gives an attempt the times of the call that it repeats. Some rules speak only about a call that has kept failing. */
export function withTimesOf(listed: readonly FailingCall[], attempt: FailingCall, snapshot: Snapshot): FailingCall {
  const { id, caller, failure } = attempt
  if (listed.some((each) => each.id === id)) return attempt
  return { ...(listed.find((each) => repeats(attempt, each, snapshot)) ?? attempt), id, caller, failure }
}
