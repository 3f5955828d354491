import { fieldOf } from './field-table.ts'
import type { Broker, Definitions } from './broker.ts'
import type { RabbitServer } from './rabbitmq-server.ts'
import { permissionKinds, type Permissions } from './users.ts'
import {
  bindingRows,
  channelRows,
  connectionRows,
  consumerRows,
  exchangeRows,
  listenerRows,
  permissionRows,
  queueRow,
  userRow,
  visibleQueues,
  type Row,
} from './views.ts'
import type { VirtualHost } from './virtual-host.ts'

/** A request from a CLI tool, such as rabbitmqctl, to a node. */
export interface ControlRequest {
  readonly cookie: string
  readonly command: string
  readonly words: readonly string[]
  readonly virtualHost: string
}

/** A node's reply to a CLI tool: rows for list commands, text for other commands, or an error and its exit code. */
export interface ControlReply {
  readonly columns?: readonly string[]
  readonly rows?: readonly Row[]
  readonly text?: string
  readonly error?: string
  readonly code?: number
}

interface RequestContext {
  readonly server: RabbitServer
  readonly broker: Broker
  readonly words: readonly string[]
  readonly virtualHost: VirtualHost
}

type Command = (asked: RequestContext) => ControlReply
/** The exit codes that RabbitMQ's CLI tools use (from sysexits.h). */
const codes = { software: 70, unavailable: 69, usage: 64, data: 65 } as const

const done: ControlReply = {}
const failed = (error: string, code: number = codes.software): ControlReply => ({ error, code })

/** Builds a list command from a function that returns its rows and the names of its default columns. */
const list =
  (rows: (asked: RequestContext) => readonly Row[], ...standard: readonly string[]): Command =>
  (asked) => {
    const found = rows(asked)
    const known = new Set([...standard, ...found.flatMap((row) => Object.keys(row))])
    const unknown = asked.words.find((word) => found.length > 0 && !known.has(word))
    if (unknown !== undefined) return failed(`Info key(s) ${unknown} are not supported`, codes.usage)
    return { columns: asked.words.length > 0 ? asked.words : standard, rows: found }
  }

const withUser =
  (act: (asked: RequestContext, name: string, rest: readonly string[]) => ControlReply | undefined): Command =>
  (asked) => {
    const [name = '', ...rest] = asked.words
    return asked.broker.users.has(name) ? (act(asked, name, rest) ?? done) : failed(`User "${name}" does not exist`)
  }

function setPermissions(
  { broker, virtualHost }: RequestContext,
  name: string,
  permissions: Permissions | undefined,
): void {
  const user = broker.users.get(name)!
  const { [virtualHost.name]: _before, ...others } = user.permissions
  broker.setUser({ ...user, permissions: permissions ? { ...others, [virtualHost.name]: permissions } : others })
}

