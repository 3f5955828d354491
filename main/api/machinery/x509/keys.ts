/** Key encoding (PEM and DER), signing and verification. */
import { sha256Bytes } from '../sha256.ts'
import { sha384Bytes, sha512Bytes } from '../sha512.ts'
import {
  bitStringBytes,
  derElement,
  derElements,
  DerError,
  derTag,
  expectTag,
  objectIdentifierText,
  type DerElement,
} from './der.ts'
import { bits, element, integer, objectIdentifier, octets, sequence } from './der-writer.ts'
import { curves, publicPoint, signEcdsa, verifiesEcdsaMessage, type Curve, type CurvePoint } from './ecdsa.ts'
import { bigEndian, bytesOf, mod, inverse, randomNumber, type RandomSource } from './numbers.ts'
import { pemBlocks, pemText } from './pem.ts'
import { generateRsa, signRsa, verifiesRsa, type RsaPrivateKey, type RsaPublicKey } from './rsa.ts'

export type PublicKey =
  ({ readonly type: 'rsa' } & RsaPublicKey) | { readonly type: 'ec'; readonly curve: Curve; readonly point: CurvePoint }
export type PrivateKey =
  | ({ readonly type: 'rsa' } & RsaPrivateKey)
  | { readonly type: 'ec'; readonly curve: Curve; readonly secret: bigint; readonly point: CurvePoint }

const rsaId = '1.2.840.113549.1.1.1'
const ecId = '1.2.840.10045.2.1'

interface SignatureAlgorithm {
  readonly type: PublicKey['type']
  /** OpenSSL's name. */
  readonly name: string
  readonly digest: (bytes: Uint8Array) => Uint8Array
  readonly hash: string
  readonly digestId: string
}

const sha2 = {
  256: { hash: 'sha256', digest: sha256Bytes, digestId: '2.16.840.1.101.3.4.2.1' },
  384: { hash: 'sha384', digest: sha384Bytes, digestId: '2.16.840.1.101.3.4.2.2' },
  512: { hash: 'sha512', digest: sha512Bytes, digestId: '2.16.840.1.101.3.4.2.3' },
} as const

const algorithms: Readonly<Record<string, SignatureAlgorithm>> = {
  '1.2.840.113549.1.1.11': { type: 'rsa', name: 'sha256WithRSAEncryption', ...sha2[256] },
  '1.2.840.113549.1.1.12': { type: 'rsa', name: 'sha384WithRSAEncryption', ...sha2[384] },
  '1.2.840.113549.1.1.13': { type: 'rsa', name: 'sha512WithRSAEncryption', ...sha2[512] },
  '1.2.840.10045.4.3.2': { type: 'ec', name: 'ecdsa-with-SHA256', ...sha2[256] },
  '1.2.840.10045.4.3.3': { type: 'ec', name: 'ecdsa-with-SHA384', ...sha2[384] },
  '1.2.840.10045.4.3.4': { type: 'ec', name: 'ecdsa-with-SHA512', ...sha2[512] },
}

/** OpenSSL's name for a signature algorithm, or the OID if it is unknown. */
export const algorithmName = (id: string): string => algorithms[id]?.name ?? id

/**
 * Parses a SubjectPublicKeyInfo. Returns undefined for an unsupported key type, and throws DerError for malformed
 * input.
 */
export function parsePublicKey(info: Uint8Array): PublicKey | undefined {
  const [algorithm, key] = derElements(derElement(info, derTag.sequence).content)
  const [id, parameters] = derElements(expectTag(algorithm, derTag.sequence).content)
  const bytes = bitStringBytes(expectTag(key, derTag.bitString))
  if (objectIdentifierText(expectTag(id, derTag.objectIdentifier)) === rsaId) {
    const [modulus, exponent] = derElements(derElement(bytes, derTag.sequence).content).map(numberOf)
    return { type: 'rsa', modulus: modulus!, exponent: exponent! }
  }
  const curve = parameters && curveOf(parameters)
  return curve && { type: 'ec', curve, point: pointOf(curve, bytes) }
}

