// Runs inside the sandbox, before any script: what Node has and ECMAScript has not. `host(name, ...arguments)` is the only way out.
;(host) => {
  const global = globalThis
  const define = (name, value) => Object.defineProperty(global, name, { value, writable: true, configurable: true })

  // Time is the cluster's, and containers live in UTC.
  const Plain = Date
  const utc = (parts) => (parts.length > 1 ? Plain.UTC(...parts) : parts.length === 1 ? parts[0] : host('now'))
  const two = (value) => String(value).padStart(2, '0')
  define('Date', new Proxy(Plain, {
    construct: (target, parts) => Reflect.construct(target, [utc(parts)]),
    apply: () => new Date().toString(),
    get: (target, name) => (name === 'now' ? () => host('now') : target[name]),
  }))
  for (const part of ['FullYear', 'Month', 'Date', 'Day', 'Hours', 'Minutes', 'Seconds', 'Milliseconds']) {
    Plain.prototype[`get${part}`] = Plain.prototype[`getUTC${part}`]
    if (part !== 'Day') Plain.prototype[`set${part}`] = Plain.prototype[`setUTC${part}`]
  }
  Plain.prototype.constructor = global.Date
  Plain.prototype.getTimezoneOffset = () => 0
  Plain.prototype.toTimeString = function () { return `${[this.getHours(), this.getMinutes(), this.getSeconds()].map(two).join(':')} GMT+0000 (Coordinated Universal Time)` }
  Plain.prototype.toDateString = function () { return this.toUTCString().replace(/^(\w+), (\d+) (\w+) (\d+).*$/, '$1 $3 $2 $4') }
  Plain.prototype.toString = function () { return Number.isNaN(this.getTime()) ? 'Invalid Date' : `${this.toDateString()} ${this.toTimeString()}` }
  Plain.prototype.toLocaleDateString = function () { return `${this.getMonth() + 1}/${this.getDate()}/${this.getFullYear()}` }
  Plain.prototype.toLocaleTimeString = function () { return `${this.getHours() % 12 || 12}:${two(this.getMinutes())}:${two(this.getSeconds())} ${this.getHours() < 12 ? 'AM' : 'PM'}` }
  Plain.prototype.toLocaleString = function () { return `${this.toLocaleDateString()}, ${this.toLocaleTimeString()}` }
  Math.random = () => host('random')

  // Timers: the host wakes them by number.
  const timers = new Map()
  let lastTimer = 0
  const start = (every, action, delay, values) => {
    const id = ++lastTimer
    const ms = Math.max(1, Number(delay) || 0)
    timers.set(id, { every: every ? ms : 0, act: () => action(...values) })
    host('timer', id, ms)
    let hasRef = true
    return { id, unref() { hasRef = false; host('unref', id); return this }, ref() { if (!hasRef) host('note', 'timer.ref', 'the timer does not keep the process alive'); return this }, hasRef: () => hasRef, [Symbol.toPrimitive]: () => id }
  }
  const stop = (timer) => {
    const id = typeof timer === 'object' && timer ? timer.id : timer
    if (timers.delete(id)) host('clear', id)
  }
  define('setTimeout', (action, delay, ...values) => start(false, action, delay, values))
  define('setInterval', (action, delay, ...values) => start(true, action, delay, values))
  define('setImmediate', (action, ...values) => start(false, action, 0, values))
  for (const name of ['clearTimeout', 'clearInterval', 'clearImmediate']) define(name, stop)
  define('queueMicrotask', (action) => void Promise.resolve().then(action))
  const wake = (id) => {
    const timer = timers.get(id)
    if (!timer) return
    if (timer.every) host('timer', id, timer.every)
    else timers.delete(id)
    timer.act()
  }

  // Text and bytes.
  const encode = (text) => Uint8Array.from(unescape(encodeURIComponent(text)), (letter) => letter.charCodeAt(0))
  const latin = (bytes) => { let text = ''; for (let at = 0; at < bytes.length; at += 4096) text += String.fromCharCode(...bytes.subarray(at, at + 4096)); return text }
  const decode = (bytes) => { try { return decodeURIComponent(escape(latin(bytes))) } catch { return latin(bytes) } }
  define('TextEncoder', class TextEncoder { encode(text = '') { return encode(String(text)) } })
  define('TextDecoder', class TextDecoder { decode(bytes = []) { return decode(new Uint8Array(bytes.buffer ?? bytes, bytes.byteOffset ?? 0, bytes.byteLength)) } })
  define('btoa', (text) => host('base64', String(text)))
  define('atob', (text) => host('fromBase64', String(text)))
  const fromHex = (text) => Uint8Array.from(text.match(/../g) ?? [], (pair) => parseInt(pair, 16))
  class Buffer extends Uint8Array {
    static from(value, encoding = 'utf8') {
      if (typeof value !== 'string') return new Buffer(value)
      if (encoding.startsWith('base64')) return new Buffer([...atob(value.replaceAll('-', '+').replaceAll('_', '/'))].map((letter) => letter.charCodeAt(0)))
      return new Buffer(encoding === 'hex' ? fromHex(value) : encoding === 'latin1' || encoding === 'binary' ? [...value].map((letter) => letter.charCodeAt(0)) : encode(value))
    }
    static alloc(size, fill = 0) { return new Buffer(size).fill(fill) }
    static concat(parts) { return Buffer.from([].concat(...parts.map((part) => [...part]))) }
    static isBuffer(value) { return value instanceof Buffer }
    static byteLength(value) { return typeof value === 'string' ? encode(value).length : value.length }
    toString(encoding = 'utf8') {
      if (encoding === 'base64') return btoa(latin(this))
      if (encoding === 'base64url') return btoa(latin(this)).replaceAll('+', '-').replaceAll('/', '_').replace(/=+$/, '')
      if (encoding === 'hex') return Array.from(this, (byte) => byte.toString(16).padStart(2, '0')).join('')
      return encoding === 'latin1' || encoding === 'binary' ? latin(this) : decode(this)
    }
    toJSON() { return { type: 'Buffer', data: [...this] } }
  }
  define('Buffer', Buffer)

  // Addresses, as far as servers and clients of HTTP need them.
  class URLSearchParams {
    constructor(from = '') {
      const pairs = typeof from === 'string' ? from.replace(/^\?/, '').split('&').filter(Boolean).map((pair) => { const [name, ...value] = pair.split('='); return [name, value.join('=')].map((part) => decodeURIComponent(part.replaceAll('+', ' '))) }) : from[Symbol.iterator] ? [...from] : Object.entries(from)
      this.pairs = pairs.map(([name, value]) => [String(name), String(value)])
    }
    get(name) { return this.pairs.find(([each]) => each === name)?.[1] ?? null }
    getAll(name) { return this.pairs.filter(([each]) => each === name).map(([, value]) => value) }
    has(name) { return this.pairs.some(([each]) => each === name) }
    append(name, value) { this.pairs.push([String(name), String(value)]) }
    set(name, value) { this.delete(name); this.append(name, value) }
    delete(name) { this.pairs = this.pairs.filter(([each]) => each !== name) }
    forEach(each) { for (const [name, value] of this.pairs) each(value, name, this) }
    entries() { return this.pairs[Symbol.iterator]() }
    keys() { return this.pairs.map(([name]) => name)[Symbol.iterator]() }
    values() { return this.pairs.map(([, value]) => value)[Symbol.iterator]() }
    [Symbol.iterator]() { return this.entries() }
    toString() { return this.pairs.map((pair) => pair.map((part) => encodeURIComponent(part).replaceAll('%20', '+')).join('=')).join('&') }
  }
  class URL {
    constructor(text, base) {
      let match = /^([a-z][\w+.-]*:)\/\/(?:([^/@]*)@)?([^:/?#]*)(?::(\d+))?([^?#]*)(\?[^#]*)?(#.*)?$/i.exec(text)
      if (!match && base) {
        const from = new URL(String(base))
        match = new URL(text.startsWith('/') ? from.origin + text : from.origin + from.pathname.replace(/[^/]*$/, '') + text).match
      }
      if (!match) throw Object.assign(new TypeError('Invalid URL'), { code: 'ERR_INVALID_URL', input: text })
      this.match = match
      const [, protocol, credentials = '', hostname, port = '', path, search = '', hash = ''] = match
      const [username, password = ''] = credentials.split(':')
      const ordinary = { 'http:': '80', 'https:': '443' }[protocol] === port
      Object.assign(this, { protocol, username, password, hostname, port: ordinary ? '' : port, pathname: path || '/', search, hash, searchParams: new URLSearchParams(search) })
      Object.defineProperty(this, 'match', { enumerable: false })
    }
    get host() { return this.hostname + (this.port && `:${this.port}`) }
    get origin() { return `${this.protocol}//${this.host}` }
    get href() { const query = this.searchParams.toString(); return this.origin + this.pathname + (query && `?${query}`) + this.hash }
    toString() { return this.href }
    toJSON() { return this.href }
  }
  define('URL', URL)
  define('URLSearchParams', URLSearchParams)
  define('structuredClone', (value) => { host('note', 'structuredClone', 'it copies only what JSON can hold'); return JSON.parse(JSON.stringify(value)) })
  define('performance', { now: () => host('now') - host('startedAt'), timeOrigin: host('startedAt') })
  define('global', global)
  return { wake }
}
