import { decodeBase64, decodeBase64Text, encodeBase64 } from '../../../api/machinery/codec/base64.ts'
import type { HttpRequest, ServerExchange } from '../../../kernel/http.ts'
import { bodyBytes } from '../../../kernel/http1.ts'
import { MissingFeature, AmqpError } from './amqp-error.ts'
import { checkQueueArguments } from './arguments.ts'
import type { Broker, Definitions } from './broker.ts'
import { plainTable, tableOf } from './field-table.ts'
import { messageOf } from './message.ts'
import { readProperties, writeProperties, type Properties } from './properties.ts'
import type { Queue } from './queue.ts'
import type { RabbitServer } from './rabbitmq-server.ts'
import { everything, type User } from './users.ts'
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
} from './views.ts'
import { isExchangeType, type VirtualHost } from './virtual-host.ts'
import { noteText } from '../../../kernel/not-simulated.ts'
import { serversManual } from '../directive-table.ts'
import { missingCommand } from '../missing-command.ts'
import { missingRoute } from './missing-routes.ts'

interface Answer {
  readonly status: number
  readonly body?: unknown
}

interface RequestContext {
  readonly server: RabbitServer
  readonly broker: Broker
  readonly user: User
  /** The path parameters, such as the virtual host and queue names. */
  readonly names: readonly string[]
  readonly body: Readonly<Record<string, unknown>>
}

type Handler = (asked: RequestContext) => unknown

const notFound: Answer = { status: 404, body: { error: 'Object Not Found', reason: 'Not Found' } }
const refuse = (reason: string): Answer => ({ status: 400, body: { error: 'bad_request', reason } })
const created: Answer = { status: 201 }
const noContent: Answer = { status: 204 }

const hosts = ({ broker }: RequestContext): VirtualHost[] => [...broker.virtualHosts.values()]

/** Wraps a handler whose first path parameter is a virtual host. Responds with 404 if that host does not exist. */
const inHost =
  (act: (asked: RequestContext, host: VirtualHost, ...names: string[]) => unknown): Handler =>
  (asked) => {
    const [name = '', ...rest] = asked.names
    const host = asked.broker.virtualHosts.get(name)
    return host ? act(asked, host, ...rest) : notFound
  }
const onQueue = (act: (asked: RequestContext, host: VirtualHost, queue: Queue) => unknown): Handler =>
  inHost((asked, host, name) => {
    const queue = host.queues.get(name!)
    return queue ? act(asked, host, queue) : notFound
  })

/** Builds a health check handler, which responds with 200, or with 503 and the reason for the failure. */
const check =
  (reason: (asked: RequestContext) => string | undefined): Handler =>
  (asked) => {
    const bad = reason(asked)
    return bad === undefined
      ? { status: 200, body: { status: 'ok' } }
      : { status: 503, body: { status: 'failed', reason: bad } }
  }
const alarms = check(({ broker }) => (broker.isFull ? 'There are alarms in effect in the cluster' : undefined))

