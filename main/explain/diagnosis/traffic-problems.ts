/** Traffic says what happened to its requests, and takes the reason from Problems. */
import type { FailingCall } from '../../../preload/contract/evidence.ts'
import type { TrafficFailure } from '../../../preload/contract/traffic.ts'
import type { Problem } from './problems.ts'

/** False for requests that were lost before the call last began to fail. `lastAt` is the start of a second. */
export const isCallOf = (failure: TrafficFailure, call: FailingCall | undefined): boolean =>
  call !== undefined && call.id === failure.call && call.since < failure.lastAt + 2_000

export function problemOfTraffic(failure: TrafficFailure, problems: readonly Problem[]): Problem | undefined {
  return problems.find(({ members }) => members.some(({ call }) => isCallOf(failure, call)))
}
