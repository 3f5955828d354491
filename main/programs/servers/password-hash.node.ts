import { md5, sha1 } from '@noble/hashes/legacy.js'
import { compareSync } from 'bcryptjs'
import type { ProcessContext } from '../../node/runtime/processes/program.ts'

/** Maximum bcrypt cost. A comparison blocks the whole simulation, and each increment doubles its duration. */
const costMax = 12
const hostMsPerRound = 0.1
const rememberedMax = 100
const passwordMax = 256

const encoder = new TextEncoder()
const remembered = new WeakMap<ProcessContext, Map<string, boolean>>()

/** Checks a password against the hash of an htpasswd entry: bcrypt, MD5, SHA-1 or plain text. */
export async function matchesHash(context: ProcessContext, password: string, hash: string): Promise<boolean> {
  const results = remembered.get(context) ?? new Map<string, boolean>()
  remembered.set(context, results)
  const key = `${hash} ${password}`
  const matches = results.get(key) ?? (await compare(context, password, hash))
  if (typeof matches === 'string') {
    context.notSimulated(matches, 'the login is refused', { manual: 'differences.md#what-programs-lack' })
    return false
  }
  if (results.size === rememberedMax) results.clear()
  results.set(key, matches)
  return matches
}

/** Returns the feature's name if it is not simulated. */
async function compare(context: ProcessContext, password: string, hash: string): Promise<boolean | string> {
  const cost = /^\$2[aby]\$(0[4-9]|[1-3]\d)\$[./A-Za-z0-9]{53}$/.exec(hash)?.[1]
  if (cost !== undefined) {
    if (Number(cost) > costMax) return `a bcrypt cost above ${costMax}`
    await context.work(2 ** Number(cost) * hostMsPerRound)
    return compareSync(password, hash)
  }
  const [, magic, salt] = /^(\$(?:apr)?1\$)([^$]{0,8})\$/.exec(hash) ?? []
  if (magic !== undefined) {
    if (password.length > passwordMax) return `a password of more than ${passwordMax} characters`
    await context.work(0.3, 3)
    return md5Crypt(password, magic, salt!) === hash
  }
  if (hash.startsWith('{SHA}')) return btoa(String.fromCharCode(...sha1(encoder.encode(password)))) === hash.slice(5)
  if (hash.startsWith('{PLAIN}')) return password === hash.slice(7)
  const scheme = /^(?:\$[56y]\$|\{SSHA\})/.exec(hash)?.[0] ?? (/^[./\w]{13}$/.test(hash) ? 'DES' : undefined)
  return scheme === undefined ? false : `a password hash of type ${scheme}`
}

const alphabet = './0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz'

function md5Crypt(password: string, magic: string, salt: string): string {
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
