import type { FlagDeclaration } from '../../../api/machinery/flags/flag.ts'
import { FlagError, parseFlags } from '../../../api/machinery/flags/parse.ts'
import { DockerError, notSimulated } from '../errors/docker-error.ts'
import { isRealFlag } from './real-interface.ts'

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

export interface FlagOwner {
  readonly engine: string
  /** Empty for the flags before the command. */
  readonly command: string
}

/** Parses flags and operands. With `commandFollows`, flags end at the first operand. Throws DockerError. */
export function parseArguments(
  { engine, command }: FlagOwner,
  words: readonly string[],
  declared: string,
  commandFollows = false,
): ParsedArguments {
  try {
    const { values, args } = parseFlags(declarationsOf(declared), words, { interspersed: !commandFollows })
    const on = values.typed.filter(({ flag }) => flag.type !== 'bool' || values.bool(flag.name))
    return { flags: new Map(on.map(({ flag }) => [flag.name, values.list(flag.name)])), operands: args }
  } catch (error) {
    if (!(error instanceof FlagError)) throw error
    const flag = error.unknownFlag
    if (flag !== undefined && isRealFlag(engine, command, flag))
      throw notSimulated([engine, command, flag].filter(Boolean).join(' '), 'the command fails', 125)
    throw new DockerError(error.message, 125)
  }
}