const routes: readonly (readonly [route: string, handler: Handler])[] = [
  [
    'GET overview',
    ({ server, broker, ...asked }) => {
      const all = hosts({ server, broker, ...asked })
      const queues = all.flatMap(visibleQueues)
      const sum = (of: (queue: Queue) => number): number => queues.reduce((total, queue) => total + of(queue), 0)
      return {
        management_version: server.version,
        rabbitmq_version: server.version,
        product_name: 'RabbitMQ',
        product_version: server.version,
        erlang_version: '27.3.4',
        cluster_name: server.clusterName,
        node: server.configuration.nodeName,
        queue_totals: {
          messages: sum((queue) => queue.readyCount + queue.unackedCount),
          messages_ready: sum((queue) => queue.readyCount),
          messages_unacknowledged: sum((queue) => queue.unackedCount),
        },
        object_totals: {
          channels: channelRows(server).length,
          connections: server.connections.size,
          consumers: sum((queue) => queue.consumers.length),
          exchanges: all.reduce((count, host) => count + host.exchanges.size, 0),
          queues: queues.length,
        },
        listeners: listenerRows(server).map(({ protocol, port }) => ({
          node: server.configuration.nodeName,
          protocol,
          ip_address: '::',
          port,
        })),
      }
    },
  ],
  [
    'GET nodes',
    ({ server, broker }) => [
      {
        name: server.configuration.nodeName,
        type: 'disc',
        running: true,
        mem_used: server.context.memoryBytes,
        mem_alarm: broker.isFull,
        disk_free_alarm: false,
        uptime: broker.clock.now() - server.startedAt,
        enabled_plugins: server.plugins,
      },
    ],
  ],
  ['GET whoami', ({ user }) => ({ name: user.name, tags: user.tags })],
  ['GET connections', ({ server }) => connectionRows(server)],
  [
    'DELETE connections *',
    ({ server, names: [name] }) => {
      const found = [...server.connections].find((each) => each.name === name)
      found?.close('Closed via management plugin')
      return found ? noContent : notFound
    },
  ],
  ['GET channels', ({ server }) => channelRows(server)],
  ['GET consumers', (asked) => hosts(asked).flatMap(consumerRows)],
  ['GET exchanges', (asked) => hosts(asked).flatMap(exchangeRows)],
  ['GET exchanges *', inHost((_, host) => exchangeRows(host))],
  ['GET exchanges * *', inHost((_, host, name) => exchangeRows(host).find((row) => row.name === name) ?? notFound)],
  [
    'PUT exchanges * *',
    inHost(({ body }, host, name) => {
      const type = String((body.type as string | undefined) ?? 'direct')
      if (!isExchangeType(type)) return refuse(`406 PRECONDITION_FAILED - invalid exchange type '${type}'`)
      if (host.exchanges.has(name!)) return noContent
      host.addExchange({
        name: name!,
        type,
        durable: body.durable !== false,
        autoDelete: body.auto_delete === true,
        internal: body.internal === true,
        arguments: tableOf((body.arguments ?? {}) as Readonly<Record<string, unknown>>),
      })
      return created
    }),
  ],
  [
    'DELETE exchanges * *',
    inHost((_, host, name) => {
      const exchange = name!.startsWith('amq.') ? undefined : host.exchanges.get(name!)
      if (exchange) host.deleteExchange(exchange)
      return exchange ? noContent : notFound
    }),
  ],
  ['POST exchanges * * publish', inHost(publish)],
  [
    'GET queues',
    (asked) => hosts(asked).flatMap((host) => visibleQueues(host).map((queue) => queueRow(asked.server, queue))),
  ],
  ['GET queues *', inHost(({ server }, host) => visibleQueues(host).map((queue) => queueRow(server, queue)))],
  [
    'GET queues * *',
    onQueue(({ server }, host, queue) => ({
      ...queueRow(server, queue),
      consumer_details: consumerRows(host).filter((row) => row.queue_name === queue.name),
    })),
  ],
  [
    'PUT queues * *',
    inHost(({ body }, host, name) => {
      if (host.queues.has(name!)) return noContent
      const given = tableOf((body.arguments ?? {}) as Readonly<Record<string, unknown>>)
      checkQueueArguments(name!, host.name, given, body.durable !== false, false)
      host.addQueue({
        name: name!,
        durable: body.durable !== false,
        autoDelete: body.auto_delete === true,
        owner: undefined,
        arguments: given,
      })
      return created
    }),
  ],
  [
    'DELETE queues * *',
    onQueue((_, host, queue) => {
      host.deleteQueue(queue)
      return noContent
    }),
  ],
  [
    'DELETE queues * * contents',
    onQueue((_, __, queue) => {
      queue.purge()
      return noContent
    }),
  ],
  ['POST queues * * get', onQueue(getMessages)],
  [
    'GET queues * * bindings',
    onQueue((_, host, queue) =>
      bindingRows(host).filter((row) => row.destination === queue.name && row.destination_type === 'queue'),
    ),
  ],
  ['GET bindings', (asked) => hosts(asked).flatMap(bindingRows)],
  ['GET bindings *', inHost((_, host) => bindingRows(host))],
  [
    'POST bindings * e * q *',
    inHost(({ body }, host, source, destination) => {
      if (!host.exchanges.has(source!) || !host.queues.has(destination!)) return notFound
      host.bind({
        source: source!,
        kind: 'queue',
        destination: destination!,
        routingKey: String((body.routing_key as string | undefined) ?? ''),
        arguments: tableOf((body.arguments ?? {}) as Readonly<Record<string, unknown>>),
      })
      return created
    }),
  ],
  [
    'GET vhosts',
    (asked) =>
      hosts(asked).map(({ name }) => ({
        name,
        tracing: false,
        cluster_state: { [asked.server.configuration.nodeName]: 'running' },
      })),
  ],
  [
    'PUT vhosts *',
    ({ broker, user, names: [name = ''] }) => {
      if (broker.virtualHosts.has(name)) return noContent
      broker.addVirtualHost(name)
      broker.setUser({ ...user, permissions: { ...user.permissions, [name]: everything } })
      return created
    },
  ],
  [
    'DELETE vhosts *',
    inHost(({ broker }, host) => {
      broker.deleteVirtualHost(host.name)
      return noContent
    }),
  ],
  ['GET users', ({ broker }) => [...broker.users.values()].map(userRow)],
  [
    'GET users *',
    ({ broker, names: [name = ''] }) => (broker.users.has(name) ? userRow(broker.users.get(name)!) : notFound),
  ],
  [
    'PUT users *',
    ({ broker, body, names: [name = ''] }) => {
      if (body.tags === undefined) return refuse('tags_not_present')
      const before = broker.users.get(name)
      const tags = Array.isArray(body.tags)
        ? (body.tags as string[])
        : String(body.tags as string)
            .split(',')
            .filter((tag) => tag !== '')
      broker.setUser({
        name,
        tags,
        passwordHash:
          typeof body.password === 'string'
            ? broker.hash(body.password)
            : String((body.password_hash as string | undefined) ?? ''),
        permissions: before?.permissions ?? {},
      })
      return before ? noContent : created
    },
  ],
  [
    'DELETE users *',
    ({ broker, names: [name = ''] }) => {
      const isThere = broker.users.delete(name)
      broker.changed()
      return isThere ? noContent : notFound
    },
  ],
  ['GET permissions', ({ broker }) => permissionRows(broker.users.values())],
  [
    'PUT permissions * *',
    inHost(({ broker, body }, host, name) => {
      const user = broker.users.get(name!)
      if (!user) return notFound
      const [configure, write, read] = ['configure', 'write', 'read'].map((kind) =>
        String((body[kind] as string | undefined) ?? ''),
      )
      broker.setUser({
        ...user,
        permissions: { ...user.permissions, [host.name]: { configure: configure!, write: write!, read: read! } },
      })
      return created
    }),
  ],
  ['GET definitions', ({ broker }) => broker.export()],
  [
    'POST definitions',
    ({ broker, body }) => {
      broker.import(body as Definitions)
      return noContent
    },
  ],
  ['GET aliveness-test *', inHost(() => ({ status: 'ok' }))],
  ['GET healthchecks node', alarms],
  ['GET health checks alarms', alarms],
  ['GET health checks local-alarms', alarms],
  ['GET health checks virtual-hosts', check(() => undefined)],
  ['GET health checks node-is-quorum-critical', check(() => undefined)],
  ['GET health checks is-in-service', check(() => undefined)],
  ['GET health checks ready-to-serve-clients', check(() => undefined)],
  [
    'GET health checks port-listener *',
    ({ server, names: [port] }) =>
      listenerRows(server).some((each) => each.port === Number(port))
        ? { status: 200, body: { status: 'ok', port: Number(port) } }
        : {
            status: 503,
            body: {
              status: 'failed',
              reason: 'No active listener',
              missing: Number(port),
              ports: listenerRows(server).map((each) => each.port),
            },
          },
  ],
  [
    'GET health checks protocol-listener *',
    ({ server, names: [protocol] }) =>
      listenerRows(server).some((each) => each.protocol === protocol)
        ? { status: 200, body: { status: 'ok', protocol } }
        : {
            status: 503,
            body: {
              status: 'failed',
              reason: 'No active listener',
              missing: [protocol],
              protocols: listenerRows(server).map((each) => each.protocol),
            },
          },
  ],
]

