// Hashes, HMAC, key derivation and random numbers. The lab's seed decides the random ones, so that a lab replays.
const { codedError, host, unsupported, wrongType } = require('./internal/host.cjs')
const { refusing } = require('./internal/unsimulated.cjs')

/** These calls block the lab, so their cost is limited. */
const pbkdf2RoundsMax = 1_000_000
const randomBytesMax = 16 * 1_048_576
const hashNames = host('hashNames')

/** @param {any} data @param {any} [encoding] @returns {Buffer} */
function bytesOf(data, encoding) {
  if (typeof data === 'string') return Buffer.from(data, encoding)
  if (data instanceof KeyObject) return data.export()
  if (ArrayBuffer.isView(data)) return Buffer.from(data.buffer, data.byteOffset, data.byteLength)
  if (data instanceof ArrayBuffer) return Buffer.from(data)
  throw wrongType('data', 'of type string or an instance of Buffer, TypedArray, or DataView', data)
}

/** Reads Node's or Web Crypto's name of a hash. @param {any} algorithm */
function hashOf(algorithm) {
  if (hashNames.includes(algorithm)) return /** @type {string} */ (algorithm)
  const name = String(algorithm?.name ?? algorithm)
    .toLowerCase()
    .replace(/^(?:rsa-)?(?:(sha)-(?=\d+$))?/, '$1')
  if (hashNames.includes(name)) return name
  throw /^(?:sha3-|sha512-|shake|blake2|ripemd|sm3)/.test(name)
    ? unsupported(`hash ${name}`)
    : new Error('Digest method not supported')
}

/** @param {Uint8Array} bytes @param {any} [encoding] */
const output = (bytes, encoding) =>
  encoding && encoding !== 'buffer' ? Buffer.from(bytes.buffer).toString(encoding) : Buffer.from(bytes.buffer)

/** A secret key. */
class KeyObject {
  type = 'secret'
  /** @param {Buffer} bytes */
  constructor(bytes) {
    this.symmetricKeySize = bytes.length
    this.export = () => Buffer.from(bytes)
  }
}

class Hash {
  /** @type {Uint8Array[] | undefined} */
  #parts = []
  #name
  #key

  /** @param {unknown} algorithm @param {Buffer} [key] */
  constructor(algorithm, key) {
    this.#name = hashOf(algorithm)
    this.#key = key
  }

  #open() {
    if (!this.#parts) throw codedError('ERR_CRYPTO_HASH_FINALIZED', 'Digest already called', Error)
    return this.#parts
  }

