import { joinBytes } from '../../../kernel/bytes.ts'
import { listenBytes, type ByteStream } from '../../network/byte-stream.ts'
import { ExecError, type ProcessContext, type Program } from '../../../node/runtime/processes/program.ts'
import { isLenient } from '../../lib/lenient-flags.ts'
import { secretOf } from '../secret-variable.ts'
import { TransactionWrites } from '../transaction-writes.ts'
import { Engine, InvalidParameter } from './engine.ts'
import { Accounts, logIn, type LoginContext } from './login.ts'
import {
  identifier,
  literal,
  message,
  MessageReader,
  messagesIn,
  ProtocolError,
  report,
  text,
  textsOf,
} from './messages.ts'
import { Cancelled, Turns } from './session.ts'
import { bindAll, isWildcard, portNumber } from '../../network/bind.ts'
import { prepareDataDirectory } from '../data-directory.ts'
import {
  bitnamiFolder,
  checkInvocation,
  dataDirectoryOf,
  initdbRefusal,
  readServerOptions,
  type ServerOptions,
} from './startup.ts'
import { noteText, NotSimulatedError } from '../../../kernel/not-simulated.ts'
import { serversManual, startRefused } from '../directive-table.ts'
import { checkHbaFile, matchedRule } from './client-authentication.ts'
import { dataLock } from '../../../node/runtime/processes/file-lock.ts'
import { layoutRefusal } from './data-layout.ts'
import { failedStartWrite, startWrites } from '../../lib/start-writes.ts'

export const idleBytes = 45 * 1_048_576

/**
 * The embedded engine's version. It is reported regardless of the image tag, because clients choose their catalog
 * queries by version.
 */
const version = '18.3'

const scripts = '/docker-entrypoint-initdb.d'

/**
 * postgres: serves PostgreSQL's wire protocol. On first start, users and databases are created from the environment and
 * init scripts; data persists in the data directory. Not modelled: replication, TLS, and concurrent transactions (they
 * run one at a time).
 */
export const postgres: Program = async (context) => {
  if (context.argv.includes('--version') || context.argv.includes('-V')) {
    await context.stdout.write(`postgres (PostgreSQL) ${(context.settings as { readonly version: string }).version}\n`)
    return 0
  }
  // Bitnami's scripts switch to another user themselves.
  if (context.userId === 0 && !context.env.has('BITNAMI_APP_NAME')) {
    await context.stderr.write(rootRefusal)
    return 1
  }
  await checkInvocation(context)
  return new PostgresServer(context).run()
}

const rootRefusal = `"root" execution of the PostgreSQL server is not permitted.
The server must be started under an unprivileged user ID to prevent
possible system security compromise.  See the documentation for
more information on how to properly start the server.
`

/** The superuser and database of a new database cluster, as configured through the image's environment variables. */
interface Initial {
  readonly owner: string
  readonly password: string | undefined
  /** The additional user that Bitnami's image creates besides the superuser. */
  readonly other: { readonly name: string; readonly password: string } | undefined
  readonly database: string
}

class PostgresServer {
  readonly #context: ProcessContext
  readonly #folder: string
  readonly #isBitnami: boolean
  readonly #engine: Engine
  readonly #streams = new Set<ByteStream>()
  #pids: number
  /** Ends the server with a fatal error. The engine checks the parameters' values, and starts at the first login. */
  #fail: (problem: string) => void = () => {}

  constructor(context: ProcessContext) {
    this.#context = context
    this.#folder = dataDirectoryOf(context)
    this.#isBitnami = context.env.get('BITNAMI_APP_NAME') === 'postgresql'
    this.#engine = new Engine(context, this.#folder, () => statementsFor(this.#initial))
    this.#pids = context.pid + 40
  }

  /** The settings saved on first start. They are read from disk because the environment may have changed since. */
  get #initial(): Initial {
    return JSON.parse(this.#context.files.readText(`${this.#folder}/initial.json`)) as Initial
  }

