import { decodeBytes, hasRawBytes } from './byte-text.ts'

const utf8 = new TextDecoder()

/** The encoding whose byte order mark the bytes start with. */
export function byteOrderMark([first, second, third]: Uint8Array): 'utf-8' | 'utf-16le' | 'utf-16be' | undefined {
  if (first === 0xff && second === 0xfe) return 'utf-16le'
  if (first === 0xfe && second === 0xff) return 'utf-16be'
  return first === 0xef && second === 0xbb && third === 0xbf ? 'utf-8' : undefined
}

/** Decodes a text file: UTF-16 if it starts with that byte order mark, otherwise UTF-8. The mark is dropped. */
export function decodeText(bytes: Uint8Array): string {
  const encoding = byteOrderMark(bytes)
  return (encoding ? new TextDecoder(encoding) : utf8).decode(bytes)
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
  const encoding = byteOrderMark(bytes) ?? 'utf-8'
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
