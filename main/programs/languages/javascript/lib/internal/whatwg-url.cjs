// The web's URL classes. The host parses.
const { host, load } = require('./host.cjs')

const custom = Symbol.for('nodejs.util.inspect.custom')
/** @param {string} text */
const encoded = (text) =>
  encodeURIComponent(text)
    .replace(/[!'()~]/g, (mark) => `%${mark.charCodeAt(0).toString(16).toUpperCase()}`)
    .replaceAll('%20', '+')

/** @param {string} query @returns {string[][]} */
function pairsOf(query) {
  const pairs = query.replace(/^\?/, '').replaceAll('+', ' ').split('&').filter(Boolean)
  return pairs.map((pair) => (/^([^=]*)=?(.*)$/s.exec(pair) ?? []).slice(1).map(load('querystring').unescape))
}

/** Ties parameters to their URL, and returns a function that reads its query again. @type {(parameters: URLSearchParams, url: URL) => () => void} */
let attach

class URLSearchParams {
  /** @type {string[][]} */
  #pairs
  /** @type {URL | undefined} */
  #url
  static {
    attach = (parameters, url) => {
      parameters.#url = url
      return () => void (parameters.#pairs = pairsOf(Reflect.get(url, 'search')))
    }
  }
  /** @param {any} from */
  constructor(from) {
    if (typeof from !== 'object' || from === null) this.#pairs = pairsOf(String(from ?? ''))
    else this.#pairs = [...(from[Symbol.iterator] ? from : Object.entries(from))].map((pair) => [...pair].map(String))
  }
  /** @param {string[][]} pairs */
  #change(pairs) {
    this.#pairs = pairs
    if (this.#url) Reflect.set(this.#url, 'search', this.toString())
  }
  get size() {
    return this.#pairs.length
  }
  /** @param {string} name */
  getAll(name) {
    return this.#pairs.filter(([each]) => each === String(name)).map(([, value]) => value)
  }
  /** @param {string} name */
  get(name) {
    return this.getAll(name)[0] ?? null
  }
  /** @param {string} name */
  has(name) {
    return this.get(name) !== null
  }
  /** @param {string} name @param {unknown} value */
  append(name, value) {
    this.#change([...this.#pairs, [String(name), String(value)]])
  }
  /** @param {string} name @param {unknown} value */
  set(name, value) {
    const at = this.#pairs.findIndex(([each]) => each === name)
    const others = this.#pairs.filter(([each]) => each !== name)
    this.#change(others.toSpliced(at < 0 ? others.length : at, 0, [String(name), String(value)]))
  }
  /** @param {string} name */
  delete(name) {
    this.#change(this.#pairs.filter(([each]) => each !== name))
  }
  sort() {
    this.#change(this.#pairs.toSorted(([a = ''], [b = '']) => Number(a > b) - Number(a < b)))
  }
  /** @param {Function} act @param {unknown} [self] */
  forEach(act, self) {
    for (const [name, value] of this.#pairs) act.call(self, value, name, this)
  }
  entries() {
    return this.#pairs.map((pair) => [...pair]).values()
  }
  keys() {
    return this.#pairs.map(([name]) => name).values()
  }
  values() {
    return this.#pairs.map(([, value]) => value).values()
  }
  [Symbol.iterator]() {
    return this.entries()
  }
  toString() {
    return this.#pairs.map((pair) => pair.map(encoded).join('=')).join('&')
  }
  [custom]() {
    const pairs = this.#pairs.map((pair) => pair.map((each) => load('util').inspect(each)).join(' => '))
    return `URLSearchParams {${pairs.length > 0 ? ` ${pairs.join(', ')} ` : ''}}`
  }
}

class URL {
  /** @type {Record<string, string>} */
  #parts
  /** @type {URLSearchParams | undefined} */
  #parameters
  #reread = () => {}
  static {
    for (const name of 'href origin protocol username password host hostname port pathname search hash'.split(' '))
      Object.defineProperty(this.prototype, name, {
        enumerable: true,
        /** @this {URL} */
        get() {
          return this.#parts[name]
        },
        /** @this {URL} */
        set(value) {
          if (name !== 'origin') this.#parts = host('parseUrl', this.toString(), undefined, { [name]: String(value) })
          this.#reread()
        },
      })
  }
  /** @param {unknown} input @param {unknown} [base] */
  constructor(input, base) {
    this.#parts = host('parseUrl', String(input), base === undefined ? base : String(base))
  }
  get searchParams() {
    if (!this.#parameters) this.#reread = attach((this.#parameters = new URLSearchParams(this.#parts.search)), this)
    return this.#parameters
  }
  toString() {
    return String(this.#parts.href)
  }
  toJSON() {
    return this.toString()
  }
  [custom]() {
    const { hash, ...parts } = this.#parts
    return `URL ${load('util').inspect({ ...parts, searchParams: this.searchParams, hash })}`
  }
  /** @param {unknown} input @param {unknown} [base] */
  static parse(input, base) {
    try {
      return new URL(input, base)
    } catch {
      return null
    }
  }
  static canParse = (/** @type {unknown} */ input, /** @type {unknown} */ base) => URL.parse(input, base) !== null
}
for (const Kind of [URL, URLSearchParams])
  Object.defineProperty(Kind.prototype, Symbol.toStringTag, { value: Kind.name })

module.exports = { URL, URLSearchParams }
