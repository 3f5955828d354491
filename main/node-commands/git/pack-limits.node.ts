import { inflateSync } from 'node:zlib'

export const unpackedBytesMax = 128 * 2 ** 20
export const objectsMax = 20_000

export const tooLarge = (): Error =>
  new Error(`the repository is over the limit of ${unpackedBytesMax / 2 ** 20} MiB or ${objectsMax} files`)

const offsetDelta = 6
const referenceDelta = 7

/** Throws if an upload-pack response expands beyond the limits. The library would inflate it without a bound. */
export function checkPackLimits(response: Uint8Array): void {
  const pack = packOf(Buffer.from(response.buffer, response.byteOffset, response.length))
  if (pack.length === 0) return
  const count = pack.readUInt32BE(8)
  if (count > objectsMax) throw tooLarge()
  let budget = unpackedBytesMax
  let at = 12
  for (let index = 0; index < count; index++) {
    const type = (pack.readUInt8(at) >> 4) & 7
    at = readNumber(pack, at).end
    if (type === offsetDelta) at = readNumber(pack, at).end
    if (type === referenceDelta) at += 20
    const { buffer, consumed } = inflate(pack.subarray(at), budget)
    at += consumed
    // A delta starts with the sizes of its base and of its result.
    const isDelta = type === offsetDelta || type === referenceDelta
    budget -= buffer.length + (isDelta ? readNumber(buffer, readNumber(buffer, 0).end).value : 0)
    if (!(budget > 0)) throw tooLarge()
  }
}

/** Extracts the packfile from an upload-pack response by joining the packets of side-band 1. */
function packOf(response: Buffer): Buffer {
  const parts: Buffer[] = []
  for (let at = 0; at < response.length;) {
    const size = response.toString('latin1', at, at + 4)
    if (!/^[0-9a-f]{4}$/i.test(size)) throw new Error('protocol error: bad line length character')
    const length = Math.max(4, parseInt(size, 16))
    if (length > 4 && response[at + 4] === 1) parts.push(response.subarray(at + 5, at + length))
    at += length
  }
  return Buffer.concat(parts)
}

function readNumber(bytes: Buffer, start: number): { value: number; end: number } {
  for (let at = start, value = 0; ; at++) {
    const byte = bytes.readUInt8(at)
    value += (byte & 0x7f) * 128 ** (at - start)
    if (byte < 0x80) return { value, end: at + 1 }
  }
}

function inflate(bytes: Buffer, maxOutputLength: number): { buffer: Buffer; consumed: number } {
  try {
    // Node's type definitions do not cover the result that `info: true` returns.
    const result: unknown = inflateSync(bytes, { info: true, maxOutputLength })
    const { buffer, engine } = result as { buffer: Buffer; engine: { bytesWritten: number } }
    return { buffer, consumed: engine.bytesWritten }
  } catch (error) {
    throw (error as NodeJS.ErrnoException).code === 'ERR_BUFFER_TOO_LARGE' ? tooLarge() : new Error('invalid pack file')
  }
}
