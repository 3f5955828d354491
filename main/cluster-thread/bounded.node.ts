import { BridgeError } from '../../preload/contract/bridge.ts'

export function bounded(value: unknown, min: number, max: number): number {
  if (typeof value !== 'number' || !(value >= min && value <= max))
    throw new BridgeError({
      code: 'invalid',
      message: `expected a number from ${min} to ${max}, not ${JSON.stringify(value)}`,
    })
  return value
}
