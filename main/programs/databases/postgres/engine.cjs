// PostgreSQL as WebAssembly (PGlite), in a thread of its own: it may compute for ever or die without harm to the cluster. It lives in memory; what a
// server keeps is the difference to a fresh installation at its last checkpoint, and the write-ahead log since then, from which PostgreSQL recovers.
const [{ gunzipSync }, { parentPort, workerData }, { createRequire }] = ['zlib', 'worker_threads', 'module'].map((name) => process.getBuiltinModule(name))
const load = createRequire(workerData.from)

const folder = '/pglite/data'
const pageBytes = 8192

// Time and chance are the simulation's. Who waits by asking for the time again and again (pg_sleep) finds that it passes.
let time = 0
let passed = 0
let asked = 0
Date.now = () => time + passed
performance.now = () => time + (passed += ++asked > 200_000 ? 0.02 : 0.0005)
let random = 1
Math.random = () => {
  random = (random + 0x6d2b79f5) | 0
  let mixed = Math.imul(random ^ (random >>> 15), 1 | random)
  mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed
  return ((mixed ^ (mixed >>> 14)) >>> 0) / 4294967296
}
Object.defineProperty(crypto, 'getRandomValues', {
  value: (view) => {
    const bytes = new Uint8Array(view.buffer, view.byteOffset, view.byteLength)
    for (let at = 0; at < bytes.length; at++) bytes[at] = Math.random() * 256
    return view
  },
})

// PostgreSQL reports a refused allocation as "out of memory".
const memoryBytesMax = 384 * 1_048_576
const { grow } = WebAssembly.Memory.prototype
WebAssembly.Memory.prototype.grow = function (pages) {
  if (this.buffer.byteLength + pages * 65_536 > memoryBytesMax) throw new RangeError('out of memory')
  return grow.call(this, pages)
}

// Files are in memory too. A request that grows them by more than this ends the backend, which then recovers.
const growthBytesMax = 192 * 1_048_576
let growthBytes = 0

let server
let database
/** The server's parameters, as pairs. Each new backend gets them. */
let parameters = []
/** Files of the write-ahead log with pages that nobody has kept yet. */
const fresh = new Set()

/** What a file was made of (`from`: a path of the fresh installation), and which of its pages were written since. */
const historyOf = (node) => (node.history ??= { from: undefined, written: new Set(), fresh: new Set() })

/** Of a file's bytes, those of one page; files may be longer than what is in them. */
const bytesOf = ({ contents, usedBytes }) => (contents ? new Uint8Array(contents.buffer, contents.byteOffset, usedBytes) : new Uint8Array(0))
const pageOf = (node, page) => bytesOf(node).subarray(page * pageBytes, (page + 1) * pageBytes)

/** Whether two pages say the same, whenever and wherever they were written: a page begins with its position in the log and its checksum. */
const isSame = (a, b) => a.length === b.length && Buffer.compare(a.subarray(10), b.subarray(10)) === 0

function note(node, start, end) {
  const history = historyOf(node)
  const isLog = node.parent?.name === 'pg_wal'
  if (isLog) fresh.add(node)
  for (let page = Math.floor(start / pageBytes); page * pageBytes < end; page++) {
    history.written.add(page)
    if (isLog) history.fresh.add(page)
  }
}

function watch(node) {
  const { stream_ops: stream, node_ops: ops } = node
  if (stream.watched) return
  stream.watched = true
  const { write } = stream
  stream.write = (to, buffer, offset, length, position, owned) => {
    growthBytes += Math.max(0, position + length - to.node.usedBytes)
    if (growthBytes > growthBytesMax) {
      parentPort.postMessage({ error: 'a statement wrote more than the simulation stores' })
      process.exit(1)
    }
    note(to.node, position, position + length)
    return write(to, buffer, offset, length, position, owned)
  }
  const { setattr } = ops
  ops.setattr = (to, attributes) => {
    if (attributes.size !== undefined && attributes.size < to.usedBytes) note(to, attributes.size, to.usedBytes)
    setattr(to, attributes)
  }
}

