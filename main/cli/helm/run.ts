import { choicesCommand } from '../../api/machinery/flags/candidate.ts'
import type { FlagValues } from '../../api/machinery/flags/values.ts'
import { printCompletion } from '../common/completion/protocol.ts'
import { Factory, type Connector } from '../common/connection/factory.ts'
import { parseCommandFlags } from '../common/flags.ts'
import { suggestions } from '../common/suggestions.ts'
import { checkSimulated, refusalIn } from '../common/unsimulated-flags.ts'
import { notSimulated, type Environment, type Streams } from '../streams.ts'
import { findCommand, nameOf, rootCommand, type FoundCommand } from './command-tree.ts'
import { errorText } from './commands/install.ts'
import { complete } from './complete.ts'
import { choicesAt } from './completion-choices.ts'
import { applyEnvironment, globalFlags, kubectlValues } from './global-flags.ts'
import { Helm } from './helm.ts'
import { helpText, usageOf } from './help.ts'
import type { HelmMachine } from './machine.ts'
import { manual, refusal } from './unsimulated.ts'
import { connectionFiles } from '../common/connection/connection-files.ts'
import { withMistake, wrongArguments } from '../common/mistake.ts'
import { labelled } from '../common/marks/labelled.ts'

export interface HelmHost {
  readonly streams: Streams
  readonly environment: Environment
  readonly connector: Connector
  readonly machine: HelmMachine
}

/** Runs one helm command line and returns its exit code. */
export async function runHelm(argv: readonly string[], host: HelmHost): Promise<number> {
  const { streams } = host
  const [first, ...rest] = argv
  try {
    if (first === '__complete' || first === '__completeNoDesc') {
      const completion = await complete(rest, (...parts) => helmFor(host, ...parts))
      printCompletion(streams, completion, first === '__complete')
    } else if (first === choicesCommand)
      streams.out(JSON.stringify(await choicesAt(rest, (...parts) => helmFor(host, ...parts))))
    else await run(findCommand(first === 'help' ? [...rest, '--help'] : argv), host)
    return 0
  } catch (error) {
    streams.failed?.(error)
    const refused = refusalIn(error)
    if (refused) notSimulated(streams, refused.feature, refused.instead, refused)
    else streams.err(...labelled(`Error: ${errorText(error)}\n`))
    return 1
  }
}

async function run(found: FoundCommand, host: HelmHost): Promise<void> {
  const { streams } = host
  const { command, path, rest } = found
  if (command.isRefused) throw refusal(path)
  if (command === rootCommand) checkNoCommand(rest)
  const { values, args, help } = parseCommandFlags([...found.flags, ...globalFlags], rest, { underscores: false })
  if (help || !command.run) return streams.out(helpText(found))
  checkSimulated(path, values, manual)
  checkArgumentCount(found, args.length)
  for (const { flag } of values.typed)
    if (flag.deprecated) streams.err(`Flag --${flag.name} has been deprecated, ${flag.deprecated}\n`)
  const helm = helmFor(host, found, values, args)
  await host.connector.readPipes?.(connectionFiles(kubectlValues(values), host.environment))
  await command.run(helm)
}

function helmFor(host: HelmHost, found: FoundCommand, flags: FlagValues, args: readonly string[]): Helm {
  const { streams, environment, connector } = host
  applyEnvironment([...found.flags, ...globalFlags], flags, environment)
  const factory = new Factory(kubectlValues(flags), streams, environment, connector, found.path)
  return new Helm({ ...host, flags, args }, factory)
}

function checkNoCommand(words: readonly string[]): void {
  const [word] = parseCommandFlags(globalFlags, words, { underscores: false, interspersed: false }).args
  if (word === undefined) return
  const names = rootCommand.subcommands!.map((each) => ({ name: nameOf(each), hidden: each.hidden }))
  throw new Error(`unknown command "${word}" for "helm"${suggestions(names, word)}\nRun 'helm --help' for usage.`)
}

function checkArgumentCount(found: FoundCommand, count: number): void {
  const [least, most] = found.command.args ?? [0, 0]
  if (count >= least && count <= most) return
  const limit = count < least ? least : most
  const amount = `${least === most ? '' : count < least ? 'at least ' : 'at most '}${limit} argument${limit === 1 ? '' : 's'}`
  throw withMistake(
    new Error(
      `"${found.path}" ${most === 0 ? 'accepts no arguments' : `requires ${amount}`}\n\nUsage:  ${usageOf(found)}`,
    ),
    wrongArguments,
  )
}
