const { Duplex } = require('stream')
const { codedError, host, setRef, unsupported } = require('./internal/host.cjs')
const { Listener, callable, checkPort, endpointOf, errorOf, familyOf } = require('./internal/network.cjs')
const { refusing } = require('./internal/unsimulated.cjs')

class Socket extends Duplex {
  connecting = false
  pending = true
  bytesRead = 0
  bytesWritten = 0
  _id = 0
  _isReferenced = true
  /** @type {Server | undefined} */
  server
  /** @type {NodeJS.Timeout | undefined} */
  _idle

  /** @param {{ allowHalfOpen?: boolean, signal?: AbortSignal }} [options] */
  constructor(options) {
    super({ allowHalfOpen: options?.allowHalfOpen ?? false, signal: options?.signal })
  }

  /** @param {import('../socket-calls.ts').SocketEvent} event */
  _onEvent = (event) => {
    if (this.destroyed) return
    this._idle?.refresh()
    if (event.type === 'error') this.destroy(errorOf(event.failure))
    else if (event.type === 'data') {
      this.bytesRead += event.bytes.length
      this.push(Buffer.from(event.bytes.buffer))
    } else if (event.type === 'end') {
      this.push(null)
      this.read(0)
    } else {
      this.connecting = this.pending = false
      this.localAddress = this.server?._mapped(event.local.address) ?? event.local.address
      this.localPort = event.local.port
      this.remoteAddress = this.server?._mapped(event.remote.address) ?? event.remote.address
      this.remotePort = event.remote.port
      this.remoteFamily = familyOf(this.remoteAddress)
      if (this.server) return void this.server.emit('connection', this)
      this.emit('connect')
      this.emit('ready')
    }
  }

  /** @param {any[]} given */
  connect(...given) {
    const { port, host: name, path, timeout } = endpointOf(given)
    if (path) throw unsupported('Unix socket')
    if (typeof given.at(-1) === 'function') this.once('connect', given.at(-1))
    // A closed socket may connect again.
    if (this.destroyed) /** @type {any} */ (this)._undestroy()
    this._id = host('connect', name || 'localhost', checkPort(port, 'Port'), this._onEvent)
    this.connecting = this.pending = true
    setRef(this._onEvent, this._isReferenced)
    return timeout ? this.setTimeout(timeout) : this
  }

  get readyState() {
    if (this.connecting) return 'opening'
    return this.readable ? (this.writable ? 'open' : 'readOnly') : this.writable ? 'writeOnly' : 'closed'
  }

  address() {
    return this.pending ? {} : { address: this.localAddress, family: familyOf(this.localAddress), port: this.localPort }
  }

  /** @param {number} delayMs @param {() => void} [listener] */
  setTimeout(delayMs, listener) {
    this.timeout = delayMs
    clearTimeout(this._idle)
    this._idle = delayMs > 0 ? setTimeout(() => this.emit('timeout'), delayMs).unref() : undefined
    if (listener) this[delayMs > 0 ? 'once' : 'off']('timeout', listener)
    return this
  }

  // The simulated network neither delays small writes nor forgets idle connections.
  setNoDelay() {
    return this
  }
  setKeepAlive() {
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

  destroySoon() {
    this.end(() => this.destroy())
  }

  /** @override */
  _read() {}

  /** @override @param {{ chunk: Buffer }[]} writes @param {(error?: Error) => void} done */
  _writev(writes, done) {
    if (this.connecting) return void this.once('connect', () => this._writev(writes, done))
    if (!this._id) return done(codedError('ERR_SOCKET_CLOSED', 'Socket is closed', Error))
    const bytes = writes.length === 1 && writes[0] ? writes[0].chunk : Buffer.concat(writes.map(({ chunk }) => chunk))
    this._idle?.refresh()
    this.bytesWritten += bytes.length
    host('writeSocket', this._id, bytes)
    done()
  }

  /** @override @param {() => void} done */
  _final(done) {
    if (this.connecting) return void this.once('connect', () => this._final(done))
    host('finishSocket', this._id)
    done()
  }

  /** @override @param {Error | null} error @param {(error: Error | null) => void} done */
  _destroy(error, done) {
    this.connecting = false
    clearTimeout(this._idle)
    host('closeSocket', this._id)
    this.server?._release(this._id)
    done(error)
  }

  /** Gives `close` its argument. @override @param {string | symbol} name @param {any[]} values */
  emit(name, ...values) {
    return name === 'close' ? super.emit(name, Boolean(this.errored)) : super.emit(name, ...values)
  }
}

class Server extends Listener {
  /** @param {any} [options] @param {(socket: Socket) => void} [listener] */
  constructor(options, listener = options) {
    super()
    this.allowHalfOpen = options?.allowHalfOpen ?? false
    if (typeof listener === 'function') this.on('connection', listener)
  }

  /** @override @param {string} address @param {number} port */
  _bind(address, port) {
    return host('listenTcp', address, port, this._onEvent)
  }

  /** @override @param {number} id */
  _unbind(id) {
    host('closeTcp', id)
  }

  /** @override @param {number} id */
  _accept(id) {
    const socket = Object.assign(new Socket({ allowHalfOpen: this.allowHalfOpen }), { _id: id, server: this })
    this._open.set(id, socket)
    host('adoptSocket', id, socket._onEvent)
  }
}

/** @param {any[]} given */
const connect = (...given) => new Socket(typeof given[0] === 'object' ? given[0] : {}).connect(...given)
/** @param {unknown} text */
const isIP = (text) => host('ipFamily', String(text))

module.exports = {
  Socket: callable(Socket),
  Stream: Socket,
  Server: callable(Server),
  connect,
  createConnection: connect,
  createServer: (/** @type {any[]} */ ...given) => new Server(...given),
  isIP,
  isIPv4: (/** @type {unknown} */ text) => isIP(text) === 4,
  isIPv6: (/** @type {unknown} */ text) => isIP(text) === 6,
  getDefaultAutoSelectFamily: () => false,
  ...refusing('net', 'BlockList SocketAddress'),
}
