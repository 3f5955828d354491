/** Signs and verifies service account tokens with the key files that a component's flags name. */
import { decodeBase64, encodeBase64Url } from '../../../api/machinery/codec/base64.ts'
import { keyFingerprint } from '../../../api/machinery/secret-fingerprint.ts'
import { sha256Bytes } from '../../../api/machinery/sha256.ts'
import { certificatesOf } from '../../../api/machinery/x509/certificate.ts'
import { p256, signEcdsa } from '../../../api/machinery/x509/ecdsa.ts'
import {
  isKeyPair,
  parsePrivateKey,
  parsePublicKey,
  signWith,
  type PrivateKey,
  type PublicKey,
} from '../../../api/machinery/x509/keys.ts'
import { bytesOf } from '../../../api/machinery/x509/numbers.ts'
import { pemBlocks } from '../../../api/machinery/x509/pem.ts'
import type { PublicJwk, TokenClaims, Tokens } from './tokens.ts'
import { NotSimulatedError } from '../../../kernel/not-simulated.ts'

/** The public keys in a PEM file of public keys, certificates or a private key. */
export function publicKeysOf(pem: string): PublicKey[] {
  return [
    ...pemBlocks(pem).map(({ type, bytes }) => (type === 'PUBLIC KEY' ? parsePublicKey(bytes) : undefined)),
    ...certificatesOf(pem).map(({ publicKey }) => publicKey),
    parsePrivateKey(pem),
  ].filter((key) => key !== undefined)
}

/** `lab` is the native, faster implementation for the lab's own key (PEM), and is used for that key. */
export function fileTokens(
  lab: { readonly tokens: Tokens; readonly key: string | undefined },
  signingKey: PrivateKey,
  publicKeys: readonly PublicKey[],
): Tokens {
  if (signingKey.type === 'ec' && signingKey.curve !== p256)
    throw new NotSimulatedError(
      `signing service account tokens with a ${signingKey.curve.name} key`,
      'use RSA or P-256',
    )
  const labKey = parsePrivateKey(lab.key ?? '')
  const isLabKey = (key: PublicKey): boolean => labKey !== undefined && isKeyPair(labKey, key)
  const trustsLabKey = publicKeys.some(isLabKey)
  const others = publicKeys
    .filter((key) => !isLabKey(key))
    .map((key) => ({ use: 'sig', ...headerOf(key), ...jwkOf(key) }))
  const verifyWithOthers = (token: string): TokenClaims | undefined => {
    const [, signed, payload = '', signature = ''] = /^([\w-]+\.([\w-]+))\.([\w-]+)$/.exec(token) ?? []
    try {
      const isValid = others.some((key) =>
        lab.tokens.isSignedBy(key, key.alg, encoder.encode(signed), decode(signature)),
      )
      return isValid ? (JSON.parse(new TextDecoder().decode(decode(payload))) as TokenClaims) : undefined
    } catch {
      return undefined
    }
  }
  return {
    sign: isLabKey(signingKey) ? (claims) => lab.tokens.sign(claims) : (claims) => sign(signingKey, claims),
    verify: (token) => (trustsLabKey ? lab.tokens.verify(token) : undefined) ?? verifyWithOthers(token),
    isSignedBy: (...args) => lab.tokens.isSignedBy(...args),
    publicKeys: () => [...(trustsLabKey ? lab.tokens.publicKeys() : []), ...others],
  }
}

const encoder = new TextEncoder()
const decode = (text: string): Uint8Array =>
  decodeBase64(
    text
      .replaceAll('-', '+')
      .replaceAll('_', '/')
      .padEnd(Math.ceil(text.length / 4) * 4, '='),
  )

function sign(key: PrivateKey, claims: object): string {
  const content = [headerOf(key), claims].map((part) => encodeBase64Url(encoder.encode(JSON.stringify(part)))).join('.')
  const bytes = encoder.encode(content)
  if (key.type === 'rsa') return `${content}.${encodeBase64Url(signWith(key, bytes).signature)}`
  const { r, s } = signEcdsa(key.curve, key.secret, sha256Bytes(bytes))
  return `${content}.${encodeBase64Url(Uint8Array.of(...bytesOf(r, key.curve.bytes), ...bytesOf(s, key.curve.bytes)))}`
}

function headerOf(key: PublicKey): { alg: string; kid: string } {
  const alg = key.type === 'rsa' ? 'RS256' : { 'P-256': 'ES256', 'P-384': 'ES384', 'P-521': 'ES512' }[key.curve.name]
  return { alg, kid: keyFingerprint(key) }
}

function jwkOf(key: PublicKey): PublicJwk {
  if (key.type === 'rsa')
    return { kty: 'RSA', n: encodeBase64Url(bytesOf(key.modulus)), e: encodeBase64Url(bytesOf(key.exponent)) }
  const { curve, point } = key
  return {
    kty: 'EC',
    crv: curve.name,
    x: encodeBase64Url(bytesOf(point.x, curve.bytes)),
    y: encodeBase64Url(bytesOf(point.y, curve.bytes)),
  }
}