/** Maps the management API's snake_case message property names to the internal ones. */
const propertyNames = {
  content_type: 'contentType',
  content_encoding: 'contentEncoding',
  headers: 'headers',
  delivery_mode: 'deliveryMode',
  priority: 'priority',
  correlation_id: 'correlationId',
  reply_to: 'replyTo',
  expiration: 'expiration',
  message_id: 'messageId',
  timestamp: 'timestamp',
  type: 'type',
  user_id: 'userId',
  app_id: 'appId',
} as const

function publish({ body }: RequestContext, host: VirtualHost, name?: string): unknown {
  const exchange = host.exchanges.get(name === 'amq.default' ? '' : name!)
  if (!exchange) return notFound
  const { routing_key: routingKey, payload, payload_encoding: encoding, properties: given } = body
  if (typeof routingKey !== 'string' || typeof payload !== 'string')
    return refuse(typeof routingKey !== 'string' ? 'key_missing: routing_key' : 'key_missing: payload')
  const said = (given ?? {}) as Readonly<Record<string, unknown>>
  const properties = Object.fromEntries(
    Object.entries(propertyNames).flatMap(([theirs, ours]) =>
      said[theirs] === undefined
        ? []
        : [
            [
              ours,
              ours === 'headers'
                ? tableOf(said[theirs] as Readonly<Record<string, unknown>>)
                : ours === 'timestamp'
                  ? BigInt(said[theirs] as number)
                  : said[theirs],
            ],
          ],
    ),
  ) as Properties
  const bytes = encoding === 'base64' ? decodeBase64(payload) : new TextEncoder().encode(payload)
  const queues = host.route(exchange, [routingKey], properties.headers)
  const message = messageOf(exchange.name, routingKey, writeProperties(properties), properties, bytes)
  for (const queue of queues) queue.publish(message)
  return { routed: queues.size > 0 }
}

