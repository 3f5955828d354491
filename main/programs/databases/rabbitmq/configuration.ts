import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { portNumber, splitHostPort } from '../../network/bind.ts'
import { admitDirective, admitVariables, serversManual, startRefused } from '../directive-table.ts'
import { rabbitmqSettings, rabbitmqVariables } from './settings.ts'

/** RabbitMQ's configuration, from its environment, rabbitmq.conf and conf.d. */
export interface Configuration {
  /** The Erlang node name, such as `rabbit@queue-0`. */
  readonly nodeName: string
  readonly folder: string
  /** The port of the first AMQP listener. */
  readonly port: number
  readonly listeners: readonly { readonly host: string; readonly port: number }[]
  readonly distributionPort: number
  readonly managementPort: number
  readonly metricsPort: number
  readonly pluginsPath: string
  /** All settings from the configuration files. Later ones override earlier ones. */
  readonly settings: ReadonlyMap<string, string>
  /** Paths of the configuration files that were found. */
  readonly paths: readonly string[]
}

const folderOfConfiguration = '/etc/rabbitmq'

function nodeNameOf(context: ProcessContext): string {
  const { env, hostname } = context
  const given = env.get('RABBITMQ_NODENAME') ?? env.get('RABBITMQ_NODE_NAME') ?? 'rabbit'
  if (given.includes('@')) return given
  return `${given}@${env.get('RABBITMQ_USE_LONGNAME') === 'true' ? hostname : hostname.split('.')[0]}`
}

export function readConfiguration(context: ProcessContext): Configuration {
  const { env, files } = context
  const settings = new Map<string, string>()
  const paths: string[] = []
  const read = (path: string): void => {
    if (!files.exists(path)) return
    paths.push(path)
    for (const line of files.readText(path).split(/\r?\n/)) {
      const match = /^\s*([\w.$-]+)\s*=\s*(.*?)\s*(?:#.*)?$/.exec(line)
      if (match) settings.set(match[1]!, match[2]!.replace(/^'(.*)'$/, '$1'))
    }
  }
  const file = env.get('RABBITMQ_CONFIG_FILE') ?? `${folderOfConfiguration}/rabbitmq.conf`
  read(file.endsWith('.conf') ? file : `${file}.conf`)
  const more = env.get('RABBITMQ_CONFIG_FILES') ?? `${folderOfConfiguration}/conf.d`
  if (files.find(more)?.kind === 'directory')
    for (const name of files.list(more)) if (name.endsWith('.conf')) read(`${more}/${name}`)
  const nodeName = nodeNameOf(context)
  const number = (name: string, otherwise: number): number => {
    const value = Number(/\d+$/.exec(settings.get(name) ?? '')?.[0])
    return Number.isInteger(value) && value > 0 ? value : otherwise
  }
  const port = Number(env.get('RABBITMQ_NODE_PORT') ?? 5672)
  const configured = [...settings].filter(([name]) => name.startsWith('listeners.tcp.'))
  const listeners = configured.map(([, value]) => {
    const [host, given] = splitHostPort(value)
    return { host, port: portNumber(given) ?? NaN }
  })
  if (listeners.length === 0 && settings.get('listeners.tcp') !== 'none')
    listeners.push({ host: env.get('RABBITMQ_NODE_IP_ADDRESS') ?? '', port })
  return {
    nodeName,
    listeners,
    folder:
      env.get('RABBITMQ_MNESIA_DIR') ?? `${env.get('RABBITMQ_MNESIA_BASE') ?? '/var/lib/rabbitmq/mnesia'}/${nodeName}`,
    port: listeners[0]?.port ?? port,
    distributionPort: Number(env.get('RABBITMQ_DIST_PORT') ?? port + 20_000),
    managementPort: number('management.tcp.port', 15_672),
    metricsPort: number('prometheus.tcp.port', 15_692),
    pluginsPath: env.get('RABBITMQ_ENABLED_PLUGINS_FILE') ?? `${folderOfConfiguration}/enabled_plugins`,
    settings,
    paths,
  }
}

/** Checks the settings, variables and plugins. Returns the error for one that RabbitMQ does not know. */
export function checkConfiguration(context: ProcessContext, configuration: Configuration): string | undefined {
  const { env, files } = context
  admitVariables(context, rabbitmqVariables)
  for (const [name, value] of configuration.settings)
    if (!admitDirective(context, rabbitmqSettings, name, value))
      return `You've tried to set ${name}, but there is no setting with that name.\nError during startup: {error,failed_to_prepare_configuration}`
  const advanced = env.get('RABBITMQ_ADVANCED_CONFIG_FILE') ?? `${folderOfConfiguration}/advanced.config`
  for (const path of [advanced, `${folderOfConfiguration}/rabbitmq.config`])
    if (files.exists(path) && /\{/.test(files.readText(path).replace(/%.*/g, '')))
      throw startRefused(`RabbitMQ's Erlang configuration file ${path}`)
  for (const name of enabledPlugins(context, configuration.pluginsPath))
    if (!Object.hasOwn(knownPlugins, name))
      context.notSimulated(`the RabbitMQ plugin ${name}`, 'the node starts without it', serversManual)
  return undefined
}

/**
 * The available plugins and their dependencies. Peer discovery and LDAP can be enabled but have no effect: they need
 * configuration that is not simulated.
 */
export const knownPlugins: Readonly<Record<string, readonly string[]>> = {
  rabbitmq_management: ['rabbitmq_management_agent', 'rabbitmq_web_dispatch'],
  rabbitmq_management_agent: [],
  rabbitmq_prometheus: ['rabbitmq_management_agent', 'rabbitmq_web_dispatch'],
  rabbitmq_web_dispatch: [],
  rabbitmq_peer_discovery_k8s: ['rabbitmq_peer_discovery_common'],
  rabbitmq_peer_discovery_common: [],
  rabbitmq_auth_backend_ldap: [],
}

/** Reads the enabled_plugins file, an Erlang list such as `[rabbitmq_management,rabbitmq_prometheus].` */
export function enabledPlugins(context: ProcessContext, path: string): string[] {
  if (!context.files.exists(path)) return []
  return [...context.files.readText(path).matchAll(/\w+/g)].map(([name]) => name)
}

/** Returns the plugins together with their dependencies, sorted by name. */
export function withNeeded(plugins: readonly string[]): string[] {
  return [...new Set(plugins.flatMap((name) => [name, ...(knownPlugins[name] ?? [])]))].sort()
}

/** Reads the Erlang cookie, the secret shared by a node and its CLI tools. Returns '' if there is none. */
export function cookieOf(context: ProcessContext): string {
  const given = context.env.get('RABBITMQ_ERLANG_COOKIE')
  if (given !== undefined) return given
  const path = cookiePath(context)
  return context.files.exists(path) ? context.files.readText(path).trim() : ''
}

export function cookiePath(context: ProcessContext): string {
  return (
    context.env.get('RABBITMQ_ERL_COOKIE_FILE') ??
    `${context.env.get('RABBITMQ_HOME_DIR') ?? '/var/lib/rabbitmq'}/.erlang.cookie`
  )
}
