import type { ApiRequest } from '../../../preload/contract/api.ts'
import { BridgeError, type Bridge } from '../../../preload/contract/bridge.ts'
import type { ArgumentOf, CallName, Calls, ResultOf } from '../../../preload/contract/services.ts'
import { changingCalls } from './availability.ts'
import { soughtAt, viewAt } from './past.ts'

let current: Bridge | undefined

/** Sets the window's bridge. Called when the app mounts, and in each test. */
export function useBridge(bridge: Bridge): void {
  current = bridge
}

export function bridge(): Bridge {
  if (!current) throw new Error('the window has no bridge yet')
  return current
}

export const changesCluster = (name: string, argument: unknown): boolean =>
  name === 'api.request' ? (argument as ApiRequest).method !== 'GET' : changingCalls.test(name)

/** Calls the lab over the bridge. Rejects with a BridgeError. */
export function call<N extends CallName>(name: N, argument: ArgumentOf<Calls[N]>): Promise<ResultOf<Calls[N]>> {
  const isChange = changesCluster(name, argument)
  if (isChange && soughtAt.value !== undefined) {
    const message = 'The past is read-only. Choose "Back to now" first.'
    return Promise.reject(new BridgeError({ code: 'invalid', message }))
  }
  // A chapter gives way to the present, where the change happens.
  if (isChange) viewAt(undefined)
  return bridge().call(name, argument)
}
