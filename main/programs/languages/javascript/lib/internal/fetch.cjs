// `fetch` and its classes. A body is whole, and is not a web stream.
const { host, unsupported } = require('./host.cjs')
const { errorOf } = require('./network.cjs')

const redirectsMax = 20

class Headers {
  /** @type {Map<string, string>} */
  #values = new Map()

  /** @param {any} [given] */
  constructor(given) {
    for (const [name, value] of given?.[Symbol.iterator] ? given : Object.entries(given ?? {})) this.append(name, value)
  }

  /** @param {string} name */
  get(name) {
    return this.#values.get(name.toLowerCase()) ?? null
  }
  /** @param {string} name */
  has(name) {
    return this.#values.has(name.toLowerCase())
  }
  /** @param {string} name */
  delete(name) {
    this.#values.delete(name.toLowerCase())
  }
  /** @param {string} name @param {unknown} value */
  set(name, value) {
    this.#values.set(name.toLowerCase(), String(value).trim())
  }
  /** @param {string} name @param {unknown} value */
  append(name, value) {
    this.set(name, this.has(name) ? `${this.get(name)}, ${value}` : value)
  }
  /** @param {(value: string, name: string, headers: Headers) => void} visit */
  forEach(visit) {
    for (const [name, value] of this) visit(value, name, this)
  }
  getSetCookie() {
    return this.get('set-cookie')?.split(/, (?=[^\s;=]+=)/) ?? []
  }
  entries() {
    return [...this.#values].sort(([a], [b]) => (a < b ? -1 : 1)).values()
  }
  keys() {
    return [...this].map(([name]) => name).values()
  }
  values() {
    return [...this].map(([, value]) => value).values()
  }
  [Symbol.iterator]() {
    return this.entries()
  }
}

class Body {
  bodyUsed = false

  /** @param {any} body @param {unknown} headers */
  constructor(body, headers) {
    this.headers = new Headers(headers)
    if (body === undefined || body === null) return
    if (ArrayBuffer.isView(body)) this._bytes = Buffer.from(body.buffer, body.byteOffset, body.byteLength)
    else if (body instanceof ArrayBuffer) this._bytes = Buffer.from(body)
    else if (body.getReader || body.pipe || body.arrayBuffer) this._isStream = true
    else {
      this._bytes = Buffer.from(String(body))
      const type =
        typeof body === 'object' && body instanceof URLSearchParams ? 'application/x-www-form-urlencoded' : 'text/plain'
      if (!this.headers.has('content-type')) this.headers.set('content-type', `${type};charset=UTF-8`)
    }
  }

  /** Libraries read it to test for streams, so only its use fails. */
  get body() {
    if (!this._bytes && !this._isStream) return null
    const take = () => this._take()
    return {
      cancel: async () => {},
      getReader() {
        throw unsupported('ReadableStream')
      },
      async *[Symbol.asyncIterator]() {
        yield take()
      },
    }
  }

  _take() {
    if (this._isStream) throw unsupported('stream or Blob as the body of fetch')
    if (this.bodyUsed) throw new TypeError('Body is unusable: Body has already been read')
    this.bodyUsed = this._bytes !== undefined
    return this._bytes ?? Buffer.alloc(0)
  }

  async text() {
    return this._take().toString()
  }
  async json() {
    return JSON.parse(await this.text())
  }
  async bytes() {
    return new Uint8Array(this._take())
  }
  async arrayBuffer() {
    return (await this.bytes()).buffer
  }
  clone() {
    return Object.assign(Object.create(Object.getPrototypeOf(this)), this, { headers: new Headers(this.headers) })
  }
}

class Request extends Body {
  /** @param {any} input @param {any} [given] */
  constructor(input, given) {
    const options = input instanceof Request ? { ...input, body: input._bytes, ...given } : { ...given }
    super(options.body, options.headers)
    try {
      /** @type {string} */
      this.url = new URL(String(input?.url ?? input)).href
    } catch (cause) {
      throw new TypeError(`Failed to parse URL from ${input}`, { cause })
    }
    /** @type {string} */
    this.method = (options.method ?? 'GET').toUpperCase()
    /** @type {string} */
    this.redirect = options.redirect ?? 'follow'
    /** @type {AbortSignal | undefined} */
    this.signal = options.signal
    if (this._bytes && /^(?:GET|HEAD)$/.test(this.method))
      throw new TypeError('Request with GET/HEAD method cannot have body.')
  }
}

class Response extends Body {
  url = ''
  redirected = false

