import * as node from 'node:crypto'
import { expect, it } from 'vitest'
import * as site from './crypto.ts'

const key = Buffer.alloc(32, 7)

it.each(['sha1', 'sha256', 'sha384', 'sha512'])('hashes as Node does with %s', (name) => {
  for (const data of ['', 'é😀\ud800', key]) {
    expect(site.createHash(name).update(data).update('x').digest('hex')).toBe(
      node.createHash(name).update(data).update('x').digest('hex'),
    )
    expect(site.createHmac(name, 'key').update(data).digest()).toEqual(
      node.createHmac(name, 'key').update(data).digest(),
    )
  }
})

it.each([0, 0xff])('continues the key stream between parts, from a counter of bytes %i', (byte) => {
  const ours = site.createCipheriv('aes-256-ctr', key, Buffer.alloc(16, byte))
  const theirs = node.createCipheriv('aes-256-ctr', key, Buffer.alloc(16, byte))
  for (const part of [64, 5, 0, 30, 4_096].map((length) => Buffer.alloc(length, 'abc')))
    expect(ours.update(part)).toEqual(theirs.update(part))
})

it('makes version 4 UUIDs', () => {
  expect(site.randomUUID()).toMatch(/^[\da-f]{8}-[\da-f]{4}-4[\da-f]{3}-[89ab][\da-f]{3}-[\da-f]{12}$/)
  expect(site.randomUUID()).not.toBe(site.randomUUID())
})

it('compares only bytes of one length', () => {
  expect(site.timingSafeEqual(key, Buffer.from(key))).toBe(true)
  expect(site.timingSafeEqual(key, Buffer.alloc(32))).toBe(false)
  expect(() => site.timingSafeEqual(key, Buffer.alloc(1))).toThrow(RangeError)
})

it('refuses other algorithms', () => {
  expect(() => site.createHash('md5')).toThrow('needs the desktop app')
  expect(() => site.createCipheriv('aes-256-gcm', key, key)).toThrow('needs the desktop app')
})