function getMessages({ body }: RequestContext, _host: VirtualHost, queue: Queue): unknown {
  const count = Number(body.count)
  const mode = body.ackmode
  if (!Number.isInteger(count) || count < 1 || typeof mode !== 'string' || typeof body.encoding !== 'string')
    return refuse(
      `key_missing: ${typeof mode !== 'string' ? 'ackmode' : body.count === undefined ? 'count' : 'encoding'}`,
    )
  const taken = []
  const rows = []
  for (let entry = queue.take(); entry; entry = taken.length < count ? queue.take() : undefined) {
    taken.push(entry)
    const { message, deliveries } = entry
    const read = readProperties(message.properties)
    const isText = body.encoding === 'auto' && !message.body.includes(0)
    rows.push({
      payload_bytes: message.body.length,
      redelivered: deliveries > 1,
      exchange: message.exchange,
      routing_key: message.routingKey,
      message_count: queue.readyCount,
      properties: Object.fromEntries(
        Object.entries(propertyNames).flatMap(([theirs, ours]) =>
          read[ours] === undefined
            ? []
            : [
                [
                  theirs,
                  ours === 'headers'
                    ? plainTable(read.headers!)
                    : ours === 'timestamp'
                      ? Number(read.timestamp)
                      : read[ours],
                ],
              ],
        ),
      ),
      payload: isText ? new TextDecoder().decode(message.body) : encodeBase64(message.body),
      payload_encoding: isText ? 'string' : 'base64',
    })
  }
  for (const entry of taken) {
    if (mode.endsWith('requeue_true')) queue.requeue(entry)
    else if (mode.startsWith('ack')) queue.done(entry)
    else queue.reject(entry)
  }
  return rows
}