  /** @param {unknown} data @param {string} [encoding] */
  update(data, encoding) {
    this.#open().push(
      typeof data === 'string'
        ? bytesOf(data, encoding)
        : new Uint8Array(data instanceof Uint8Array ? data : bytesOf(data)),
    )
    return this
  }

  /** @param {string} [encoding] */
  digest(encoding) {
    const parts = this.#open()
    this.#parts = undefined
    const data = parts.length === 1 && parts[0] ? parts[0] : Buffer.concat(parts)
    if (encoding === 'hex' || encoding === 'base64') return host('digestText', encoding, this.#name, data, this.#key)
    return output(host('digest', this.#name, data, this.#key), encoding)
  }
}

/** @param {number} size */
function randomBytes(size) {
  if (!(size >= 0))
    throw codedError('ERR_OUT_OF_RANGE', `The value of "size" is out of range. Received ${size}`, RangeError)
  if (size > randomBytesMax) throw unsupported('crypto.randomBytes past 16 MiB')
  return Buffer.from(host('randomBytes', size).buffer)
}

/** @template T @param {T} target @param {number} [size] */
function randomFillSync(target, offset = 0, size) {
  const bytes = bytesOf(target)
  bytes.set(randomBytes(size ?? bytes.length - offset), offset)
  return target
}

/** @param {number} first @param {number} [end] */
function randomInt(first, end) {
  const [min, max] = end === undefined ? [0, first] : [first, end]
  if (!(max > min))
    throw codedError('ERR_OUT_OF_RANGE', `The value of "max" is out of range. Received ${max}`, RangeError)
  return min + Math.floor(Math.random() * (max - min))
}

/** @param {unknown} password @param {unknown} salt @param {number} rounds @param {number} length @param {unknown} hash */
function pbkdf2Sync(password, salt, rounds, length, hash) {
  if (rounds * Math.ceil(length / 64) > pbkdf2RoundsMax) throw unsupported('PBKDF2 past 1,000,000 iterations')
  return Buffer.from(host('pbkdf2', hashOf(hash), bytesOf(password), bytesOf(salt), rounds, length).buffer)
}

/** @param {unknown} first @param {unknown} second */
function timingSafeEqual(first, second) {
  const [a, b] = [bytesOf(first), bytesOf(second)]
  if (a.length !== b.length)
    throw codedError('ERR_CRYPTO_TIMING_SAFE_EQUAL_LENGTH', 'Input buffers must have the same byte length', RangeError)
  return a.equals(b)
}

/** Gives the result to a final callback, if there is one. @param {(...given: any[]) => unknown} act */
const withCallback =
  (act) =>
  (/** @type {any[]} */ ...given) =>
    typeof given.at(-1) === 'function' ? void setImmediate(given.pop(), null, act(...given)) : act(...given)

/** @param {any} algorithm @param {string[]} known */
function checkAlgorithm(algorithm, ...known) {
  const name = String(algorithm.name ?? algorithm).toUpperCase()
  if (!known.includes(name)) throw unsupported(`crypto.subtle with ${name}`)
}

/** @typedef {{ algorithm: { hash?: unknown }, secret: Buffer }} SecretKey */
const subtle = {
  ...refusing('crypto.subtle', 'decrypt deriveKey encrypt exportKey generateKey unwrapKey verify wrapKey'),
  /** @param {unknown} algorithm @param {unknown} data */
  digest: async (algorithm, data) => host('digest', hashOf(algorithm), bytesOf(data)).buffer,
  /** @param {string} format @param {unknown} data @param {any} algorithm */
  async importKey(format, data, algorithm) {
    checkAlgorithm(algorithm, 'HMAC', 'PBKDF2')
    if (format !== 'raw') throw unsupported(`crypto.subtle key of format ${format}`)
    return { type: 'secret', algorithm, secret: Buffer.from(bytesOf(data)) }
  },
  /** @param {unknown} algorithm @param {SecretKey} key @param {unknown} data */
  async sign(algorithm, key, data) {
    checkAlgorithm(algorithm, 'HMAC')
    return host('digest', hashOf(key.algorithm.hash), bytesOf(data), key.secret).buffer
  },
  /** @param {any} algorithm @param {SecretKey} key @param {number} bits */
  async deriveBits(algorithm, key, bits) {
    checkAlgorithm(algorithm, 'PBKDF2')
    return pbkdf2Sync(key.secret, algorithm.salt, algorithm.iterations, bits / 8, algorithm.hash).buffer
  },
}

const webcrypto = { subtle, getRandomValues: randomFillSync, randomUUID: () => host('randomUuid') }

/** Libraries try a secret as an asymmetric key first, and expect that to fail. @param {unknown} key */
function createAsymmetricKey(key) {
  if (String(key).includes('-----BEGIN') || key?.constructor === Object) throw unsupported('asymmetric key in crypto')
  throw codedError('ERR_OSSL_UNSUPPORTED', 'error:1E08010C:DECODER routines::unsupported', Error)
}

module.exports = {
  ...refusing('crypto', 'createCipheriv createDecipheriv getCiphers hkdf hkdfSync scrypt scryptSync X509Certificate'),
  ...refusing('crypto', 'createDiffieHellman createECDH createSign createVerify generateKeyPair generateKeyPairSync'),
  ...refusing('crypto', 'privateDecrypt privateEncrypt publicDecrypt publicEncrypt sign verify'),
  ...webcrypto,
  webcrypto,
  Hash,
  KeyObject,
  constants: {},
  createHash: (/** @type {unknown} */ algorithm) => new Hash(algorithm),
  createHmac: (/** @type {unknown} */ algorithm, /** @type {unknown} */ key) => new Hash(algorithm, bytesOf(key)),
  createPrivateKey: createAsymmetricKey,
  createPublicKey: createAsymmetricKey,
  createSecretKey: (/** @type {unknown} */ key, /** @type {unknown} */ encoding) =>
    new KeyObject(bytesOf(key, encoding)),
  getFips: () => 0,
  getHashes: () => [...hashNames],
  /** @param {unknown} algorithm @param {unknown} data */
  hash: (algorithm, data, encoding = 'hex') => new Hash(algorithm).update(data).digest(encoding),
  pbkdf2: withCallback(pbkdf2Sync),
  pbkdf2Sync,
  pseudoRandomBytes: withCallback(randomBytes),
  randomBytes: withCallback(randomBytes),
  randomFill: withCallback(randomFillSync),
  randomFillSync,
  randomInt: withCallback(randomInt),
  timingSafeEqual,
}
