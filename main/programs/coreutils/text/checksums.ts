import { crc32 } from '../archives/gzip.ts'
import { readOptions } from '../../lib/options.ts'
import type { Program } from '../../../node/runtime/processes/program.ts'
import { isBusybox } from '../../lib/distribution.ts'
import { forEachInput, nameOf, readAll } from '../../lib/text-input.ts'
import { cksumOptions, sumOptions } from './options.ts'

/** Non-cryptographic checksums: cksum (POSIX), sum (BSD and System V) and crc32. */

/** The CRC of POSIX cksum: most significant bit first, with the length appended to the data. */
function posixCrc(bytes: Uint8Array): number {
  let crc = 0
  const add = (byte: number): void => {
    crc ^= byte << 24
    for (let bit = 0; bit < 8; bit++) crc = crc & 0x80000000 ? (crc << 1) ^ 0x04c11db7 : crc << 1
  }
  for (const byte of bytes) add(byte)
  for (let length = bytes.length; length > 0; length = Math.floor(length / 256)) add(length & 0xff)
  return ~crc >>> 0
}

export const cksum: Program = async (context) => {
  const options = await readOptions(context, cksumOptions)
  const ethernet = nameOf(context) === 'crc32'
  return forEachInput(context, options.operands, async (reader, path) => {
    const bytes = await readAll(reader)
    const name = options.operands.length === 0 ? '' : ` ${path}`
    await context.stdout.write(
      ethernet
        ? `${crc32(bytes).toString(16).padStart(8, '0')}${name}\n`
        : `${posixCrc(bytes)} ${bytes.length}${name}\n`,
    )
  })
}

export const sum: Program = async (context) => {
  const options = await readOptions(context, sumOptions)
  const { flags, operands } = options
  return forEachInput(context, operands, async (reader, path) => {
    const bytes = await readAll(reader)
    if (flags.has('s')) {
      let total = 0
      for (const byte of bytes) total = (total + byte) % 0x100000000
      const folded = (total & 0xffff) + (total >>> 16)
      await context.stdout.write(
        `${(folded & 0xffff) + (folded >>> 16)} ${Math.ceil(bytes.length / 512)}${operands.length > 0 ? ` ${path}` : ''}\n`,
      )
      return
    }
    let check = 0
    for (const byte of bytes) check = (((check >>> 1) | ((check & 1) << 15)) + byte) & 0xffff
    const named = operands.length > 0
    await context.stdout.write(
      `${String(check).padStart(5, '0')} ${String(Math.ceil(bytes.length / 1024)).padStart(5)}${named ? ` ${isBusybox(context) && operands.length === 1 ? '' : path}` : ''}\n`,
    )
  })
}