/** A fresh installation's files: path → bytes, undefined for a folder. */
async function installation() {
  const archive = gunzipSync(Buffer.from(await (await load('@electric-sql/pglite-prepopulatedfs').dataDir()).arrayBuffer()))
  const files = new Map()
  for (let at = 0; at + 512 <= archive.length && archive[at] !== 0; ) {
    const text = (start, length) => archive.toString('latin1', at + start, at + start + length).replace(/\0.*$/s, '')
    const size = parseInt(text(124, 12).trim() || '0', 8)
    const path = text(0, 100).replace(/^\/|\/$/g, '')
    files.set(path, text(156, 1) === '5' ? undefined : archive.subarray(at + 512, at + 512 + size))
    at += 512 + Math.ceil(size / 512) * 512
  }
  return files
}

function apply(bytes, size, pages) {
  const whole = new Uint8Array(size)
  whole.set(bytes.subarray(0, size))
  for (const [page, content] of pages) whole.set(content.subarray(0, Math.max(0, size - page * pageBytes)), page * pageBytes)
  return whole
}

/** The files that a server starts with: path → { bytes, history }. */
async function filesOf(kept, log) {
  const fresh = await installation()
  const files = new Map()
  if (!kept) {
    for (const [path, bytes] of fresh) files.set(path, bytes && { bytes: new Uint8Array(bytes), history: { from: path, written: new Set(), fresh: new Set() } })
    return files
  }
  for (const { path, size, from, pages } of decodePages(kept)) {
    files.set(path, size === undefined ? undefined : { bytes: apply((from !== undefined && fresh.get(from)) || new Uint8Array(0), size, pages), history: { from, written: new Set(pages.map(([page]) => page)), fresh: new Set() } })
  }
  for (let at = 0; log && at + 4 <= log.length; ) {
    const length = log.readUInt32BE(at)
    if (at + 4 + length > log.length) break
    for (const { path, size, pages } of decodePages(log.subarray(at + 4, at + 4 + length))) {
      const before = files.get(path) ?? { bytes: new Uint8Array(0), history: { from: undefined, written: new Set(), fresh: new Set() } }
      for (const [page] of pages) before.history.written.add(page)
      files.set(path, { ...before, bytes: apply(before.bytes, size, pages) })
    }
    at += 4 + length
  }
  return files
}

function* nodesIn(directory, path = '') {
  for (const [name, node] of Object.entries(directory.contents)) {
    const at = path === '' ? name : `${path}/${name}`
    yield [at, node]
    if (node.isFolder ?? server.Module.FS.isDir(node.mode)) yield* nodesIn(node, at)
  }
}

const rootOf = (instance) => instance.Module.FS.lookupPath(folder).node

async function start(name, files) {
  const { PGlite } = load('@electric-sql/pglite')
  let instance
  const settings = { shared_buffers: '4MB', wal_init_zero: 'off', wal_recycle: 'off', max_wal_size: '64MB', temp_file_limit: '64MB', search_path: '"$user", public', log_min_messages: 'fatal', timezone: 'Etc/UTC', log_timezone: 'Etc/UTC' }
  const standard = PGlite.defaultStartParams.filter((word, at, all) => !/^search_path=/.test(word) && !/^search_path=/.test(all[at + 1] ?? ''))
  server = await PGlite.create({
    database: name,
    startParams: [...standard, ...Object.entries(settings).flatMap(([key, value]) => ['-c', `${key}=${value}`])],
    fs: {
      init: async (pg, emscriptenOpts) => {
        instance = pg
        return { emscriptenOpts }
      },
      initialSyncFs: async () => {
        const { FS } = instance.Module
        for (const [path, file] of files) {
          if (!file) FS.mkdirTree(`${folder}/${path}`)
          else {
            FS.mkdirTree(`${folder}/${path}`.replace(/\/[^/]*$/, ''))
            FS.writeFile(`${folder}/${path}`, file.bytes, { canOwn: true })
            const { node } = FS.lookupPath(`${folder}/${path}`)
            watch(node)
            node.history = file.history
          }
        }
      },
      syncToFs: async () => {},
      closeFs: async () => {},
    },
  })
  // PGlite throws through the backend's stack on COPY PROGRAM. A failed popen is an ordinary SQL error.
  const popen = server.handleExternalCmd.bind(server)
  server.handleExternalCmd = (command, mode) => (command.startsWith('locale -a') && mode === 'r' ? popen(command, mode) : 0)
  database = name
}

