/** What kubectx and kubens share. They follow github.com/ahmetb/kubectx. */
import type { FlagValues } from '../../api/machinery/flags/values.ts'
import { directives, printCompletion } from '../common/completion/protocol.ts'
import type { KubeConfig } from '../common/config/kubeconfig.ts'
import { configPaths, type ConfigFiles } from '../common/config/load.ts'
import { Factory, type Connector } from '../common/connection/factory.ts'
import { parseCommandFlags } from '../common/flags.ts'
import { globalFlags } from '../common/global-flags.ts'
import { refusalIn } from '../common/unsimulated-flags.ts'
import { notSimulated, type Environment, type Streams } from '../streams.ts'

export const version = 'v0.11.0'

export interface ToolParts {
  readonly streams: Streams
  readonly environment: Environment
  readonly connector: Connector
  readonly files: ConfigFiles
}

const colours = { active: '32;1', success: '32', warning: '33;1', error: '31;1' } as const

export const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error))

/** Runs `work`, and puts `prefix` in front of its error's message, as Go programs do. */
export async function wrapping<T>(prefix: string, work: () => T | Promise<T>): Promise<T> {
  try {
    return await work()
  } catch (error) {
    throw refusalIn(error) ?? new Error(`${prefix}: ${messageOf(error)}`, { cause: error })
  }
}

/** One run of kubectx or kubens. */
export class Switcher {
  readonly #parts: ToolParts
  /** They take none of kubectl's flags. */
  readonly #flags: FlagValues = parseCommandFlags(globalFlags, []).values

  constructor(parts: ToolParts) {
    this.#parts = parts
  }

  async run(work: () => Promise<void>): Promise<number> {
    try {
      await work()
      return 0
    } catch (error) {
      const refusal = refusalIn(error)
      if (refusal) notSimulated(this.#parts.streams, refusal.feature, refusal.instead, refusal)
      else this.#parts.streams.err(`${this.coloured('error', 'error: ')}${messageOf(error)}\n`)
      return 1
    }
  }

  factory(): Factory {
    const { streams, environment, connector } = this.#parts
    return new Factory(this.#flags, streams, environment, connector)
  }

  get #paths(): string[] {
    return configPaths(this.#flags, this.#parts.environment, this.#parts.files)
  }

  get hasConfig(): boolean {
    return this.#paths.some((path) => this.#parts.files.exists(path))
  }

  config(): Promise<KubeConfig> {
    return wrapping('kubeconfig error', () => {
      if (this.hasConfig) return this.#parts.connector.config(this.#flags)
      throw new Error(`failed to load: kubeconfig file not found: open ${this.#paths[0]}: file does not exist`)
    })
  }

  changeConfig(change: (config: KubeConfig) => KubeConfig): void {
    this.#parts.connector.changeConfig(this.#flags, change)
  }

  #statePath(name: string): string {
    const { variables, homeFolder } = this.#parts.environment
    return this.#parts.files.resolve(variables.XDG_CACHE_HOME || `${homeFolder}/.kube`, `./${name}`)
  }

  /** The choice that `-` goes back to, or ''. */
  previous(name: string): string {
    const [{ files }, path] = [this.#parts, this.#statePath(name)]
    return files.exists(path) ? new TextDecoder().decode(files.read(path)).trim() : ''
  }

  keepPrevious(name: string, value: string): void {
    this.#parts.files.replace(this.#statePath(name), value)
  }

  coloured(colour: keyof typeof colours, text: string): string {
    const { NO_COLOR, TERM } = this.#parts.environment.variables
    return this.#parts.streams.terminal && !NO_COLOR && TERM !== 'dumb'
      ? `\x1b[${colours[colour]}m${text}\x1b[0m`
      : text
  }

  print(text: string): void {
    this.#parts.streams.out(`${text}\n`)
  }

  list(names: readonly string[], active: string | undefined): void {
    for (const name of names) this.print(name === active ? this.coloured('active', name) : name)
  }

  succeed(text: string): void {
    this.#parts.streams.err(`${this.coloured('success', '✔ ')}${text}\n`)
  }

  warn(text: string): void {
    this.#parts.streams.err(`${this.coloured('warning', 'warning: ')}${text}\n`)
  }

  /** Answers the shell's Tab, which asks every program in cobra's way. Returns false for any other command line. */
  async complete(
    [request = '', ...words]: readonly string[],
    options: readonly string[],
    names: () => Promise<readonly string[]>,
  ): Promise<boolean> {
    if (!/^__complete(?:NoDesc)?$/.test(request)) return false
    const word = words.at(-1) ?? ''
    const candidates = (word.startsWith('-') ? options : await names()).filter((each) => each.startsWith(word))
    printCompletion(this.#parts.streams, { candidates, directive: directives.noFiles }, request === '__complete')
    return true
  }
}
