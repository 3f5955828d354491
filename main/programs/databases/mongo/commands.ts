import { scramSecret, type ScramSecret } from '../scram.ts'
import { isDocument, type Document, type ObjectId, type Value } from './bson.ts'
import { sameValue, sorted, valuesAt } from './compare.ts'
import { evaluate } from './expressions.ts'
import { matches } from './match.ts'
import { badValue, MissingFeature, MongoError } from './mongo-error.ts'
import { run } from './pipeline.ts'
import type { ReplicaSetConfig, ReplicaSetMember } from './replica-set.ts'
import { keyOf, type Collection, type MongoStore } from './store.ts'
import { fromQuery, projected, updated } from './update.ts'

/** One write operation, as replicated between replica set members (the equivalent of an oplog entry). */
export type Entry = { readonly database: string; readonly collection: string } & (
  | { readonly put: Document }
  | { readonly remove: Value }
  | { readonly index: Document }
  | { readonly dropIndex: string }
  | { readonly create: string }
  | { readonly drop: true }
)

/** The server state and services available to command handlers. */
export interface MongoHost {
  readonly store: MongoStore
  readonly version: string
  readonly hostname: string
  readonly port: number
  readonly startedAt: number
  readonly member: ReplicaSetMember | undefined
  now(): number
  random(): number
  uuid(): string
  objectId(): ObjectId
  /** Applies a write and replicates it to the secondaries. */
  apply(entry: Entry): void
  salt(): string
  notSimulated(feature: string, instead: string): void
}

/** Per-connection state that persists between commands. */
export interface MongoClient {
  readonly id: number
  readonly remote: string
  user: string | undefined
  readonly cursors: Map<bigint, { readonly namespace: string; rest: readonly Document[] }>
}

interface Call {
  readonly host: MongoHost
  readonly client: MongoClient
  readonly database: string
  readonly command: Document
}

type Command = (call: Call) => Document | Promise<Document>

const batchMax = 101
const iterations = 15_000
const noReplicaSet = (): MongoError => new MongoError(76, 'NoReplicationEnabled', 'not running with --replSet')

const text = (value: Value): string => {
  if (typeof value !== 'string') throw badValue(`collection name has invalid type ${typeof value}`)
  return value
}
const documents = (value: Value): readonly Document[] => (Array.isArray(value) ? (value as readonly Document[]) : [])
const count = (value: Value): number | undefined =>
  value === undefined || value === 0 ? undefined : Math.abs(Number(value))

function collectionOf({ host, database }: Call, name: string): Collection | undefined {
  return host.store.collection(database, name)
}

/** Returns the collection to write to, creating it if it does not exist. */
function written(call: Call, name: string): Collection {
  const existing = collectionOf(call, name)
  if (existing) return existing
  if (name === '' || name.includes('$'))
    throw new MongoError(73, 'InvalidNamespace', `Invalid namespace specified '${call.database}.${name}'`)
  call.host.apply({ database: call.database, collection: name, create: call.host.uuid() })
  return collectionOf(call, name)!
}

function found(call: Call, name: string, query: Value): Document[] {
  const collection = collectionOf(call, name)
  if (!collection) return []
  const filter = isDocument(query) ? query : {}
  // Fast path: look up a query on `_id` alone by key instead of scanning the collection.
  if (Object.keys(filter).length === 1 && '_id' in filter && !isDocument(filter._id)) {
    const one = collection.documents.get(keyOf(filter._id))
    return one ? [one] : []
  }
  return [...collection.documents.values()].filter((document) => matches(document, filter))
}

/** Builds a cursor reply with the first batch of documents, and keeps the rest for `getMore`. */
function cursor({ client, database, host }: Call, name: string, list: readonly Document[], batchSize: Value): Document {
  const size = batchSize === undefined ? batchMax : Number(batchSize)
  const rest = list.slice(size)
  const namespace = `${database}.${name}`
  let id = 0n
  if (rest.length > 0) {
    id = BigInt(Math.floor(host.random() * 2 ** 52)) + 2n ** 53n
    client.cursors.set(id, { namespace, rest })
  }
  return { cursor: { firstBatch: list.slice(0, size), id, ns: namespace }, ok: 1 }
}

