import { fileLimits, type FileText } from '../../../../preload/contract/topics/container-files.ts'
import { ByteDecoder, hasRawBytes } from '../../../kernel/byte-text.ts'
import { byteOrderMark } from '../../../kernel/text-file.ts'

/** Control characters, and the marks that reorder text. */
const unprintable = /(?![\t\n])[\p{Cc}\u202a-\u202e\u2066-\u2069]/gu
const pictureOf = (character: string): string =>
  character < ' ' ? String.fromCharCode(0x2400 + character.charCodeAt(0)) : '\ufffd'

/** Bytes 0x80 to 0x9f, where it differs from Latin-1. Some releases of Node decode the one as the other. */
const windows1252 = '€\ufffd‚ƒ„…†‡ˆ‰Š‹Œ\ufffdŽ\ufffd\ufffd‘’“”•–—˜™š›œ\ufffdžŸ'
const fromWindows1252 = (escaped: string): string => {
  const byte = escaped.charCodeAt(0) & 0xff
  return windows1252[byte - 0x80] ?? String.fromCharCode(byte)
}

/** Text in the Latin script has a zero as every other byte, and only there. */
function unmarkedUtf16(bytes: Uint8Array): 'utf-16le' | 'utf-16be' | undefined {
  const head = bytes.subarray(0, 16)
  const hasZerosAt = (side: number): boolean =>
    head.length >= 8 &&
    head.every((byte, at) => (at % 2 === side ? byte === 0 : byte >= 0x20 || [9, 10, 13].includes(byte)))
  return hasZerosAt(1) ? 'utf-16le' : hasZerosAt(0) ? 'utf-16be' : undefined
}

/** With `isCut`, it leaves out a character that the cut has split. */
function decode(bytes: Uint8Array, isCut: boolean): { decoded: string; encoding: FileText['encoding'] } {
  const mark = byteOrderMark(bytes)
  const label = mark ?? unmarkedUtf16(bytes)
  if (label) {
    const decoded = new TextDecoder(label).decode(bytes, { stream: isCut })
    return { decoded, encoding: label === 'utf-8' ? 'utf-8-bom' : 'utf-16' }
  }
  const decoder = new ByteDecoder()
  const text = decoder.decode(bytes) + (isCut ? '' : decoder.end())
  if (!hasRawBytes(text)) return { decoded: text, encoding: undefined }
  return { decoded: text.replace(/[\udc80-\udcff]/gu, fromWindows1252), encoding: 'windows-1252' }
}

/** The start of a file as text to show. `masked` gives the text without its secret values. */
export function fileText(
  start: Uint8Array,
  size: number,
  masked: (text: string) => string,
  showsSecrets = false,
): FileText {
  const { decoded, encoding } = decode(start, size > start.length)
  if (decoded.includes('\0')) return { isCut: false, hasSecrets: false }
  const hidden = masked(decoded)
  const endsInCr = !decoded.includes('\n') && /\r(?:$|[^\r]*\r)/.test(decoded)
  const lines = (showsSecrets ? decoded : hidden).split(endsInCr ? '\r' : /\r?\n/)
  return {
    text: lines.slice(0, fileLimits.lines).join('\n').replace(unprintable, pictureOf),
    isCut: size > start.length || lines.length - Number(lines.at(-1) === '') > fileLimits.lines,
    encoding,
    lineEnd: endsInCr ? 'CR' : decoded.includes('\r\n') ? 'CRLF' : undefined,
    hasSecrets: hidden !== decoded,
  }
}
