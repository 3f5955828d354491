const { codedError, host, unsupported } = require('./host.cjs')

class TextEncoder {
  encoding = 'utf-8'
  encode(text = '') {
    return host('encodeText', String(text))
  }
  /** @param {string} text @param {Uint8Array} target */
  encodeInto(text, target) {
    const bytes = Buffer.from(target.buffer, target.byteOffset, target.length)
    const written = bytes.write(text)
    return { read: bytes.toString('utf8', 0, written).length, written }
  }
}

/** @type {Record<string, BufferEncoding>} */
const encodings = {
  'utf-8': 'utf8',
  utf8: 'utf8',
  'utf-16le': 'utf16le',
  latin1: 'latin1',
  'iso-8859-1': 'latin1',
  ascii: 'latin1',
}

class TextDecoder {
  #decoder
  #isAtStart = true
  constructor(label = 'utf-8', { fatal = false, ignoreBOM = false } = {}) {
    this.encoding = label.toLowerCase().replace('utf8', 'utf-8')
    if (!encodings[this.encoding]) throw unsupported(`TextDecoder for ${label}`)
    this.#decoder = new (require('string_decoder').StringDecoder)(encodings[this.encoding])
    this.fatal = fatal
    this.ignoreBOM = ignoreBOM
  }
  /** @param {ArrayBuffer | ArrayBufferView} input */
  decode(input = new ArrayBuffer(0), { stream = false } = {}) {
    const bytes = ArrayBuffer.isView(input)
      ? Buffer.from(input.buffer, input.byteOffset, input.byteLength)
      : Buffer.from(input)
    const text = stream ? this.#decoder.write(bytes) : this.#decoder.end(bytes)
    if (this.fatal && text.includes('\ufffd') && !bytes.includes('\ufffd'))
      throw codedError(
        'ERR_ENCODING_INVALID_ENCODED_DATA',
        `The encoded data was not valid for encoding ${this.encoding}`,
      )
    const hasMark = this.#isAtStart && !this.ignoreBOM && text[0] === '\ufeff'
    this.#isAtStart = !stream || (this.#isAtStart && text === '')
    return hasMark ? text.slice(1) : text
  }
}

module.exports = { TextDecoder, TextEncoder }
