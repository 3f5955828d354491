// Requests and responses, for both servers and clients. A body crosses to the host whole.
const { Readable, Stream } = require('stream')
const EventEmitter = require('events')
const { codedError, wrongType } = require('./host.cjs')

// The names of statuses and methods, as Node has them.
const statuses = `100 Continue,101 Switching Protocols,102 Processing,103 Early Hints,200 OK,201 Created,202 Accepted,
203 Non-Authoritative Information,204 No Content,205 Reset Content,206 Partial Content,207 Multi-Status,
208 Already Reported,226 IM Used,300 Multiple Choices,301 Moved Permanently,302 Found,303 See Other,304 Not Modified,
305 Use Proxy,307 Temporary Redirect,308 Permanent Redirect,400 Bad Request,401 Unauthorized,402 Payment Required,
403 Forbidden,404 Not Found,405 Method Not Allowed,406 Not Acceptable,407 Proxy Authentication Required,
408 Request Timeout,409 Conflict,410 Gone,411 Length Required,412 Precondition Failed,413 Payload Too Large,
414 URI Too Long,415 Unsupported Media Type,416 Range Not Satisfiable,417 Expectation Failed,418 I'm a Teapot,
421 Misdirected Request,422 Unprocessable Entity,423 Locked,424 Failed Dependency,425 Too Early,426 Upgrade Required,
428 Precondition Required,429 Too Many Requests,431 Request Header Fields Too Large,451 Unavailable For Legal Reasons,
500 Internal Server Error,501 Not Implemented,502 Bad Gateway,503 Service Unavailable,504 Gateway Timeout,
505 HTTP Version Not Supported,506 Variant Also Negotiates,507 Insufficient Storage,508 Loop Detected,
509 Bandwidth Limit Exceeded,510 Not Extended,511 Network Authentication Required`
const methods = `ACL BIND CHECKOUT CONNECT COPY DELETE GET HEAD LINK LOCK M-SEARCH MERGE MKACTIVITY MKCALENDAR MKCOL
  MOVE NOTIFY OPTIONS PATCH POST PROPFIND PROPPATCH PURGE PUT QUERY REBIND REPORT SEARCH SOURCE SUBSCRIBE
  TRACE UNBIND UNLINK UNLOCK UNSUBSCRIBE`

/** @type {Record<string, string>} */
const STATUS_CODES = Object.fromEntries(statuses.split(/,\s*/).map((entry) => [entry.slice(0, 3), entry.slice(4)]))

