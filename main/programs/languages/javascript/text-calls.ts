import { Code, nodeError } from './values.ts'

const encoder = new TextEncoder()
const decoder = new TextDecoder('utf-8', { ignoreBOM: true })
const urlParts = 'href origin protocol username password host hostname port pathname search hash'.split(' ')

/** The host calls that only convert text, which the host does far faster than the engine. */
export const textCalls = {
  compile: (source: string, file: string) => new Code(source, file),
  encodeText: (text: string) => encoder.encode(text),
  textLength: (text: string) => encoder.encode(text).length,
  decodeText: (bytes: Uint8Array) => decoder.decode(bytes),
  /** Returns the parts of a URL, after the changes if there are any. */
  parseUrl: (input: string, base?: string, changes?: Record<string, string>): Record<string, string> => {
    try {
      const url = Object.assign(new URL(input, base), changes)
      return Object.fromEntries(urlParts.map((part) => [part, url[part]!]))
    } catch {
      throw nodeError('Invalid URL', { code: 'ERR_INVALID_URL', input: changes?.href ?? input, base }, TypeError)
    }
  },
}
