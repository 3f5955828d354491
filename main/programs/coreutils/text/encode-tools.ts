import { readOptions } from '../../lib/options.ts'
import type { ByteReader, ProcessContext, Program } from '../../../node/runtime/processes/program.ts'
import { fail, isBusybox, usageError } from '../../lib/distribution.ts'
import { printError, forEachInput, nameOf, openInput, readAll } from '../../lib/text-input.ts'
import { joinBytes } from '../../../kernel/bytes.ts'
import { checkItemCount } from '../../../node/runtime/processes/budget/limits.ts'
import { base64Options, uudecodeOptions, uuencodeOptions } from './options.ts'

/** Binary-to-text encodings: base64, base32 and uuencode. */

const alphabets = {
  6: 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/',
  5: 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567',
} as const

/** `bits` is the number of bits per output character: 6 for base64 and 5 for base32. */
function encoded(bytes: Uint8Array, bits: 5 | 6): string {
  let text = ''
  let held = 0
  let count = 0
  for (const byte of bytes) {
    held = ((held << 8) | byte) & 0xffff
    for (count += 8; count >= bits; count -= bits) text += alphabets[bits][(held >> (count - bits)) & (2 ** bits - 1)]
  }
  if (count > 0) text += alphabets[bits][(held << (bits - count)) & (2 ** bits - 1)]
  return text.padEnd(Math.ceil(text.length / (bits === 6 ? 4 : 8)) * (bits === 6 ? 4 : 8), '=')
}

/** A block, of which the padding leaves whole bytes. */
const validBlocks = {
  6: /^[^=]{2}(?:==|[^=]=|[^=]{2})$/,
  5: /^(?:[^=]{2}={6}|[^=]{4}={4}|[^=]{5}={3}|[^=]{7}=|[^=]{8})$/,
} as const

/** Decodes base64 or base32 by blocks, so padded values may follow each other. `whole` is false after invalid input. */
function decoded(text: string, bits: 5 | 6): { readonly bytes: Uint8Array; readonly whole: boolean } {
  const size = bits === 6 ? 4 : 8
  const bytes = new Uint8Array(text.length)
  let length = 0
  for (let start = 0; start < text.length; start += size) {
    const block = text.slice(start, start + size)
    if (bits === 5 && block.length < size) return { bytes: bytes.subarray(0, length), whole: false }
    let [held, count, letters] = [0, 0, 0]
    for (; letters < block.length; letters++) {
      const value = alphabets[bits].indexOf(block[letters]!)
      if (value < 0) break
      held = ((held << bits) | value) & 0xffff
      count += bits
      if (count >= 8) bytes[length++] = held >> (count -= 8)
    }
    if (letters < size && (block[letters] !== '=' || !validBlocks[bits].test(block)))
      return { bytes: bytes.subarray(0, length), whole: false }
  }
  return { bytes: bytes.subarray(0, length), whole: true }
}

const garbageOf = (bits: 5 | 6): RegExp => new RegExp(`[^${alphabets[bits]}=]`, 'g')

/** BusyBox skips garbage, and decodes at most one padded value for each word or 64 characters that it reads. */
function busyboxDecoded(text: string, bits: 5 | 6): ReturnType<typeof decoded> {
  const size = bits === 6 ? 4 : 8
  const garbage = garbageOf(bits)
  const parts: Uint8Array[] = []
  let held = ''
  for (let at = 0; at <= text.length;) {
    const room = 64 - held.length
    const [word] = /^[^\0- ]*/.exec(text.slice(at, at + room))!
    at += word.length + Number(word.length < room)
    held += word.replace(garbage, '')
    const padding = held.indexOf('=')
    const blocks = Math.min(Math.floor(held.length / size), padding < 0 ? Infinity : Math.floor(padding / size) + 1)
    parts.push(decoded(held.slice(0, blocks * size), bits).bytes)
    held = held.slice(blocks * size)
  }
  return { bytes: joinBytes(parts), whole: held === '' }
}

/** Encodes a stream. A `width` of 0 disables line wrapping and the final newline. */
async function writeEncoded(context: ProcessContext, reader: ByteReader, bits: 5 | 6, width: number): Promise<void> {
  let rest: Uint8Array = new Uint8Array()
  let column = 0
  for (let ended = false; !ended;) {
    const more = await reader.read(16_384)
    ended = !more
    const bytes = more ? joinBytes([rest, more]) : rest
    // 15 bytes encode without padding in both alphabets.
    const length = ended ? bytes.length : bytes.length - (bytes.length % 15)
    rest = bytes.slice(length)
    const text = encoded(bytes.subarray(0, length), bits)
    let lines = width === 0 ? text : ''
    for (let at = 0; width > 0 && at < text.length;) {
      const piece = text.slice(at, (at += width - column))
      column = (column + piece.length) % width
      lines += column === 0 ? `${piece}\n` : piece
    }
    context.charge(0, length / 20_000)
    await context.stdout.write(ended && column > 0 ? `${lines}\n` : lines)
  }
}

