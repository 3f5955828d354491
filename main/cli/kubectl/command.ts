import type { KubectlConnector } from './connector.ts'
import type { FlagValues } from '../../api/machinery/flags/values.ts'
import type { Flag } from '../../api/machinery/flags/flag.ts'
import type { Environment, Streams } from '../streams.ts'
import type { Factory } from '../common/connection/factory.ts'

/** A kubectl command. Each has a file in `commands/`, and gets its streams and clients through CommandContext. */
export interface Command {
  readonly name: string
  readonly aliases?: readonly string[]
  /** The usage line, without the leading `kubectl `. */
  readonly use: string
  readonly short: string
  /** The description that --help prints first. */
  readonly long?: string
  readonly flags?: readonly Flag[]
  readonly subcommands?: readonly Command[]
  /**
   * Headings for the subcommands in the help text, in order. A group with `others` also lists all ungrouped
   * subcommands.
   */
  readonly groups?: readonly { readonly title: string; readonly names: readonly string[]; readonly others?: boolean }[]
  readonly hidden?: boolean
  /** Unknown command names for which kubectl suggests this command. */
  readonly suggestFor?: readonly string[]
  /** For a command group: print the help instead of an error for an unknown subcommand. */
  readonly lenient?: boolean
  /** For a command group: without a subcommand, print the help to stdout instead of stderr. */
  readonly helpOnOutput?: boolean
  /** Disables flag parsing, so that everything after the command is an argument. */
  readonly verbatim?: boolean
  /** The minimum exit code on failure, if it is not 1. */
  readonly failureCode?: number
  /** Returns the exit code, or throws CliError or StatusError. A command group has no `run`, and prints its help. */
  readonly run?: (context: CommandContext) => Promise<number | void>
}

export interface CommandContext {
  /** The full command name, such as `kubectl create deployment`. */
  readonly path: string
  readonly flags: FlagValues
  readonly args: readonly string[]
  /** The number of `args` before `--`, or -1 if there is no `--`. */
  readonly argsBeforeDash: number
  readonly streams: Streams
  readonly environment: Environment
  /** Provides the kubeconfig and the API clients, loading each on first use. */
  readonly factory: Factory<KubectlConnector>
}
