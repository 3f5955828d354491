import { NotSimulatedError } from '../../kernel/not-simulated.ts'

export const manual = 'differences.md#packages'

/** The lab has no index of a distribution's packages, so it cannot tell a real name from a mistyped one. */
export function missingPackage(name: string, instead: string, exitCode: number): NotSimulatedError {
  return new NotSimulatedError(`the package ${name}`, `nothing is installed; ${instead}`, { manual, exitCode })
}

/** `request` is the package with its version constraint, as the user wrote it. */
export function missingVersion(request: string, version: string | undefined, exitCode: number): NotSimulatedError {
  const advice =
    version === undefined ? 'ask for it without a version' : `ask for version ${version}, or for no version`
  return new NotSimulatedError(`the package version ${request}`, `it is not installed; ${advice}`, { manual, exitCode })
}
