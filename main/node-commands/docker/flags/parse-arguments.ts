import type { FlagDeclaration } from '../../../api/machinery/flags/flag.ts'
import { FlagError, parseFlags } from '../../../api/machinery/flags/parse.ts'
import { DockerError } from '../errors/docker-error.ts'

export interface ParsedArguments {
  /** All values of each flag, keyed by the flag's first name. A boolean flag that is false is absent. */
  readonly flags: ReadonlyMap<string, readonly string[]>
  readonly operands: readonly string[]
}

/** Parses a flag list such as `all|a name=`: aliases are joined by `|`, and `=` marks a flag that takes a value. */
function declarationsOf(declared: string): FlagDeclaration[] {
  return (declared.match(/\S+/g) ?? []).map((entry) => {
    const [name = '', ...others] = entry.replace('=', '').split('|')
    return {
      name,
      short: others.find((other) => other.length === 1),
      aliases: others.filter((other) => other.length > 1),
      type: entry.endsWith('=') ? 'array' : 'bool',
    }
  })
}

/** Parses flags and operands. With `commandFollows`, flags end at the first operand. Throws DockerError. */
export function parseArguments(words: readonly string[], declared: string, commandFollows = false): ParsedArguments {
  try {
    const { values, args } = parseFlags(declarationsOf(declared), words, { interspersed: !commandFollows })
    const on = values.typed.filter(({ flag }) => flag.type !== 'bool' || values.bool(flag.name))
    return { flags: new Map(on.map(({ flag }) => [flag.name, values.list(flag.name)])), operands: args }
  } catch (error) {
    if (!(error instanceof FlagError)) throw error
    throw new DockerError(
      error.unknownFlag ? `unknown flag, or not simulated: ${error.unknownFlag}` : error.message,
      125,
    )
  }
}
