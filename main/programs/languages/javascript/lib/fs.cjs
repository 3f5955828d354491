// Each operation is done at once by the host. Its callback and promise forms answer in a later phase of the loop.
const { codedError, host, lazy, load, wrongType } = require('./internal/host.cjs')
const { refused } = require('./internal/unsimulated.cjs')

/** @typedef {string | Buffer | URL} Path */

const typeBits = {
  file: 0o100000,
  directory: 0o40000,
  link: 0o120000,
  device: 0o20000,
  block: 0o60000,
  socket: 0o140000,
}
const typeTests = {
  isFile: 'file',
  isDirectory: 'directory',
  isSymbolicLink: 'link',
  isCharacterDevice: 'device',
  isBlockDevice: 'block',
  isSocket: 'socket',
  isFIFO: 'fifo',
}

class Stats {
  /** @param {{ kind: string, size: number, mode: number, mtime: number, uid: number, gid: number }} facts */
  constructor({ kind, size, mode, mtime, uid, gid }) {
    this.mode = Reflect.get(typeBits, kind) | mode
    this.size = size
    Object.assign(this, { dev: 0, ino: 0, nlink: 1, uid, gid, blksize: 4096, blocks: Math.ceil(size / 512) })
    for (const name of ['atime', 'mtime', 'ctime', 'birthtime'])
      Object.assign(this, { [`${name}Ms`]: mtime, [name]: new Date(mtime) })
  }
}
for (const [name, kind] of Object.entries(typeTests))
  Reflect.set(
    Stats.prototype,
    name,
    /** @this {Stats} */ function () {
      return (this.mode & 0o170000) === Reflect.get(typeBits, kind)
    },
  )

/** @type {Map<number, { path: string, position: number, appends: boolean }>} */
const descriptors = new Map()
let lastDescriptor = 16

/** @param {number} descriptor */
function opened(descriptor) {
  const file = descriptors.get(descriptor)
  if (file) return file
  if (descriptor === 0) throw load('internal/host').unsupported('synchronous reading of stdin')
  throw Object.assign(codedError('EBADF', 'EBADF: bad file descriptor', Error), { errno: -9 })
}

/** @param {unknown} path @returns {string} */
function pathOf(path) {
  if (typeof path === 'string') return path
  if (typeof path === 'number') return opened(path).path
  if (path instanceof Uint8Array) return String(path)
  if (path instanceof URL) return load('url').fileURLToPath(path)
  throw wrongType('path', 'of type string or an instance of Buffer or URL', path)
}
/** @param {any} options */
const optionsOf = (options) => (typeof options === 'string' ? { encoding: options } : (options ?? {}))
/** @param {unknown} data @param {BufferEncoding} [encoding] */
function bytesOf(data, encoding) {
  if (typeof data === 'string') return Buffer.from(data, encoding)
  if (ArrayBuffer.isView(data)) return new Uint8Array(data.buffer, data.byteOffset, data.byteLength)
  throw wrongType('data', 'of type string or an instance of Buffer, TypedArray, or DataView', data)
}
/** @param {Path} path @param {boolean} follows @param {{ throwIfNoEntry?: boolean }} [options] */
const stat = (path, follows, options) =>
  options?.throwIfNoEntry === false && !existsSync(path) ? undefined : new Stats(host('stat', pathOf(path), follows))
/** @param {Path} path */
function existsSync(path) {
  try {
    return Boolean(host('stat', pathOf(path), true))
  } catch {
    return false
  }
}

