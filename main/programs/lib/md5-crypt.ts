import { md5 } from '@noble/hashes/legacy.js'
import type { Random } from '../../kernel/random.ts'

const encoder = new TextEncoder()
const alphabet = './0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz'

export const cryptSalt = (random: Random, length: number): string =>
  Array.from({ length }, () => alphabet[random.below(64)]).join('')

/** The MD5-based crypt(3) hash. `magic` is `$1$`, or `$apr1$` for Apache's variant. */
export function md5Crypt(password: string, magic: string, salt: string): string {
  const hash = (...parts: Uint8Array[]): Uint8Array =>
    parts.reduce((sum, part) => sum.update(part), md5.create()).digest()
  const key = encoder.encode(password)
  const seed = encoder.encode(salt)
  const none = new Uint8Array()
  const alternate = hash(key, seed, key)
  const parts = [key, encoder.encode(magic), seed, key.map((_, index) => alternate[index % 16]!)]
  for (let bits = key.length; bits > 0; bits >>= 1) parts.push(bits & 1 ? new Uint8Array(1) : key.subarray(0, 1))
  let sum = hash(...parts)
  for (let round = 0; round < 1000; round++)
    sum = hash(round % 2 ? key : sum, round % 3 ? seed : none, round % 7 ? key : none, round % 2 ? sum : key)
  let text = ''
  for (const group of [[0, 6, 12], [1, 7, 13], [2, 8, 14], [3, 9, 15], [4, 10, 5], [11]]) {
    const value = group.reduce((bits, index) => (bits << 8) | sum[index]!, 0)
    for (let digit = 0; digit <= group.length; digit++) text += alphabet[(value >> (6 * digit)) & 63]
  }
  return `${magic}${salt}$${text}`
}
