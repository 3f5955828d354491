import { BridgeError } from '../../../../preload/contract/bridge.ts'

/** Returns a part of the history. Throws if the cluster keeps none, because an empty answer would be false. */
export function requireHistory<T>(part: T | undefined): T {
  if (part !== undefined) return part
  const message = 'a headless lab keeps no history; start the lab with a window to see its past'
  throw new BridgeError({ code: 'unavailable', message })
}