const encode = (type, text) => {
  const bytes = Buffer.from(`${type}....${text}\0`)
  bytes.writeUInt32BE(bytes.length - 1, 1)
  return new Uint8Array(bytes)
}
const run = (statement) => Buffer.from(server.execProtocolRawSync(encode('Q', statement))).toString('latin1')

/** Whoever is logged in is no longer: that is for the server's owner. */
function checkpoint() {
  run('SET SESSION AUTHORIZATION DEFAULT')
  run('CHECKPOINT')
}

/** Everything but what a fresh installation has, after a checkpoint. Databases are copies of template1: only what differs from it counts. */
function whole() {
  checkpoint()
  const [, position, segment] = /([0-9A-F]+\/[0-9A-F]+)\0\0\0\x18([0-9A-F]{24})/.exec(run('SELECT redo_lsn, redo_wal_file FROM pg_control_checkpoint()')) ?? []
  const redoPage = position === undefined ? 0 : Math.floor((parseInt(position.split('/')[1], 16) % 16_777_216) / pageBytes)
  const nodes = new Map(nodesIn(rootOf(server)))
  const entries = []
  for (const [path, node] of nodes) {
    if (!node.stream_ops?.write || node.usedBytes === undefined) {
      entries.push({ path })
      continue
    }
    const history = historyOf(node)
    const twin = history.from === undefined ? path.replace(/^base\/\d+\//, 'base/1/') : path
    const model = twin === path ? undefined : nodes.get(twin)
    const like = model?.history?.from === twin && model.history.written.size === 0 ? model : undefined
    const pages = []
    for (let page = 0; page * pageBytes < node.usedBytes; page++) {
      const content = pageOf(node, page)
      if (path.startsWith('pg_wal/')) {
        if (path.slice(7) === segment && page > 0 && page < redoPage) continue
      }
      if (like ? isSame(content, pageOf(like, page)) : !history.written.has(page)) continue
      pages.push([page, content])
    }
    entries.push({ path, size: node.usedBytes, from: like ? twin : history.from, pages })
    history.fresh.clear()
  }
  fresh.clear()
  return encodePages(entries)
}

/** What was written to the log since the last time. */
function logged() {
  if (fresh.size === 0) return undefined
  const { FS } = server.Module
  const entries = []
  for (const node of fresh) {
    const pages = [...node.history.fresh].map((page) => [page, pageOf(node, page)])
    if (node.parent?.contents[node.name] === node) entries.push({ path: FS.getPath(node).slice(folder.length + 1), size: node.usedBytes, pages })
    node.history.fresh.clear()
  }
  fresh.clear()
  const bytes = encodePages(entries)
  const length = Buffer.alloc(4)
  length.writeUInt32BE(bytes.length)
  return Buffer.concat([length, bytes])
}

async function answer({ now, seed, open, use, configure, messages = [], checkpoint: isCheckpoint }) {
  time = now
  passed = asked = growthBytes = 0
  if (open) {
    random = seed
    await start(open.database, await filesOf(open.kept && Buffer.from(open.kept), open.log && Buffer.from(open.log)))
  }
  const invalid = configure && setParameters(server.Module, (parameters = configure))
  if (invalid) return { invalid }
  const reported = configure && reportedParameters(server.Module)
  if (use !== undefined && use !== database) {
    checkpoint()
    const files = new Map([...nodesIn(rootOf(server))].map(([path, node]) => [path, node.usedBytes === undefined ? undefined : { bytes: bytesOf(node), history: historyOf(node) }]))
    await start(use, files)
    setParameters(server.Module, parameters)
  }
  const answers = messages.map((message) => server.execProtocolRawSync(message))
  return { answers, reported, passedMs: Math.round(passed), ...(isCheckpoint ? { kept: whole() } : { log: logged() }) }
}

parentPort.on('message', (message) => {
  answer(message).then(
    (value) => parentPort.postMessage({ value }),
    (error) => parentPort.postMessage({ error: String(error?.stack ?? error) }),
  )
})
