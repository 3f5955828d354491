import { isLoopback } from '../../../api/machinery/ip.ts'
import { dropRoot } from '../drop-root.ts'
import { DialError } from '../../../kernel/network/connection.ts'
import { dialBytes, listenBytes, type ByteStream } from '../../network/byte-stream.ts'
import { lookUp } from '../../network/name-lookup.ts'
import type { ProcessContext, Program } from '../../../node/runtime/processes/program.ts'
import { startOrReport } from '../../coreutils/processes/launch-tools.ts'
import { monthNames } from '../../lib/date-text.ts'
import { Databases, onDatabase, TooFewDatabases, type Selection } from './databases.ts'
import { hasChangedData } from './changed-data.ts'
import { writingCommands } from './keyspace.ts'
import {
  aggregate,
  encodeCommand,
  encodeReply,
  error,
  isError,
  RespParser,
  status,
  type Protocol,
  type Reply,
} from './resp.ts'
import { DataMeter } from '../data-meter.ts'
import { bindAll, isWildcard } from '../../network/bind.ts'
import { ifReadable } from '../../../node/runtime/files/config-file.ts'
import { Persistence } from './persistence.ts'
import { ConfigurationError, readConfiguration, type Configuration, type RenamedCommands } from './configuration.ts'
import { refusal } from '../../lib/option-scan.ts'
import { serversManual } from '../directive-table.ts'
import { isListed, missingCommand } from '../missing-command.ts'
import { productOf, type Product } from './product.ts'
import { configCommand } from './config-command.ts'
import { moduleCommand, redisCommands } from './directives.ts'

const baseBytes = 8 * 1_048_576
const protectedModeText =
  'DENIED Redis is running in protected mode because protected mode is enabled and no password is set for the ' +
  'default user. In this mode connections are only accepted from the loopback interface.'
const helloNeedsLoginText =
  'NOAUTH HELLO must be called with the client already authenticated, otherwise the HELLO <proto> AUTH <user> <pass> ' +
  'option can be used to authenticate the client and select the RESP protocol version at the same time'

/**
 * redis-server: strings, lists, sets, hashes, sorted sets, expiry, publish/subscribe, transactions, AUTH, snapshots and
 * replication. Not modelled: scripts, streams, cluster mode and modules.
 */
export const redisServer: Program = async (context) => {
  const { title, version } = productOf(context)
  const words = context.argv.slice(1)
  if (words.includes('-v') || words.includes('--version')) {
    await context.stdout.write(`${title} server v=${version} sha=00000000:0 malloc=jemalloc-5.3.0 bits=64 build=0\n`)
    return 0
  }
  const mode = words.find((word) => /^(?:-h?|--help|--test-memory|--check-system)$/.test(word))
  if (mode !== undefined && mode === words[0]) throw refusal(context, mode)
  let read: ReturnType<typeof readConfiguration>
  try {
    read = readConfiguration(context, words)
  } catch (failure) {
    if (!(failure instanceof ConfigurationError)) throw failure
    await context.stderr.write(`${failure.message}\n`)
    return 1
  }
  return new RedisServer(context, read.configuration, read.renamed).run()
}

/** The redis image's entrypoint. It runs redis-server if the first argument is an option or a .conf file. */
export const redisEntrypoint: Program = async (context) => {
  const { product = 'redis', version = '' } = (context.settings ?? {}) as Readonly<Record<string, string | undefined>>
  const words = context.argv.slice(1)
  const server = `${product}-server`
  const command = words[0]?.startsWith('-') || words[0]?.endsWith('.conf') ? [server, ...words] : words
  // Since Redis 8, the script stays root if it cannot switch, and does not stop at files that it cannot take over.
  const tolerant = product === 'redis' && !/^[3-7](?:\.|$)/.test(version)
  const { env, files } = context
  const staysRoot = tolerant && (env.get('SKIP_DROP_PRIVS') || !files.can('SETUID') || !files.can('SETGID'))
  const directories = tolerant && env.get('SKIP_FIX_PERMS') ? [] : [context.cwd]
  if (command[0] === server && !staysRoot) await dropRoot(context, product, directories, { tolerant })
  // The scripts have kept the data files private since Redis 5.
  if (context.umask === 0o022 && !/^[34](?:\.|$)/.test(version)) context.umask = 0o077
  return startOrReport(context, command)
}

