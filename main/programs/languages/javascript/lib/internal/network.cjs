// What the network modules share: their errors, and the life of a server.
const EventEmitter = require('events')
const { codedError, host, setRef } = require('./host.cjs')

/** @param {import('../../network-errors.ts').SystemFailure} failure */
const errorOf = ({ message, ...fields }) => Object.assign(new Error(message), fields)

/** Lets a class be called without `new`, as in `http.Server(app)`. @template {Function} T @param {T} Class */
const callable = (Class) => new Proxy(Class, { apply: (_, __, given) => Reflect.construct(Class, given) })

/** @param {unknown} port @param {string} name */
function checkPort(port, name) {
  if (/^\s*\d+\s*$/.test(String(port)) && Number(port) < 65_536) return Number(port)
  const message = `${name} should be >= 0 and < 65536. Received type ${typeof port} (${require('util').inspect(port)}).`
  throw codedError('ERR_SOCKET_BAD_PORT', message, RangeError)
}

/** Reads `(options)`, `(path)` or `(port, host)`, which both `listen` and `connect` take. @param {any[]} given */
function endpointOf([first, second]) {
  if (typeof first === 'object' && first !== null)
    return first.port === undefined ? first : { ...first, path: undefined }
  if (typeof first === 'string' && !(Number(first) >= 0)) return { path: first }
  return {
    port: typeof first === 'function' ? undefined : first,
    host: typeof second === 'string' ? second : undefined,
  }
}

/** A port from a Service's variable, such as `tcp://10.96.0.7:80`, is taken as a path too. @param {string} path */
function checkSocketPath(path) {
  if (require('fs').existsSync(require('path').dirname(path)))
    return host('note', 'Unix socket', 'the server runs, but nothing can reach it')
  const message = `listen EACCES: permission denied ${path}`
  throw errorOf({ message, code: 'EACCES', errno: -13, syscall: 'listen', address: path, port: -1 })
}

/** @param {string | undefined} address */
const familyOf = (address) => address && (address.includes(':') ? 'IPv6' : 'IPv4')

/** A server, which emits `close` once it has stopped listening and has no open connection. */
class Listener extends EventEmitter {
  /** @type {{ id: number, address: string, port: number } | undefined} */
  _bound
  /** The connections, or for HTTP the requests, by the host's number. @type {Map<number, any>} */
  _open = new Map()
  listening = false
  _isReferenced = true
  /** @param {any[]} given */
  _onEvent = (...given) => this._accept(...given)

  /** @param {any[]} given */
  listen(...given) {
    const { port, host: name, path } = endpointOf(given)
    if (this.listening)
      throw codedError(
        'ERR_SERVER_ALREADY_LISTEN',
        'Listen method has been called more than once without closing.',
        Error,
      )
    const number = checkPort(port ?? 0, 'options.port')
    if (typeof given.at(-1) === 'function') this.once('listening', given.at(-1))
    try {
      if (path) checkSocketPath(path)
      const bound = this._bind(path ? '127.0.0.1' : (name ?? ''), number)
      this._bound = { ...bound, address: bound.address === '*' ? name || '::' : bound.address }
      this.listening = true
      setRef(this._onEvent, this._isReferenced)
      process.nextTick(() => this.emit('listening'))
    } catch (error) {
      process.nextTick(() => this.emit('error', error))
    }
    return this
  }

  address() {
    if (!this.listening || !this._bound) return null
    return { address: this._bound.address, family: familyOf(this._bound.address), port: this._bound.port }
  }

  /** @param {(error?: Error) => void} [done] */
  close(done) {
    const error = this.listening ? [] : [codedError('ERR_SERVER_NOT_RUNNING', 'Server is not running.', Error)]
    if (typeof done === 'function') this.once('close', () => done(...error))
    if (this.listening && this._bound) this._unbind(this._bound.id, true)
    this.listening = false
    this._release(0)
    return this
  }

  ref() {
    setRef(this._onEvent, (this._isReferenced = true))
    return this
  }

  unref() {
    setRef(this._onEvent, (this._isReferenced = false))
    return this
  }

  /** Forgets a connection that has ended. @param {number} id */
  _release(id) {
    this._open.delete(id)
    if (this.listening || this._open.size > 0) return
    if (this._bound) this._unbind(this._bound.id, false)
    this._bound = undefined
    process.nextTick(() => this.emit('close'))
  }

  /** A server on `::` sees its IPv4 clients at mapped addresses. @param {string} address */
  _mapped(address) {
    return this._bound?.address === '::' && !address.includes(':') ? `::ffff:${address}` : address
  }

  // Each kind of server supplies these.
  /** @type {(host: string, port: number) => { id: number, address: string, port: number }} */
  _bind() {
    throw new TypeError('not a server')
  }
  /** @type {(id: number, isGraceful: boolean) => void} */
  _unbind() {}
  /** @type {(...given: any[]) => void} */
  _accept() {}
}

module.exports = { Listener, callable, checkPort, endpointOf, errorOf, familyOf }
