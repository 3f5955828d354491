// What mongosh adds to Node: databases, collections, cursors and MongoDB's types. A command of the server is a call that answers at once: the
// host sees to that.
;(host, { inspect }, entries) => {
  const custom = Symbol.for('nodejs.util.inspect.custom')
  const define = (name, value) => Object.defineProperty(globalThis, name, { value, writable: true, configurable: true })
  const shown = (text) => ({ [custom]: () => text })[custom]

  class ObjectId {
    constructor(hex = host('objectId')) { Object.defineProperty(this, 'hex', { value: String(hex) }); if (!/^[0-9a-f]{24}$/i.test(this.hex)) throw new TypeError('input must be a 24 character hex string, 12 byte Uint8Array, or an integer') }
    toString() { return this.hex }
    toHexString() { return this.hex }
    toJSON() { return this.hex }
    equals(other) { return this.hex === String(other) }
    getTimestamp() { return new Date(parseInt(this.hex.slice(0, 8), 16) * 1000) }
    [custom]() { return `ObjectId('${this.hex}')` }
  }
  class Long {
    constructor(value) { this.value = String(value) }
    toNumber() { return Number(this.value) }
    toString() { return this.value }
    valueOf() { return Number(this.value) }
    [custom]() { return `Long('${this.value}')` }
  }
  class Timestamp {
    constructor(t = 0, i = 0) { Object.assign(this, typeof t === 'object' ? t : { t, i }) }
    [custom]() { return `Timestamp({ t: ${this.t}, i: ${this.i} })` }
  }
  class Binary {
    constructor(base64, subType = '00') { Object.assign(this, { base64, subType }) }
    [custom]() { return `Binary.createFromBase64('${this.base64}', ${parseInt(this.subType, 16)})` }
  }
  Date.prototype[custom] = function () { return Number.isNaN(this.getTime()) ? 'Invalid Date' : `ISODate('${this.toISOString()}')` }

  const out = (value) => {
    if (value instanceof ObjectId) return { $oid: value.hex }
    if (value instanceof Date) return { $date: value.toISOString() }
    if (value instanceof Long) return { $numberLong: value.value }
    if (value instanceof Timestamp) return { $timestamp: { t: value.t, i: value.i } }
    if (value instanceof Binary) return { $binary: { base64: value.base64, subType: value.subType } }
    if (value instanceof RegExp) return { $regularExpression: { pattern: value.source, options: value.flags.replace(/[^imsu]/g, '') } }
    if (typeof value === 'bigint') return { $numberLong: String(value) }
    if (Array.isArray(value)) return value.map(out)
    if (typeof value === 'object' && value !== null) return Object.fromEntries(Object.entries(value).filter(([, each]) => each !== undefined && typeof each !== 'function').map(([name, each]) => [name, out(each)]))
    return value
  }
  const into = (value) => {
    if (Array.isArray(value)) return value.map(into)
    if (typeof value !== 'object' || value === null) return value
    if ('$oid' in value) return new ObjectId(value.$oid)
    if ('$date' in value) return new Date(value.$date)
    if ('$numberLong' in value) return new Long(value.$numberLong)
    if ('$timestamp' in value) return new Timestamp(value.$timestamp)
    if ('$binary' in value) return new Binary(value.$binary.base64, value.$binary.subType)
    if ('$regularExpression' in value) return new RegExp(value.$regularExpression.pattern, value.$regularExpression.options)
    return Object.fromEntries(Object.entries(value).map(([name, each]) => [name, into(each)]))
  }

  class MongoServerError extends Error {
    constructor({ errmsg, code, codeName }) {
      super(errmsg)
      Object.defineProperty(this, 'name', { value: 'MongoServerError' })
      Object.assign(this, { code, codeName })
    }
  }
  const command = (database, document) => {
    const answer = into(host('command', database, out(document)))
    if (answer.ok !== 1) throw new MongoServerError(answer)
    if (answer.writeErrors) throw new MongoServerError(answer.writeErrors[0])
    return answer
  }

  class Cursor {
    #make
    #options = {}
    #list
    #at = 0
    constructor(make) { this.#make = make }
    #all() {
      if (this.#list) return this.#list
      const { database, answer } = this.#make(this.#options)
      let { id, firstBatch, ns } = answer.cursor
      this.#list = firstBatch
      while (String(id) !== '0') {
        const more = command(database, { getMore: id, collection: ns.slice(ns.indexOf('.') + 1) }).cursor
        id = more.id
        this.#list.push(...more.nextBatch)
      }
      return this.#list
    }
    #with(options) { Object.assign(this.#options, options); return this }
    sort(sort) { return this.#with({ sort }) }
    limit(limit) { return this.#with({ limit }) }
    skip(skip) { return this.#with({ skip }) }
    projection(projection) { return this.#with({ projection }) }
    batchSize() { return this }
    pretty() { return this }
    maxTimeMS() { return this }
    readPref() { return this }
    toArray() { return [...this.#all()] }
    forEach(act) { this.#all().forEach((each) => act(each)) }
    map(act) { return this.#all().map((each) => act(each)) }
    hasNext() { return this.#at < this.#all().length }
    next() { return this.#all()[this.#at++] ?? null }
    tryNext() { return this.next() }
    count() { return this.#all().length }
    size() { return this.#all().length }
    itcount() { return this.#all().length }
    page() { const page = this.#all().slice(this.#at, this.#at + 20); this.#at += page.length; return page }
    [Symbol.iterator]() { return this.#all()[Symbol.iterator]() }
  }

  // Collections stand behind proxies, which have no private parts.
  const ask = (collection, document) => command(collection.database.getName(), document)
  const change = (collection, q, u, { upsert = false, multi }) => {
    const { n, nModified, upserted = [] } = ask(collection, { update: collection.name, updates: [{ q, u, upsert, multi }] })
    return { acknowledged: true, insertedId: upserted[0]?._id ?? null, matchedCount: n - upserted.length, modifiedCount: nModified, upsertedCount: upserted.length }
  }
  const atomic = (update) => { if (!Array.isArray(update) && !Object.keys(update)[0]?.startsWith('$')) throw Object.defineProperty(new Error('Update document requires atomic operators'), 'name', { value: 'MongoInvalidArgumentError' }) }
  const modify = (collection, query, more) => ask(collection, { findAndModify: collection.name, query, ...more }).value

  class Collection {
    constructor(database, name) {
      Object.defineProperty(this, 'database', { value: database })
      Object.defineProperty(this, 'name', { value: name })
      return new Proxy(this, { get: (target, key) => (key in target || typeof key === 'symbol' ? target[key] : new Collection(database, `${name}.${key}`)) })
    }
    getName() { return this.name }
    getFullName() { return `${this.database.getName()}.${this.name}` }
    insertOne(document) {
      const whole = '_id' in document ? document : Object.assign(document, { _id: new ObjectId() })
      ask(this, { insert: this.name, documents: [whole] })
      return { acknowledged: true, insertedId: whole._id }
    }
    insertMany(list, { ordered = true } = {}) {
      const documents = list.map((each) => ('_id' in each ? each : Object.assign(each, { _id: new ObjectId() })))
      ask(this, { insert: this.name, documents, ordered })
      return { acknowledged: true, insertedIds: Object.fromEntries(documents.map(({ _id }, index) => [index, _id])) }
    }
    insert(what) { const { insertedIds } = this.insertMany([].concat(what)); return { acknowledged: true, insertedIds } }
    find(filter = {}, projection) { return new Cursor((options) => ({ database: this.database.getName(), answer: ask(this, { find: this.name, filter, ...(projection ? { projection } : {}), ...options }) })) }
    findOne(filter = {}, projection) { return this.find(filter, projection).limit(1).next() }
    updateOne(filter, update, options = {}) { atomic(update); return change(this, filter, update, { ...options, multi: false }) }
    updateMany(filter, update, options = {}) { atomic(update); return change(this, filter, update, { ...options, multi: true }) }
    replaceOne(filter, document, options = {}) { return change(this, filter, document, { ...options, multi: false }) }
    update(filter, update, options = {}) { return change(this, filter, update, { upsert: options.upsert, multi: options.multi ?? false }) }
    deleteOne(q = {}) { return { acknowledged: true, deletedCount: ask(this, { delete: this.name, deletes: [{ q, limit: 1 }] }).n } }
    deleteMany(q = {}) { return { acknowledged: true, deletedCount: ask(this, { delete: this.name, deletes: [{ q, limit: 0 }] }).n } }
    remove(q = {}, one = false) { return one ? this.deleteOne(q) : this.deleteMany(q) }
    findOneAndUpdate(query, update, { returnDocument, returnNewDocument, upsert = false, sort } = {}) { return modify(this, query, { update, upsert, sort, new: returnDocument === 'after' || returnNewDocument === true }) }
    findOneAndReplace(query, update, options) { return this.findOneAndUpdate(query, update, options) }
    findOneAndDelete(query, { sort } = {}) { return modify(this, query, { remove: true, sort }) }
    findAndModify({ query = {}, ...more }) { return modify(this, query, more) }
    countDocuments(query = {}) { return this.aggregate([{ $match: query }, { $count: 'n' }]).next()?.n ?? 0 }
    estimatedDocumentCount() { return ask(this, { count: this.name }).n }
    count(query = {}) { return ask(this, { count: this.name, query }).n }
    distinct(key, query = {}) { return ask(this, { distinct: this.name, key, query }).values }
    aggregate(pipeline, ...more) { return new Cursor(() => ({ database: this.database.getName(), answer: ask(this, { aggregate: this.name, pipeline: Array.isArray(pipeline) ? pipeline : [pipeline, ...more], cursor: {} }) })) }
    createIndex(key, options = {}) {
      const name = options.name ?? Object.entries(key).map(([field, order]) => `${field}_${order}`).join('_')
      ask(this, { createIndexes: this.name, indexes: [{ key, name, ...options }] })
      return name
    }
    createIndexes(keys, options) { return keys.map((key) => this.createIndex(key, options)) }
    ensureIndex(key, options) { return this.createIndex(key, options) }
    getIndexes() { return ask(this, { listIndexes: this.name }).cursor.firstBatch }
    dropIndex(index) { return ask(this, { dropIndexes: this.name, index }) }
    dropIndexes() { return ask(this, { dropIndexes: this.name, index: '*' }) }
    drop() { const there = this.database.getCollectionNames().includes(this.name); ask(this, { drop: this.name }); return there }
    stats() { return ask(this, { collStats: this.name }) }
    bulkWrite(operations) {
      const result = { acknowledged: true, insertedCount: 0, insertedIds: {}, matchedCount: 0, modifiedCount: 0, deletedCount: 0, upsertedCount: 0, upsertedIds: {} }
      for (const [index, operation] of operations.entries()) {
        const [name, { document, filter, update, replacement, upsert }] = Object.entries(operation)[0]
        const done = name === 'insertOne' ? this.insertOne(document) : this[name](filter, update ?? replacement, { upsert })
        if (name === 'insertOne') { result.insertedCount++; result.insertedIds[index] = done.insertedId }
        for (const count of ['matchedCount', 'modifiedCount', 'deletedCount', 'upsertedCount']) result[count] += done[count] ?? 0
      }
      return result
    }
    [custom]() { return this.getFullName() }
  }

  class Database {
    constructor(name) {
      Object.defineProperty(this, 'title', { value: name })
      return new Proxy(this, { get: (target, key) => (key in target || typeof key === 'symbol' ? target[key] : new Collection(target, key)) })
    }
    getName() { return this.title }
    getCollection(name) { return new Collection(this, name) }
    getSiblingDB(name) { return new Database(name) }
    getMongo() { return connection }
    runCommand(document) { return command(this.title, typeof document === 'string' ? { [document]: 1 } : document) }
    adminCommand(document) { return command('admin', typeof document === 'string' ? { [document]: 1 } : document) }
    getCollectionNames() { return this.runCommand({ listCollections: 1, nameOnly: true }).cursor.firstBatch.map(({ name }) => name) }
    getCollectionInfos() { return this.runCommand({ listCollections: 1 }).cursor.firstBatch }
    createCollection(name) { return { ok: this.runCommand({ create: name }).ok } }
    dropDatabase() { return { ok: this.runCommand({ dropDatabase: 1 }).ok, dropped: this.title } }
    createUser({ user, ...more }) { return { ok: this.runCommand({ createUser: user, ...more }).ok } }
    updateUser(user, more) { return { ok: this.runCommand({ updateUser: user, ...more }).ok } }
    changeUserPassword(user, pwd) { return this.updateUser(user, { pwd }) }
    dropUser(user) { return { ok: this.runCommand({ dropUser: user }).ok } }
    getUsers() { return this.runCommand({ usersInfo: 1 }) }
    getUser(name) { return this.getUsers().users.find(({ user, db }) => user === name && db === this.title) ?? null }
    auth(user, pwd) { const answer = host('login', this.title, typeof user === 'object' ? user.user : user, typeof user === 'object' ? user.pwd : pwd); if (answer.ok !== 1) throw new MongoServerError(answer); return { ok: 1 } }
    stats() { return this.runCommand({ dbStats: 1 }) }
    version() { return this.runCommand({ buildInfo: 1 }).version }
    serverStatus() { return this.runCommand({ serverStatus: 1 }) }
    hello() { return this.runCommand({ hello: 1 }) }
    isMaster() { return this.runCommand({ isMaster: 1 }) }
    shutdownServer() { return this.adminCommand({ shutdown: 1 }) }
    [custom]() { return this.title }
  }

  const connection = { setReadPref: () => undefined, setSecondaryOk: () => undefined, getDB: (name) => new Database(name), getDBNames: () => command('admin', { listDatabases: 1 }).databases.map(({ name }) => name) }

  const rs = {
    initiate: (config = {}) => command('admin', { replSetInitiate: config }),
    status: () => command('admin', { replSetGetStatus: 1 }),
    conf: () => command('admin', { replSetGetConfig: 1 }).config,
    config: () => rs.conf(),
    reconfig: (config, options = {}) => command('admin', { replSetReconfig: { ...config, version: rs.conf().version + 1 }, ...options }),
    add: (member) => {
      const config = rs.conf()
      const _id = Math.max(...config.members.map((each) => each._id)) + 1
      return rs.reconfig({ ...config, members: [...config.members, typeof member === 'string' ? { _id, host: member } : { _id, ...member }] })
    },
    remove: (name) => { const config = rs.conf(); return rs.reconfig({ ...config, members: config.members.filter((each) => each.host !== name) }) },
    stepDown: () => command('admin', { replSetStepDown: 60 }),
    hello: () => command('admin', { hello: 1 }),
    isMaster: () => command('admin', { isMaster: 1 }),
    secondaryOk: () => undefined,
    slaveOk: () => undefined,
  }

  let current = new Database(host('database'))
  let open
  Object.defineProperty(globalThis, 'db', { get: () => current, set: (database) => { current = database }, configurable: true })
  const print = (...values) => console.log(...values)
  const size = (bytes) => (bytes >= 1024 ** 2 ? `${(bytes / 1024 ** 2).toFixed(2)} MiB` : `${(bytes / 1024).toFixed(2)} KiB`)
  const columns = (rows) => rows.map(([name, ...rest]) => [name.padEnd(Math.max(...rows.map(([each]) => each.length))), ...rest].join('  ')).join('\n')
  const shows = {
    dbs: () => columns(command('admin', { listDatabases: 1 }).databases.map(({ name, sizeOnDisk }) => [name, size(sizeOnDisk).padStart(10)])),
    collections: () => current.getCollectionNames().join('\n'),
    users: () => inspect(current.getUsers().users),
  }
  const aliases = { databases: 'dbs', tables: 'collections' }
  const legacy = (value, indent = '') => {
    const inner = `${indent}\t`
    if (value instanceof ObjectId) return `ObjectId("${value.hex}")`
    if (value instanceof Date) return `ISODate("${value.toISOString()}")`
    if (Array.isArray(value)) return value.length === 0 ? '[ ]' : `[\n${value.map((each) => inner + legacy(each, inner)).join(',\n')}\n${indent}]`
    if (typeof value === 'object' && value !== null) {
      const parts = Object.entries(value).map(([name, each]) => `"${name}" : ${legacy(each, inner)}`)
      const line = `{ ${parts.join(', ')} }`
      return parts.length === 0 ? '{ }' : line.length < 80 && !line.includes('\n') ? line : `{\n${parts.map((part) => inner + part).join(',\n')}\n${indent}}`
    }
    return JSON.stringify(value) ?? 'undefined'
  }
  const isOld = host('isOld')
  const render = (value) => {
    if (value === undefined) return ''
    if (typeof value === 'string') return value
    if (value instanceof Cursor) {
      const page = value.page()
      open = value.hasNext() ? value : undefined
      const more = open ? '\nType "it" for more' : ''
      return isOld ? page.map((each) => legacy(each)).join('\n') + more : page.length === 0 ? '' : inspect(page, { depth: 6 }) + more
    }
    return isOld ? legacy(value) : inspect(value, { depth: 6 })
  }
  for (const [name, value] of Object.entries({
    ObjectId, ObjectID: ObjectId, Long, Timestamp, Binary, rs, print,
    ISODate: (text) => (text === undefined ? new Date() : new Date(text)),
    NumberLong: (value) => new Long(value),
    NumberInt: (value) => Math.trunc(Number(value)),
    NumberDecimal: Number,
    BinData: (subType, base64) => new Binary(base64, subType.toString(16).padStart(2, '0')),
    UUID: (text = host('uuid')) => new Binary(btoa(String.fromCharCode(...text.replaceAll('-', '').match(/../g).map((pair) => parseInt(pair, 16)))), '04'),
    printjson: (value) => print(isOld ? legacy(value) : inspect(value, { depth: Infinity })),
    tojson: (value) => (isOld ? legacy(value) : JSON.stringify(out(value))),
    EJSON: { stringify: (value, ...rest) => JSON.stringify(out(value), ...rest.filter((each) => typeof each === 'number' || each === null)), parse: (text) => into(JSON.parse(text)) },
    sleep: (ms) => void host('sleep', ms),
    load: (path) => { host('compile', host('decodeText', host('readFile', path)), path); return true },
    exit: (code = 0) => process.exit(code),
    quit: (code = 0) => process.exit(code),
    connect: (uri) => /^(?:(?:mongodb:\/\/)?(?:localhost|127\.0\.0\.1)(?::27017)?\/)?[\w-]*(?:\?.*)?$/.test(uri)
      ? new Database(uri.split('/').at(-1).split('?')[0]) : refuse('connect() to another server'),
  })) define(name, value)

  const refuse = (name) => { host('refuse', name); throw new Error(`${name} is unavailable`) }
  for (const [owner, names] of Object.entries(host('missingHelpers'))) {
    const target = { db: Database.prototype, collection: Collection.prototype, cursor: Cursor.prototype, rs, Mongo: connection, global: globalThis, show: shows }[owner]
    const prefix = { global: '', show: 'show ' }[owner] ?? `${owner}.`
    for (const name of names.match(/\S+/g)) Object.defineProperty(target, name, { value: function () { refuse(prefix + name) }, writable: true, configurable: true })
  }
  define('sh', new Proxy({}, { get: (_, name) => (typeof name === 'symbol' ? undefined : () => refuse(`sh.${name}`)) }))

  entries.shell = (source) => {
    const line = source.trim().replace(/;$/, '')
    const [word, argument] = line.split(/\s+/)
    if (word === 'use' && /^use\s+\S+$/.test(line)) {
      current = new Database(argument.replace(/^(["'])(.*)\1$/, '$2'))
      return `${isOld ? '' : host('moved', current.getName()) ?? ''}switched to db ${current.getName()}`
    }
    if (word === 'show' && /^show\s+\w+$/.test(line)) return (shows[aliases[argument] ?? argument] ?? (() => { throw new Error(`'${argument}' is not a valid argument for "show".`) }))()
    if (line === 'help' || line === 'cls' || /^show\s+log\s+\w+$/.test(line)) refuse(line)
    if (line === 'it') return open ? render(open) : 'no cursor'
    if (line === 'exit' || line === 'quit') return globalThis.exit()
    if (line === 'db') return current.getName()
    return render(host('compile', source, 'REPL1'))
  }
  entries.databaseName = () => current.getName()
}
