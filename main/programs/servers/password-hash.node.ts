import { sha1 } from '@noble/hashes/legacy.js'
import { compareSync, hashSync } from 'bcryptjs'
import { encodeBase64 } from '../../api/machinery/codec/base64.ts'
import { NotSimulatedError } from '../../kernel/not-simulated.ts'
import type { ProcessContext } from '../../node/runtime/processes/program.ts'
import { cryptSalt, md5Crypt } from '../lib/md5-crypt.ts'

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
  if (hash.startsWith('{SHA}')) return sha1Hash(password) === hash
  if (hash.startsWith('{PLAIN}')) return password === hash.slice(7)
  const scheme = /^(?:\$[56y]\$|\{SSHA\})/.exec(hash)?.[0] ?? (/^[./\w]{13}$/.test(hash) ? 'DES' : undefined)
  return scheme === undefined ? false : `a password hash of type ${scheme}`
}

/** Hashes a password for an htpasswd entry. `cost` is bcrypt's. */
export async function hashPassword(
  context: ProcessContext,
  password: string,
  scheme: 'md5' | 'sha1' | 'bcrypt',
  cost: number,
): Promise<string> {
  if (scheme === 'sha1') return sha1Hash(password)
  if (scheme === 'md5') {
    await context.work(0.3, 3)
    return md5Crypt(password, '$apr1$', cryptSalt(context.random, 8))
  }
  if (cost > costMax) throw new NotSimulatedError(`a bcrypt cost above ${costMax}`, 'the command fails')
  await context.work(2 ** cost * hostMsPerRound)
  return hashSync(password, `$2y$${String(cost).padStart(2, '0')}$${cryptSalt(context.random, 22)}`)
}

const sha1Hash = (password: string): string => `{SHA}${encodeBase64(sha1(encoder.encode(password)))}`
