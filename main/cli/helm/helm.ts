import type { FlagValues } from '../../api/machinery/flags/values.ts'
import type { Flag } from '../../api/machinery/flags/flag.ts'
import type { Connector, Factory } from '../common/connection/factory.ts'
import type { Environment, Streams } from '../streams.ts'
import type { HelmMachine } from './machine.ts'
import { Cluster } from './release/cluster.ts'
import { ReleaseStorage } from './release/storage.ts'
import { formatTime, layouts } from './time.ts'

/** The context of one `helm` invocation: its command line, the node it runs on, and its cluster client. */
export class Helm {
  readonly flags: FlagValues
  readonly args: readonly string[]
  readonly streams: Streams
  readonly environment: Environment
  readonly connector: Connector
  readonly machine: HelmMachine
  readonly cluster: Cluster
  readonly storage: ReleaseStorage
  /** Set by SIGINT or SIGTERM during an install or upgrade. */
  isCancelled = false
  readonly #factory: Factory

  constructor(parts: Pick<Helm, 'flags' | 'args' | 'streams' | 'environment' | 'machine'>, factory: Factory) {
    this.flags = parts.flags
    this.args = parts.args
    this.streams = parts.streams
    this.environment = parts.environment
    this.machine = parts.machine
    this.connector = factory.connector
    this.#factory = factory
    this.cluster = new Cluster(factory, parts.environment.pace)
    this.storage = new ReleaseStorage(this)
  }

  get namespace(): string {
    try {
      return this.#factory.namespace()
    } catch {
      // `helm template` needs no kubeconfig. Other commands report the kubeconfig error at their first request.
      return 'default'
    }
  }

  /** Returns Helm's configuration, cache or data directory. */
  home(kind: 'CONFIG' | 'CACHE' | 'DATA'): string {
    const { variables, homeFolder } = this.environment
    return (
      variables[`HELM_${kind}_HOME`] ||
      `${variables[`XDG_${kind}_HOME`] || `${homeFolder}/.${kind === 'DATA' ? 'local/share' : kind.toLowerCase()}`}/helm`
    )
  }

  timestamp(): string {
    return formatTime(this.environment.now(), layouts.rfc3339)
  }

  print(line: string): void {
    this.streams.out(`${line}\n`)
  }
}

export interface HelmCommand {
  /** The command name and its arguments, such as `status RELEASE_NAME`. */
  readonly use: string
  readonly aliases?: readonly string[]
  readonly short: string
  /** The minimum and maximum number of arguments. */
  readonly args?: readonly [number, number]
  readonly flags?: readonly Flag[]
  readonly subcommands?: readonly HelmCommand[]
  readonly hidden?: boolean
  /** The real Helm has this command, but it is not simulated. */
  readonly isRefused?: boolean
  readonly run?: (helm: Helm) => void | Promise<void>
}

export const bool = (name: string, help: string, short?: string): Flag => ({ name, short, type: 'bool', help })
export const text = (name: string, help: string, more: Partial<Flag> = {}): Flag => ({
  name,
  type: 'string',
  help,
  ...more,
})
export const oneOf = (...values: string[]): Pick<Flag, 'check'> => ({
  check: (value) => (values.includes(value) ? undefined : `must be one of ${values.join(', ')}`),
})
