import fc from 'fast-check'
import { expect, test } from 'vitest'
import * as codec from './base64.ts'

test("both alphabets agree with Node's, in both directions", () => {
  const agrees = fc.property(fc.uint8Array(), (bytes) => {
    const buffer = Buffer.from(bytes)
    expect(codec.encodeBase64(bytes)).toBe(buffer.toString('base64'))
    expect(codec.encodeBase64Url(bytes)).toBe(buffer.toString('base64url'))
    expect(codec.decodeBase64(buffer.toString('base64'))).toEqual(bytes)
    expect(codec.decodeBase64Url(buffer.toString('base64url'))).toEqual(bytes)
  })
  fc.assert(agrees, { examples: [[Uint8Array.from({ length: 20_000 }, (_, index) => index)]] })
})

test('text is encoded as UTF-8', () => {
  expect([codec.encodeBase64Text('é'), codec.decodeBase64Text('w6k=')]).toEqual(['w6k=', 'é'])
})

test('invalid input is refused', () => {
  expect(codec.tryDecodeBase64('a!')).toBeUndefined()
  expect(codec.isBase64('w6k')).toBe(false)
  expect(() => codec.decodeBase64Url('w6k=')).toThrow('illegal base64 data at input byte 3')
})
