import type { FlagDeclaration } from '../../api/machinery/flags/flag.ts'
import { parseFlags, type ParsedFlags, type ParseOptions } from '../../api/machinery/flags/parse.ts'

const helpFlag: FlagDeclaration = { name: 'help', short: 'h', type: 'bool' }

export interface CommandFlags extends Omit<ParsedFlags, 'unknown'> {
  readonly help: boolean
}

/** Parses a command's flags, and the `--help` that cobra adds to every command. Throws FlagError. */
export function parseCommandFlags(
  flags: readonly FlagDeclaration[],
  words: readonly string[],
  options: ParseOptions = {},
): CommandFlags {
  const parsed = parseFlags([helpFlag, ...flags], words, { underscores: true, ...options })
  return { ...parsed, help: parsed.values.bool('help') }
}
