import { encodeBytes } from '../../kernel/byte-text.ts'

export type Encoding = 'utf-8' | 'latin1' | 'utf-16le' | 'utf-16'
export type LineEnding = 'unix' | 'dos' | 'mac'

/** The encoding details that an editor needs to write unchanged lines back byte for byte. */
export interface FileFormat {
  readonly encoding: Encoding
  readonly bom: boolean
  readonly lineEnding: LineEnding
}

export const plainFormat: FileFormat = { encoding: 'utf-8', bom: false, lineEnding: 'unix' }
const lineEndings: Readonly<Record<LineEnding, string>> = { unix: '\n', dos: '\r\n', mac: '\r' }

/** Decodes a file to text with `\n` line endings. Invalid Unicode is read as Latin-1, which preserves every byte. */
export function decodeFile(bytes: Uint8Array, forced?: LineEnding): { text: string; format: FileFormat } {
  const { text: raw, encoding } = decode(bytes)
  const bom = raw.startsWith('\ufeff')
  const text = bom ? raw.slice(1) : raw
  const lineEnding = forced ?? (text.includes('\r\n') && !/(?<!\r)\n/.test(text) ? 'dos' : 'unix')
  return { text: text.replaceAll(lineEndings[lineEnding], '\n'), format: { encoding, bom, lineEnding } }
}

/** Encodes text in a file's format. Returns undefined if the encoding cannot represent a character. */
export function encodeFile(text: string, { encoding, bom, lineEnding }: FileFormat): Uint8Array | undefined {
  const whole = (bom && encoding !== 'latin1' ? '\ufeff' : '') + text.replaceAll('\n', lineEndings[lineEnding])
  if (encoding === 'utf-8') return encodeBytes(whole)
  if (encoding === 'latin1' && /[^\0-\xff]/.test(whole)) return undefined
  const view = new DataView(new ArrayBuffer(whole.length * (encoding === 'latin1' ? 1 : 2)))
  for (let at = 0; at < whole.length; at++) {
    if (encoding === 'latin1') view.setUint8(at, whole.charCodeAt(at))
    else view.setUint16(at * 2, whole.charCodeAt(at), encoding === 'utf-16le')
  }
  return new Uint8Array(view.buffer)
}

function decode(bytes: Uint8Array): { text: string; encoding: Encoding } {
  const mark = bytes.length % 2 === 0 ? bytes[0]! * 256 + bytes[1]! : 0
  if (mark === 0xfffe || mark === 0xfeff) {
    const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
    const units = Uint16Array.from({ length: bytes.length / 2 }, (_, at) => view.getUint16(at * 2, mark === 0xfffe))
    return { text: fromCodes(units), encoding: mark === 0xfffe ? 'utf-16le' : 'utf-16' }
  }
  try {
    return { text: new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes), encoding: 'utf-8' }
  } catch {
    return { text: fromCodes(bytes), encoding: 'latin1' }
  }
}

function fromCodes(codes: Uint8Array | Uint16Array): string {
  let text = ''
  for (let at = 0; at < codes.length; at += 8_192) text += String.fromCharCode(...codes.subarray(at, at + 8_192))
  return text
}
