import { isRangeError } from '../../../kernel/engine-errors.ts'
import { encodeBase64 } from '../../../api/machinery/codec/base64.ts'
import { listenBytes, type ByteStream } from '../../network/byte-stream.ts'
import type { ProcessContext, Program } from '../../../node/runtime/processes/program.ts'
import { serversManual } from '../directive-table.ts'
import { scramSecret, ScramServer } from '../scram.ts'
import { Binary, ObjectId, type Document, type Value } from './bson.ts'
import {
  changing,
  commands,
  open,
  reading,
  type Entry,
  type MongoClient,
  type MongoHost,
  type MongoUser,
} from './commands.ts'
import { MissingFeature, MongoError } from './mongo-error.ts'
import { ReplicaSetMember, type ReplicaSetConfig } from './replica-set.ts'
import { documentBytes, keyOf, MongoStore } from './store.ts'
import { MessageReader, writeMessage, type MongoMessage } from './wire.ts'
import { DataMeter } from '../data-meter.ts'
import { bindAll, isWildcard } from '../../network/bind.ts'
import { lookUp } from '../../network/name-lookup.ts'
import { ifReadable } from '../../../node/runtime/files/config-file.ts'
import { prepareDataDirectory } from '../data-directory.ts'
import { isListed, missingCommand } from '../missing-command.ts'
import { missingCommands } from './options.ts'
import { readOptions, type MongoOptions } from './startup.ts'
import { dataLock } from '../../../node/runtime/processes/file-lock.ts'
import { failedStartWrite, startWrites } from '../../lib/start-writes.ts'

/** Maximum delay before a write is saved to disk, matching MongoDB's journal commit interval. */
const journalMs = 100
/** The anonymous memory of an idle, empty mongod 8.0. The kernel can reclaim its other pages. */
export const memoryBytes = 87 * 1_048_576

/**
 * mongod: serves MongoDB's wire protocol, stores data in its data directory, and can join a replica set. Not modelled:
 * sharding, change streams, roles (an authenticated user may do everything) and transaction rollback.
 */
export const mongod: Program = async (context) => {
  const version = (context.settings as { readonly version?: string } | undefined)?.version ?? '8.2.2'
  if (context.argv.includes('--version') || context.argv.includes('-version')) {
    await context.stdout.write(`db version v${version}\nBuild Info: {\n    "version": "${version}"\n}\n`)
    return 0
  }
  const options = readOptions(context)
  if (typeof options === 'string') {
    await context.stderr.write(`${options}\ntry 'mongod --help' for more information\n`)
    return 2
  }
  return new MongoServer(context, version, options).run()
}

/** Locks the data directory. Returns the error if the server cannot use it. */
async function openDataDirectory(context: ProcessContext, folder: string): Promise<string | undefined> {
  if (context.files.findNeeded(folder)?.kind !== 'directory')
    return (
      `NonExistentPath: Data directory ${folder} not found. Create the missing directory or specify another path ` +
      "using (1) the --dbpath command line option, or (2) by adding the 'storage.dbPath' option in the " +
      'configuration file.'
    )
  if (prepareDataDirectory(context, folder))
    return `IllegalOperation: Attempted to create a lock file on a read-only directory: ${folder}`
  if (await dataLock(context, folder, 'mongod.lock').acquire(context, folder)) {
    ifReadable(() => context.files.write(`${folder}/mongod.lock`, `${context.pid}\n`, { mode: 0o600 }))
    return undefined
  }
  return (
    `DBPathInUse: Unable to lock the lock file: ${folder}/mongod.lock (Resource temporarily unavailable). ` +
    `Another mongod instance is already running on the ${folder} directory`
  )
}

interface Login {
  readonly exchange: ScramServer
  readonly database: string
}

class MongoServer {
  readonly #context: ProcessContext
  readonly #meter: DataMeter
  readonly #options: MongoOptions
  readonly #host: MongoHost
  readonly #store = new MongoStore()
  readonly #member: ReplicaSetMember | undefined
  /** Callbacks that stream each write to a connected secondary. */
  readonly #followers = new Set<(entry: Entry) => void>()
  #position = 0
  #saving: { cancel(): void } | undefined
  #connections = 0
  #objects = 0