/** Runs a batch of writes in order, and reports each failure with its index in `writeErrors`. */
function writes(list: readonly Document[], ordered: Value, write: (one: Document, index: number) => void): Document {
  const writeErrors: Document[] = []
  for (const [index, one] of list.entries()) {
    try {
      write(one, index)
    } catch (error) {
      if (!(error instanceof MongoError) || error instanceof MissingFeature) throw error
      writeErrors.push({ index, code: error.code, errmsg: error.message })
      if (ordered !== false) break
    }
  }
  return writeErrors.length > 0 ? { writeErrors } : {}
}

function put(call: Call, collection: Collection, document: Document, replaces: boolean): void {
  collection.put(call.database, document, replaces)
  call.host.apply({ database: call.database, collection: collection.name, put: document })
}

function withId(document: Document, host: MongoHost): Document {
  return document._id === undefined ? { _id: host.objectId(), ...document } : document
}

function insert(call: Call): Document {
  const collection = written(call, text(call.command.insert))
  let n = 0
  const failed = writes(documents(call.command.documents), call.command.ordered, (document) => {
    put(call, collection, withId(document, call.host), false)
    n++
  })
  return { n, ...failed, ok: 1 }
}

function change(call: Call, document: Document, update: Value, inserted = false): Document {
  if (!Array.isArray(update)) return updated(document, update as Document, call.host.now(), inserted)
  return run([document], update as readonly Document[], source(call))[0]!
}

function update(call: Call): Document {
  const collection = written(call, text(call.command.update))
  let n = 0
  let nModified = 0
  const upserted: Document[] = []
  const failed = writes(documents(call.command.updates), call.command.ordered, ({ q, u, multi, upsert }, index) => {
    const all = found(call, collection.name, q)
    const chosen = multi === true ? all : all.slice(0, 1)
    for (const document of chosen) {
      const next = change(call, document, u!)
      n++
      if (sameValue(next, document)) continue
      put(call, collection, next, true)
      nModified++
    }
    if (chosen.length > 0 || upsert !== true) return
    const made = withId(change(call, fromQuery(q as Document), u!, true), call.host)
    put(call, collection, made, false)
    n++
    upserted.push({ index, _id: made._id })
  })
  return { n, nModified, ...(upserted.length > 0 ? { upserted } : {}), ...failed, ok: 1 }
}

function remove(call: Call): Document {
  const name = text(call.command.delete)
  let n = 0
  const failed = writes(documents(call.command.deletes), call.command.ordered, ({ q, limit }) => {
    const all = found(call, name, q)
    for (const document of limit === 1 ? all.slice(0, 1) : all) {
      call.host.apply({ database: call.database, collection: name, remove: document._id })
      n++
    }
  })
  return { n, ...failed, ok: 1 }
}

function find(call: Call): Document {
  const { command } = call
  const name = text(command.find)
  let list: readonly Document[] = found(call, name, command.filter)
  if (isDocument(command.sort)) list = sorted(list, command.sort)
  const skip = Number(command.skip ?? 0)
  list = list.slice(skip, count(command.limit) === undefined ? undefined : skip + count(command.limit)!)
  const projection = command.projection as Document | undefined
  if (projection)
    list = list.map((document) => projected(document, projection, (expression) => evaluate(expression, document)))
  const answer = cursor(call, name, list, command.batchSize ?? (command.singleBatch === true ? list.length : undefined))
  return answer
}