/** The guestbook example's follower images, which run Redis as a replica of the leader Service named by the image. */
export const redisFollower: Program = (context) => {
  const { leader } = context.settings as { readonly leader: string }
  const variable = `${leader.toUpperCase().replaceAll('-', '_')}_SERVICE_HOST`
  const host = context.env.get('GET_HOSTS_FROM') === 'env' ? (context.env.get(variable) ?? leader) : leader
  return startOrReport(context, ['redis-server', '--replicaof', host, '6379'])
}

function unknownCommand([name, ...rest]: readonly string[]): Reply {
  const shown = rest.slice(0, 2).map((word) => `'${word}' `)
  return error(`ERR unknown command '${name}', with args beginning with: ${shown.join('')}`)
}

/** For a replica, the selection is that of the writes which it is sent. */
interface Client extends Selection {
  readonly id: number
  readonly stream: ByteStream
  protocol: Protocol
  name?: string
  authenticated: boolean
  wasRefused?: boolean
  queue: string[][] | undefined
  /** A command of the open transaction was refused. */
  isAborted?: boolean
  readonly channels: Set<string>
  isReplica: boolean
}

function push(client: Client, ...items: Reply[]): void {
  client.stream.write(encodeReply(aggregate('push', items), client.protocol))
}

class RedisServer {
  readonly #context: ProcessContext
  readonly #meter: DataMeter
  readonly #persistence: Persistence
  readonly #product: Product
  readonly #configuration: Configuration
  readonly #renamed: RenamedCommands
  #keys: Databases | undefined
  readonly #clients = new Set<Client>()
  #leader: { readonly host: string; readonly port: number } | undefined
  #leaderUp = false
  #commands = 0
  #connections = 0
  #startedAt = 0
  /** SHUTDOWN has already saved, or was told not to. */
  #isShutDown = false

