// The standard streams, whether or not they are terminals.
const { facts, host, lazy, setRef, unsupported } = require('./internal/host.cjs')

/** @param {number} descriptor */
const isatty = (descriptor) => facts.terminals[descriptor] === true

function readStream() {
  return class ReadStream extends require('stream').Readable {
    fd = 0
    isTTY = isatty(0) || undefined
    #onInput = (/** @type {Uint8Array | undefined} */ bytes) => this.push(bytes ? Buffer.from(bytes.buffer) : null)
    constructor() {
      super()
      this.on('pause', () => this.unref())
        .on('close', () => this.unref())
        .on('resume', () => this.ref())
    }
    /** @override */
    _read() {
      host('readInput', this.#onInput)
    }
    ref() {
      setRef(this.#onInput, true)
    }
    unref() {
      setRef(this.#onInput, false)
    }
    setRawMode() {
      throw unsupported('stdin.setRawMode')
    }
  }
}

function writeStream() {
  return class WriteStream extends require('stream').Writable {
    /** @param {number} descriptor */
    constructor(descriptor) {
      super({ decodeStrings: false })
      this.fd = descriptor
      this._isStdio = true
      if (isatty(descriptor))
        Object.assign(this, { isTTY: true, columns: 80, rows: 24, getColorDepth: () => 4, hasColors: () => true })
    }
    /** @override @param {string | Buffer} data @param {BufferEncoding} encoding @param {() => void} done */
    _write(data, encoding, done) {
      host('print', this.fd, typeof data === 'string' && encoding !== 'utf8' ? Buffer.from(data, encoding) : data)
      done()
    }
  }
}

module.exports = { isatty }
lazy(module.exports, 'ReadStream', readStream)
lazy(module.exports, 'WriteStream', writeStream)
