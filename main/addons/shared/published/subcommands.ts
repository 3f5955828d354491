import { extensionsManual } from '../../../api/kinds/routing-extensions.ts'
import type { FlagDeclaration } from '../../../api/machinery/flags/flag.ts'
import type { FlagValues } from '../../../api/machinery/flags/values.ts'
import { NotSimulatedError } from '../../../kernel/not-simulated.ts'
import type { ProcessContext, Program } from '../../../node/runtime/processes/program.ts'
import { operandsOf, parseArguments } from '../flags.ts'

export interface Subcommand {
  readonly flags: readonly FlagDeclaration[]
  run(context: ProcessContext, flags: FlagValues): Promise<number> | number
}

/**
 * A program in the style of cobra, whose commands may have several words. Releases differ in their flags, so one that
 * is not declared counts as not simulated.
 */
export function withSubcommands(program: string, commands: Readonly<Record<string, Subcommand>>): Program {
  return async (context) => {
    const words = operandsOf(context)
    const name = Object.keys(commands).find((each) => each.split(' ').every((word, at) => word === words[at]))
    if (name === undefined) {
      const known = Object.keys(commands).join(', ')
      if (words[0] !== undefined)
        throw new NotSimulatedError(`${program} ${words[0]}`, `use one of ${known}`, { manual: extensionsManual })
      await context.stdout.write(`Usage:\n  ${program} [command]\n\nAvailable Commands: ${known}\n`)
      return 0
    }
    const command = commands[name]!
    try {
      const { values, unknown } = parseArguments(context, command.flags, { allowUnknown: true })
      for (const flag of unknown)
        context.notSimulated(`${program} ${name} ${flag}`, 'it has no effect', { manual: extensionsManual })
      return await command.run(context, values)
    } catch (error) {
      if (error instanceof NotSimulatedError || context.scope.closed) throw error
      await context.stderr.write(`Error: ${(error as Error).message}\n`)
      return 1
    }
  }
}