/** @param {string} name */
function validateHeaderName(name) {
  if (typeof name !== 'string' || !/^[\^`\w\-!#$%&'*+.|~]+$/.test(name))
    throw codedError('ERR_INVALID_HTTP_TOKEN', `Header name must be a valid HTTP token ["${name}"]`)
}

/** @param {string} name @param {unknown} value */
function validateHeaderValue(name, value) {
  if (value === undefined)
    throw codedError('ERR_HTTP_INVALID_HEADER_VALUE', `Invalid value "undefined" for header "${name}"`)
  if (/[^\t\x20-\x7e\x80-\xff]/.test(String(value)))
    throw codedError('ERR_INVALID_CHAR', `Invalid character in header content ["${name}"]`)
}

/** @param {string} action */
const alreadySent = (action) =>
  codedError('ERR_HTTP_HEADERS_SENT', `Cannot ${action} headers after they are sent to the client`, Error)

/** Stands for the connection of one exchange. The host owns the real one, so this carries no data. */
class ExchangeSocket extends EventEmitter {
  readable = true
  writable = true
  destroyed = false

  /** @param {(error?: Error) => void} abort */
  constructor(abort) {
    super()
    this.destroy = this.end = abort
  }

  _close() {
    this.readable = this.writable = false
    this.destroyed = true
    this.emit('close')
  }

  setTimeout() {
    return this
  }
  setNoDelay() {
    return this
  }
  setKeepAlive() {
    return this
  }
  ref() {
    return this
  }
  unref() {
    return this
  }
}

class IncomingMessage extends Readable {
  httpVersion = '1.1'
  httpVersionMajor = 1
  httpVersionMinor = 1
  complete = false
  aborted = false
  upgrade = false
  trailers = {}
  /** @type {Record<string, string | string[]>} */
  headers = {}

  /** @param {ExchangeSocket} socket @param {import('../../web-calls.ts').Message} [message] */
  constructor(socket, message) {
    super()
    this.socket = this.connection = socket
    this._content = message?.body
    Object.assign(this.headers, message?.headers)
    // The lab joins repeated headers with commas, which a cookie's date has too.
    const cookies = message?.headers['set-cookie']
    if (cookies) this.headers['set-cookie'] = cookies.split(/, (?=[^\s;=]+=)/)
  }

  get rawHeaders() {
    return Object.entries(this.headers).flatMap(([name, value]) => [value].flat().flatMap((each) => [name, each]))
  }

  /** @override */
  _read() {
    const bytes = this._content
    this.complete = true
    if (bytes?.length) this.push(Buffer.from(bytes.buffer))
    this.push(null)
  }

  /** The body has already arrived, so it cannot time out. */
  setTimeout() {
    return this
  }
}

class OutgoingMessage extends Stream {
  headersSent = false
  finished = false
  writable = true
  writableEnded = false
  writableFinished = false
  destroyed = false
  /** By lower-case name. @type {Map<string, [name: string, value: any]>} */
  _fields = new Map()
  /** @type {Uint8Array[]} */
  _parts = []

  /** Middleware tests it to see whether the head is sent. */
  get _header() {
    return this.headersSent ? '\r\n' : null
  }

  /** @param {string} name @param {unknown} value */
  setHeader(name, value) {
    if (this.headersSent) throw alreadySent('set')
    validateHeaderName(name)
    validateHeaderValue(name, value)
    this._fields.set(name.toLowerCase(), [name, value])
    return this
  }

  /** @param {string} name @param {unknown} value */
  appendHeader(name, value) {
    return this.setHeader(name, this.hasHeader(name) ? [this.getHeader(name), value].flat() : value)
  }

  /** @param {string} name */
  removeHeader(name) {
    if (this.headersSent) throw alreadySent('remove')
    this._fields.delete(name.toLowerCase())
  }

  /** @param {string} name */
  getHeader(name) {
    return this._fields.get(name.toLowerCase())?.[1]
  }
  /** @param {string} name */
  hasHeader(name) {
    return this._fields.has(name.toLowerCase())
  }
  getHeaderNames() {
    return [...this._fields.keys()]
  }
  getHeaders() {
    return Object.setPrototypeOf(Object.fromEntries([...this._fields].map(([key, [, value]]) => [key, value])), null)
  }
  flushHeaders() {
    if (!this.headersSent) this._implicitHeader()
  }
  _implicitHeader() {
    this.headersSent = true
  }
  cork() {}
  uncork() {}

  /** Takes an object, pairs, or names and values in turn. @param {any} headers */
  _setAll(headers) {
    if (!Array.isArray(headers)) for (const name of Object.keys(headers ?? {})) this.setHeader(name, headers[name])
    else if (Array.isArray(headers[0])) for (const [name, value] of headers) this.appendHeader(name, value)
    else for (let at = 0; at < headers.length; at += 2) this.appendHeader(headers[at], headers[at + 1])
  }

  /** @param {any} data @param {any} encoding */
  _add(data, encoding) {
    if (typeof data !== 'string' && !(data instanceof Uint8Array))
      throw wrongType('chunk', 'of type string or an instance of Buffer or Uint8Array', data)
    if (this.finished)
      process.nextTick(
        () => this.destroyed || this.emit('error', codedError('ERR_STREAM_WRITE_AFTER_END', 'write after end', Error)),
      )
    else this._parts.push(typeof data === 'string' ? Buffer.from(data, encoding?.call ? 'utf8' : encoding) : data)
  }

  /** @param {unknown} data @param {unknown} [encoding] @param {unknown} [done] */
  write(data, encoding, done = encoding) {
    this._add(data, encoding)
    this.flushHeaders()
    if (typeof done === 'function') process.nextTick(done)
    return true
  }

  /** @param {any[]} given */
  end(...given) {
    const done = given.find((each) => typeof each === 'function')
    if (done) this.once('finish', done)
    if (given[0] && given[0] !== done) this._add(given[0], given[1])
    if (this.finished) return this
    this.flushHeaders()
    this.finished = this.writableEnded = true
    if (this.destroyed) return this
    /** @type {Record<string, string>} */
    const headers = {}
    for (const [key, [, value]] of this._fields)
      if (key !== 'transfer-encoding')
        headers[key] = Array.isArray(value) ? value.join(key === 'cookie' ? '; ' : ', ') : String(value)
    const parts = this._parts.splice(0)
    process.nextTick(() => {
      this.writableFinished = true
      this.emit('finish')
    })
    this._transmit(headers, parts.length === 1 && parts[0] ? parts[0] : Buffer.concat(parts))
    return this
  }

  /** Each kind of message supplies it. @type {(headers: Record<string, string>, body: Uint8Array) => void} */
  _transmit() {}
}

module.exports = {
  METHODS: methods.split(/\s+/),
  STATUS_CODES,
  ExchangeSocket,
  IncomingMessage,
  OutgoingMessage,
  alreadySent,
  validateHeaderName,
  validateHeaderValue,
}
