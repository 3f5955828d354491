import { NotSimulatedError } from '../../kernel/not-simulated.ts'

export class IpError extends Error {
  readonly code: number
  constructor(message: string, code = 1) {
    super(message)
    this.code = code
  }
}

export const unsupported = (object: string, words: string): Error =>
  new NotSimulatedError(`ip ${object} ${words}`.trimEnd(), 'see ip help', {
    manual: 'differences.md#node-tools',
    exitCode: 2,
  })
