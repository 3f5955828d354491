import { readOptions, type ParsedOptions } from '../../lib/options.ts'
import { ExecError, type ProcessContext, type Program } from '../../../node/runtime/processes/program.ts'
import { memoryFile } from '../../shell/execution/memory-file.ts'
import { linesOf, readAll } from '../../lib/text-input.ts'
import { AmqpClient, AmqpClosed, type AmqpAddress } from './amqp-client.ts'
import { tableOf } from './field-table.ts'
import { writeProperties } from './properties.ts'
import { NotSimulatedError } from '../../../kernel/not-simulated.ts'
import { amqpToolOptions } from './options.ts'

/** Debian's amqp-tools from rabbitmq-c. Each command performs one operation on a broker. */

const encoder = new TextEncoder()

/** A fatal error. The tool prints the message to standard error and exits. */
class Failure extends Error {}

/** Builds the broker address from the connection options common to all the tools. Throws Failure. */
function addressOf(context: ProcessContext, { values, flags }: ParsedOptions): AmqpAddress {
  const url = values.get('url')
  const heartbeat = Number(values.get('heartbeat') ?? 0)
  if (flags.has('ssl') || url?.startsWith('amqps:'))
    throw new NotSimulatedError('AMQP over TLS', 'use an amqp:// URL', { manual: 'differences.md#what-programs-lack' })
  if (url !== undefined) {
    for (const name of ['server', 'port', 'vhost', 'username', 'password'])
      if (values.has(name)) throw new Failure(`--${name} and --url options cannot be used at the same time`)
    const match = /^amqp:\/\/(?:([^:@/]*)(?::([^@/]*))?@)?(\[[^\]]*\]|[^:/]*)(?::(\d+))?(?:\/(.*))?$/.exec(url)
    if (!match) throw new Failure(`parsing URL '${url}'`)
    const [, user = 'guest', password = 'guest', host, port, virtualHost] = match
    return {
      host: host === '' ? 'localhost' : host!.replace(/^\[|\]$/g, ''),
      port: Number(port ?? 5672),
      user: decodeURIComponent(user),
      password: decodeURIComponent(password),
      virtualHost: virtualHost === undefined ? '/' : decodeURIComponent(virtualHost),
      heartbeat,
    }
  }
  const file = values.get('authfile')
  const login =
    file === undefined
      ? new Map<string, string>()
      : new Map(
          [...context.files.readText(context.path(file)).matchAll(/^(\w+):\s*(.*)$/gm)].map(
            ([, name, value]) => [name!, value!] as const,
          ),
        )
  const [host, port] = (values.get('server') ?? 'localhost').split(':')
  return {
    host: host!,
    port: Number(values.get('port') ?? port ?? 5672),
    user: values.get('username') ?? login.get('username') ?? 'guest',
    password: values.get('password') ?? login.get('password') ?? 'guest',
    virtualHost: values.get('vhost') ?? '/',
    heartbeat,
  }
}

/** Builds a tool that parses and validates its options, connects, runs `act` and disconnects. */
function tool(
  ownOptions: string,
  check: (options: ParsedOptions) => string | undefined,
  act: (client: AmqpClient, options: ParsedOptions, context: ProcessContext) => Promise<number>,
): Program {
  const table = amqpToolOptions(ownOptions)
  return async (context) => {
    const options = await readOptions(context, table, { stop: true })
    try {
      const problem = check(options)
      if (problem !== undefined) throw new Failure(problem)
      const address = addressOf(context, options)
      const client = await AmqpClient.open(context, address)
      if (!client) throw new Failure(`opening socket to ${address.host}:${address.port}`)
      const code = await act(client, options, context)
      await client.close()
      return code
    } catch (error) {
      if (!(error instanceof Failure) && !(error instanceof AmqpClosed)) throw error
      await context.stderr.write(`${error.message}\n`)
      return 1
    }
  }
}

/** Awaits an operation, and prefixes the message of any AmqpClosed error with the operation's name. */
async function during<T>(what: string, doing: Promise<T>): Promise<T> {
  try {
    return await doing
  } catch (error) {
    if (error instanceof AmqpClosed) throw new AmqpClosed(error.code, `${what}: ${error.message}`)
    throw error
  }
}

const declare = (
  queue: string,
  more: { readonly durable?: boolean; readonly exclusive?: boolean; readonly autoDelete?: boolean },
): Parameters<AmqpClient['ask']>[0] => ({
  name: 'queue.declare',
  reserved1: 0,
  queue,
  passive: false,
  durable: false,
  exclusive: false,
  autoDelete: false,
  noWait: false,
  arguments: new Map(),
  ...more,
})

export const amqpDeclareQueue = tool(
  '-q,--queue= -d,--durable',
  ({ values }) => (values.has('q') ? undefined : 'queue name not specified'),
  async (client, { values, flags }, context) => {
    const { queue } = await during(
      'queue.declare',
      client.ask(declare(values.get('q')!, { durable: flags.has('d') }), 'queue.declare-ok'),
    )
    await context.stdout.write(`${queue}\n`)
    return 0
  },
)

