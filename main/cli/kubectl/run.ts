import type { KubectlConnector } from './connector.ts'
import { FlagError } from '../../api/machinery/flags/parse.ts'
import { parseCommandFlags } from '../common/flags.ts'
import { FlagValues } from '../../api/machinery/flags/values.ts'
import { StatusError } from '../../api/machinery/status-error.ts'
import { notSimulated, type Environment, type Streams } from '../streams.ts'
import { CliError, ManyErrors, UsageError, usageError } from '../common/cli-error.ts'
import type { Command } from './command.ts'
import { Factory, clientRelease } from '../common/connection/factory.ts'
import { ConnectionError } from '../common/connection/connection-error.ts'
import { declaredGlobalFlags as globalFlags, ignoredFlags, requestTimeoutMs } from '../common/global-flags.ts'
import { helpText } from './help.ts'
import { statusErrorText } from './status-error-text.ts'
import { suggestions } from '../common/suggestions.ts'
import { checkSimulated, refusalIn } from '../common/unsimulated-flags.ts'
import { existsIn } from '../../api/machinery/releases.ts'
import { flagsIn } from './release-flags.ts'
import { kubectlBehaviours } from '../common/kubectl-behaviours.ts'
import { connectionFiles } from '../common/connection/connection-files.ts'
import { withMistake, missingFlag } from '../common/mistake.ts'
import { labelled } from '../common/marks/labelled.ts'

/** Runs one kubectl command line and returns its exit code. All I/O dependencies are passed in. */
export async function runKubectl(
  root: Command,
  argv: readonly string[],
  streams: Streams,
  environment: Environment,
  connect: KubectlConnector,
): Promise<number> {
  let failureCode = 0
  try {
    const plugin = await pluginCode(root, argv, connect)
    if (plugin !== undefined) return plugin
    if (argv[0] === 'help')
      return printHelp(
        root,
        argv.slice(1).filter((word) => !word.startsWith('-')),
        streams,
      )
    const { command: declared, path, rest } = find(root, argv)
    const release = clientRelease(connect)
    const own = flagsIn(declared.flags ?? [], release)
    const command = declared.flags ? { ...declared, flags: own } : declared
    const shadowed = (name: string): boolean => own.some((flag) => flag.name === name)
    const parsed = (() => {
      try {
        if (command.verbatim)
          return { values: new FlagValues([...own, ...globalFlags]), args: rest, argsBeforeDash: -1, help: false }
        return parseCommandFlags([...own, ...globalFlags.filter((flag) => !shadowed(flag.name))], rest)
      } catch (error) {
        throw error instanceof FlagError ? new UsageError(error.message, path) : error
      }
    })()
    const unknown = parsed.values.typed.find(({ flag }) => !existsIn(flag, release))
    if (unknown) throw new UsageError(`unknown flag: --${unknown.flag.name}`, path)
    for (const { flag } of parsed.values.typed)
      if (flag.deprecated) streams.err(`Flag --${flag.name} has been deprecated, ${flag.deprecated}\n`)
    if (parsed.help || !command.run) {
      if (!parsed.help && declared !== root && !command.lenient) {
        if (parsed.args.length > 0) throw usageError(path, `unknown command ${JSON.stringify(parsed.args.join(' '))}`)
        const text = helpText(command, path)
        if (command.helpOnOutput) streams.out(text)
        else streams.err(text)
        return 1
      }
      streams.out(helpText(command, path))
      return 0
    }
    checkSimulated(path, parsed.values, 'differences.md#built-in-kubectl')
    const missing = parsed.values.missing()
    if (missing.length > 0)
      throw withMistake(
        new CliError(`required flag(s) ${missing.map((name) => `"${name}"`).join(', ')} not set`),
        missingFlag(...missing.slice(0, 1)),
      )
    const globals = parsed.values.inherited(globalFlags, shadowed)
    const factory = new Factory(globals, streams, environment, connect, path)
    failureCode = command.failureCode ?? 0
    // Validate --request-timeout even for commands that send no request.
    requestTimeoutMs(globals)
    for (const name of ignoredFlags(globals))
      notSimulated(
        streams,
        `kubectl --${name}`,
        name === 'kuberc' ? 'only its credential plugin policy applies' : 'it has no effect',
        { manual: 'differences.md#built-in-kubectl' },
      )
    await connect.readPipes?.([...connectionFiles(globals, environment), ...templateFiles(parsed.values)])
    const code = await command.run({
      path,
      flags: parsed.values,
      args: parsed.args,
      argsBeforeDash: parsed.argsBeforeDash,
      streams,
      environment,
      factory,
    })
    if (factory.warningCount > 0 && parsed.values.bool('warnings-as-errors'))
      throw new CliError(
        factory.warningCount === 1 ? '1 warning received' : `${factory.warningCount} warnings received`,
      )
    return code ?? 0
  } catch (error) {
    streams.failed?.(error)
    return Math.max(report(error, streams), failureCode)
  }
}

