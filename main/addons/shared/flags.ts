/** The only file of the add-ons that reads a program's raw arguments. */
import { CommandLine, flagTable, type FlagKind } from '../../api/machinery/command-line.ts'
import type { FlagDeclaration } from '../../api/machinery/flags/flag.ts'
import { FlagError, parseFlags, type ParsedFlags, type ParseOptions } from '../../api/machinery/flags/parse.ts'
import { tolerates } from '../../programs/lib/lenient-flags.ts'
import type { ProcessContext, Program } from '../../node/runtime/processes/program.ts'
import { readGoFlags, type FlagDefault, type GoFlags } from '../../programs/lib/go-flags.ts'

export type Invocation = Pick<ProcessContext, 'argv'>

/** For a program that classifies its flags itself. Throws FlagError. */
export function parseArguments(
  { argv }: Invocation,
  flags: readonly FlagDeclaration[],
  options?: ParseOptions,
): ParsedFlags {
  return parseFlags(flags, argv.slice(1), options)
}

/** For a program that lists all its flags. After printing an error, returns undefined. */
export function flagsWithDefaults<T extends Readonly<Record<string, FlagDefault>>>(
  context: ProcessContext,
  defaults: T,
): Promise<GoFlags<T> | undefined> {
  return readGoFlags(context, context.argv.slice(1), defaults)
}

/** The words before the first flag, which name a subcommand. */
export function operandsOf({ argv }: Invocation): readonly string[] {
  const firstFlag = argv.findIndex((word, at) => at > 0 && word.startsWith('-'))
  return argv.slice(1, firstFlag < 0 ? undefined : firstFlag)
}

/** Every flag's last value, by `--name`, for a program whose flags are open-ended. */
export function openFlags(invocation: Invocation): { flags: ReadonlyMap<string, string>; args: readonly string[] } {
  const { unknownValues, args } = parseArguments(invocation, [], {
    syntax: 'go',
    interspersed: true,
    allowUnknown: true,
  })
  return { flags: unknownValues, args }
}

export interface Usage {
  readonly program: string
  readonly syntax?: ParseOptions['syntax']
  /** Flag names by type, separated by white space. */
  readonly simulated: Partial<Record<FlagKind, string>>
  /** Shorthand letters by flag name. */
  readonly short?: Readonly<Record<string, string>>
  /** Flags that ask for what happens anyway, or for what a lab cannot show. */
  readonly noEffect?: string
  /** Matches the names of the real program's remaining flags, if all are known. */
  readonly others?: RegExp
}

function parseValidFlags({ argv }: Invocation, flags: readonly FlagDeclaration[], options: ParseOptions): ParsedFlags {
  const groups: string[][] = [[]]
  for (const word of argv.slice(1))
    if (word.startsWith('-')) groups.push([word])
    else groups.at(-1)!.push(word)
  const isValid = (words: string[]): boolean => {
    try {
      parseFlags(flags, words, options)
      return true
    } catch (error) {
      if (error instanceof FlagError) return false
      throw error
    }
  }
  return parseFlags(flags, groups.filter(isValid).flat(), options)
}

const loggingFlags = 'v vmodule logtostderr alsologtostderr'

/**
 * A program that gets its flags parsed. A bad value ends it. Any other flag is named in its log but does not end it,
 * because one program stands for all releases of an image.
 */
export function withFlags(
  usage: Usage,
  run: (context: ProcessContext, flags: CommandLine) => ReturnType<Program>,
): Program {
  const { program, syntax, simulated, short, noEffect = '', others } = usage
  const declared = [...flagTable(simulated).values()].map((flag) => ({ short: short?.[flag.name], ...flag }))
  const silent = `${loggingFlags} ${noEffect}`.split(/\s+/)
  const options = { syntax, interspersed: true, allowUnknown: true }
  return async (context) => {
    let parsed: ParsedFlags
    try {
      parsed = parseArguments(context, declared, options)
    } catch (error) {
      if (!(error instanceof FlagError)) throw error
      if (!tolerates(context, program, error.message)) {
        await context.stderr.write(`${syntax === 'go' ? '' : 'Error: '}${error.message}\n`)
        return syntax === 'go' ? 2 : 1
      }
      parsed = parseValidFlags(context, declared, options)
    }
    for (const flag of parsed.unknownValues.keys()) {
      const name = flag.replace(/^--?/, '')
      if (silent.includes(name)) continue
      const instead =
        others?.test(name) === false
          ? `it is ignored, but the real one exits with "unknown flag: ${flag}"`
          : 'it has no effect'
      context.notSimulated(`${program} ${flag}`, instead, { manual: 'addons.md' })
    }
    return run(context, CommandLine.of(parsed.values))
  }
}