export const amqpDeleteQueue = tool(
  '-q,--queue= --if-unused,-u -e,--if-empty',
  ({ values }) => (values.has('q') ? undefined : 'queue name not specified'),
  async (client, { values, flags }, context) => {
    const { messageCount } = await during(
      'queue.delete',
      client.ask(
        {
          name: 'queue.delete',
          reserved1: 0,
          queue: values.get('q')!,
          ifUnused: flags.has('if-unused'),
          ifEmpty: flags.has('e'),
          noWait: false,
        },
        'queue.delete-ok',
      ),
    )
    await context.stdout.write(`${messageCount}\n`)
    return 0
  },
)

export const amqpGet = tool(
  '-q,--queue=',
  ({ values }) => (values.has('q') ? undefined : 'queue not specified'),
  async (client, { values }, context) => {
    client.send({ name: 'basic.get', reserved1: 0, queue: values.get('q')!, noAck: true })
    const { method, body } = await during('basic.get', client.next())
    if (method.name === 'basic.get-empty') return 2
    await context.stdout.write(body)
    return 0
  },
)

export const amqpPublish = tool(
  '-e,--exchange= -r,--routing-key= -p,--persistent -C,--content-type= -t,--reply-to= -l,--line-buffered -E,--content-encoding= -H,--header= -b,--body=',
  ({ values }) => (values.has('e') || values.has('r') ? undefined : 'neither exchange nor routing key specified'),
  async (client, { values, flags, all }, context) => {
    const headers = (all.get('H') ?? [])
      .map((header) => /^([^:]*):\s*(.*)$/s.exec(header))
      .filter((match) => match !== null)
      .map(([, name, value]) => [name!, value!] as const)
    const properties = writeProperties({
      contentType: values.get('C'),
      contentEncoding: values.get('E'),
      replyTo: values.get('t'),
      deliveryMode: flags.has('p') ? 2 : 1,
      ...(headers.length > 0 ? { headers: tableOf(Object.fromEntries(headers)) } : {}),
    })
    const publish = (body: Uint8Array): void =>
      client.publish(
        {
          reserved1: 0,
          exchange: values.get('e') ?? '',
          routingKey: values.get('r') ?? '',
          mandatory: false,
          immediate: false,
        },
        properties,
        body,
      )
    const given = values.get('b')
    if (given !== undefined) publish(encoder.encode(given))
    else if (flags.has('l'))
      for await (const { text, ended } of linesOf(context.stdin)) publish(encoder.encode(ended ? `${text}\n` : text))
    else publish(await readAll(context.stdin))
    return 0
  },
)

export const amqpConsume = tool(
  '-q,--queue= -e,--exchange= -r,--routing-key= -d,--declare -x,--exclusive -A,--no-ack -c,--count= -p,--prefetch-count=',
  ({ values, operands }) => {
    if (operands.length === 0) return 'consuming command not specified'
    return values.has('r') && !values.has('e')
      ? '--routing-key option requires an exchange name to be provided with --exchange'
      : undefined
  },
  async (client, { values, flags, operands }, context) => {
    let queue = values.get('q') ?? ''
    const exchange = values.get('e')
    if (queue === '' || exchange !== undefined || flags.has('d') || flags.has('x')) {
      const declared = await during(
        'queue.declare',
        client.ask(declare(queue, { exclusive: flags.has('x'), autoDelete: true }), 'queue.declare-ok'),
      )
      if (queue === '') await context.stderr.write(`Server provided queue name: ${declared.queue}\n`)
      queue = declared.queue
      if (exchange !== undefined)
        await during(
          'queue.bind',
          client.ask(
            {
              name: 'queue.bind',
              reserved1: 0,
              queue,
              exchange,
              routingKey: values.get('r') ?? '',
              noWait: false,
              arguments: new Map(),
            },
            'queue.bind-ok',
          ),
        )
    }
    const prefetchCount = Number(values.get('p') ?? 0)
    if (prefetchCount > 0)
      await during(
        'basic.qos',
        client.ask({ name: 'basic.qos', prefetchSize: 0, prefetchCount, global: false }, 'basic.qos-ok'),
      )
    const noAck = flags.has('A')
    await during(
      'basic.consume',
      client.ask(
        {
          name: 'basic.consume',
          reserved1: 0,
          queue,
          consumerTag: '',
          noLocal: false,
          noAck,
          exclusive: false,
          noWait: false,
          arguments: new Map(),
        },
        'basic.consume-ok',
      ),
    )
    const count = Number(values.get('c') ?? Infinity)
    for (let taken = 0; taken < count;) {
      const { method, body } = await during('waiting for header frame', client.next())
      if (method.name !== 'basic.deliver') continue
      taken++
      // Acknowledge only if the command succeeded. Otherwise the message is requeued when the channel closes.
      if ((await pipeInto(context, operands, body)) === 0 && !noAck)
        client.send({ name: 'basic.ack', deliveryTag: method.deliveryTag, multiple: false })
    }
    return 0
  },
)

/** Runs a command with the message body as its standard input, and returns its exit code. */
async function pipeInto(context: ProcessContext, command: readonly string[], body: Uint8Array): Promise<number> {
  try {
    return await context
      .spawn(command, { files: [memoryFile(body), context.descriptors[1], context.descriptors[2]] })
      .wait()
  } catch (error) {
    if (!(error instanceof ExecError)) throw error
    await context.stderr.write(
      `${command[0]}: ${error.reason === 'not-found' ? 'No such file or directory' : error.message}\n`,
    )
    return 1
  }
}