function findAndModify(call: Call): Document {
  const { command } = call
  const name = text(command.findAndModify ?? command.findandmodify)
  const all = found(call, name, command.query)
  const before = (isDocument(command.sort) ? sorted(all, command.sort) : all)[0]
  const shown = (document: Document | undefined): Document | null =>
    document
      ? projected(document, command.fields as Document | undefined, (expression) => evaluate(expression, document))
      : null
  if (command.remove === true) {
    if (before) call.host.apply({ database: call.database, collection: name, remove: before._id })
    return { lastErrorObject: { n: before ? 1 : 0 }, value: shown(before), ok: 1 }
  }
  if (!before && command.upsert !== true)
    return { lastErrorObject: { n: 0, updatedExisting: false }, value: null, ok: 1 }
  const next = withId(
    change(call, before ?? fromQuery((command.query ?? {}) as Document), command.update!, !before),
    call.host,
  )
  put(call, written(call, name), next, before !== undefined)
  return {
    lastErrorObject: { n: 1, updatedExisting: before !== undefined, ...(before ? {} : { upserted: next._id }) },
    value: shown(command.new === true ? next : before),
    ok: 1,
  }
}

const source = (call: Call): Parameters<typeof run>[2] => ({
  collection: (name) => [...(collectionOf(call, name)?.documents.values() ?? [])],
  random: () => call.host.random(),
  replace: (name, list) => {
    call.host.apply({ database: call.database, collection: name, drop: true })
    const target = written(call, name)
    for (const document of list) put(call, target, withId(document, call.host), false)
  },
})

function aggregate(call: Call): Document {
  const name = String(call.command.aggregate)
  const from = source(call)
  return cursor(
    call,
    name,
    run(from.collection(name), documents(call.command.pipeline), from),
    (call.command.cursor as Document | undefined)?.batchSize,
  )
}

function createIndexes(call: Call): Document {
  const name = text(call.command.createIndexes)
  const isNew = !collectionOf(call, name)
  const collection = written(call, name)
  const numIndexesBefore = collection.indexes.length
  for (const { key, name: indexName, unique } of documents(call.command.indexes)) {
    if (collection.indexes.some((each) => each.name === indexName)) continue
    const index = { name: String(indexName), key: key as Document, unique: unique === true }
    if (index.unique) {
      const seen = new Set<string>()
      for (const document of collection.documents.values()) {
        const own = keyOf(
          Object.keys(index.key).flatMap((path) => valuesAt(document, path.split('.')).map((value) => value ?? null)),
        )
        if (seen.has(own))
          throw new MongoError(
            11000,
            'DuplicateKey',
            `Index build failed: E11000 duplicate key error collection: ${call.database}.${name} index: ${index.name}`,
          )
        seen.add(own)
      }
    }
    call.host.apply({ database: call.database, collection: name, index })
  }
  const numIndexesAfter = collection.indexes.length
  return {
    numIndexesBefore,
    numIndexesAfter,
    createdCollectionAutomatically: isNew,
    ...(numIndexesBefore === numIndexesAfter ? { note: 'all indexes already exist' } : {}),
    ok: 1,
  }
}

function hello({ host, client, command }: Call): Document {
  const { member } = host
  const writable = !member || member.state === 'PRIMARY'
  const old = command.hello === undefined
  return {
    ...(old ? { ismaster: writable, helloOk: true } : { helloOk: true, isWritablePrimary: writable }),
    ...(member && !member.config
      ? { isreplicaset: true, info: 'Does not have a valid replica set config', secondary: false }
      : {}),
    ...(member?.config
      ? {
          setName: member.name,
          setVersion: member.config.version,
          secondary: member.state === 'SECONDARY',
          hosts: member.config.members.map((each) => each.host),
          me: member.self!.host,
          ...(member.primary ? { primary: member.primary } : {}),
        }
      : {}),
    maxBsonObjectSize: 16_777_216,
    maxMessageSizeBytes: 48_000_000,
    maxWriteBatchSize: 100_000,
    localTime: new Date(host.now()),
    logicalSessionTimeoutMinutes: 30,
    connectionId: client.id,
    minWireVersion: 0,
    maxWireVersion: { 4: 9, 5: 13, 6: 17, 7: 21 }[host.version[0] as '4'] ?? 27,
    readOnly: false,
    ...(typeof command.saslSupportedMechs === 'string' ? { saslSupportedMechs: ['SCRAM-SHA-256'] } : {}),
    ok: 1,
  }
}