export function publicKeyInfo(key: PublicKey | PrivateKey): Uint8Array {
  if (key.type === 'rsa')
    return sequence(
      sequence(objectIdentifier(rsaId), element(0x05)),
      bits(sequence(number(key.modulus), number(key.exponent))),
    )
  return sequence(
    sequence(objectIdentifier(ecId), objectIdentifier(key.curve.id)),
    bits(pointBytes(key.curve, key.point)),
  )
}

/** Whether the private key matches the public key. */
export function isKeyPair(key: PrivateKey, other: PublicKey | undefined): boolean {
  if (!other || key.type !== other.type) return false
  if (key.type === 'rsa') return other.type === 'rsa' && key.modulus === other.modulus
  return other.type === 'ec' && key.point.x === other.point.x && key.point.y === other.point.y
}

/** The first private key in a PEM string (PKCS #8, PKCS #1 or SEC 1), or undefined if it is missing or invalid. */
export function parsePrivateKey(pem: string): PrivateKey | undefined {
  const block = pemBlocks(pem).find(({ type }) => type.endsWith('PRIVATE KEY'))
  if (!block) return undefined
  try {
    if (block.type === 'RSA PRIVATE KEY') return rsaKey(block.bytes)
    if (block.type === 'EC PRIVATE KEY') return ecKey(block.bytes, undefined)
    const [, algorithm, inner] = derElements(derElement(block.bytes, derTag.sequence).content)
    const [id, parameters] = derElements(expectTag(algorithm, derTag.sequence).content)
    const { content } = expectTag(inner, derTag.octetString)
    return objectIdentifierText(id!) === rsaId ? rsaKey(content) : ecKey(content, parameters)
  } catch (error) {
    if (error instanceof DerError) return undefined
    throw error
  }
}

/** PKCS #8 in PEM, as `openssl req` and `openssl genpkey` write keys. */
export function privateKeyPem(key: PrivateKey): string {
  const algorithm =
    key.type === 'rsa'
      ? sequence(objectIdentifier(rsaId), element(0x05))
      : sequence(objectIdentifier(ecId), objectIdentifier(key.curve.id))
  return pemText(
    'PRIVATE KEY',
    sequence(integer(Uint8Array.of(0)), algorithm, octets(key.type === 'rsa' ? rsaBytes(key) : ecBytes(key, false))),
  )
}

/** PKCS #1 or SEC 1 in PEM: `RSA PRIVATE KEY`, `EC PRIVATE KEY`. */
export function traditionalKeyPem(key: PrivateKey): string {
  return key.type === 'rsa' ? pemText('RSA PRIVATE KEY', rsaBytes(key)) : pemText('EC PRIVATE KEY', ecBytes(key, true))
}

export function generateKey(
  random: RandomSource,
  kind: { readonly rsaBits: number } | { readonly curve: Curve },
): PrivateKey {
  if ('rsaBits' in kind) return { type: 'rsa', ...generateRsa(random, kind.rsaBits) }
  const { curve } = kind
  const secret = 1n + mod(randomNumber(random, curve.bytes * 8 + 64), curve.order - 1n)
  return { type: 'ec', curve, secret, point: publicPoint(curve, secret) }
}

/** Recent ECDSA signatures by their `r`. A new certificate is verified at once, which costs more than signing it. */
const ownSignatures = new Map<bigint, { key: PublicKey & { type: 'ec' }; s: bigint; digest: bigint }>()
const ownSignaturesMax = 500

export type DigestBits = keyof typeof sha2

export const signatureAlgorithmId = (type: PublicKey['type'], bits: DigestBits = 256): string =>
  Object.keys(algorithms).find((id) => algorithms[id]!.type === type && algorithms[id]!.hash === sha2[bits].hash)!

/** A signature with SHA-2, and the identifier of its algorithm. */
export function signWith(
  key: PrivateKey,
  bytes: Uint8Array,
  digestBits: DigestBits = 256,
): { readonly algorithm: string; readonly signature: Uint8Array } {
  const digest = sha2[digestBits].digest(bytes)
  const algorithm = signatureAlgorithmId(key.type, digestBits)
  if (key.type === 'rsa') return { algorithm, signature: signRsa(key, sha2[digestBits].digestId, digest) }
  const { r, s } = signEcdsa(key.curve, key.secret, digest)
  if (ownSignatures.size >= ownSignaturesMax) ownSignatures.clear()
  ownSignatures.set(r, { key, s, digest: bigEndian(digest) })
  return { algorithm, signature: sequence(number(r), number(s)) }
}

