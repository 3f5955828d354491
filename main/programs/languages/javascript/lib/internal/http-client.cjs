const EventEmitter = require('events')
const { codedError, host, unsupported } = require('./host.cjs')
const { ExchangeSocket, IncomingMessage, OutgoingMessage, STATUS_CODES } = require('./http-messages.cjs')
const { checkPort, errorOf } = require('./network.cjs')

/** Joins PEM texts or buffers. @param {unknown} given */
const pem = (given) => (given ? [given].flat().join('\n') : undefined)

/** Holds options. Each request has a connection of its own. */
class Agent extends EventEmitter {
  constructor(options = {}) {
    super()
    this.options = options
  }

  destroy() {}
}

/** @param {URL} url */
const optionsOf = ({ protocol, hostname, port, pathname, search, username, password }) => ({
  protocol,
  hostname,
  port,
  path: pathname + search,
  auth: username && decodeURIComponent(`${username}:${password}`),
})

class ClientRequest extends OutgoingMessage {
  /** @override */
  destroyed = false
  aborted = false
  _id = 0
  /** @type {NodeJS.Timeout | undefined} */
  _timer

  /** @param {'http' | 'https'} scheme @param {any[]} given */
  constructor(scheme, given) {
    super()
    if (typeof given.at(-1) === 'function') this.once('response', given.pop())
    const isUrl = typeof given[0] === 'string' || given[0]?.searchParams
    const options = isUrl ? { ...optionsOf(new URL(String(given[0]))), ...given[1] } : { ...given[0] }
    this.protocol = `${scheme}:`
    if ((options.protocol ?? this.protocol) !== this.protocol) {
      const message = `Protocol "${options.protocol}" not supported. Expected "${this.protocol}"`
      throw codedError('ERR_INVALID_PROTOCOL', message)
    }
    if (options.socketPath) throw unsupported('Unix socket')
    const { ca, cert, rejectUnauthorized, servername } = { ...options, ...options.agent?.options }
    const insecure =
      rejectUnauthorized === undefined ? process.env.NODE_TLS_REJECT_UNAUTHORIZED === '0' : !rejectUnauthorized
    this.method = (options.method || 'GET').toUpperCase()
    this.path = options.path || '/'
    this.host = (options.hostname || options.host?.replace(/^([^:]+):\d+$/, '$1') || 'localhost').replace(
      /^\[|\]$/g,
      '',
    )
    this._target = {
      scheme,
      port: checkPort(options.port || (scheme === 'https' ? 443 : 80), 'Port'),
      tls: { authorities: pem(ca), chain: pem(cert), serverName: servername, insecure },
    }
    this.socket = this.connection = new ExchangeSocket((error) => this.destroy(error))
    this._setAll(options.headers)
    if (this.hasHeader('upgrade')) throw unsupported('WebSocket upgrade')
    if (options.auth && !this.hasHeader('authorization'))
      this.setHeader('Authorization', `Basic ${Buffer.from(options.auth).toString('base64')}`)
    if (options.timeout) this.setTimeout(options.timeout)
    const { signal } = options
    const abort = () =>
      this.destroy(
        Object.assign(new Error('The operation was aborted', { cause: signal.reason }), {
          name: 'AbortError',
          code: 'ABORT_ERR',
        }),
      )
    if (signal?.aborted) abort()
    else signal?.addEventListener('abort', abort, { once: true })
    process.nextTick(() => this.emit('socket', this.socket))
  }

  /** @override @param {Record<string, string>} headers @param {Uint8Array} body */
  _transmit(headers, body) {
    const { method, path } = this
    const outgoing = { ...this._target, host: this.host, method, path, headers }
    this._id = host('request', outgoing, body.length > 0 ? body : undefined, (failure, answer) => {
      if (failure) return void this.destroy(errorOf(failure))
      if (!answer || this.destroyed) return
      clearTimeout(this._timer)
      const { status } = answer
      const response = new IncomingMessage(this.socket, answer)
      this.res = Object.assign(response, { statusCode: status, statusMessage: STATUS_CODES[status] ?? '', req: this })
      response.once('close', () => this.destroy())
      if (!this.emit('response', response)) response.resume()
    })
  }

  /** @param {number} delayMs @param {() => void} [listener] */
  setTimeout(delayMs, listener) {
    if (listener) this.once('timeout', listener)
    clearTimeout(this._timer)
    if (delayMs > 0 && !this.res) this._timer = setTimeout(() => this.emit('timeout'), delayMs).unref()
    return this
  }

  /** @param {Error} [error] */
  destroy(error) {
    if (this.destroyed) return this
    this.destroyed = true
    clearTimeout(this._timer)
    host('abortRequest', this._id)
    process.nextTick(() => {
      if (error || !this.res) this.emit('error', error ?? codedError('ECONNRESET', 'socket hang up', Error))
      this.emit('close')
    })
    return this
  }

  abort() {
    this.aborted = true
    process.nextTick(() => this.emit('abort'))
    this.destroy()
  }

  setNoDelay() {}
  setSocketKeepAlive() {}
}

/** @param {'http' | 'https'} scheme */
const clientOf = (scheme) => ({
  Agent,
  globalAgent: new Agent(),
  request: (/** @type {any[]} */ ...given) => new ClientRequest(scheme, given),
  get: (/** @type {any[]} */ ...given) => new ClientRequest(scheme, given).end(),
})

module.exports = { ClientRequest, clientOf, pem }