/** The file of an output format such as `go-template-file`. */
function templateFiles(flags: FlagValues): string[] {
  const given = (name: string): string => flags.typed.findLast(({ flag }) => flag.name === name)?.value ?? ''
  const match = /^[a-z-]+file(?:=(.*))?$/is.exec(given('output'))
  return match ? [match[1] ?? '', given('template')].filter((path) => path !== '') : []
}

/** Implements `kubectl help COMMAND…`. */
function printHelp(root: Command, words: readonly string[], streams: Streams): number {
  let command = root
  for (const word of words) {
    const next = command.subcommands?.find(({ name, aliases }) => name === word || aliases?.includes(word))
    if (!next && command === root) {
      streams.err(`Unknown help topic [${words.map((each) => `\`${each}\``).join(' ')}]\n${helpText(root, root.name)}`)
      return 0
    }
    if (!next) break
    command = next
  }
  const path = [root.name, ...words].join(' ')
  streams.out(helpText(command, path))
  return 0
}

/** Runs a plugin if no built-in command matches. Returns its exit code, or undefined if no plugin ran. */
async function pluginCode(
  root: Command,
  argv: readonly string[],
  connector: KubectlConnector,
): Promise<number | undefined> {
  const [first, second = '-'] = argv
  if (first === undefined || first.startsWith('-') || first === 'help') return undefined
  const own = root.subcommands?.find(({ name, aliases }) => name === first || aliases?.includes(first))
  const options = { setsKubectlPath: existsIn(kubectlBehaviours.pluginsGetKubectlPath, clientRelease(connector)) }
  if (!own) return connector.machine.plugin(argv, 1, options)
  // `create` is the only built-in command that plugins may add subcommands to.
  const isBuiltIn = own.subcommands?.some(({ name, aliases }) => name === second || aliases?.includes(second))
  return first === 'create' && !second.startsWith('-') && !isBuiltIn
    ? connector.machine.plugin(argv, 2, options)
    : undefined
}

/** Finds the command in `argv`, skipping flags. `rest` holds its flags and arguments. */
function find(root: Command, argv: readonly string[]): { command: Command; path: string; rest: string[] } {
  const valued = new Set(
    globalFlags
      .filter((flag) => flag.type !== 'bool')
      .flatMap((flag) => [`--${flag.name}`, ...(flag.short ? [`-${flag.short}`] : [])]),
  )
  let command = root
  let path = root.name
  const rest = [...argv]
  for (let index = 0; index < rest.length;) {
    const word = rest[index]!
    if (word === '--') break
    if (word.startsWith('-') && word !== '-') {
      // Only global flags can precede the command. Skip each flag, and its value if that is a separate argument.
      index += valued.has(word) ? 2 : 1
      continue
    }
    const next = command.subcommands?.find((candidate) => candidate.name === word || candidate.aliases?.includes(word))
    if (!next) {
      if (command === root)
        throw new CliError(`unknown command "${word}" for "${path}"${suggestions(root.subcommands ?? [], word)}`)
      break
    }
    command = next
    path = `${path} ${next.name}`
    rest.splice(index, 1)
    if (!command.subcommands) break
  }
  return { command, path, rest }
}

function report(error: unknown, streams: Streams): number {
  const line = (text: string): void => streams.err(...labelled(text.endsWith('\n') ? text : `${text}\n`))
  const refusal = refusalIn(error)
  if (refusal) {
    notSimulated(streams, refusal.feature, refusal.instead, refusal)
    return refusal.exitCode
  }
  if (error instanceof ManyErrors) {
    for (const one of error.errors) {
      if (refusalIn(one)) report(one, streams)
      else line(errorText(one))
    }
    return 1
  }
  if (error instanceof CliError) {
    if (error.message !== '')
      line(`${error.prefixed && !error.message.startsWith('error: ') ? 'error: ' : ''}${error.message}`)
    return error.exitCode
  }
  // A validation message keeps its own last line break.
  if (error instanceof StatusError && error.reason === 'Invalid') streams.err(...labelled(`${errorText(error)}\n`))
  else if (error instanceof StatusError || error instanceof ConnectionError) line(errorText(error))
  else line(`error: ${errorText(error)}`)
  return 1
}

/** Formats one error of a ManyErrors. */
function errorText(error: unknown): string {
  if (error instanceof StatusError) return statusErrorText(error)
  return error instanceof Error ? error.message : String(error)
}