/** Whether the signature is valid. False for unsupported algorithms. */
export function verifies(
  key: PublicKey | undefined,
  algorithmId: string,
  bytes: Uint8Array,
  signature: Uint8Array,
): boolean {
  const algorithm = algorithms[algorithmId]
  if (!key || algorithm?.type !== key.type) return false
  if (key.type === 'rsa') return verifiesRsa(key, algorithm.digestId, algorithm.digest(bytes), signature)
  try {
    const [r, s] = derElements(derElement(signature, derTag.sequence).content).map(numberOf)
    if (r === undefined || s === undefined) return false
    const own = ownSignatures.get(r)
    const isOwn =
      own?.s === s &&
      own.key.curve === key.curve &&
      own.key.point.x === key.point.x &&
      own.key.point.y === key.point.y &&
      algorithm.digest === sha256Bytes &&
      own.digest === bigEndian(sha256Bytes(bytes))
    return isOwn || verifiesEcdsaMessage(key.curve, key.point, algorithm, bytes, { r, s })
  } catch (error) {
    if (error instanceof DerError) return false
    throw error
  }
}

const number = (value: bigint): Uint8Array => integer(bytesOf(value))
const numberOf = (part: DerElement): bigint => bigEndian(expectTag(part, derTag.integer).content)

function curveOf(parameters: DerElement): Curve | undefined {
  const id = parameters.tag === derTag.objectIdentifier ? objectIdentifierText(parameters) : ''
  return curves.find((curve) => curve.id === id)
}

function pointOf(curve: Curve, bytes: Uint8Array): CurvePoint {
  if (bytes[0] !== 4 || bytes.length !== 1 + 2 * curve.bytes)
    throw new DerError('x509: failed to unmarshal elliptic curve point')
  return { x: bigEndian(bytes.subarray(1, 1 + curve.bytes)), y: bigEndian(bytes.subarray(1 + curve.bytes)) }
}

const pointBytes = (curve: Curve, { x, y }: CurvePoint): Uint8Array =>
  Uint8Array.of(4, ...bytesOf(x, curve.bytes), ...bytesOf(y, curve.bytes))

function rsaKey(bytes: Uint8Array): PrivateKey {
  const [, modulus, exponent, secret, p, q] = derElements(derElement(bytes, derTag.sequence).content).map(numberOf)
  return { type: 'rsa', modulus: modulus!, exponent: exponent!, secret: secret!, primes: [p!, q!] }
}

function rsaBytes({ modulus, exponent, secret, primes: [p, q] }: RsaPrivateKey): Uint8Array {
  return sequence(
    ...[0n, modulus, exponent, secret, p, q, secret % (p - 1n), secret % (q - 1n), inverse(q, p)].map(number),
  )
}

function ecKey(bytes: Uint8Array, parameters: DerElement | undefined): PrivateKey | undefined {
  const [, secretBytes, ...rest] = derElements(derElement(bytes, derTag.sequence).content)
  const named = parameters ?? derElements(rest.find(({ tag }) => tag === 0xa0)?.content ?? new Uint8Array())[0]
  const curve = named && curveOf(named)
  if (!curve) return undefined
  const secret = bigEndian(expectTag(secretBytes, derTag.octetString).content)
  return { type: 'ec', curve, secret, point: publicPoint(curve, secret) }
}

function ecBytes({ curve, secret, point }: Extract<PrivateKey, { type: 'ec' }>, withCurve: boolean): Uint8Array {
  return sequence(
    integer(Uint8Array.of(1)),
    octets(bytesOf(secret, curve.bytes)),
    ...(withCurve ? [element(0xa0, objectIdentifier(curve.id))] : []),
    element(0xa1, bits(pointBytes(curve, point))),
  )
}