const sizeOf = (collection: Collection): number =>
  [...collection.documents.values()].reduce((sum, document) => sum + keyOf(document).length, 0)

function listDatabases({ host, command }: Call): Document {
  const databases = [...host.store.databases]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, collections]) => ({
      name,
      sizeOnDisk: 8_192 * collections.size + [...collections.values()].reduce((sum, each) => sum + sizeOf(each), 0),
      empty: false,
    }))
  if (command.nameOnly === true) return { databases: databases.map(({ name }) => ({ name })), ok: 1 }
  return { databases, totalSize: databases.reduce((sum, each) => sum + each.sizeOnDisk, 0), ok: 1 }
}

/** A user document, as stored in `admin.system.users`. */
export interface MongoUser {
  readonly _id: string
  readonly user: string
  readonly db: string
  readonly roles: readonly Document[]
  readonly credentials: { readonly 'SCRAM-SHA-256': ScramSecret }
}

function createUser(call: Call): Document {
  const { host, database, command } = call
  const name = text(command.createUser ?? command.updateUser)
  const users = written({ ...call, database: 'admin' }, 'system.users')
  const before = users.documents.get(keyOf(`${database}.${name}`))
  if (before && command.createUser !== undefined)
    throw new MongoError(51003, 'Location51003', `User "${name}@${database}" already exists`)
  if (!before && command.updateUser !== undefined)
    throw new MongoError(11, 'UserNotFound', `Could not find user "${name}" for db "${database}"`)
  const roles =
    command.roles === undefined
      ? before?.roles
      : documents(command.roles).map((role) => (typeof role === 'string' ? { role, db: database } : role))
  const credentials =
    command.pwd === undefined
      ? before?.credentials
      : { 'SCRAM-SHA-256': scramSecret(text(command.pwd), host.salt(), iterations) as unknown as Document }
  put(
    { ...call, database: 'admin' },
    users,
    { _id: `${database}.${name}`, user: name, db: database, roles, credentials },
    before !== undefined,
  )
  return { ok: 1 }
}

const memberStates = { STARTUP: 0, PRIMARY: 1, SECONDARY: 2 } as const

async function replSetGetStatus({ host }: Call): Promise<Document> {
  const { member } = host
  if (!member) throw noReplicaSet()
  if (!member.config) throw new MongoError(94, 'NotYetInitialized', 'no replset config has been received')
  const members = (await member.memberStatuses()).map(({ member: { _id, host: name }, status }): Document => {
    const state = status?.state as keyof typeof memberStates | undefined
    return {
      _id,
      name,
      health: status ? 1 : 0,
      state: state ? memberStates[state] : 8,
      stateStr: state ?? '(not reachable/healthy)',
      uptime: status ? Math.floor((host.now() - Number(status.since)) / 1000) : 0,
      ...(member.self!.host === name
        ? { self: true }
        : {
            lastHeartbeat: new Date(host.now()),
            lastHeartbeatMessage: status ? '' : `Error connecting to ${name} :: caused by :: Connection refused`,
          }),
      configVersion: member.config!.version,
      configTerm: member.term,
    }
  })
  return {
    set: member.name,
    date: new Date(host.now()),
    myState: memberStates[member.state],
    term: member.term,
    heartbeatIntervalMillis: 2_000,
    majorityVoteCount: Math.floor(members.length / 2) + 1,
    members,
    ok: 1,
  }
}