const commands: Readonly<Record<string, Command>> = {
  list_queues: list(
    ({ server, virtualHost }) => visibleQueues(virtualHost).map((queue) => queueRow(server, queue)),
    'name',
    'messages',
  ),
  list_exchanges: list(({ virtualHost }) => exchangeRows(virtualHost), 'name', 'type'),
  list_bindings: list(
    ({ virtualHost }) => bindingRows(virtualHost),
    'source_name',
    'source_kind',
    'destination_name',
    'destination_kind',
    'routing_key',
    'arguments',
  ),
  list_connections: list(({ server }) => connectionRows(server), 'user', 'peer_host', 'peer_port', 'state'),
  list_channels: list(
    ({ server }) => channelRows(server).map((row) => ({ ...row, pid: row.name })),
    'pid',
    'user',
    'consumer_count',
    'messages_unacknowledged',
  ),
  list_consumers: list(
    ({ virtualHost }) => consumerRows(virtualHost),
    'queue_name',
    'channel_pid',
    'consumer_tag',
    'ack_required',
    'prefetch_count',
    'active',
    'arguments',
  ),
  list_vhosts: list(({ broker }) => [...broker.virtualHosts.keys()].map((name) => ({ name, tracing: false })), 'name'),
  list_users: list(
    ({ broker }) => [...broker.users.values()].map((user) => ({ ...userRow(user), user: user.name })),
    'user',
    'tags',
  ),
  list_permissions: list(
    ({ broker, virtualHost }) =>
      permissionRows(broker.users.values()).filter(({ vhost }) => vhost === virtualHost.name),
    'user',
    ...permissionKinds,
  ),
  list_user_permissions: withUser(({ broker }, name) => ({
    columns: ['vhost', ...permissionKinds],
    rows: permissionRows([broker.users.get(name)!]),
  })),
  add_user: ({ broker, words: [name = '', password = ''] }) => {
    if (broker.users.has(name)) return failed(`User "${name}" already exists`)
    broker.setUser({ name, passwordHash: broker.hash(password), tags: [], permissions: {} })
    return {
      text: "Done. Don't forget to grant the user permissions to some virtual hosts! See 'rabbitmqctl help set_permissions' to learn more.",
    }
  },
  delete_user: withUser(({ broker }, name) => {
    broker.users.delete(name)
    broker.changed()
    return undefined
  }),
  change_password: withUser(
    ({ broker }, name, [password = '']) =>
      void broker.setUser({ ...broker.users.get(name)!, passwordHash: broker.hash(password) }),
  ),
  clear_password: withUser(({ broker }, name) => void broker.setUser({ ...broker.users.get(name)!, passwordHash: '' })),
  authenticate_user: ({ broker, words: [name = '', password = ''] }) =>
    broker.authenticate(name, password)
      ? { text: 'Success' }
      : failed(`Error: failed to authenticate user "${name}"\nuser '${name}' - invalid credentials`, codes.data),
  set_user_tags: withUser(({ broker }, name, tags) => void broker.setUser({ ...broker.users.get(name)!, tags })),
  set_permissions: withUser((asked, name, [configure = '', write = '', read = '']) => {
    for (const pattern of [configure, write, read]) {
      try {
        new RegExp(pattern)
      } catch {
        return failed(`invalid regular expression: ${pattern}`, codes.data)
      }
    }
    return void setPermissions(asked, name, { configure, write, read })
  }),
  clear_permissions: withUser((asked, name) => void setPermissions(asked, name, undefined)),
  add_vhost: ({ broker, words: [name = ''] }) => {
    if (!broker.virtualHosts.has(name)) broker.addVirtualHost(name)
    return done
  },
  delete_vhost: ({ broker, words: [name = ''] }) => {
    if (!broker.virtualHosts.has(name)) return failed(`Virtual host '${name}' does not exist`)
    broker.deleteVirtualHost(name)
    return done
  },
  purge_queue: ({ virtualHost, words: [name = ''] }) => {
    const queue = virtualHost.queues.get(name)
    if (!queue) return failed('Object (queue, stream, exchange, etc) was not found', codes.data)
    queue.purge()
    return done
  },
  delete_queue: ({ virtualHost, words: [name = ''] }) => {
    const queue = virtualHost.queues.get(name)
    if (!queue) return failed('No such queue was found', codes.usage)
    const count = virtualHost.deleteQueue(queue)
    return { text: `Queue was successfully deleted with ${count} ready messages` }
  },
  declare_queue: ({ virtualHost, words: [name = '', type = 'classic'] }) => {
    if (!virtualHost.queues.has(name))
      virtualHost.addQueue({
        name,
        durable: true,
        autoDelete: false,
        owner: undefined,
        arguments: new Map(type === 'classic' ? [] : [['x-queue-type', fieldOf(type)]]),
      })
    return done
  },
  export_definitions: ({ broker }) => ({ text: JSON.stringify(broker.export()) }),
  import_definitions: ({ broker, words: [text = ''] }) => {
    try {
      broker.import(JSON.parse(text) as Definitions)
      return done
    } catch {
      return failed('Failed to parse definitions as JSON', codes.data)
    }
  },
  close_all_connections: ({ server, words: [reason = ''] }) => {
    const all = [...server.connections]
    for (const connection of all) connection.close(reason)
    return { text: `Closed ${all.length} connections` }
  },
  set_cluster_name: ({ server, words: [name = ''] }) => {
    server.clusterName = name
    return done
  },
  alarms: ({ server, broker }) => ({
    text: broker.isFull
      ? `Memory alarm on node ${server.configuration.nodeName}`
      : `Node ${server.configuration.nodeName} reported no alarms, local or clusterwide`,
  }),
  check_local_alarms: ({ server, broker }) =>
    broker.isFull
      ? failed(`Node ${server.configuration.nodeName} reported local alarms: memory`, codes.unavailable)
      : { text: `Node ${server.configuration.nodeName} reported no local alarms` },
  check_alarms: ({ server, broker }) =>
    broker.isFull
      ? failed(`Node ${server.configuration.nodeName} reported alarms: memory`, codes.unavailable)
      : { text: `Node ${server.configuration.nodeName} reported no alarms` },
  check_virtual_hosts: ({ server }) => ({
    text: `Node ${server.configuration.nodeName} reported all vhosts as running`,
  }),
  stop_app: ({ server }) => {
    server.stop()
    return done
  },
}

