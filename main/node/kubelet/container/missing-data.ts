import type { MissingData } from '../../../../preload/contract/object-failure.ts'
import { withFailure } from '../../../api/machinery/typed-failure.ts'

/** `setup` for a volume, and `start` for a variable. */
type Stage = 'setup' | 'start'

export function missingObject(stage: Stage, kind: MissingData['kind'], name = ''): Error {
  const error = new Error(`${kind.toLowerCase()} "${name}" not found`)
  return withFailure(error, stage, { reason: 'missing-object', kind, name })
}

export function missingKey(stage: Stage, kind: MissingData['kind'], key: string, message: string): Error {
  return withFailure(new Error(message), stage, { reason: 'missing-key', kind, key })
}