function configOf(value: Value, member: ReplicaSetMember, host: MongoHost): ReplicaSetConfig {
  const given: Document =
    isDocument(value) && Object.keys(value).length > 0
      ? value
      : { _id: member.name, members: [{ _id: 0, host: `${host.hostname}:${host.port}` }] }
  if (given._id !== member.name)
    throw new MongoError(
      93,
      'InvalidReplicaSetConfig',
      `Attempting to initiate a replica set with name ${String(given._id as string)}, but command line reports ${member.name}; rejecting`,
    )
  const members = documents(given.members).map(({ _id, host: name, priority = 1, votes = 1 }) => ({
    _id: Number(_id),
    host: String(name).includes(':') ? String(name) : `${String(name)}:27017`,
    priority: Number(priority),
    votes: Number(votes),
  }))
  if (new Set(members.map((each) => each.host)).size !== members.length || members.length === 0)
    throw new MongoError(
      103,
      'NewReplicaSetConfigurationIncompatible',
      'Found two member configurations with same host field',
    )
  return { _id: member.name, version: Number(given.version ?? 1), members }
}

async function replSetInitiate({ host, command }: Call): Promise<Document> {
  const { member } = host
  if (!member) throw noReplicaSet()
  if (member.config) throw new MongoError(23, 'AlreadyInitialized', 'already initialized')
  await member.take(configOf(command.replSetInitiate, member, host), true)
  await member.announce()
  return { ok: 1 }
}

async function replSetReconfig({ host, command }: Call): Promise<Document> {
  const { member } = host
  if (!member?.config) throw noReplicaSet()
  if (member.state !== 'PRIMARY' && command.force !== true)
    throw new MongoError(10107, 'NotWritablePrimary', 'New config is rejected because this node is not primary')
  await member.take(configOf(command.replSetReconfig, member, host), false)
  await member.announce()
  return { ok: 1 }
}

const acknowledge: Command = () => ({ ok: 1 })

