import { promisify } from 'node:util'
import * as node from 'node:zlib'
import { expect, it } from 'vitest'
import * as site from './zlib.ts'

const plain = Buffer.from(Array.from({ length: 20_000 }, (_, index) => index ** 2).join())
const packed = node.gzipSync(plain)

function outcome(read: () => Buffer): string | undefined {
  try {
    return read().toString()
  } catch (error) {
    return (error as NodeJS.ErrnoException).code
  }
}

it.each([
  ['two members', Buffer.concat([packed, packed]), {}],
  ['output at the limit', packed, { maxOutputLength: plain.length }],
  ['output past the limit', packed, { maxOutputLength: plain.length - 1 }],
  ['truncated input', packed.subarray(0, 500), {}],
  ['a wrong checksum', Buffer.from(packed).fill(0, packed.length - 8), {}],
  ['trailing garbage', Buffer.concat([packed, plain]), {}],
  ['text', plain, {}],
])('unpacks %s as Node does', (_, bytes, options) => {
  expect(outcome(() => site.gunzipSync(bytes, options))).toBe(outcome(() => node.gunzipSync(bytes, options)))
})

it('reads the start of a truncated file on request', () => {
  const head = site.gunzipSync(packed.subarray(0, 1_000), { finishFlush: node.constants.Z_SYNC_FLUSH })
  expect(head.subarray(0, 512)).toEqual(plain.subarray(0, 512))
})

it('calls back with the bytes or the error', async () => {
  expect(String(await promisify(site.gunzip)(packed, {}))).toBe(String(plain))
  await expect(promisify(site.gunzip)(plain, {})).rejects.toMatchObject({ code: 'Z_DATA_ERROR' })
})

it('tells where a zlib stream ends', () => {
  const stream = node.deflateSync('hello')
  expect(site.inflateSync(Buffer.concat([stream, plain]), { info: true })).toEqual({
    buffer: Buffer.from('hello'),
    engine: { bytesWritten: stream.length },
  })
})

it('continues a CRC as Node does', () => {
  expect(site.crc32(plain, 0xfedcba98)).toBe(node.crc32(plain, 0xfedcba98))
})