  constructor(context: ProcessContext, version: string, options: MongoOptions) {
    this.#context = context
    this.#meter = new DataMeter(context, () => this.#store.sizeBytes)
    this.#options = options
    const { clock, random, hostname } = context
    if (options.replicaSet !== undefined) {
      const position = (): number => this.#position
      this.#member = new ReplicaSetMember(context, options.replicaSet, options.port, {
        get position() {
          return position()
        },
        replace: (whole) => {
          this.#store.load((whole.data as Binary).bytes)
          this.#meter.measure()
          this.#position = Number(whole.position)
          this.#changed()
        },
        apply: (entry) => this.#apply(entry as unknown as Entry),
        keep: (config) => {
          this.#store
            .ensure('local', 'system.replset', () => random.uuid())
            .documents.set(keyOf(config._id), config as unknown as Document)
          this.#changed()
        },
      })
    }
    const process = Math.floor(random.float() * 2 ** 40)
      .toString(16)
      .padStart(10, '0')
    this.#host = {
      store: this.#store,
      version,
      hostname,
      port: options.port,
      startedAt: clock.now(),
      member: this.#member,
      now: () => clock.now(),
      random: () => random.float(),
      uuid: () => random.uuid(),
      objectId: () =>
        new ObjectId(
          `${Math.floor(clock.now() / 1000)
            .toString(16)
            .padStart(8, '0')}${process}${(++this.#objects % 2 ** 24).toString(16).padStart(6, '0')}`,
        ),
      apply: (entry) => this.#apply(entry),
      salt: () => this.#bytes(28),
      notSimulated: (feature, instead) => context.notSimulated(feature, instead, serversManual),
    }
  }

  async run(): Promise<number> {
    const context = this.#context
    const { folder, port, socket, hosts = ['localhost'] } = this.#options
    const stopping = context.untilSignal('TERM', 'INT')
    context.useMemory(memoryBytes)
    context.load(700)
    await this.#log('CONTROL', 4615611, 'initandlisten', 'MongoDB starting', {
      pid: context.pid,
      port,
      dbPath: folder,
      architecture: '64-bit',
      host: context.hostname,
    })
    const error = await openDataDirectory(context, folder)
    if (error) {
      await this.#log('CONTROL', 20557, 'initandlisten', 'DBException in initAndListen, terminating', { error }, 'E')
      return 100
    }
    const data = `${folder}/collection.wt`
    if (context.files.exists(data)) this.#store.load(context.files.read(data))
    this.#meter.measure()
    await context.sleep(700)
    context.load(8)
    const addresses: string[] = []
    for (const host of hosts) {
      const found = isWildcard(host) ? undefined : await lookUp(context, host)
      addresses.push(found?.found ? found.addresses[0]! : host)
    }
    const failure = bindAll(context, addresses, port, (address) =>
      listenBytes(context, port, (stream) => void this.#serve(stream), address),
    )
    const errmsg = failure
      ? `${failure.host}:${port} :: caused by :: setup bind :: caused by :: ${failure.message}`
      : socket && failedStartWrite(context, startWrites.mongod(port, socket.directory))
    if (errmsg) {
      const error = { code: 9001, codeName: 'SocketException', errmsg }
      await this.#log('CONTROL', 20568, 'initandlisten', 'Error setting up listener', { error }, 'E')
      return 48
    }
    for (const each of addresses)
      await this.#log('NETWORK', 23015, 'listener', 'Listening on', { address: isWildcard(each) ? '0.0.0.0' : each })
    await this.#log('NETWORK', 23016, 'listener', 'Waiting for connections', { port, ssl: 'off' })
    const kept = this.#store.collection('local', 'system.replset')?.documents.values().next().value as unknown as
      ReplicaSetConfig | undefined
    // Rejoin the replica set in the background: the pod's own DNS name may not resolve yet.
    if (kept && this.#member) void this.#rejoin(this.#member, kept)
    await stopping
    await this.#log('CONTROL', 23377, 'SignalHandler', 'Received signal', { signal: 15, error: 'Terminated' })
    this.#save()
    await context.sleep(150)
    await this.#log('CONTROL', 23138, 'SignalHandler', 'Shutting down', { exitCode: 0 })
    return 0
  }

  async #rejoin(member: ReplicaSetMember, config: ReplicaSetConfig): Promise<void> {
    for (;;) {
      try {
        return await member.take(config, false)
      } catch (error) {
        if (!(error instanceof MongoError)) throw error
        await this.#context.sleep(1_000)
      }
    }
  }

  #log(component: string, id: number, thread: string, message: string, attributes: object, level = 'I'): Promise<void> {
    const time = new Date(this.#context.clock.now()).toISOString().replace('Z', '+00:00')
    return this.#context.stdout.write(
      `${JSON.stringify({ t: { $date: time } })!.slice(0, -1)},"s":"${level}",  "c":${`"${component}",`.padEnd(11)} "id":${`${id},`.padEnd(8)} "ctx":"${thread}","msg":${JSON.stringify(message)},"attr":${JSON.stringify(attributes)}}\n`,
    )
  }

  #bytes(count: number): string {
    return encodeBase64(Uint8Array.from({ length: count }, () => Math.floor(this.#context.random.float() * 256)))
  }

  #apply(entry: Entry): void {
    const { database, collection: name } = entry
    if ('drop' in entry) this.#store.drop(database, name)
    else {
      const collection = this.#store.ensure(database, name, () =>
        'create' in entry ? entry.create : this.#context.random.uuid(),
      )
      if ('put' in entry) collection.documents.set(keyOf(entry.put._id), entry.put)
      else if ('remove' in entry) collection.documents.delete(keyOf(entry.remove))
      else if ('index' in entry) collection.indexes.push(entry.index as never)
      else if ('dropIndex' in entry)
        collection.indexes.splice(
          collection.indexes.findIndex((index) => index.name === entry.dropIndex),
          1,
        )
    }
    this.#position++
    for (const notify of this.#followers) notify(entry)
    this.#changed()
    this.#meter.wrote('put' in entry ? documentBytes(entry.put) : 0)
  }

  #changed(): void {
    this.#saving ??= this.#context.clock.after(journalMs, () => this.#save())
  }

  #save(): void {
    this.#saving?.cancel()
    this.#saving = undefined
    this.#context.files.write(`${this.#options.folder}/collection.wt`, this.#store.dump(), { mode: 0o600 })
  }

  async #serve(stream: ByteStream): Promise<void> {
    const client: MongoClient = {
      id: ++this.#connections,
      remote: `${stream.remote.address}:${stream.remote.port}`,
      user: undefined,
      cursors: new Map(),
    }
    const reader = new MessageReader(stream)
    let login: Login | undefined
    let id = 0
    try {
      for (let message = await reader.next(); message; message = await reader.next()) {
        const pause = this.#context.work(0.2)
        if (pause) await pause
        const { document } = message
        if ('replSetFollow' in document) {
          this.#lead(stream, message)
          continue
        }
        let answer: Document
        try {
          if ('saslStart' in document) {
            login = { exchange: this.#challenge(document), database: String(document.$db) }
            answer = {
              conversationId: 1,
              done: false,
              payload: new Binary(new TextEncoder().encode(login.exchange.challenge)),
              ok: 1,
            }
          } else if ('saslContinue' in document) {
            const proof = new TextDecoder().decode((document.payload as Binary).bytes)
            const last = proof === '' ? '' : login?.exchange.finish(proof)
            stream.reportLogin(last === undefined ? 'wrong-password' : 'accepted', login?.exchange.user)
            if (last === undefined) {
              if (login) await this.#logRefusal(client, login)
              throw new MongoError(18, 'AuthenticationFailed', 'Authentication failed.')
            }
            client.user = `${login!.database}.${login!.exchange.user}`
            answer = { conversationId: 1, done: true, payload: new Binary(new TextEncoder().encode(last)), ok: 1 }
          } else {
            answer = await this.#run(message, client)
            const [command = ''] = Object.keys(document)
            // An update's `n` also counts the documents that it matched and left as they were.
            const changed = Number(answer.upserted ? answer.n : (answer.nModified ?? answer.n))
            if (['insert', 'update', 'delete'].includes(command) && changed > 0) stream.reportWrite(command)
          }
        } catch (error) {
          if (!(error instanceof MongoError)) throw error
          const errmsg = error instanceof MissingFeature ? missingCommand(this.#context, error.feature) : error.message
          answer = { ok: 0, errmsg, code: error.code, codeName: error.codeName }
        }
        if (!message.moreToCome) stream.write(writeMessage(++id, answer, { answers: message.id, old: message.old }))
      }
    } catch (error) {
      // A RangeError means a malformed message, which only closes the connection.
      if (!isRangeError(error)) throw error
    }
    stream.close()
  }

  #logRefusal(client: MongoClient, { exchange: { user }, database: db }: Login): Promise<void> {
    const exists = this.#store.collection('admin', 'system.users')?.documents.has(keyOf(`${db}.${user}`))
    return this.#log('ACCESS', 5286307, `conn${client.id}`, 'Failed to authenticate', {
      client: client.remote,
      isSpeculative: false,
      isClusterMember: false,
      mechanism: 'SCRAM-SHA-256',
      user,
      db,
      error: exists
        ? 'AuthenticationFailed: SCRAM authentication failed, storedKey mismatch'
        : `UserNotFound: Could not find user "${user}" for db "${db}"`,
      result: exists ? 18 : 11,
    })
  }

  async #run({ document: command }: MongoMessage, client: MongoClient): Promise<Document> {
    const name = Object.keys(command)[0] ?? ''
    const act = Object.hasOwn(commands, name) ? commands[name] : undefined
    if (!act && isListed(missingCommands, name)) throw new MissingFeature(`the MongoDB command ${name}`)
    if (!act) throw new MongoError(59, 'CommandNotFound', `no such command: '${name}'`)
    const database = String(command.$db ?? 'test')
    if (this.#options.authorization && client.user === undefined && !open.has(name) && !this.#isFirstUser(name, client))
      throw new MongoError(13, 'Unauthorized', `Command ${name} requires authentication`)
    const member = this.#member
    if (member && member.state !== 'PRIMARY' && database !== 'local') {
      if (changing.has(name)) throw new MongoError(10107, 'NotWritablePrimary', 'not primary')
      const preference = (command.$readPreference as Document | undefined)?.mode ?? 'primary'
      if (reading.has(name) && (preference === 'primary' || member.state === 'STARTUP'))
        throw new MongoError(13435, 'NotPrimaryNoSecondaryOk', 'not primary and secondaryOk=false')
    }
    return act({ host: this.#host, client, database, command })
  }

  /**
   * MongoDB's localhost exception: while no user exists, a local client may run `createUser` and `replSet*` commands.
   */
  #isFirstUser(name: string, client: MongoClient): boolean {
    return (
      client.remote.startsWith('127.') &&
      (this.#store.collection('admin', 'system.users')?.documents.size ?? 0) === 0 &&
      (name === 'createUser' || name.startsWith('replSet'))
    )
  }

  #challenge(command: Document): ScramServer {
    if (command.saslStart !== 1 || command.mechanism !== 'SCRAM-SHA-256')
      throw new MongoError(
        334,
        'MechanismUnavailable',
        `Received authentication for mechanism ${String(command.mechanism as string)} which is not enabled`,
      )
    const first = new TextDecoder().decode((command.payload as Binary).bytes)
    return new ScramServer(first, this.#bytes(24), (user) => {
      const known = this.#store
        .collection('admin', 'system.users')
        ?.documents.get(keyOf(`${String(command.$db)}.${user}`)) as unknown as MongoUser | undefined
      // An unknown user gets a challenge that no password satisfies, which prevents user enumeration.
      return (
        known?.credentials['SCRAM-SHA-256'] ?? {
          ...scramSecret('', this.#bytes(28), 1),
          iterations: 15_000,
          storedKey: this.#bytes(32),
        }
      )
    })
  }

  /** Sends a secondary a full copy of the data (initial sync), then streams every later write to it. */
  #lead(stream: ByteStream, { id, document }: MongoMessage): void {
    const member = this.#member
    let sent = 0
    const send = (each: Value): void =>
      stream.write(writeMessage(++sent, each as Document, { answers: id, moreToCome: true }))
    if (member?.state !== 'PRIMARY') return send({ ok: 0, errmsg: 'not primary', code: 10107 })
    send({ ok: 1, term: member.term, position: this.#position, data: new Binary(this.#store.dump()) })
    this.#followers.add(send as (entry: Entry) => void)
    const left = member.follows(String(document.host))
    void stream.read().then(() => {
      this.#followers.delete(send as (entry: Entry) => void)
      left()
    })
  }
}