/** @satisfies {Record<string, (...values: any[]) => unknown>} */
const operations = {
  readFile(path, options) {
    const bytes = Buffer.from(host('readFile', pathOf(path)).buffer)
    return optionsOf(options).encoding ? bytes.toString(optionsOf(options).encoding) : bytes
  },
  writeFile(path, data, options) {
    const { encoding, flag = 'w', mode } = optionsOf(options)
    const bytes = bytesOf(data, encoding)
    if (typeof path === 'number') return void operations.write(path, bytes)
    if (flag.includes('x')) host('openFile', pathOf(path), flag, mode)
    host('writeFile', pathOf(path), bytes, flag[0] === 'a', mode)
  },
  appendFile: (path, data, options) => void operations.writeFile(path, data, { flag: 'a', ...optionsOf(options) }),
  open(path, flags, mode) {
    if (typeof flags === 'number' && flags !== 0) throw load('internal/host').unsupported('fs.open with numeric flags')
    host('openFile', pathOf(path), flags || 'r', mode)
    descriptors.set(++lastDescriptor, {
      path: host('realPath', pathOf(path)),
      position: 0,
      appends: flags?.[0] === 'a',
    })
    return lastDescriptor
  },
  close: (descriptor) => void (opened(descriptor) && descriptors.delete(descriptor)),
  read(descriptor, buffer, offset = 0, length = buffer.length - offset, position) {
    const file = opened(descriptor)
    const bytes = host('readFile', file.path, position ?? file.position, length)
    buffer.set(bytes, offset)
    if (position == null) file.position += bytes.length
    return bytes.length
  },
  /** @returns {number} */
  write(descriptor, data, ...rest) {
    const isText = typeof data === 'string'
    const bytes = isText
      ? bytesOf(data, rest[1])
      : bytesOf(data)
          .subarray(rest[0] ?? 0)
          .subarray(0, rest[1] ?? undefined)
    if (descriptor === 1 || descriptor === 2) return (host('print', descriptor, bytes), bytes.length)
    const file = opened(descriptor)
    const position = rest[isText ? 0 : 2]
    const at = position ?? file.position
    if (file.appends || at === host('stat', file.path, true).size) host('writeFile', file.path, bytes, true)
    else {
      const former = host('readFile', file.path)
      const whole = Buffer.concat([former], Math.max(former.length, at + bytes.length))
      whole.set(bytes, at)
      host('writeFile', file.path, whole, false)
    }
    if (position == null) file.position += bytes.length
    return bytes.length
  },
  fsync: (descriptor) => void (descriptor > 2 && opened(descriptor)),
  truncate: (path, length = 0) =>
    host('writeFile', pathOf(path), Buffer.concat([host('readFile', pathOf(path))], length), false),
  stat: (path, options) => stat(path, true, options),
  lstat: (path, options) => stat(path, false, options),
  fstat: (descriptor) => stat(descriptor, true),
  access: (path, mode = 0) => host('access', pathOf(path), mode),
  /** @returns {any[]} */
  readdir: (path, options) =>
    host('list', pathOf(path)).flatMap((name) => {
      if (!options?.withFileTypes && !options?.recursive) return name
      const parentPath = pathOf(path)
      const entry = Object.assign(Object.create(stat(`${parentPath}/${name}`, false) ?? null), { name, parentPath })
      const below = options.recursive && entry.isDirectory() ? operations.readdir(`${parentPath}/${name}`, options) : []
      return options.withFileTypes ? [entry, ...below] : [name, ...below.map((each) => `${name}/${each}`)]
    }),
  mkdir: (path, options) =>
    host('mkdir', pathOf(path), options?.recursive === true, typeof options === 'number' ? options : options?.mode),
  mkdtemp(prefix) {
    const path = prefix + host('uuid').slice(0, 6)
    host('mkdir', path, false, 0o700)
    return path
  },
  unlink: (path) => host('unlink', pathOf(path), false),
  rmdir: (path) => host('rmdir', pathOf(path)),
  rm: (path, options) =>
    void ((options?.force && !existsSync(path)) || host('unlink', pathOf(path), options?.recursive === true)),
  rename: (from, to) => host('rename', pathOf(from), pathOf(to)),
  copyFile: (from, to) => host('writeFile', pathOf(to), host('readFile', pathOf(from)), false),
  realpath: (path) => host('realPath', pathOf(path)),
  readlink: (path) => host('readLink', pathOf(path)),
  symlink: (target, path) => host('symlink', pathOf(path), pathOf(target)),
  chmod: (path, mode) =>
    host('changeFile', pathOf(path), { mode: typeof mode === 'string' ? parseInt(mode, 8) : mode }),
  chown: (path, uid, gid) => host('changeFile', pathOf(path), { uid, gid }),
  utimes: (path, _accessed, changed) =>
    host('changeFile', pathOf(path), { mtime: changed instanceof Date ? Number(changed) : changed * 1000 }),
}

