import { decodeBytes, encodeBytes } from '../../kernel/byte-text.ts'
import type { ProcessContext } from '../../node/runtime/processes/program.ts'
import type { ParsedOptions } from '../lib/options.ts'
import { readAll } from '../lib/text-input.ts'

function urlEncode(text: string): string {
  const encoded = (byte: number): string => {
    const character = String.fromCharCode(byte)
    if (/[\w.~-]/.test(character)) return character
    return character === ' ' ? '+' : `%${byte.toString(16).toUpperCase().padStart(2, '0')}`
  }
  return Array.from(encodeBytes(text), encoded).join('')
}

/** Reads the parts of the request body from the data options, in command-line order. */
export async function readData(context: ProcessContext, { given }: ParsedOptions): Promise<string[]> {
  const read = async (path: string): Promise<string> =>
    decodeBytes(path === '-' ? await readAll(context.stdin) : context.files.read(context.path(path)))
  const parts: string[] = []
  for (const [letter, value] of given) {
    const path = value.startsWith('@') ? value.slice(1) : undefined
    if (letter === 'data-raw') parts.push(value)
    else if (letter === 'd') parts.push(path ? (await read(path)).replace(/[\r\n]/g, '') : value)
    else if (letter === 'data-binary' || letter === 'json') parts.push(path ? await read(path) : value)
    else if (letter === 'data-urlencode') {
      const at = value.includes('=') ? value.indexOf('=') : value.indexOf('@')
      const rest = value.slice(at + 1)
      parts.push(`${at > 0 ? `${value.slice(0, at)}=` : ''}${urlEncode(value[at] === '@' ? await read(rest) : rest)}`)
    }
  }
  return parts
}
