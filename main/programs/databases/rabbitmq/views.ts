import type { Binding } from './exchange.ts'
import { plainTable } from './field-table.ts'
import type { Queue } from './queue.ts'
import type { RabbitServer } from './rabbitmq-server.ts'
import type { User } from './users.ts'
import type { VirtualHost } from './virtual-host.ts'

/** One object in a listing, with the field names that the management API and `rabbitmqctl` use. */
export type Row = Readonly<Record<string, unknown>>

/** Returns a virtual host's queues, excluding the internal Direct Reply-To queues. */
export const visibleQueues = (host: VirtualHost): Queue[] =>
  [...host.queues.values()].filter(({ name }) => !name.startsWith('amq.rabbitmq.reply-to.'))

export function queueRow({ configuration, connections, version }: RabbitServer, queue: Queue): Row {
  const { options, readyCount, unackedCount, consumers } = queue
  const owner = options.owner && [...connections].find((each) => each === options.owner)
  return {
    name: queue.name,
    vhost: options.virtualHost,
    type: queue.type,
    durable: options.durable,
    auto_delete: options.autoDelete,
    exclusive: options.owner !== undefined,
    ...(owner ? { owner_pid_details: { name: owner.name } } : {}),
    // Since RabbitMQ 4.0, the arguments include `x-queue-type` even if the client did not set it.
    arguments: Object.fromEntries(
      Object.entries({
        ...(version.startsWith('3.') ? {} : { 'x-queue-type': queue.type }),
        ...plainTable(options.arguments),
      }).sort(([a], [b]) => (a < b ? -1 : 1)),
    ),
    state: 'running',
    node: configuration.nodeName,
    consumers: consumers.length,
    messages: readyCount + unackedCount,
    messages_ready: readyCount,
    messages_unacknowledged: unackedCount,
    message_bytes_ready: queue.readyBytes,
    policy: null,
  }
}

export function exchangeRows(host: VirtualHost): Row[] {
  return [...host.exchanges.values()]
    .sort((a, b) => (a.name < b.name ? -1 : Number(a.name > b.name)))
    .map(({ options }) => ({
      name: options.name,
      vhost: host.name,
      type: options.type,
      durable: options.durable,
      auto_delete: options.autoDelete,
      internal: options.internal,
      arguments: plainTable(options.arguments),
      policy: null,
    }))
}

/** Lists a virtual host's bindings, including each queue's implicit binding to the default exchange. */
export function bindingRows(host: VirtualHost): Row[] {
  const row = ({ source, kind, destination, routingKey, arguments: given }: Binding): Row => ({
    source,
    vhost: host.name,
    destination,
    destination_type: kind,
    routing_key: routingKey,
    arguments: plainTable(given),
    properties_key: routingKey === '' ? '~' : encodeURIComponent(routingKey),
    source_name: source,
    destination_name: destination,
    source_kind: 'exchange',
    destination_kind: kind,
  })
  const own = visibleQueues(host).map(({ name }): Binding => ({
    source: '',
    kind: 'queue',
    destination: name,
    routingKey: name,
    arguments: new Map(),
  }))
  return [...own, ...[...host.exchanges.values()].flatMap((exchange) => [...exchange.bindings()])].map(row)
}

export function connectionRows({ connections, configuration }: RabbitServer): Row[] {
  return [...connections]
    .filter(({ virtualHost }) => virtualHost !== undefined)
    .map((each) => ({
      name: each.name,
      user: each.user!.name,
      vhost: each.virtualHost!.name,
      node: configuration.nodeName,
      state: each.state,
      protocol: 'AMQP 0-9-1',
      channels: each.channels.size,
      host: each.stream.local.address,
      port: each.stream.local.port,
      peer_host: each.stream.remote.address,
      peer_port: each.stream.remote.port,
      connected_at: each.connectedAt,
      client_properties: plainTable(each.clientProperties),
    }))
}

export function channelRows({ connections, configuration }: RabbitServer): Row[] {
  return [...connections].flatMap((each) =>
    [...each.channels].map(([number, channel]) => ({
      name: channel.description,
      number,
      user: each.user!.name,
      vhost: each.virtualHost!.name,
      node: configuration.nodeName,
      consumer_count: channel.consumerCount,
      messages_unacknowledged: channel.unackedCount,
      connection_details: { name: each.name },
    })),
  )
}

export function consumerRows(host: VirtualHost): Row[] {
  return visibleQueues(host).flatMap((queue) =>
    queue.consumers.map(({ tag, noAck, exclusive, prefetch, owner, arguments: given }) => ({
      queue_name: queue.name,
      queue: { name: queue.name, vhost: host.name },
      consumer_tag: tag,
      ack_required: !noAck,
      exclusive,
      prefetch_count: prefetch,
      active: true,
      channel_details: { name: owner.description },
      channel_pid: owner.description,
      arguments: plainTable(given),
    })),
  )
}

export const userRow = ({ name, tags, passwordHash }: User): Row => ({
  name,
  tags,
  password_hash: passwordHash,
  hashing_algorithm: 'rabbit_password_hashing_sha256',
  limits: {},
})

export function permissionRows(users: Iterable<User>): Row[] {
  return [...users].flatMap((user) =>
    Object.entries(user.permissions).map(([vhost, granted]) => ({ user: user.name, vhost, ...granted })),
  )
}

/** Lists the node's listeners with their protocols and ports. */
export function listenerRows({
  configuration,
  plugins,
}: RabbitServer): readonly { readonly protocol: string; readonly port: number; readonly purpose: string }[] {
  return [
    ...(plugins.includes('rabbitmq_prometheus')
      ? [{ protocol: 'http/prometheus', port: configuration.metricsPort, purpose: 'Prometheus exporter API over HTTP' }]
      : []),
    ...(plugins.includes('rabbitmq_management')
      ? [{ protocol: 'http', port: configuration.managementPort, purpose: 'HTTP API' }]
      : []),
    { protocol: 'clustering', port: configuration.distributionPort, purpose: 'inter-node and CLI tool communication' },
    { protocol: 'amqp', port: configuration.port, purpose: 'AMQP 0-9-1' },
  ]
}