  async run(): Promise<number> {
    const context = this.#context
    const { files } = context
    const isNew = !files.exists(`${this.#folder}/PG_VERSION`)
    const hasScripts = files.exists(scripts) && files.list(scripts).length > 0
    if (isNew) {
      const initial = initialFrom(context, this.#isBitnami)
      if (!initial) {
        await context.stderr.write(missingPassword)
        return 1
      }
      const refusal = layoutRefusal(context, this.#folder) ?? initdbRefusal(context, this.#folder)
      if (refusal) {
        await context.stderr.write(refusal)
        return 1
      }
      // Init scripts run only once, so a refusal of the engine must come before the directory counts as initialized.
      if (hasScripts) await this.#engine.start()
      files.write(`${this.#folder}/initial.json`, JSON.stringify(initial), { mode: 0o600 })
      files.write(`${this.#folder}/PG_VERSION`, `${version.split('.')[0]}\n`, { mode: 0o600 })
    } else
      await context.stdout.write(
        '\nPostgreSQL Database directory appears to contain a database; Skipping initialization\n\n',
      )
    const failure = prepareDataDirectory(context, this.#folder)
    const options = failure
      ? `could not create lock file "postmaster.pid": ${failure.message}`
      : readServerOptions(context)
    if (typeof options === 'string' || !('port' in options)) return this.#abort(options)
    if (!(await this.#lock())) return 1
    this.#configure(options)
    const failed = new Promise<{ readonly problem: string }>(
      (resolve) => (this.#fail = (problem) => resolve({ problem })),
    )
    const stopping = context.untilSignal('TERM', 'INT', 'QUIT')
    context.useMemory(idleBytes)
    context.load(800)
    const named = (context.settings as { readonly version: string }).version
    await this.#log(`LOG:  starting PostgreSQL ${named} (Debian ${named}-1.pgdg12+1) on x86_64-pc-linux-gnu`)
    await context.sleep(isNew ? 1_500 : 700)
    context.load(1)
    const turns = new Turns(this.#engine)
    const trustsAll = context.env.get('POSTGRES_HOST_AUTH_METHOD') === 'trust'
    const trust = { local: trustsAll || !this.#isBitnami, remote: trustsAll }
    const login: LoginContext = {
      turns,
      accounts: new Accounts(turns, this.#initial.owner),
      version,
      trusts: ({ remote }) => (remote.address === '127.0.0.1' ? trust.local : trust.remote),
      rule: matchedRule(this.#folder, this.#isBitnami),
      log: (words, pid) => void this.#log(words, pid),
      random: () => context.random.float(),
      pause: () => context.sleep(1),
      clients: new Map(),
    }
    const accept = (stream: ByteStream): void => void this.#serve(stream, login)
    if (isNew && hasScripts) {
      // Listen on the port that psql will connect to in the init scripts.
      const port = portNumber(context.env.get('PGPORT') ?? '') ?? 5432
      const stops: (() => void)[] = []
      bindAll(context, ['127.0.0.1'], port, (address) => stops.push(listenBytes(context, port, accept, address)))
      const code = await this.#runScripts(this.#initial)
      for (const stop of stops) stop()
      if (code !== 0) return code
    }
    if (isNew) await context.stdout.write('\nPostgreSQL init process complete; ready for start up.\n\n')
    // Init scripts may have changed the files.
    const final = readServerOptions(context)
    if (typeof final === 'string' || !('port' in final)) return this.#abort(final)
    this.#configure(final)
    const mounted = `${bitnamiFolder}/pg_hba.conf`
    const hbaFile = final.parameters.get('hba_file') ?? (this.#isBitnami && files.exists(mounted) ? mounted : undefined)
    const own = `${this.#folder}/pg_hba.conf`
    checkHbaFile(context, context.path(hbaFile ?? own), trust, (hbaFile ?? own) !== own)
    for (const name of ['standby.signal', 'recovery.signal'])
      if (files.exists(`${this.#folder}/${name}`)) throw startRefused(`PostgreSQL's ${name}`)
    const sockets = this.#isBitnami ? '' : final.parameters.get('unix_socket_directories')
    const unwritable = failedStartWrite(context, startWrites.postgres(final.port, sockets))
    if (unwritable) return this.#abort(unwritable)
    if (!(await this.#listen(final, accept))) {
      await this.#log('FATAL:  could not create any TCP/IP sockets')
      return 1
    }
    await this.#log('LOG:  database system is ready to accept connections')
    const end = await Promise.race([stopping, failed])
    if (typeof end === 'object') return this.#abort(end.problem)
    await this.#log('LOG:  received fast shutdown request')
    for (const stream of this.#streams) {
      stream.write(report('FATAL', '57P01', 'terminating connection due to administrator command'))
      stream.close()
    }
    await context.sleep(60)
    this.#engine.end()
    await this.#log('LOG:  database system is shut down')
    return 0
  }

  #configure({ parameters, hosts, port }: ServerOptions): void {
    const defaults = Object.entries({ listen_addresses: hosts.join(','), port: String(port) })
    this.#engine.configure(new Map([...defaults, ...parameters, ['data_directory', this.#folder]]))
  }

  /** postmaster.pid holds only a PID, so a server that cannot see that process takes the file for a stale one. */
  async #lock(): Promise<boolean> {
    const context = this.#context
    const lock = dataLock(context, this.#folder, 'postmaster.pid')
    const { holder } = lock
    if (!holder) return lock.acquire(context, this.#folder)
    if (holder.stack === context.stack && holder.pid !== context.pid && context.find(holder.pid)) {
      context.refuseLock(this.#folder, holder)
      await this.#log('FATAL:  lock file "postmaster.pid" already exists')
      await this.#log(`HINT:  Is another postmaster (PID ${holder.pid}) running in data directory "${this.#folder}"?`)
      return false
    }
    context.notSimulated(
      'the corruption of a data directory that two PostgreSQL servers share',
      "both keep running, and may overwrite each other's data",
      serversManual,
    )
    void lock.acquire(context, this.#folder, Infinity)
    return true
  }

  /** Binds the listen addresses. Succeeds if at least one can be bound, or if none is configured. */
  async #listen({ hosts, port }: ServerOptions, accept: (stream: ByteStream) => void): Promise<boolean> {
    const context = this.#context
    const bound: string[] = []
    const listen = (address: string): void => {
      listenBytes(context, port, accept, address)
      bound.push(isWildcard(address) ? '0.0.0.0' : address)
    }
    const family = (address: string): string => (address.includes(':') ? 'IPv6' : 'IPv4')
    for (const host of hosts.some(isWildcard) ? ['*'] : hosts) {
      const failure = bindAll(context, [host], port, listen)
      const address = failure?.host ?? bound.at(-1)!
      if (!failure) await this.#log(`LOG:  listening on ${family(address)} address "${address}", port ${port}`)
      else if (failure.code === 'ENOTFOUND')
        await this.#log(
          `LOG:  could not translate host name "${host}", service "${port}" to address: ${failure.message}`,
        )
      else await this.#log(`LOG:  could not bind ${family(address)} address "${address}": ${failure.message}`)
      if (failure) await this.#log(`WARNING:  could not create listen socket for "${host}"`)
    }
    if (hosts.length > 0 && bound.length === 0) return false
    // The loopback port simulates the Unix socket. A bind failure is harmless: the server already listens there.
    bindAll(context, ['127.0.0.1'], port, listen)
    await this.#log(`LOG:  listening on Unix socket "/var/run/postgresql/.s.PGSQL.${port}"`)
    return true
  }

  async #abort(problem: string | readonly [cause: string, fatal: string]): Promise<number> {
    if (typeof problem !== 'string') await this.#log(`LOG:  ${problem[0]}`)
    await this.#log(`FATAL:  ${typeof problem === 'string' ? problem : problem[1]}`)
    return 1
  }

  #log(words: string, pid = this.#context.pid): Promise<void> {
    const time = new Date(this.#context.clock.now()).toISOString()
    return this.#context.stderr.write(`${time.replace('T', ' ').replace('Z', '')} UTC [${pid}] ${words}\n`)
  }

  /** Runs the init scripts on first start, as the image's entrypoint does, against a local-only server. */
  async #runScripts({ owner, database }: Initial): Promise<number> {
    const context = this.#context
    for (const name of context.files.list(scripts).sort()) {
      const path = `${scripts}/${name}`
      const command = name.endsWith('.sql')
        ? ['psql', '-v', 'ON_ERROR_STOP=1', '-U', owner, '-d', database, '-f', path]
        : name.endsWith('.sh')
          ? ['bash', path]
          : undefined
      await context.stdout.write(`/usr/local/bin/docker-entrypoint.sh: ${command ? 'running' : 'ignoring'} ${path}\n`)
      if (!command) continue
      try {
        const code = await context.spawn(command).wait()
        if (code !== 0) return code
      } catch (error) {
        if (!(error instanceof ExecError)) throw error
        await context.stderr.write(`${command[0]}: ${error.message}\n`)
        return 127
      }
    }
    return 0
  }

  async #serve(stream: ByteStream, login: LoginContext): Promise<void> {
    const reader = new MessageReader(stream)
    this.#streams.add(stream)
    this.#engine.wake()
    let loggedIn: Awaited<ReturnType<typeof logIn>>
    try {
      loggedIn = await logIn(stream, reader, login, () => ++this.#pids)
      if (loggedIn) await this.#handleMessages(stream, reader, loggedIn.session)
    } catch (error) {
      if (error instanceof ProtocolError) stream.write(report('FATAL', '08P01', error.message))
      else if (error instanceof InvalidParameter) {
        stream.write(report('FATAL', '22023', error.message))
        this.#fail(error.message)
      } else if (error instanceof NotSimulatedError) {
        this.#context.notSimulated(error.feature, error.instead, error)
        for (const each of this.#streams) {
          each.write(report('FATAL', '53200', noteText(error)))
          each.close()
        }
      } else {
        // The shared backend crashed and every session lost its state, so disconnect all clients.
        await this.#log(`LOG:  server process was terminated: ${(error as Error).message.split('\n')[0]}`)
        for (const each of this.#streams) each.close()
      }
    }
    this.#streams.delete(stream)
    if (loggedIn) {
      login.clients.delete(loggedIn.pid)
      await loggedIn.session.end()
    }
    stream.close()
    if (this.#streams.size === 0) this.#engine.startIdleTimer()
  }

  async #handleMessages(
    stream: ByteStream,
    reader: MessageReader,
    session: {
      run(
        messages: readonly Uint8Array[],
        last: boolean,
      ): Promise<{ readonly bytes: Uint8Array; readonly state: string }>
    },
  ): Promise<void> {
    let batch: Uint8Array[] = []
    let state = 'I'
    const writes = new TransactionWrites()
    for (let next = await reader.next(); next && next.type !== 'X'; next = await reader.next()) {
      const { type, body } = next
      if (!'QPBDECSHFdcf'.includes(type)) throw new ProtocolError(`invalid frontend message type ${type.charCodeAt(0)}`)
      // Ignore CopyData, CopyDone and CopyFail messages outside a COPY.
      if ('dcf'.includes(type)) continue
      const whole = message(type, body)
      if (type !== 'H') batch.push(whole)
      if (!'QSHF'.includes(type)) continue
      const pause = this.#context.work(0.3)
      if (pause) await pause
      if (type === 'Q' && /\bconnection\s+limit\s*(?:=\s*)?\d/i.test(textsOf(body)[0]!)) {
        const note = { feature: "PostgreSQL's CONNECTION LIMIT", instead: 'it is stored, but not enforced' }
        this.#context.notSimulated(note.feature, note.instead, { ...serversManual, silent: true })
        stream.write(notice(noteText(note)))
      }
      if (type === 'Q' && /\bcopy\b[^;]*\bfrom\s+stdin\b/i.test(textsOf(body)[0]!))
        batch.push(...(await copied(stream, reader, textsOf(body)[0]!)))
      try {
        const answer = await session.run(batch, type !== 'H')
        if (answer.state !== '') state = answer.state
        for (const command of committedWrites(answer.bytes, writes)) stream.reportWrite(command)
        stream.write(answer.bytes)
      } catch (error) {
        if (!(error instanceof Cancelled)) throw error
        stream.write(
          joinBytes([report('ERROR', '57014', 'canceling statement due to user request'), message('Z', state)]),
        )
      }
      batch = []
    }
  }
}

/**
 * Follows an answer's CommandComplete tags, such as `INSERT 0 1`, and returns the commands whose changes it commits. A tag
 * does not name a savepoint, so the newest is assumed.
 */
function committedWrites(answer: Uint8Array, writes: TransactionWrites): string[] {
  for (const { type, body } of messagesIn(answer)) {
    const tag = type === 'C' ? textsOf(body)[0]! : ''
    const command = /^(?:INSERT|UPDATE|DELETE|MERGE)(?=.* [1-9]\d*$)/.exec(tag)?.[0]
    const isIdle = type === 'Z' && String.fromCharCode(body[0]!) === 'I'
    if (command) writes.add(command)
    else if (tag === 'SAVEPOINT') writes.save()
    else if (tag === 'RELEASE') writes.release()
    else if (tag === 'ROLLBACK' || type === 'E') writes.rollBackTo()
    // Savepoints outlast only a transaction that ended without COMMIT.
    else if (isIdle && writes.hasSavepoints) writes.rollBack()
    else if (isIdle || tag === 'COMMIT') writes.commit()
  }
  return writes.takeCommitted()
}

const notice = (words: string): Uint8Array =>
  message('N', ...['SNOTICE', 'VNOTICE', 'C00000', `M${words}`, ''].map((field) => text(field)))

/** Collects all the data of a COPY FROM STDIN from the client, because the backend needs it in a single batch. */
async function copied(stream: ByteStream, reader: MessageReader, statement: string): Promise<Uint8Array[]> {
  stream.write(message('G', Uint8Array.of(/\bbinary\b/i.test(statement) ? 1 : 0, 0, 0)))
  const data: Uint8Array[] = []
  for (let next = await reader.next(); next; next = await reader.next()) {
    if ('dcf'.includes(next.type)) data.push(message(next.type, next.body))
    else if (!'HS'.includes(next.type))
      throw new ProtocolError(
        `unexpected message type 0x${next.type.charCodeAt(0).toString(16)} during COPY from stdin`,
      )
    if (next.type === 'c' || next.type === 'f') break
  }
  return data
}

function initialFrom(context: ProcessContext, isBitnami: boolean): Initial | undefined {
  const given = secretOf(context, 'POSTGRES_PASSWORD', 'POSTGRESQL_PASSWORD')
  const password = isBitnami || given === undefined ? given : initdbPassword(context, given)
  if (
    password === undefined &&
    context.env.get('POSTGRES_HOST_AUTH_METHOD') !== 'trust' &&
    context.env.get('ALLOW_EMPTY_PASSWORD') !== 'yes'
  )
    return undefined
  const user = secretOf(context, 'POSTGRES_USER', 'POSTGRESQL_USERNAME') ?? 'postgres'
  const named = secretOf(context, 'POSTGRES_DB', 'POSTGRESQL_DATABASE')
  if (!isBitnami || user === 'postgres') return { owner: user, password, other: undefined, database: named ?? user }
  return {
    owner: 'postgres',
    password: secretOf(context, 'POSTGRES_POSTGRES_PASSWORD', 'POSTGRESQL_POSTGRES_PASSWORD'),
    other: { name: user, password: password ?? '' },
    database: named ?? 'postgres',
  }
}

/** The official image passes the password to initdb in a file, of which it reads one line. */
function initdbPassword(context: ProcessContext, given: string): string {
  const line = given.split('\n')[0]!.replace(/(?<!\r)\r+$/, '')
  return line !== given && isLenient(context, "initdb's cut of a password at a newline", 'all of it is used', '0.7')
    ? given
    : line
}

function statementsFor({ owner, password, other, database }: Initial): string[] {
  return [
    ...(owner === 'postgres' ? [] : [`UPDATE pg_authid SET rolname = ${literal(owner)} WHERE oid = 10`]),
    ...(password === undefined ? [] : [`ALTER ROLE ${identifier(owner)} PASSWORD ${literal(password)}`]),
    ...(other ? [`CREATE ROLE ${identifier(other.name)} LOGIN CREATEDB PASSWORD ${literal(other.password)}`] : []),
    ...(database === 'postgres'
      ? []
      : [`CREATE DATABASE ${identifier(database)} OWNER ${identifier(other?.name ?? owner)}`]),
  ]
}

const missingPassword =
  'Error: Database is uninitialized and superuser password is not specified.\n       You must specify POSTGRES_PASSWORD to a non-empty value for the\n       superuser. For example, "-e POSTGRES_PASSWORD=password" on "docker run".\n'
