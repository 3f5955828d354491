import { createHash } from 'node:crypto'
import { encodeBase64Url } from '../../../api/machinery/codec/base64.ts'
import { p256, signEcdsa } from '../../../api/machinery/x509/ecdsa.ts'
import { parsePrivateKey, publicKeyInfo } from '../../../api/machinery/x509/keys.ts'
import { bytesOf } from '../../../api/machinery/x509/numbers.ts'
import { generateHostKey, isSignedBy } from './host-keys.node.ts'
import type { PublicJwk, TokenClaims, Tokens } from './tokens.ts'

/** Generates a service account token signing key, in PEM. */
export const generateTokenKey = (): string => generateHostKey()

/** Signs and verifies ES256 tokens with the given PEM private key. */
export function es256Tokens(privateKeyPem: string): Tokens {
  const key = parsePrivateKey(privateKeyPem)
  if (key?.type !== 'ec' || key.curve !== p256) throw new Error('the token signing key is not a P-256 private key')
  const x = encodeBase64Url(bytesOf(key.point.x, p256.bytes))
  const y = encodeBase64Url(bytesOf(key.point.y, p256.bytes))
  const publicKey: PublicJwk = { kty: 'EC', crv: p256.name, x, y }
  // As upstream: the SHA-256 of the public key's DER.
  const keyId = encodeBase64Url(createHash('sha256').update(publicKeyInfo(key)).digest())
  const header = base64url(JSON.stringify({ alg: 'ES256', kid: keyId }))
  const verified = new Map<string, TokenClaims | undefined>()
  /** Recent tokens that have yet to be used. Their signatures need no check. */
  const issued = new Set<string>()
  return {
    sign(claims) {
      const content = `${header}.${base64url(JSON.stringify(claims))}`
      // Node's signatures are random, and a replay must issue the same tokens.
      const { r, s } = signEcdsa(p256, key.secret, createHash('sha256').update(content).digest())
      const signature = Buffer.concat([bytesOf(r, p256.bytes), bytesOf(s, p256.bytes)])
      const token = `${content}.${encodeBase64Url(signature)}`
      if (issued.size >= verifiedMax) issued.clear()
      issued.add(token)
      return token
    },
    verify(token) {
      if (verified.has(token)) return verified.get(token)
      const claims = issued.delete(token) ? payloadOf(token.split('.')[1]!) : check(token, publicKey)
      verified.set(token, claims)
      if (verified.size > verifiedMax) verified.delete(verified.keys().next().value!)
      return claims
    },
    isSignedBy,
    publicKeys: () => [{ use: 'sig', kty: 'EC', kid: keyId, crv: p256.name, alg: 'ES256', x, y }],
  }
}

/** The size of the verification cache. Verifying a signature takes about 0.1 ms. */
const verifiedMax = 2_000

function check(token: string, publicKey: PublicJwk): TokenClaims | undefined {
  const parts = token.split('.')
  if (parts.length !== 3) return undefined
  const [header, payload, signature] = parts as [string, string, string]
  try {
    const { alg } = JSON.parse(Buffer.from(header, 'base64').toString()) as { alg?: unknown }
    if (alg !== 'ES256') return undefined
    const isValid = isSignedBy(publicKey, alg, Buffer.from(`${header}.${payload}`), Buffer.from(signature, 'base64'))
    return isValid ? payloadOf(payload) : undefined
  } catch {
    return undefined
  }
}

function payloadOf(part: string): TokenClaims {
  return JSON.parse(Buffer.from(part, 'base64').toString()) as TokenClaims
}

function base64url(text: string): string {
  return encodeBase64Url(Buffer.from(text))
}
