// gzip and deflate. A stream gives its output when its input has ended.
const { Transform } = require('stream')
const { host, unsupported } = require('./internal/host.cjs')
const { refusing } = require('./internal/unsimulated.cjs')

/** @typedef {{ level?: number, maxOutputLength?: number }} Options */
/** @typedef {(bytes: Buffer, options?: Options) => Uint8Array} Codec */

/** @param {import('../codec-calls.ts').Format} format @returns {Codec} */
const compressor = (format) => (bytes, options) => {
  const level = options?.level ?? -1
  return host('compress', format, bytes, level >= 0 && level <= 9 ? level : 6)
}

/** Without a format, the data's first byte decides. @param {import('../codec-calls.ts').Format} [format] @returns {Codec} */
const expander = (format) => (bytes, options) => {
  const expanded = host('expand', format ?? (bytes[0] === 0x1f ? 'gzip' : 'zlib'), bytes)
  if (!expanded) throw unsupported('zlib output past 32 MiB')
  if (expanded.length <= (options?.maxOutputLength ?? Infinity)) return expanded
  const error = new RangeError(`Cannot create a Buffer larger than ${options?.maxOutputLength} bytes`)
  throw Object.assign(error, { code: 'ERR_BUFFER_TOO_LARGE' })
}

const codecs = {
  Gzip: compressor('gzip'),
  Deflate: compressor('zlib'),
  DeflateRaw: compressor('raw'),
  Gunzip: expander('gzip'),
  Inflate: expander('zlib'),
  InflateRaw: expander('raw'),
  Unzip: expander(),
}

const constants = { Z_SYNC_FLUSH: 2, Z_FINISH: 4, Z_BEST_SPEED: 1, Z_BEST_COMPRESSION: 9, Z_DEFAULT_COMPRESSION: -1 }

// Libraries choose Brotli if its streams exist, so those are left out.
const brotli = refusing('zlib', 'brotliCompress brotliCompressSync brotliDecompress brotliDecompressSync')

/** @type {Record<string, unknown>} */
const zlib = { ...constants, ...brotli, constants }

for (const [name, codec] of Object.entries(codecs)) {
  /** @param {any} data @param {Options} [options] */
  const convert = (data, options) => Buffer.from(codec(Buffer.from(data), options).buffer)
  class Converter extends Transform {
    /** @type {Buffer[]} */
    #parts = []
    /** @override @param {Buffer} chunk @param {unknown} _ @param {() => void} done */
    _transform(chunk, _, done) {
      this.#parts.push(chunk)
      done()
    }

    /** @param {Options} [options] */
    constructor(options) {
      super({
        flush: (done) =>
          this.#parts.length === 0 && !/^(?:Gzip|Deflate)/.test(name)
            ? done()
            : later(Buffer.concat(this.#parts), options, done),
      })
    }

    /** @param {unknown[]} given */
    flush(...given) {
      const done = given.at(-1)
      if (typeof done === 'function') process.nextTick(done)
    }

    close() {
      this.destroy()
    }
  }
  /** @param {unknown} data @param {any} options @param {(error: any, result?: Buffer) => void} [done] */
  const later = (data, options, done = options) => {
    try {
      setImmediate(done, null, convert(data, options))
    } catch (error) {
      setImmediate(done, error)
    }
  }
  const method = name.replace(/^./, (letter) => letter.toLowerCase())
  zlib[name] = Converter
  zlib[`create${name}`] = (/** @type {Options} */ options) => new Converter(options)
  zlib[method] = later
  zlib[`${method}Sync`] = convert
}

module.exports = zlib