export const base64: Program = async (context) => {
  const options = await readOptions(context, base64Options)
  const bits = nameOf(context) === 'base32' ? 5 : 6
  const busybox = isBusybox(context)
  const width = Number(options.values.get('w') ?? 76)
  if (!/^\s*\+?\d+$/.test(options.values.get('w') ?? '0'))
    return fail(
      context,
      `invalid wrap size: '${options.values.get('w')}'`,
      `invalid number '${options.values.get('w')}'`,
    )
  if (options.operands.length > 1) return usageError(context, `extra operand '${options.operands[1]}'`)
  let damaged = false
  const code = await forEachInput(context, options.operands, async (reader) => {
    if (options.flags.has('d')) {
      const bytes = await readAll(reader, 'text')
      context.charge(0, bytes.length / 20_000)
      const text = new TextDecoder('utf-8', { ignoreBOM: true }).decode(bytes)
      const garbage = options.flags.has('i') ? garbageOf(bits) : '\n'
      const { bytes: plain, whole } = busybox ? busyboxDecoded(text, bits) : decoded(text.replaceAll(garbage, ''), bits)
      await context.stdout.write(plain)
      damaged ||= !whole
      return
    }
    await writeEncoded(context, reader, bits, width)
  })
  if (damaged) await printError(context, busybox ? 'truncated input' : 'invalid input')
  return damaged ? 1 : code
}

const uuChar = (value: number): string => (value === 0 ? '`' : String.fromCharCode(value + 32))

export const uuencode: Program = async (context) => {
  const options = await readOptions(context, uuencodeOptions)
  const [first, second] = options.operands
  if (first === undefined) return usageError(context, '')
  const bytes = await readAll(second === undefined ? context.stdin : openInput(context, first))
  checkItemCount(bytes.length)
  const mode =
    second === undefined ? '644' : ((context.files.find(context.path(first))?.mode ?? 0o644) & 0o777).toString(8)
  const name = second ?? first
  let text = `begin${options.flags.has('m') ? '-base64' : ''} ${mode} ${name}\n`
  if (options.flags.has('m')) text += `${encoded(bytes, 6).replace(/.{1,60}/g, '$&\n')}====\n`
  else {
    for (let at = 0; at < bytes.length; at += 45) {
      const row = bytes.subarray(at, at + 45)
      text += uuChar(row.length)
      for (let index = 0; index < row.length; index += 3) {
        const whole = (row[index]! << 16) | ((row[index + 1] ?? 0) << 8) | (row[index + 2] ?? 0)
        text += uuChar(whole >> 18) + uuChar((whole >> 12) & 63) + uuChar((whole >> 6) & 63) + uuChar(whole & 63)
      }
      text += '\n'
    }
    text += '`\nend\n'
  }
  await context.stdout.write(text)
  return 0
}

export const uudecode: Program = async (context) => {
  const options = await readOptions(context, uudecodeOptions)
  const lines = new TextDecoder().decode(await readAll(openInput(context, options.operands[0] ?? '-'))).split('\n')
  const start = lines.findIndex((line) => /^begin(?:-base64)? [0-7]+ /.test(line))
  if (start < 0) return fail(context, "no 'begin' line")
  const [kind, mode, name] = lines[start]!.split(' ')
  const result: number[] = []
  if (kind === 'begin-base64') result.push(...decoded(lines.slice(start + 1, lines.indexOf('====')).join(''), 6).bytes)
  else {
    for (const line of lines.slice(start + 1)) {
      const value = (index: number): number => (line.charCodeAt(index) - 32) & 63
      const length = line === '' ? 0 : value(0)
      if (length === 0) break
      const row: number[] = []
      for (let at = 1; row.length < length; at += 4)
        row.push(
          ((value(at) << 2) | (value(at + 1) >> 4)) & 255,
          ((value(at + 1) << 4) | (value(at + 2) >> 2)) & 255,
          ((value(at + 2) << 6) | value(at + 3)) & 255,
        )
      result.push(...row.slice(0, length))
    }
  }
  const target = options.values.get('o') ?? name!
  if (target === '-' || target === '/dev/stdout') await context.stdout.write(Uint8Array.from(result))
  else context.files.write(context.path(target), Uint8Array.from(result), { mode: parseInt(mode!, 8) })
  return 0
}