/** MongoDB commands by name. `changing` lists those that write data, and `open` those that need no authentication. */
export const commands: Readonly<Record<string, Command>> = {
  hello,
  isMaster: hello,
  ismaster: hello,
  ping: acknowledge,
  endSessions: acknowledge,
  refreshSessions: acknowledge,
  logout: acknowledge,
  commitTransaction: acknowledge,
  setParameter: acknowledge,
  setFeatureCompatibilityVersion: acknowledge,
  buildInfo: ({ host }) => ({
    version: host.version,
    versionArray: [...host.version.split('.').map(Number), 0],
    gitVersion: 'c7fbb5ae2f0e8a8ec3f3c4b6b5a1d9c8e7f60515',
    modules: [],
    bits: 64,
    debug: false,
    maxBsonObjectSize: 16_777_216,
    storageEngines: ['devnull', 'wiredTiger'],
    ok: 1,
  }),
  connectionStatus: ({ client }) => ({
    authInfo: {
      authenticatedUsers:
        client.user === undefined ? [] : [{ user: client.user.split('.')[1], db: client.user.split('.')[0] }],
      authenticatedUserRoles: [],
    },
    ok: 1,
  }),
  whatsmyuri: ({ client }) => ({ you: client.remote, ok: 1 }),
  getCmdLineOpts: () => ({ argv: ['mongod'], parsed: {}, ok: 1 }),
  getParameter: ({ host }) => ({
    featureCompatibilityVersion: { version: host.version.split('.').slice(0, 2).join('.') },
    ok: 1,
  }),
  getLog: ({ host, command }) => {
    // Every shell asks for the start-up warnings, and there are none.
    if (command.getLog !== 'startupWarnings') host.notSimulated("MongoDB's getLog", 'it is empty; use kubectl logs')
    return { totalLinesWritten: 0, log: [], ok: 1 }
  },
  hostInfo: ({ host }) => ({
    system: { hostname: host.hostname, cpuArch: 'x86_64' },
    os: { type: 'Linux', name: 'Ubuntu', version: '24.04' },
    ok: 1,
  }),
  serverStatus: ({ host }) => ({
    host: host.hostname,
    version: host.version,
    process: 'mongod',
    uptime: Math.floor((host.now() - host.startedAt) / 1000),
    localTime: new Date(host.now()),
    storageEngine: { name: 'wiredTiger', persistent: true },
    ok: 1,
  }),
  listDatabases,
  listCollections: (call) => {
    const collections = [...(call.host.store.databases.get(call.database)?.values() ?? [])].sort((a, b) =>
      a.name < b.name ? -1 : 1,
    )
    const list = collections.map(({ name }): Document => ({
      name,
      type: 'collection',
      ...(call.command.nameOnly === true
        ? {}
        : { options: {}, info: { readOnly: false }, idIndex: { v: 2, key: { _id: 1 }, name: '_id_' } }),
    }))
    return cursor(
      call,
      '$cmd.listCollections',
      list.filter((each) => matches(each, (call.command.filter ?? {}) as Document)),
      undefined,
    )
  },
  listIndexes: (call) => {
    const name = text(call.command.listIndexes)
    const collection = collectionOf(call, name)
    if (!collection) throw new MongoError(26, 'NamespaceNotFound', `ns does not exist: ${call.database}.${name}`)
    return cursor(
      call,
      name,
      collection.indexes.map((index) => ({
        v: 2,
        key: index.key,
        name: index.name,
        ...(index.unique && index.name !== '_id_' ? { unique: true } : {}),
      })),
      undefined,
    )
  },
  find,
  getMore: ({ client, command }) => {
    const id = BigInt(command.getMore as number | bigint)
    const open = client.cursors.get(id)
    if (!open) throw new MongoError(43, 'CursorNotFound', `cursor id ${id} not found`)
    const size = count(command.batchSize) ?? open.rest.length
    const nextBatch = open.rest.slice(0, size)
    open.rest = open.rest.slice(size)
    const isDone = open.rest.length === 0
    if (isDone) client.cursors.delete(id)
    return { cursor: { nextBatch, id: isDone ? 0n : id, ns: open.namespace }, ok: 1 }
  },
  killCursors: ({ client, command }) => {
    for (const id of command.cursors as readonly (number | bigint)[]) client.cursors.delete(BigInt(id))
    return { cursorsKilled: command.cursors, ok: 1 }
  },
  count: (call) => ({
    n: found(call, text(call.command.count), call.command.query)
      .slice(Number(call.command.skip ?? 0))
      .slice(0, count(call.command.limit)).length,
    ok: 1,
  }),
  distinct: (call) => {
    const all = found(call, text(call.command.distinct), call.command.query)
      .flatMap((document) => valuesAt(document, text(call.command.key).split('.')))
      .flatMap((value) => (Array.isArray(value) ? (value as readonly Value[]) : [value]))
    return {
      values: all.filter(
        (value, index) => value !== undefined && all.findIndex((each) => sameValue(each, value)) === index,
      ),
      ok: 1,
    }
  },
  aggregate,
  insert,
  update,
  delete: remove,
  findAndModify,
  findandmodify: findAndModify,
  create: (call) => {
    const name = text(call.command.create)
    if (collectionOf(call, name))
      throw new MongoError(48, 'NamespaceExists', `Collection ${call.database}.${name} already exists.`)
    written(call, name)
    return { ok: 1 }
  },
  createIndexes,
  dropIndexes: (call) => {
    const name = text(call.command.dropIndexes)
    const collection = written(call, name)
    const nIndexesWas = collection.indexes.length
    const which = call.command.index
    for (const index of [...collection.indexes])
      if (
        index.name !== '_id_' &&
        (which === '*' || index.name === which || (isDocument(which) && sameValue(which, index.key)))
      )
        call.host.apply({ database: call.database, collection: name, dropIndex: index.name })
    if (which !== '*' && collection.indexes.length === nIndexesWas)
      throw new MongoError(27, 'IndexNotFound', `index not found with name [${String(which as string)}]`)
    return { nIndexesWas, ok: 1 }
  },
  drop: (call) => {
    const name = text(call.command.drop)
    const collection = collectionOf(call, name)
    if (!collection) return { ok: 1 }
    call.host.apply({ database: call.database, collection: name, drop: true })
    return { nIndexesWas: collection.indexes.length, ns: `${call.database}.${name}`, ok: 1 }
  },
  dropDatabase: ({ host, database }) => {
    for (const name of [...(host.store.databases.get(database)?.keys() ?? [])])
      host.apply({ database, collection: name, drop: true })
    return { dropped: database, ok: 1 }
  },
  dbStats: ({ host, database }) => {
    host.notSimulated("MongoDB's storageSize", 'it is the size of the data, plus 4 KiB for each collection')
    const collections = [...(host.store.databases.get(database)?.values() ?? [])]
    const dataSize = collections.reduce((sum, each) => sum + sizeOf(each), 0)
    return {
      db: database,
      collections: collections.length,
      views: 0,
      objects: collections.reduce((sum, each) => sum + each.documents.size, 0),
      dataSize,
      storageSize: 4_096 * collections.length + dataSize,
      indexes: collections.reduce((sum, each) => sum + each.indexes.length, 0),
      ok: 1,
    }
  },
  collStats: (call) => {
    const name = text(call.command.collStats)
    const collection = collectionOf(call, name)
    return {
      ns: `${call.database}.${name}`,
      size: collection ? sizeOf(collection) : 0,
      count: collection?.documents.size ?? 0,
      nindexes: collection?.indexes.length ?? 0,
      ok: 1,
    }
  },
  createUser,
  updateUser: createUser,
  dropUser: (call) => {
    const id = `${call.database}.${text(call.command.dropUser)}`
    if (!call.host.store.collection('admin', 'system.users')?.documents.has(keyOf(id)))
      throw new MongoError(11, 'UserNotFound', `User '${text(call.command.dropUser)}@${call.database}' not found`)
    call.host.apply({ database: 'admin', collection: 'system.users', remove: id })
    return { ok: 1 }
  },
  usersInfo: ({ host }) => ({
    users: [...(host.store.collection('admin', 'system.users')?.documents.values() ?? [])].map(
      ({ _id, user, db, roles }) => ({ _id, user, db, roles, mechanisms: ['SCRAM-SHA-256'] }),
    ),
    ok: 1,
  }),
  replSetInitiate,
  replSetReconfig,
  replSetGetStatus,
  replSetGetConfig: ({ host: { member } }) => {
    if (!member) throw noReplicaSet()
    if (!member.config) throw new MongoError(94, 'NotYetInitialized', 'no replset config has been received')
    return {
      config: {
        ...member.config,
        term: member.term,
        members: member.config.members.map((each) => ({ ...each, arbiterOnly: false, hidden: false })),
      },
      ok: 1,
    }
  },
  replSetStepDown: ({ host: { member } }) => {
    if (!member) throw noReplicaSet()
    member.stepDown()
    return { ok: 1 }
  },
  replSetHeartbeat: async ({ host: { member }, command }) => {
    if (!member || command.replSetHeartbeat !== member.name)
      throw new MongoError(93, 'InvalidReplicaSetConfig', `Our set name did not match`)
    const config = command.config as unknown as ReplicaSetConfig | undefined
    if (config && (member.config?.version ?? 0) <= config.version && member.state !== 'PRIMARY')
      await member.take(config, false)
    return member.report()
  },
}

export const changing: ReadonlySet<string> = new Set([
  'insert',
  'update',
  'delete',
  'findAndModify',
  'findandmodify',
  'create',
  'createIndexes',
  'dropIndexes',
  'drop',
  'dropDatabase',
  'createUser',
  'updateUser',
  'dropUser',
])
export const reading: ReadonlySet<string> = new Set([
  'find',
  'count',
  'distinct',
  'aggregate',
  'listCollections',
  'listDatabases',
  'listIndexes',
])
export const open: ReadonlySet<string> = new Set([
  'hello',
  'isMaster',
  'ismaster',
  'ping',
  'buildInfo',
  'connectionStatus',
  'whatsmyuri',
  'endSessions',
  'logout',
  'getCmdLineOpts',
  'replSetHeartbeat',
  'replSetFollow',
])