/** @type {any} */
const fs = {
  Stats,
  constants: { F_OK: 0, R_OK: 4, W_OK: 2, X_OK: 1, O_RDONLY: 0, O_WRONLY: 1, O_RDWR: 2 },
  promises: {},
  existsSync,
  exists: (/** @type {Path} */ path, /** @type {() => void} */ done) =>
    void setImmediate(/** @type {any} */ (done), existsSync(path)),
  createReadStream: (/** @type {Path} */ path, /** @type {unknown} */ options) => new fs.ReadStream(path, options),
  createWriteStream: (/** @type {Path} */ path, /** @type {unknown} */ options) => new fs.WriteStream(path, options),
}
for (const [name, act] of /** @type {[string, Function][]} */ (Object.entries(operations))) {
  /** @param {any[]} values */
  const later = (...values) => {
    const done = name === 'close' && values.length === 1 ? () => {} : values.pop()
    if (typeof done !== 'function') throw wrongType('cb', 'of type function', done)
    try {
      const value = act(...values)
      setImmediate(
        done,
        null,
        ...(value === undefined ? [] : [value]),
        ...(name === 'read' || name === 'write' ? [values[1]] : []),
      )
    } catch (error) {
      if (!Reflect.has(Object(error), 'errno')) throw error
      // Node makes this error when no script is running, so it has no frames.
      setImmediate(done, Object.assign(Object(error), { $site: '' }))
    }
  }
  fs[`${name}Sync`] = act
  fs[name] = later
  fs.promises[name] = (/** @type {unknown[]} */ ...values) =>
    new Promise((resolve, reject) =>
      later(...values, (/** @type {unknown} */ error, /** @type {unknown} */ value) =>
        error ? reject(error) : resolve(value),
      ),
    )
}
for (const name of [
  'watch',
  'watchFile',
  'cp',
  'cpSync',
  'opendir',
  'opendirSync',
  'glob',
  'globSync',
  'link',
  'linkSync',
])
  fs[name] = fs.promises[name] = refused(`fs.${name}`)
for (const name of ['realpath', 'realpathSync']) fs[name].native = fs[name]

const { open } = fs.promises
fs.promises.constants = fs.constants
/** @param {unknown[]} given */
fs.promises.open = async (...given) => {
  const fd = await open(...given)
  /** @type {(name: string) => (...values: unknown[]) => Promise<unknown>} */
  const bound =
    (name) =>
    (...values) =>
      fs.promises[name](fd, ...values)
  /** @type {(name: string, count: string) => (...values: unknown[]) => Promise<unknown>} */
  const counted =
    (name, count) =>
    async (...values) => ({ [count]: await bound(name)(...values), buffer: values[0] })
  const names = ['readFile', 'writeFile', 'appendFile', 'stat', 'truncate', 'close']
  return {
    fd,
    ...Object.fromEntries(names.map((name) => [name, bound(name)])),
    sync: bound('fsync'),
    read: counted('read', 'bytesRead'),
    write: counted('write', 'bytesWritten'),
  }
}

/** Gives a file's stream the methods that open and close it. @param {any} Base @param {string} usualFlags */
const fileStream = (Base, usualFlags) =>
  class extends Base {
    /** @param {Path} path @param {unknown} given */
    constructor(path, given) {
      const { fd, flags = usualFlags, mode, start, end = Infinity, ...options } = optionsOf(given)
      super({ highWaterMark: 65_536, ...options })
      Object.assign(this, {
        path,
        fd,
        flags,
        mode,
        position: start,
        end: this.end ?? end,
        bytesRead: 0,
        bytesWritten: 0,
      })
    }
    /** @param {(error?: unknown) => void} done */
    _construct(done) {
      if (this.fd != null) return done()
      fs.open(this.path, this.flags, this.mode, (/** @type {unknown} */ error, /** @type {number} */ descriptor) => {
        this.fd = descriptor
        done(error)
        if (!error) for (const event of ['open', 'ready']) this.emit(event, descriptor)
      })
    }
    /** @param {unknown} error @param {(error: unknown) => void} done */
    _destroy(error, done) {
      descriptors.delete(Number(this.fd))
      done(error)
    }
    /** @param {() => void} [done] */
    close(done) {
      if (done) this.once('close', done)
      if (this.writable) this.end()
      else this.destroy()
    }
  }

lazy(
  fs,
  'ReadStream',
  () =>
    class ReadStream extends fileStream(load('stream').Readable, 'r') {
      /** @param {number} size */
      _read(size) {
        const at = (this.position ?? 0) + this.bytesRead
        const bytes = host('readFile', pathOf(this.fd), at, Math.max(0, Math.min(size, this.end + 1 - at)))
        this.bytesRead += bytes.length
        setImmediate(() => this.push(bytes.length > 0 ? Buffer.from(bytes.buffer) : null))
      }
    },
)
lazy(
  fs,
  'WriteStream',
  () =>
    class WriteStream extends fileStream(load('stream').Writable, 'w') {
      /** @param {Buffer} bytes @param {string} _encoding @param {(error?: unknown) => void} done */
      _write(bytes, _encoding, done) {
        const at = this.position === undefined ? null : this.position + this.bytesWritten
        this.bytesWritten += bytes.length
        fs.write(this.fd, bytes, 0, bytes.length, at, done)
      }
    },
)

module.exports = fs
