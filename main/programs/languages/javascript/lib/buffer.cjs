// The package `buffer`, with UTF-8 converted by the host, and with base64url.
const { host, lazy, load } = require('./internal/host.cjs')
const { Buffer, SlowBuffer, kMaxLength } = require('internal/npm/buffer')

const { from, byteLength, isEncoding } = Buffer
const { fill, toString, write } = Buffer.prototype
/** @param {unknown} encoding */
const isUtf8 = (encoding) => !encoding || encoding === 'utf8' || encoding === 'utf-8' || encoding === 'UTF-8'
/** The package reads both alphabets of base64. @param {unknown} encoding */
const known = (encoding) => (encoding === 'base64url' ? 'base64' : encoding)
/** @param {string} text */
const encode = (text) => host('encodeText', text)

/** @type {(value: any, encoding?: any, length?: number) => Buffer} */
Buffer.from = (value, encoding, length) =>
  typeof value === 'string' && isUtf8(encoding)
    ? Object.setPrototypeOf(encode(value), Buffer.prototype)
    : from(value, known(encoding), length)
/** @param {any} value @param {string} [encoding] */
Buffer.byteLength = (value, encoding) =>
  typeof value === 'string' && isUtf8(encoding) ? host('textLength', value) : byteLength(value, known(encoding))
Buffer.isEncoding = (/** @type {string} */ encoding) => isEncoding(known(encoding))

/** @this {Buffer} @param {string} [encoding] @param {number} [end] */
Buffer.prototype.toString = function (encoding, start = 0, end) {
  if (isUtf8(encoding))
    return host('decodeText', start > 0 || end !== undefined ? this.subarray(Math.max(0, start), end) : this)
  const text = toString.call(this, known(encoding), start, end)
  return encoding === 'base64url' ? text.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '') : text
}
/** @this {Buffer} @param {string} text @param {any[]} rest */
Buffer.prototype.write = function (text, ...rest) {
  const encoding = rest.find((each) => typeof each === 'string')
  const [offset = 0, length = Infinity] = rest.map((each) => (typeof each === 'number' ? each : undefined))
  if (!isUtf8(encoding) || offset > this.length) return write.call(this, text, ...rest.map(known))
  const bytes = encode(text)
  let count = Math.min(bytes.length, length, this.length - offset)
  // Only whole characters are written.
  while (((bytes[count] ?? 0) & 0xc0) === 0x80) count--
  this.set(bytes.subarray(0, count), offset)
  return count
}
/** The package fills byte by byte. @this {Buffer} @param {unknown} value @param {any[]} rest */
Buffer.prototype.fill = function (value, ...rest) {
  const isPlain = typeof value === 'number' && rest.every((each) => typeof each !== 'string')
  return (isPlain ? Uint8Array.prototype.fill : fill).call(this, value, ...rest)
}
for (const encoding of ['utf8', 'latin1', 'ascii', 'hex', 'base64', 'ucs2']) {
  /** @this {Buffer} @param {number[]} range */
  Buffer.prototype[`${encoding}Slice`] = function (...range) {
    return this.toString(/** @type {BufferEncoding} */ (encoding), ...range)
  }
}

const invalid = () => new DOMException('Invalid character', 'InvalidCharacterError')

module.exports = {
  Buffer,
  SlowBuffer,
  kMaxLength,
  kStringMaxLength: 2 ** 29 - 24,
  constants: { MAX_LENGTH: kMaxLength, MAX_STRING_LENGTH: 2 ** 29 - 24 },
  isUtf8: (/** @type {Uint8Array} */ bytes) => Buffer.from(Buffer.from(bytes).toString()).equals(Buffer.from(bytes)),
  /** @param {unknown} text */
  atob(text) {
    if (/[^A-Za-z\d+/=\s]/.test(String(text))) throw invalid()
    return Buffer.from(String(text), 'base64').toString('latin1')
  },
  /** @param {unknown} text */
  btoa(text) {
    if (/[\u0100-\uffff]/.test(String(text))) throw invalid()
    return Buffer.from(String(text), 'latin1').toString('base64')
  },
}
for (const name of ['Blob', 'File']) lazy(module.exports, name, () => load('internal/blob')[name])
