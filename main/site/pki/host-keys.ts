/** The browser's twin of the API server's `pki/host-keys.node.ts`. These keys never protect a real connection. */
import { ed25519 } from '@noble/curves/ed25519.js'
import type { CertificateRequest } from '../../api/kinds/certificates/certificate-request.ts'
import { curves, p256, verifiesEcdsa } from '../../api/machinery/x509/ecdsa.ts'
import { signerOf, type Signer } from '../../api/machinery/x509/issue.ts'
import {
  generateKey,
  parsePrivateKey,
  parsePublicKey,
  privateKeyPem,
  publicKeyInfo,
  signatureAlgorithmId,
  verifies,
  type DigestBits,
} from '../../api/machinery/x509/keys.ts'
import { bigEndian, bytesOf, power } from '../../api/machinery/x509/numbers.ts'
import { verifiesRsa, type RsaPublicKey } from '../../api/machinery/x509/rsa.ts'
import type { PublicJwk } from '../../control-plane/apiserver/pki/tokens.ts'
import { createHash, randomBytes } from '../node/crypto.ts'

const sha1Id = '1.3.14.3.2.26'
const ed25519KeyBytes = 32

const numberOf = (base64url: string): bigint => bigEndian(Buffer.from(base64url, 'base64'))
const digestOf = (hash: string, ...parts: Uint8Array[]): Buffer =>
  createHash(hash).update(Buffer.concat(parts)).digest()

export const generateHostKey = (): string =>
  privateKeyPem(generateKey({ uint32: () => randomBytes(4).readUInt32LE(0) }, { curve: p256 }))

export const infoOf = (pem: string): Uint8Array => publicKeyInfo(parsePrivateKey(pem)!)

export const hostSigner = (pem: string): Signer => signerOf(parsePrivateKey(pem)!)

export function isSignedBy(jwk: PublicJwk, algorithm: string, signed: Uint8Array, signature: Uint8Array): boolean {
  if ((jwk.kty === 'EC') !== algorithm.startsWith('ES')) return false
  const bits = Number(algorithm.slice(2)) as DigestBits
  try {
    if (jwk.kty === 'RSA') {
      const key = { type: 'rsa', modulus: numberOf(jwk.n), exponent: numberOf(jwk.e) } as const
      return algorithm.startsWith('PS')
        ? verifiesPss(key, `sha${bits}`, signed, signature)
        : verifies(key, signatureAlgorithmId('rsa', bits), signed, signature)
    }
    const curve = curves.find(({ name }) => name === jwk.crv)
    if (!curve || signature.length !== 2 * curve.bytes) return false
    return verifiesEcdsa(curve, { x: numberOf(jwk.x), y: numberOf(jwk.y) }, digestOf(`sha${bits}`, signed), {
      r: bigEndian(signature.subarray(0, curve.bytes)),
      s: bigEndian(signature.subarray(curve.bytes)),
    })
  } catch {
    return false
  }
}

export function isSelfSigned(
  { algorithm, signed, publicKey, signature }: CertificateRequest,
  hash: string | null,
): boolean {
  try {
    if (hash === null) return ed25519.verify(signature, signed, publicKey.subarray(-ed25519KeyBytes))
    const key = parsePublicKey(publicKey)
    if (hash === 'sha1') return key?.type === 'rsa' && verifiesRsa(key, sha1Id, digestOf(hash, signed), signature)
    return verifies(key, algorithm, signed, signature)
  } catch {
    return false
  }
}

/** RSASSA-PSS with a salt of any length (RFC 8017, 9.1.2). Web Crypto has it, but not synchronously. */
function verifiesPss(
  { modulus, exponent }: RsaPublicKey,
  hash: string,
  signed: Uint8Array,
  signature: Uint8Array,
): boolean {
  const bits = modulus.toString(2).length - 1
  const value = power(bigEndian(signature), exponent, modulus)
  if (bigEndian(signature) >= modulus || value >> BigInt(bits) !== 0n || (value & 0xffn) !== 0xbcn) return false
  const encoded = bytesOf(value, Math.ceil(bits / 8))
  const digest = digestOf(hash, signed)
  const seed = encoded.subarray(-digest.length - 1, -1)
  const mask = Buffer.concat(
    Array.from({ length: Math.ceil(encoded.length / digest.length) }, (_, index) =>
      digestOf(hash, seed, bytesOf(BigInt(index), 4)),
    ),
  )
  const block = encoded.subarray(0, -digest.length - 1).map((byte, at) => byte ^ mask[at]!)
  block[0]! &= 0xff >> (8 * encoded.length - bits)
  const separator = block.findIndex((byte) => byte !== 0)
  return (
    block[separator] === 1 &&
    digestOf(hash, new Uint8Array(8), digest, block.subarray(separator + 1)).equals(Buffer.from(seed))
  )
}
