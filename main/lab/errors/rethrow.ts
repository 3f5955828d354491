import { BridgeError } from '../../../preload/contract/bridge.ts'
import { SpecError } from '../../cluster/spec/spec.ts'
import { explainDiskFull } from './disk-full.ts'
import { LabUsageError } from './usage-error.ts'

/** Throws an error as the BridgeError that a window expects. */
export function rethrow(error: Error): never {
  const invalid = error instanceof LabUsageError || error instanceof SpecError
  throw new BridgeError({ code: invalid ? 'invalid' : 'unavailable', message: explainDiskFull(error.message) })
}
