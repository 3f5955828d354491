const { codedError, host } = require('./host.cjs')
const { ExchangeSocket, IncomingMessage, OutgoingMessage, STATUS_CODES, alreadySent } = require('./http-messages.cjs')
const { Listener, familyOf } = require('./network.cjs')

class ServerResponse extends OutgoingMessage {
  /** @override */
  headersSent = false
  /** @override */
  destroyed = false
  statusCode = 200
  /** @type {string | undefined} */
  statusMessage
  sendDate = true
  /** The host's number for the exchange. */
  _id = 0
  /** @type {NodeJS.Timeout | undefined} */
  _held

  /** @param {InstanceType<typeof IncomingMessage> & { method?: string }} request */
  constructor(request) {
    super()
    this.req = request
    this.socket = this.connection = request.socket
  }

  /** @param {number} status @param {unknown} [message] @param {unknown} [headers] */
  writeHead(status, message, headers = typeof message === 'string' ? undefined : message) {
    if (this.headersSent) throw alreadySent('write')
    if (!(status >= 100 && status <= 999))
      throw codedError('ERR_HTTP_INVALID_STATUS_CODE', `Invalid status code: ${status}`, RangeError)
    this.statusCode = status | 0
    this.statusMessage =
      typeof message === 'string' ? message : this.statusMessage || (STATUS_CODES[status] ?? 'unknown')
    this._setAll(headers)
    this.headersSent = true
    return this
  }

  /** Middleware replaces `writeHead`, to run before the head is sent. @override */
  _implicitHeader() {
    this.writeHead(this.statusCode)
  }

  /** @override @param {[data: unknown, encoding?: unknown, done?: unknown]} given */
  write(...given) {
    const note = () => this.finished || host('note', 'streamed response', 'the client gets nothing until res.end()')
    this._held ??= setTimeout(note, 100).unref()
    return super.write(...given)
  }

  /** @override @param {Record<string, string>} headers @param {Uint8Array} body */
  _transmit(headers, body) {
    const hasBody = this.req.method !== 'HEAD' && this.statusCode !== 204 && this.statusCode !== 304
    if (this.sendDate) headers.date ??= new Date().toUTCString()
    if (hasBody) headers['content-length'] ??= String(body.length)
    host('respond', this._id, this.statusCode, headers, hasBody ? body : new Uint8Array())
    process.nextTick(() => this._close())
  }

  _close() {
    if (this.destroyed) return
    clearTimeout(this._held)
    this.destroyed = true
    this.emit('close')
    this.socket._close()
    if (this.finished) this.req.resume()
  }

  /** @param {number} delayMs @param {() => void} [listener] */
  setTimeout(delayMs, listener) {
    if (listener) this.once('timeout', listener)
    if (delayMs > 0) setTimeout(() => this.destroyed || this.emit('timeout') || this.destroy(), delayMs).unref()
    return this
  }

  destroy() {
    this.socket.destroy()
    return this
  }
}

class Server extends Listener {
  timeout = 0
  keepAliveTimeout = 5000
  /** @type {{ certificate: string, key: string } | undefined} */
  _keyPair

  /** @param {unknown} [options] @param {any} [listener] */
  constructor(options, listener = options) {
    super()
    if (typeof listener === 'function') this.on('request', listener)
  }

  /** @override @param {string} address @param {number} port */
  _bind(address, port) {
    return host('listenHttp', address, port, this._keyPair, this._onEvent)
  }

  /** @override @param {number} id @param {boolean} isGraceful */
  _unbind(id, isGraceful) {
    host('closeHttp', id, isGraceful)
  }

  /** @override @param {number} id @param {import('../../web-calls.ts').Incoming} [incoming] */
  _accept(id, incoming) {
    if (!incoming) return this._abort(this._open.get(id))
    const remoteAddress = this._mapped(incoming.from.address)
    const destroy = () => void (response.finished || host('note', 'socket.destroy', 'the connection stays open'))
    const socket = Object.assign(new ExchangeSocket(destroy), {
      remoteAddress,
      remotePort: incoming.from.port,
      remoteFamily: familyOf(remoteAddress),
      localPort: this._bound?.port,
      encrypted: this._keyPair && true,
      server: this,
    })
    const request = Object.assign(new IncomingMessage(socket, incoming), { method: incoming.method, url: incoming.url })
    const response = new ServerResponse(request)
    response._id = id
    this._open.set(id, response)
    socket.on('close', () => this._release(id))
    if (this.timeout) response.setTimeout(this.timeout)
    if (incoming.headers.upgrade && this.listenerCount('upgrade') > 0)
      host('note', 'WebSocket upgrade', 'the server gets an ordinary request')
    this.emit('connection', socket)
    this.emit('request', request, response)
  }

  /** Ends an exchange whose client has gone. @param {ServerResponse | undefined} response */
  _abort(response) {
    if (!response) return
    response.req.aborted = true
    response.req.emit('aborted')
    response._close()
    response.req.destroy()
  }

  setTimeout(delayMs = 0) {
    this.timeout = delayMs
    return this
  }

  /** An idle connection never delays `close` here. */
  closeIdleConnections() {}

  closeAllConnections() {
    for (const response of [...this._open.values()]) this._abort(response)
  }
}

module.exports = { Server, ServerResponse }
