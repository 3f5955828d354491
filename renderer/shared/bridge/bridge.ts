import type { ApiRequest } from '../../../preload/contract/api.ts'
import { BridgeError, type Bridge } from '../../../preload/contract/bridge.ts'
import type { ArgumentOf, CallName, Calls, ResultOf } from '../../../preload/contract/services.ts'
import { changingCalls } from './availability.ts'
import { soughtAt, viewAt } from './past.ts'
import { withheldResults } from './withheld/results.ts'
import { withholdsDiagnoses } from './withheld/visible-part.ts'

/** Returns the user's answer if the call needs one. */
type CallGuard = (name: CallName, argument: unknown) => Promise<void> | undefined

let current: Bridge | undefined
let guard: CallGuard | undefined

/** A call was not made, because the user cancelled the question about it. */
export class CancelledCall extends Error {}

/** Sets the window's bridge. Called when the app mounts, and in each test. */
export function useBridge(bridge: Bridge): void {
  current = bridge
  guard = undefined
}

/** Holds each call on this bridge until `next` resolves, and drops it if that rejects. */
export function guardCalls(next: CallGuard): void {
  guard = next
}

export function bridge(): Bridge {
  if (!current) throw new Error('the window has no bridge yet')
  return current
}

export const changesCluster = (name: string, argument: unknown): boolean =>
  name === 'api.request' ? (argument as ApiRequest).method !== 'GET' : changingCalls.test(name)

/** Calls the lab over the bridge. Rejects with a BridgeError, or with a CancelledCall. */
export const call: typeof callUnasked = (name, argument) =>
  guard?.(name, argument)?.then(() => callUnasked(name, argument)) ?? callUnasked(name, argument)

/** Like `call`, for a caller that has already asked the user, or knows that nothing is lost. */
export function callUnasked<N extends CallName>(name: N, argument: ArgumentOf<Calls[N]>): Promise<ResultOf<Calls[N]>> {
  const isChange = changesCluster(name, argument)
  if (isChange && soughtAt.value !== undefined) {
    const message = 'The past is read-only. Choose "Back to now" first.'
    return Promise.reject(new BridgeError({ code: 'invalid', message }))
  }
  // A chapter gives way to the present, where the change happens.
  if (isChange) viewAt(undefined)
  const result = bridge().call(name, argument)
  const withheld = withheldResults[name]
  return withheld ? result.then((whole) => (withholdsDiagnoses.value ? withheld(whole) : whole)) : result
}
