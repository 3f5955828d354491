/** The key operations that use Node's cryptography. The site replaces this file with `site/pki/host-keys.ts`. */
import { constants, createPrivateKey, createPublicKey, generateKeyPairSync, sign, verify } from 'node:crypto'
import type { KeyObject } from 'node:crypto'
import type { CertificateRequest } from '../../../api/kinds/certificates/certificate-request.ts'
import type { Signer } from '../../../api/machinery/x509/issue.ts'
import type { PublicJwk } from './tokens.ts'

/** A P-256 private key in PEM, from the host's randomness. */
export function generateHostKey(): string {
  return generateKeyPairSync('ec', {
    namedCurve: 'P-256',
    privateKeyEncoding: { type: 'pkcs8', format: 'pem' },
    publicKeyEncoding: { type: 'spki', format: 'pem' },
  }).privateKey
}

/** The SubjectPublicKeyInfo of a private key. */
export const infoOf = (pem: string): Uint8Array =>
  new Uint8Array(createPublicKey(pem).export({ type: 'spki', format: 'der' }))

export function hostSigner(pem: string): Signer {
  const key = createPrivateKey(pem)
  return { type: 'ec', sign: (bytes) => new Uint8Array(sign('sha256', bytes, key)) }
}

/** Caches the Node KeyObject for each JWK while that JWK is referenced. */
const keyObjects = new WeakMap<PublicJwk, KeyObject>()

/** See `Tokens.isSignedBy`. */
export function isSignedBy(jwk: PublicJwk, algorithm: string, signed: Uint8Array, signature: Uint8Array): boolean {
  if ((jwk.kty === 'EC') !== algorithm.startsWith('ES')) return false
  const padding = algorithm.startsWith('PS')
    ? { padding: constants.RSA_PKCS1_PSS_PADDING, saltLength: constants.RSA_PSS_SALTLEN_AUTO }
    : {}
  try {
    let key = keyObjects.get(jwk)
    if (!key) keyObjects.set(jwk, (key = createPublicKey({ key: jwk, format: 'jwk' })))
    return verify(`sha${algorithm.slice(2)}`, signed, { key, dsaEncoding: 'ieee-p1363', ...padding }, signature)
  } catch {
    return false
  }
}

/** Whether a request is signed with its own key. `hash` is null for Ed25519. */
export function isSelfSigned({ signed, publicKey, signature }: CertificateRequest, hash: string | null): boolean {
  try {
    return verify(
      hash,
      signed,
      createPublicKey({ key: Buffer.from(publicKey), format: 'der', type: 'spki' }),
      signature,
    )
  } catch {
    return false
  }
}