/** Handles the commands that work even while the RabbitMQ application is stopped. Returns undefined for all others. */
function early(server: RabbitServer, { command, words }: ControlRequest): ControlReply | undefined {
  const { configuration, broker } = server
  const node = configuration.nodeName
  switch (command) {
    case 'ping':
      return { text: 'Ping succeeded' }
    case 'status':
      return { text: statusText(server) }
    case 'cluster_status':
      return {
        text: `Basics\n\nCluster name: ${server.clusterName}\n\nDisk Nodes\n\n${node}\n\nRunning Nodes\n\n${node}\n\nVersions\n\n${node}: RabbitMQ ${server.version} on Erlang 27.3.4\n\nAlarms\n\n${broker?.isFull ? `Memory alarm on node ${node}` : '(none)'}\n\nNetwork Partitions\n\n(none)\n`,
      }
    case 'server_version':
      return { text: server.version }
    case 'check_running':
      return broker
        ? { text: `RabbitMQ on node ${node} is fully booted and running` }
        : failed(
            `RabbitMQ on node ${node} is not running or has not fully booted yet (check with is_booting)`,
            codes.unavailable,
          )
    case 'is_running':
      return { text: `RabbitMQ on node ${node} is ${broker ? '' : 'not '}running` }
    case 'listeners':
      return { text: listenerRows(server).map(listenerText).join('\n') }
    case 'check_port_listener':
      return broker && listenerRows(server).some(({ port }) => port === Number(words[0]))
        ? { text: `A listener for port ${words[0]} is running on node ${node}.` }
        : failed(`No listener for port ${words[0]} is active on node ${node}.`, codes.unavailable)
    case 'check_protocol_listener':
      return broker && listenerRows(server).some(({ protocol }) => protocol === words[0])
        ? { text: `A listener for protocol ${words[0]} is running on node ${node}.` }
        : failed(`No listener for protocol ${words[0]} is active on node ${node}.`, codes.unavailable)
    case 'ports':
      return { columns: ['port'], rows: (broker ? listenerRows(server) : []).map(({ port }) => ({ port })) }
    case 'reload_plugins':
      server.reloadPlugins()
      return done
    case 'start_app':
      return server.start() ? done : failed('the application failed to start')
    case 'reset':
    case 'force_reset': {
      if (broker)
        return failed("Mnesia is still running on this node. Please stop RabbitMQ with 'rabbitmqctl stop_app' first")
      server.context.files.remove(configuration.folder, { recursive: true })
      return done
    }
    case 'stop':
    case 'shutdown':
      server.context.kill('TERM')
      return done
  }
  return undefined
}

const listenerText = ({
  protocol,
  port,
  purpose,
}: {
  readonly protocol: string
  readonly port: number
  readonly purpose: string
}): string => `Interface: [::], port: ${port}, protocol: ${protocol}, purpose: ${purpose}`

function statusText(server: RabbitServer): string {
  const { broker, configuration, context, version, startedAt, plugins, clusterName, connections } = server
  const queues = [...(broker?.virtualHosts.values() ?? [])].reduce(
    (count, host) => count + visibleQueues(host).length,
    0,
  )
  const section = (title: string, ...lines: readonly string[]): string => `${title}\n\n${lines.join('\n')}\n`
  return [
    section(
      'Runtime',
      `OS PID: ${context.pid}`,
      'OS: Linux',
      `Uptime (seconds): ${Math.floor((context.clock.now() - startedAt) / 1000)}`,
      `Is under maintenance?: false`,
      `RabbitMQ version: ${version}`,
      `RabbitMQ release series support status: see https://www.rabbitmq.com/release-information`,
      `Node name: ${configuration.nodeName}`,
      'Erlang configuration: Erlang/OTP 27 [erts-15.2.7]',
      'Crypto library: none',
    ),
    section(
      'Plugins',
      'Enabled plugin file: ' + configuration.pluginsPath,
      'Enabled plugins:',
      '',
      ...plugins.map((name) => ` * ${name}`),
    ),
    section('Data directory', `Node data directory: ${configuration.folder}`),
    section('Alarms', broker?.isFull ? `Memory alarm on node ${configuration.nodeName}` : '(none)'),
    section('Memory', `Total memory used: ${(context.memoryBytes / 1e9).toFixed(4)} gb`),
    section(
      'Totals',
      `Connection count: ${connections.size}`,
      `Queue count: ${queues}`,
      `Virtual host count: ${broker?.virtualHosts.size ?? 0}`,
    ),
    section('Listeners', ...(broker ? listenerRows(server).map(listenerText) : ['(none)'])),
    `Cluster name: ${clusterName}`,
  ].join('\n')
}

/** Runs a command sent by rabbitmqctl or a related tool. */
export function control(server: RabbitServer, request: ControlRequest): ControlReply {
  const first = early(server, request)
  if (first) return first
  const command = Object.hasOwn(commands, request.command) ? commands[request.command] : undefined
  if (!command) return failed(`Command '${request.command}' not found.`, codes.usage)
  const { broker } = server
  if (!broker)
    return failed(
      "this command requires the 'rabbit' app to be running on the target node. Start it with 'rabbitmqctl start_app'.",
      codes.unavailable,
    )
  const virtualHost = broker.virtualHosts.get(request.virtualHost)
  if (!virtualHost) return failed(`Virtual host '${request.virtualHost}' does not exist`)
  return command({ server, broker, words: request.words, virtualHost })
}
