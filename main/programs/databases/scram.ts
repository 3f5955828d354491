import { decodeBase64, encodeBase64 } from '../../api/machinery/codec/base64.ts'
import { hmacSha256 } from '../../api/machinery/hmac-sha256.ts'
import { sha256Bytes } from '../../api/machinery/sha256.ts'

/** SCRAM-SHA-256 (RFC 5802, 7677) password authentication, for MongoDB and PostgreSQL. */

const encoder = new TextEncoder()

export interface ScramSecret {
  /** Base64-encoded, as are `storedKey` and `serverKey`. */
  readonly salt: string
  readonly iterations: number
  readonly storedKey: string
  readonly serverKey: string
}

const xor = (a: Uint8Array, b: Uint8Array): Uint8Array => a.map((byte, at) => byte ^ b[at]!)

/** A cache of recent salted passwords, because the PBKDF2 iterations are expensive. */
const salted = new Map<string, Uint8Array>()
const saltedMax = 64

function saltedPassword(password: string, salt: string, iterations: number): Uint8Array {
  const name = `${iterations} ${salt} ${password}`
  const known = salted.get(name)
  if (known) return known
  const key = encoder.encode(password)
  const start = decodeBase64(salt)
  const first = new Uint8Array(start.length + 4)
  first.set(start)
  first[first.length - 1] = 1
  let round = hmacSha256(key, first)
  let result = round
  for (let count = 1; count < iterations; count++) {
    round = hmacSha256(key, round)
    result = xor(result, round)
  }
  if (salted.size >= saltedMax) salted.delete(salted.keys().next().value!)
  salted.set(name, result)
  return result
}

/** Derives the credentials that a server stores in place of a password. */
export function scramSecret(password: string, salt: string, iterations: number): ScramSecret {
  const whole = saltedPassword(password, salt, iterations)
  return {
    salt,
    iterations,
    storedKey: encodeBase64(sha256Bytes(hmacSha256(whole, encoder.encode('Client Key')))),
    serverKey: encodeBase64(hmacSha256(whole, encoder.encode('Server Key'))),
  }
}

function attributes(message: string): Readonly<Record<string, string>> {
  return Object.fromEntries(message.split(',').map((part) => [part.slice(0, 1), part.slice(2)]))
}

/** The server side of one SCRAM authentication exchange. */
export class ScramServer {
  readonly user: string
  /** The server-first message, which carries the nonce, salt and iteration count. */
  readonly challenge: string
  readonly #secret: ScramSecret
  readonly #first: string

  /**
   * `first` is the client-first message, `n,,n=user,r=nonce`. `secretOf` must return a secret even for unknown users.
   */
  constructor(first: string, nonce: string, secretOf: (user: string) => ScramSecret) {
    this.#first = first.replace(/^[^,]*,[^,]*,/, '')
    const { n = '', r = '' } = attributes(this.#first)
    this.user = n.replaceAll('=2C', ',').replaceAll('=3D', '=')
    this.#secret = secretOf(this.user)
    this.challenge = `r=${r}${nonce},s=${this.#secret.salt},i=${this.#secret.iterations}`
  }

  /** Verifies the client-final message. Returns the server-final message, or undefined if the proof is invalid. */
  finish(final: string): string | undefined {
    const { p = '', r = '' } = attributes(final)
    if (!this.challenge.startsWith(`r=${r},`)) return undefined
    const message = encoder.encode(`${this.#first},${this.challenge},${final.slice(0, final.lastIndexOf(',p='))}`)
    const stored = decodeBase64(this.#secret.storedKey)
    const clientKey = xor(decodeBase64(p), hmacSha256(stored, message))
    if (encodeBase64(sha256Bytes(clientKey)) !== this.#secret.storedKey) return undefined
    return `v=${encodeBase64(hmacSha256(decodeBase64(this.#secret.serverKey), message))}`
  }
}

/** Builds the client-final message from the client-first message, the server's challenge and the password. */
export function scramProof(first: string, challenge: string, password: string): string {
  const { r = '', s = '', i = '1' } = attributes(challenge)
  const whole = saltedPassword(password, s, Number(i))
  const clientKey = hmacSha256(whole, encoder.encode('Client Key'))
  const final = `c=biws,r=${r}`
  const message = encoder.encode(`${first.replace(/^n,,/, '')},${challenge},${final}`)
  return `${final},p=${encodeBase64(xor(clientKey, hmacSha256(sha256Bytes(clientKey), message)))}`
}
