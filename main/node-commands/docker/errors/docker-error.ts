import { NotSimulatedError } from '../../../kernel/not-simulated.ts'

/** An error whose message the command prints unchanged. */
export class DockerError extends Error {
  readonly exitCode: number
  constructor(message: string, exitCode = 1) {
    super(message)
    this.exitCode = exitCode
  }
}

export function notSimulated(feature: string, instead = 'the command fails', exitCode = 1): NotSimulatedError {
  return new NotSimulatedError(feature, instead, { manual: 'images.md#build-limits', exitCode })
}