  constructor(context: ProcessContext, configuration: Configuration, renamed: RenamedCommands) {
    this.#renamed = renamed
    this.#context = context
    this.#meter = new DataMeter(context, () => this.#keys?.sizeBytes ?? 0)
    this.#product = productOf(context)
    this.#configuration = configuration
    this.#persistence = new Persistence(context, {
      configuration,
      keys: () => this.#data,
      log: (level, text) => void this.#log(level, text),
    })
  }

  /** The databases, created on first use. */
  get #data(): Databases {
    return (this.#keys ??= this.#emptyDatabases())
  }

  #emptyDatabases(): Databases {
    return new Databases(Number(this.#configuration.get('databases')))
  }

  get #tooFewDatabasesText(): string {
    const server = `a ${this.#product.title} server configured to handle more than ${this.#configuration.get('databases')} databases`
    return `FATAL: Data file was created with ${server}. Exiting`
  }

  /** What a replica's log calls the server that it follows. */
  get #leaderWord(): string {
    return this.#product.name === 'valkey' && this.#product.major >= 8 ? 'PRIMARY' : 'MASTER'
  }

  async run(): Promise<number> {
    const context = this.#context
    this.#startedAt = context.clock.now()
    const { name, title, version } = this.#product
    const log = (text: string): Promise<void> => this.#log('*', text)
    await context.stdout.write(
      `${context.pid}:C ${this.#time()} * oO0OoO0OoO0Oo ${title} is starting oO0OoO0OoO0Oo\n${context.pid}:C ${this.#time()} * ${title} version=${version}, bits=64, commit=00000000, modified=0, pid=${context.pid}, just started\n`,
    )
    if (context.argv.length === 1)
      await context.stdout.write(
        `${context.pid}:C ${this.#time()} # Warning: no config file specified, using the default config. In order to specify a config file use ${name}-server /path/to/${name}.conf\n`,
      )
    else await context.stdout.write(`${context.pid}:C ${this.#time()} * Configuration loaded\n`)
    const port = Number(this.#configuration.get('port'))
    let loaded: ReturnType<Persistence['load']>
    try {
      loaded = this.#persistence.load()
    } catch (failure) {
      if (!(failure instanceof TooFewDatabases)) throw failure
      await this.#log('#', this.#tooFewDatabasesText)
      return 1
    }
    this.#keys = loaded?.keys
    const problem = this.#listen(port) ?? this.#persistence.open()
    if (problem) {
      for (const line of [problem].flat()) await this.#log('#', line)
      return 1
    }
    context.useMemory(baseBytes)
    this.#meter.measure()
    context.load(1)
    await log(`Running mode=standalone, port=${port}.`)
    await log('Server initialized')
    if (loaded) await log(`DB loaded from ${loaded.source}: 0.000 seconds`)
    await log('Ready to accept connections tcp')
    const leader = (this.#configuration.get('replicaof') ?? this.#configuration.get('slaveof'))?.split(' ')
    if (leader?.[0]) {
      this.#leader = { host: leader[0], port: Number(leader[1] ?? 6379) }
      void this.#follow()
    }
    for (;;) {
      const signal = await context.untilSignal('TERM', 'INT')
      if (this.#isShutDown) break
      await context.stdout.write(
        `${context.pid}:signal-handler (${Math.floor(context.clock.now() / 1000)}) Received SIG${signal} scheduling shutdown...\n`,
      )
      if (this.#prepareShutdown([])) break
    }
    await this.#log('#', `${title} is now ready to exit, bye bye...`)
    return 0
  }

  /** Saves the data, given SHUTDOWN's modifiers. Returns false if that failed, and the server has to keep running. */
  #prepareShutdown(modifiers: readonly string[]): boolean {
    void this.#log('*', 'User requested shutdown...')
    this.#persistence.flush()
    const saves = modifiers.includes('SAVE') || (this.#persistence.savesSnapshots && !modifiers.includes('NOSAVE'))
    // A server that never had data leaves the snapshot alone, which may be in the real format that it cannot read.
    const isUnused = !this.#keys && ifReadable(() => this.#context.files.access(this.#configuration.get('dir')!, 2))
    if (!saves || isUnused) return true
    void this.#log('*', 'Saving the final RDB snapshot before exiting.')
    if (this.#persistence.save()) return true
    if (modifiers.includes('FORCE')) {
      void this.#log('#', 'Error trying to save the DB. Exit anyway.')
      return true
    }
    void this.#log('#', "Error trying to save the DB, can't exit.")
    void this.#log('#', 'Errors trying to shut down the server. Check the logs for more information.')
    return false
  }

  #log(level: '*' | '#', text: string): Promise<void> {
    return this.#context.stdout.write(`${this.#context.pid}:M ${this.#time()} ${level} ${text}\n`)
  }

  /** Binds the configured addresses. On failure, returns the error lines to log. */
  #listen(port: number): string[] | undefined {
    const context = this.#context
    // A `-` prefix marks a bind address as optional: it is skipped if it is unavailable.
    const hosts = this.#configuration
      .get('bind')!
      .split(/\s+/)
      .filter((host) => host !== '' && (!host.startsWith('-') || !bindAll(context, [host.slice(1)], port, () => {})))
      .map((host) => host.replace(/^-/, ''))
    if (port === 0 || hosts.length === 0) return ['Configured to not listen anywhere, exiting.']
    const failure = bindAll(context, hosts, port, (address) =>
      listenBytes(context, port, (stream) => void this.#serve(stream), address),
    )
    if (!failure) return undefined
    const socket = `${isWildcard(failure.host) ? '*' : failure.host}:${port}`
    const call = failure.code === 'ENOTFOUND' ? '' : 'bind: '
    return [
      `Warning: Could not create server TCP listening socket ${socket}: ${call}${failure.message}`,
      `Failed listening on port ${port} (tcp), aborting.`,
    ]
  }

  #time(): string {
    const date = new Date(this.#context.clock.now())
    return `${String(date.getUTCDate()).padStart(2, '0')} ${monthNames[date.getUTCMonth()]} ${date.getUTCFullYear()} ${date.toISOString().slice(11, 23)}`
  }

  async #serve(stream: ByteStream): Promise<void> {
    const isProtected = this.#configuration.get('protected-mode') === 'yes' && !this.#configuration.has('requirepass')
    if (isProtected && !isLoopback(stream.remote.address)) {
      stream.write(encodeReply(error(protectedModeText)))
      return stream.close()
    }
    const client: Client = {
      id: ++this.#connections,
      stream,
      protocol: 2,
      database: 0,
      authenticated: !this.#configuration.has('requirepass'),
      queue: undefined,
      channels: new Set(),
      isReplica: false,
    }
    this.#clients.add(client)
    const parser = new RespParser('server')
    for (;;) {
      const bytes = await stream.read()
      if (!bytes) break
      for (const command of parser.push(bytes)) {
        const words = (command as readonly Reply[]).map(String)
        if (words.length === 0) continue
        const pause = this.#context.work(0.01)
        if (pause) await pause
        this.#commands++
        const name = this.#originalName(words[0]!)
        const reply = name === undefined ? unknownCommand(words) : this.#execute(client, [name, ...words.slice(1)])
        if (reply !== undefined) stream.write(encodeReply(reply, client.protocol))
        if (words[0]!.toUpperCase() === 'QUIT') stream.close()
      }
    }
    this.#clients.delete(client)
    stream.close()
  }

  /** Undoes `rename-command`. Undefined for a name that it has taken away. */
  #originalName(word: string): string | undefined {
    const name = word.toUpperCase()
    for (const [original, renamed] of this.#renamed) if (renamed !== '' && renamed === name) return original
    return this.#renamed.has(name) ? undefined : word
  }

  #missing(command: string): Reply {
    return error(`ERR ${missingCommand(this.#context, `the Redis command ${command}`)}`)
  }

  #logIn(client: Client, user: string, password: string): Reply {
    const required = this.#configuration.get('requirepass')
    if (user !== 'default' || (required !== undefined && password !== required)) {
      client.wasRefused = true
      client.stream.reportLogin(user === 'default' ? 'wrong-password' : 'unknown-user', user)
      return error('WRONGPASS invalid username-password pair or user is disabled.')
    }
    client.stream.reportLogin('accepted')
    client.authenticated = true
    return status('OK')
  }

  /** Runs HELLO, which chooses the connection's protocol, and may log in. */
  #hello(client: Client, [version = String(client.protocol), ...options]: readonly string[]): Reply {
    if (!/^-?\d+$/.test(version)) return error('ERR Protocol version is not an integer or out of range')
    if (version !== '2' && version !== '3') return error('NOPROTO unsupported protocol version')
    let login: string[] | undefined
    let clientName = client.name
    while (options.length > 0) {
      const option = options.shift()!
      if (/^auth$/i.test(option) && options.length >= 2) login = options.splice(0, 2)
      else if (/^setname$/i.test(option) && options.length >= 1) clientName = options.shift()
      else return error(`ERR Syntax error in HELLO option '${option}'`)
    }
    const outcome = login ? this.#logIn(client, login[0]!, login[1]!) : null
    if (isError(outcome)) return outcome
    if (!client.authenticated) {
      if (!client.wasRefused) client.stream.reportLogin('no-password')
      return error(helloNeedsLoginText)
    }
    client.name = clientName
    client.protocol = version === '3' ? 3 : 2
    const { name: server, version: release } = this.#product
    const role = this.#leader ? 'replica' : 'master'
    const facts = { server, version: release, proto: client.protocol, id: client.id, mode: 'standalone', role }
    return aggregate('map', [...Object.entries(facts).flat(), 'modules', []])
  }

  #clientCommand(client: Client, [action = '', value]: readonly string[]): Reply {
    const name = action.toUpperCase()
    if (name === 'ID') return client.id
    if (name === 'GETNAME') return client.name || null
    if (name === 'SETNAME') client.name = value
    return name === 'SETNAME' || name === 'SETINFO' ? status('OK') : this.#missing(`CLIENT ${name}`)
  }

  #execute(client: Client, words: readonly string[]): Reply | undefined {
    const name = words[0]!.toUpperCase()
    if (name === 'QUIT') return status('OK')
    if (name === 'HELLO') return this.#product.major < 6 ? unknownCommand(words) : this.#hello(client, words.slice(1))
    // Clients try this command of Redis Enterprise when they connect.
    if (name === 'CLIENT' && /^maint_notifications$/i.test(words[1] ?? ''))
      return error(`ERR unknown subcommand '${words[1]}'. Try CLIENT HELP.`)
    if (name === 'AUTH') {
      if (words.length <= 2 && !this.#configuration.has('requirepass'))
        return error(
          'ERR AUTH <password> called without any password configured for the default user. Are you sure your configuration is correct?',
        )
      return this.#logIn(client, words.length > 2 ? words[1]! : 'default', words.at(-1)!)
    }
    if (!client.authenticated) {
      if (!client.wasRefused) client.stream.reportLogin('no-password')
      return error('NOAUTH Authentication required.')
    }
    const diskError = (writingCommands.has(name) || name === 'PING') && this.#persistence.refusal
    if (diskError) {
      client.isAborted = true
      return error(diskError)
    }
    if (client.queue && !['EXEC', 'DISCARD', 'MULTI'].includes(name)) {
      client.queue.push([...words])
      return status('QUEUED')
    }
    switch (name) {
      case 'PING':
        if (client.protocol === 2 && client.channels.size > 0) return ['pong', words[1] ?? '']
        return words[1] ?? status('PONG')
      case 'ECHO':
        return words[1] ?? error("ERR wrong number of arguments for 'echo' command")
      case 'SELECT':
        // Selecting is no use of the data, which a shutdown would then save.
        return (this.#keys ?? this.#emptyDatabases()).select(client, words)
      case 'CLIENT':
        return this.#clientCommand(client, words.slice(1))
      case 'READONLY':
        return status('OK')
      case 'COMMAND':
        // Clients send it when they connect, and do without an answer.
        this.#context.notSimulated('the Redis command COMMAND', 'its list is empty', serversManual)
        return []
      case 'TIME':
        return [String(Math.floor(this.#context.clock.now() / 1000)), '0']
      case 'INFO':
        return { type: 'verbatim', text: this.#info(words.slice(1)) }
      case 'ROLE':
        return this.#leader
          ? ['slave', this.#leader.host, this.#leader.port, this.#leaderUp ? 'connected' : 'connect', 0]
          : ['master', 0, []]
      case 'CONFIG': {
        const reply = configCommand(this.#context, this.#configuration, words.slice(1))
        this.#persistence.schedule()
        return reply
      }
      case 'SAVE':
        return this.#persistence.save() ? status('OK') : error('ERR')
      case 'BGSAVE':
        this.#persistence.saveInBackground()
        return status('Background saving started')
      case 'SHUTDOWN':
        this.#isShutDown = this.#prepareShutdown(words.slice(1).map((word) => word.toUpperCase()))
        if (!this.#isShutDown) return error('ERR Errors trying to SHUTDOWN. Check logs.')
        this.#context.kill('TERM')
        return undefined
      case 'REPLICAOF':
      case 'SLAVEOF':
        this.#leader = words[1]?.toUpperCase() === 'NO' ? undefined : { host: words[1]!, port: Number(words[2]) }
        if (this.#leader) void this.#follow()
        return status('OK')
      case 'PSYNC':
        client.isReplica = true
        client.database = 0
        return this.#data.dump()
      case 'MULTI':
        if (client.queue) return error('ERR MULTI calls can not be nested')
        client.queue = []
        client.isAborted = false
        return status('OK')
      case 'DISCARD':
        if (!client.queue) return error('ERR DISCARD without MULTI')
        client.queue = undefined
        return status('OK')
      case 'EXEC': {
        const queue = client.queue
        if (!queue) return error('ERR EXEC without MULTI')
        client.queue = undefined
        if (client.isAborted) return error('EXECABORT Transaction discarded because of previous errors.')
        return queue.map((command) => this.#execute(client, command) ?? null)
      }
      case 'SUBSCRIBE':
        for (const channel of words.slice(1)) {
          client.channels.add(channel)
          push(client, 'subscribe', channel, client.channels.size)
        }
        return undefined
      case 'UNSUBSCRIBE':
        if (words.length === 1 && client.channels.size === 0) push(client, 'unsubscribe', null, 0)
        for (const channel of words.length > 1 ? words.slice(1) : [...client.channels]) {
          client.channels.delete(channel)
          push(client, 'unsubscribe', channel, client.channels.size)
        }
        return undefined
      case 'PUBLISH': {
        let count = 0
        for (const other of this.#clients) {
          if (!other.channels.has(words[1] ?? '')) continue
          push(other, 'message', words[1]!, words[2] ?? '')
          count++
        }
        return count
      }
    }
    if (this.#leader && writingCommands.has(name)) return error("READONLY You can't write against a read only replica.")
    const reply = this.#data.run(client, words, this.#context.clock.now())
    if (reply === undefined)
      return isListed(redisCommands, name) || moduleCommand.test(name) ? this.#missing(name) : unknownCommand(words)
    if (writingCommands.has(name) && !isError(reply)) {
      this.#changed(words, client.database)
      if (hasChangedData(words, reply)) client.stream.reportWrite(name)
    }
    return reply
  }

  #changed(words: readonly string[], database: number): void {
    for (const client of this.#clients)
      if (client.isReplica)
        for (const command of onDatabase(client, database, words)) client.stream.write(encodeCommand(command))
    this.#meter.wrote(words.reduce((sum, word) => sum + word.length, 0))
    const limit = Number(this.#configuration.get('maxmemory'))
    if (limit > 0 && this.#context.memoryBytes - baseBytes > limit)
      this.#context.notSimulated("Redis's maxmemory limit", 'no key is evicted and no write is refused', serversManual)
    this.#persistence.changed(words, database)
  }

  /** Replicates the leader: does a full sync, then applies its writes. Retries while the leader is unreachable. */
  async #follow(): Promise<void> {
    const context = this.#context
    const leader = this.#leader
    const log = (text: string): Promise<void> => context.stdout.write(`${context.pid}:S ${this.#time()} * ${text}\n`)
    while (leader !== undefined && this.#leader === leader) {
      await log(`Connecting to ${this.#leaderWord} ${leader.host}:${leader.port}`)
      const found = await lookUp(context, leader.host)
      if (!found.found)
        await context.stdout.write(
          `${context.pid}:S ${this.#time()} # Unable to connect to ${this.#leaderWord}: ${leader.host}: Name or service not known\n`,
        )
      else {
        try {
          const stream = await dialBytes(context, { address: found.addresses[0]!, port: leader.port })
          const password = this.#configuration.get('masterauth')
          if (password !== undefined) stream.write(encodeCommand(['AUTH', password]))
          stream.write(encodeCommand(['PSYNC', '?', '-1']))
          await log(`${this.#leaderWord} <-> REPLICA sync started`)
          await this.#apply(stream, password !== undefined, log)
        } catch (failure) {
          if (failure instanceof TooFewDatabases) {
            await this.#log('#', this.#tooFewDatabasesText)
            return context.kill('KILL')
          }
          if (!(failure instanceof DialError)) throw failure
          await context.stdout.write(
            `${context.pid}:S ${this.#time()} # Error condition on socket for SYNC: Connection refused\n`,
          )
        }
      }
      this.#leaderUp = false
      await context.sleep(1000)
    }
  }

  async #apply(stream: ByteStream, authenticates: boolean, log: (text: string) => Promise<void>): Promise<void> {
    const parser = new RespParser()
    let skip = authenticates ? 1 : 0
    let synced = false
    const selection: Selection = { database: 0 }
    for (;;) {
      const bytes = await stream.read()
      if (!bytes) return
      for (const value of parser.push(bytes)) {
        if (skip-- > 0) continue
        if (!synced && typeof value === 'string') {
          this.#keys = this.#emptyDatabases()
          this.#data.load(value)
          this.#persistence.changed()
          this.#meter.measure()
          synced = true
          this.#leaderUp = true
          await log(`${this.#leaderWord} <-> REPLICA sync: Finished with success`)
        } else if (Array.isArray(value)) {
          const words = value.map(String)
          this.#data.replay(selection, words, this.#context.clock.now())
          if (writingCommands.has(words[0]!.toUpperCase())) this.#changed(words, selection.database)
        }
      }
    }
  }

  /** Builds the INFO reply for the given sections, or for all sections if none is given. */
  #info(sections: readonly string[]): string {
    if (sections.some((name) => /^keyspace$/i.test(name)))
      this.#context.notSimulated("Redis's avg_ttl", 'INFO shows 0', serversManual)
    const seconds = Math.floor((this.#context.clock.now() - this.#startedAt) / 1000)
    const { name, version, major } = this.#product
    const replicas = [...this.#clients].filter((client) => client.isReplica).length
    return [
      '# Server',
      // Valkey reports the version of Redis that it was forked from.
      ...(name === 'valkey'
        ? ['redis_version:7.2.4', 'server_name:valkey', `valkey_version:${version}`]
        : [`redis_version:${version}`]),
      `${name === 'valkey' && major >= 8 ? 'server' : 'redis'}_mode:standalone`,
      'os:Linux 6.1.0-40-amd64 x86_64',
      `process_id:${this.#context.pid}`,
      `tcp_port:${this.#configuration.get('port')}`,
      `uptime_in_seconds:${seconds}`,
      '',
      '# Clients',
      `connected_clients:${this.#clients.size}`,
      '',
      '# Memory',
      `used_memory:${this.#context.memoryBytes}`,
      `maxmemory:${this.#configuration.get('maxmemory')}`,
      '',
      '# Persistence',
      ...this.#persistence.infoLines,
      '',
      '# Stats',
      `total_commands_processed:${this.#commands}`,
      '',
      '# Replication',
      `role:${this.#leader ? 'slave' : 'master'}`,
      ...(this.#leader
        ? [
            `master_host:${this.#leader.host}`,
            `master_port:${this.#leader.port}`,
            `master_link_status:${this.#leaderUp ? 'up' : 'down'}`,
          ]
        : []),
      `connected_slaves:${replicas}`,
      '',
      '# Keyspace',
      ...(this.#keys?.used ?? []).map(
        ([index, keys]) => `db${index}:keys=${keys.size},expires=${keys.expiring},avg_ttl=0`,
      ),
      '',
    ]
      .join('\r\n')
      .split(/\r\n(?=# )/)
      .filter(
        (section) =>
          sections.length === 0 ||
          sections.some(
            (name) =>
              ['all', 'everything', 'default'].includes(name.toLowerCase()) ||
              section.toLowerCase().startsWith(`# ${name.toLowerCase()}\r\n`),
          ),
      )
      .join('\r\n')
  }
}
