import type { Flag } from '../../api/machinery/flags/flag.ts'
import type { FlagValues } from '../../api/machinery/flags/values.ts'
import { NotSimulatedError } from '../../kernel/not-simulated.ts'

/** `names` is a list such as `verify l|labels=`: `l` is a short name, and `=` marks a flag that takes a value. */
function flagsOf(names: string, help: string): Flag[] {
  return [...names.matchAll(/(?:(\w)\|)?([\w-]+)(=?)/g)].map(([, short, name = '', takesValue]) => ({
    name,
    short,
    type: takesValue ? 'string' : 'bool',
    help,
  }))
}

/** Declares flags of the real tool that `checkSimulated` refuses. */
export const refused = (names: string): Flag[] =>
  flagsOf(names, 'Not simulated').map((flag) => ({ ...flag, isRefused: true }))

/** Declares flags of the real tool that would change nothing in a lab. */
export const withoutEffect = (names: string): Flag[] => flagsOf(names, 'Has no effect here')

/** Throws NotSimulatedError for a refused flag, unless it is turned off or empty. */
export function checkSimulated(command: string, values: FlagValues, manual: string): void {
  for (const { flag, value } of values.typed)
    if ('isRefused' in flag && value !== (flag.type === 'bool' ? 'false' : ''))
      throw new NotSimulatedError(`${command} --${flag.name}`, 'the command fails', { manual })
}

/** Finds a refusal that other errors have wrapped. */
export function refusalIn(error: unknown): NotSimulatedError | undefined {
  return error instanceof NotSimulatedError ? error : error instanceof Error ? refusalIn(error.cause) : undefined
}
