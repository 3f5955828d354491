import { NotSimulatedError } from '../../kernel/not-simulated.ts'
import type { ProcessContext } from '../../node/runtime/processes/program.ts'

export const manual = 'differences.md#packages'

/** The lab has no index of a distribution's packages, so it cannot tell a real name from a mistyped one. */
export function missingPackage(name: string, instead: string, exitCode: number): NotSimulatedError {
  return new NotSimulatedError(`the package ${name}`, `nothing is installed; ${instead}`, { manual, exitCode })
}

/** `request` is the package with its version constraint, as the user wrote it. */
export function noteOtherVersion(context: ProcessContext, request: string, version?: string): void {
  const other = version === undefined ? 'the built-in version' : `version ${version}`
  context.notSimulated(`the package version ${request}`, `${other} stands in`, { manual })
}
