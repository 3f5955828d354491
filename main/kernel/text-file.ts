import { decodeBytes, hasRawBytes } from './byte-text.ts'

const utf8 = new TextDecoder()

/** Decodes a text file: UTF-16 if it starts with that byte order mark, otherwise UTF-8. The mark is dropped. */
export function decodeText(bytes: Uint8Array): string {
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return new TextDecoder('utf-16le').decode(bytes)
  if (bytes[0] === 0xfe && bytes[1] === 0xff) return new TextDecoder('utf-16be').decode(bytes)
  return utf8.decode(bytes)
}

/** A file cannot be decoded without loss. The message gives the cause and the fix, but not the file's name. */
export class EncodingError extends Error {
  constructor(cause: string) {
    super(`${cause}; save the file as UTF-8`)
  }
}

/**
 * Like `decodeText`, but throws EncodingError instead of replacing bytes. With `lenientComments`, lines that start with
 * `#` may be in any encoding.
 */
export function decodeTextStrictly(bytes: Uint8Array, { lenientComments = false } = {}): string {
  const mark = (bytes[0] ?? 0) * 256 + (bytes[1] ?? 0)
  const encoding = mark === 0xfffe ? 'utf-16le' : mark === 0xfeff ? 'utf-16be' : 'utf-8'
  let text: string
  try {
    text = new TextDecoder(encoding, { fatal: true }).decode(bytes)
  } catch {
    if (encoding !== 'utf-8') throw new EncodingError('it is not valid UTF-16')
    const index = decodeBytes(bytes)
      .split(/\r\n?|\n/)
      .findIndex((line) => hasRawBytes(line) && !(lenientComments && /^\s*#/.test(line)))
    if (index >= 0) throw new EncodingError(`line ${index + 1} is not valid UTF-8`)
    text = utf8.decode(bytes)
  }
  if (text.includes('\0')) throw new EncodingError('it contains NUL bytes, as UTF-16 without a byte order mark does')
  return text
}