const compiled = routes.map(([route, handler]) => {
  const [method, ...parts] = route.split(' ')
  return { method, parts, handler }
})

/** Authenticates a request with HTTP Basic authentication. Returns undefined if that fails. */
function userOf(server: RabbitServer, broker: Broker, { headers }: HttpRequest): User | undefined {
  const encoded = /^Basic (.+)$/i.exec(headers.authorization ?? '')?.[1]
  let text = ''
  try {
    text = decodeBase64Text(encoded ?? '')
  } catch {
    // Treat invalid base64 as missing credentials.
  }
  const colon = text.indexOf(':')
  if (colon < 0) return undefined
  const name = text.slice(0, colon)
  const user = broker.authenticate(name, text.slice(colon + 1))
  if (!user) server.log('warning', `HTTP access denied: user '${name}' - invalid credentials`)
  return user
}

function answer(server: RabbitServer, broker: Broker, request: HttpRequest): Answer {
  const path = request.path.split('?')[0]!.replace(/\/+$/, '')
  if (!path.startsWith('/api')) {
    const note = { feature: "RabbitMQ's web UI", instead: 'only the HTTP API under /api answers' }
    server.context.notSimulated(note.feature, note.instead, serversManual)
    return { status: path === '' ? 200 : 404, body: { reason: noteText(note) } }
  }
  const user = userOf(server, broker, request)
  if (!user) return { status: 401, body: { error: 'not_authorized', reason: 'Not_Authorized' } }
  if (user.tags.length === 0) return { status: 401, body: { error: 'not_authorized', reason: 'Not management user' } }
  const given = path.split('/').slice(2)
  const asked = request.method === 'HEAD' ? 'GET' : request.method
  const missing = missingRoute(asked, given)
  if (missing) {
    const reason = missingCommand(server.context, `RabbitMQ's route ${missing}`)
    return { status: 501, body: { error: 'not_implemented', reason } }
  }
  const fitting = compiled.filter(
    ({ parts }) => parts.length === given.length && parts.every((part, at) => part === '*' || part === given[at]),
  )
  const found = fitting.find(({ method }) => method === asked)
  if (!found) return fitting.length > 0 ? { status: 405 } : notFound
  if (
    request.method !== 'GET' &&
    !user.tags.includes('administrator') &&
    !['queues', 'exchanges', 'bindings'].includes(given[0]!)
  )
    return { status: 401, body: { error: 'not_authorized', reason: 'Not administrator user' } }
  try {
    const names = given.filter((_, at) => found.parts[at] === '*').map(decodeURIComponent)
    const text = new TextDecoder().decode(bodyBytes(request.body))
    const body = (text.trim() === '' ? {} : JSON.parse(text)) as Readonly<Record<string, unknown>>
    const result = found.handler({ server, broker, user, names, body })
    const isAnswer =
      typeof result === 'object' && result !== null && typeof (result as Partial<Answer>).status === 'number'
    return isAnswer ? (result as Answer) : { status: 200, body: result }
  } catch (error) {
    if (error instanceof SyntaxError || error instanceof URIError) return refuse('not_json')
    if (error instanceof MissingFeature) missingCommand(server.context, error.feature)
    if (error instanceof AmqpError) return refuse(`${error.code} ${error.message}`)
    throw error
  }
}

/** Serves the management API. Returns a function that stops it. */
export function serveManagement(server: RabbitServer, broker: Broker): () => void {
  return server.serveHttp('management', server.configuration.managementPort, (exchange: ServerExchange) => {
    const { status, body } = answer(server, broker, exchange.request)
    exchange.respond({
      status,
      headers: {
        ...(body === undefined ? {} : { 'content-type': 'application/json' }),
        ...(status === 401 ? { 'www-authenticate': 'Basic realm="RabbitMQ Management"' } : {}),
        vary: 'accept, accept-encoding, origin',
      },
      ...(body === undefined ? {} : { body: new TextEncoder().encode(JSON.stringify(body)) }),
    })
  })
}
