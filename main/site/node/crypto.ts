/** The part of `node:crypto` that a lab uses. Web Crypto is asynchronous, and mostly absent on plain http. */
import { ctr } from '@noble/ciphers/aes.js'
import { equalBytes } from '@noble/ciphers/utils.js'
import { hmac } from '@noble/hashes/hmac.js'
import { sha1 } from '@noble/hashes/legacy.js'
import { sha256, sha384, sha512 } from '@noble/hashes/sha2.js'
import { randomBytes as hostBytes, type CHash } from '@noble/hashes/utils.js'
import { bigEndian, bytesOf } from '../../api/machinery/x509/numbers.ts'

type Data = string | Uint8Array

interface HashState {
  update(bytes: Uint8Array): unknown
  digest(): Uint8Array
}

const hashes = new Map<string, CHash>(Object.entries({ sha1, sha256, sha384, sha512 }))
const aesBlockBytes = 16

const encode = (data: Data): Uint8Array => (typeof data === 'string' ? new TextEncoder().encode(data) : data)

function hashNamed(name: string): CHash {
  const hash = hashes.get(name)
  if (!hash) throw new Error(`The hash ${name} needs the desktop app`)
  return hash
}

class Hash {
  readonly #state: HashState

  constructor(state: HashState) {
    this.#state = state
  }

  update(data: Data): this {
    this.#state.update(encode(data))
    return this
  }

  digest(): Buffer
  digest(encoding: 'hex' | 'base64'): string
  digest(encoding?: 'hex' | 'base64'): Buffer | string {
    const bytes = Buffer.from(this.#state.digest())
    return encoding ? bytes.toString(encoding) : bytes
  }
}

export const createHash = (name: string): Hash => new Hash(hashNamed(name).create())

export const createHmac = (name: string, key: Data): Hash => new Hash(hmac.create(hashNamed(name), encode(key)))

export function createCipheriv(name: string, key: Uint8Array, iv: Uint8Array): { update(bytes: Uint8Array): Buffer } {
  if (name !== 'aes-256-ctr') throw new Error(`The cipher ${name} needs the desktop app`)
  let position = 0
  return {
    // The library encrypts only whole messages, so each part starts at the counter of its first block.
    update(bytes) {
      const counter = BigInt.asUintN(128, bigEndian(iv) + BigInt(Math.floor(position / aesBlockBytes)))
      const skipped = position % aesBlockBytes
      const padded = new Uint8Array(skipped + bytes.length)
      padded.set(bytes, skipped)
      position += bytes.length
      return Buffer.from(ctr(key, bytesOf(counter, aesBlockBytes)).encrypt(padded).subarray(skipped))
    },
  }
}

export const randomBytes = (length: number): Buffer => Buffer.from(hostBytes(length))

export function randomUUID(): string {
  const bytes = randomBytes(16)
  bytes[6] = (bytes[6]! & 0x0f) | 0x40
  bytes[8] = (bytes[8]! & 0x3f) | 0x80
  return bytes.toString('hex').replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-')
}

export function timingSafeEqual(one: Uint8Array, other: Uint8Array): boolean {
  if (one.length !== other.length) throw new RangeError('Input buffers must have the same byte length')
  return equalBytes(one, other)
}