  /** @param {unknown} [body] @param {{ status?: number, statusText?: string, headers?: unknown }} [options] */
  constructor(body, { status = 200, statusText = '', headers } = {}) {
    super(body, headers)
    this.status = status
    this.statusText = statusText
    this.ok = status >= 200 && status < 300
  }

  /** @param {unknown} value @param {{ headers?: unknown }} [options] */
  static json(value, options) {
    const headers = { 'content-type': 'application/json', ...Object.fromEntries(new Headers(options?.headers)) }
    return new Response(JSON.stringify(value), { ...options, headers })
  }
}

/** @param {unknown} cause */
const failed = (cause) => new TypeError('fetch failed', { cause })

/** Sends one request. @param {Request} request @returns {Promise<Response>} */
function send(request) {
  const { url, method, signal } = request
  const { protocol, hostname, port, pathname, search } = new URL(url)
  if (protocol !== 'http:' && protocol !== 'https:') throw failed(new Error('unknown scheme'))
  signal?.throwIfAborted()
  /** @type {import('../../web-calls.ts').Outgoing} */
  const outgoing = {
    scheme: protocol === 'http:' ? 'http' : 'https',
    host: hostname.replace(/^\[|\]$/g, ''),
    port: Number(port) || (protocol === 'http:' ? 80 : 443),
    path: pathname + search,
    method,
    headers: { accept: '*/*', 'user-agent': 'node', ...Object.fromEntries(request.headers) },
    decodes: true,
    tls: { insecure: process.env.NODE_TLS_REJECT_UNAUTHORIZED === '0' },
  }
  return new Promise((resolve, reject) => {
    const abort = () => {
      host('abortRequest', id)
      reject(signal?.reason)
    }
    const id = host('request', outgoing, request.body ? request.clone()._take() : undefined, (failure, answer) => {
      signal?.removeEventListener('abort', abort)
      if (!answer) return reject(failed(failure && errorOf(failure)))
      const statusText = host('statusText', answer.status)
      // The host has decoded a download, but not a response from inside the lab.
      const isPacked = answer.headers['content-encoding'] === 'gzip' && answer.body[0] === 0x1f
      const body = isPacked ? require('zlib').gunzipSync(answer.body) : answer.body
      resolve(Object.assign(new Response(body, { ...answer, statusText }), { url }))
    })
    signal?.addEventListener('abort', abort)
  })
}

/** @param {unknown} input @param {unknown} [options] */
async function fetch(input, options) {
  let request = new Request(input, options)
  for (let redirects = 0; redirects <= redirectsMax; redirects++) {
    const response = await send(request)
    const location = [301, 302, 303, 307, 308].includes(response.status) && response.headers.get('location')
    if (!location || request.redirect === 'manual') return Object.assign(response, { redirected: redirects > 0 })
    if (request.redirect === 'error') throw failed(new Error('unexpected redirect'))
    const next = new URL(location, request.url)
    if (next.origin !== new URL(request.url).origin)
      for (const name of ['authorization', 'cookie']) request.headers.delete(name)
    const becomesGet =
      response.status === 303 ? request.method !== 'HEAD' : response.status < 303 && request.method === 'POST'
    if (becomesGet) for (const name of ['content-type', 'content-length']) request.headers.delete(name)
    request = Object.assign(new Request(request, becomesGet ? { method: 'GET', body: null } : {}), { url: next.href })
  }
  throw failed(new Error('redirect count exceeded'))
}

module.exports = { fetch, Headers, Request, Response }
