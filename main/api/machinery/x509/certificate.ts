/** Parses X.509 certificates (RFC 5280). */
import {
  bitStringBytes,
  derElement,
  derElements,
  derTag,
  DerError,
  expectTag,
  objectIdentifierText,
  type DerElement,
} from './der.ts'
import { parsePublicKey, type PublicKey } from './keys.ts'
import { nameText, parseName, type DistinguishedName } from './name.ts'
import { pemBlocks } from './pem.ts'

export interface Certificate {
  readonly der: Uint8Array
  /** The signed data (TBSCertificate), the signature algorithm and the signature. */
  readonly signed: Uint8Array
  readonly algorithm: string
  readonly signature: Uint8Array
  /** 1 to 3. */
  readonly version: number
  readonly serial: Uint8Array
  readonly issuer: DistinguishedName
  readonly subject: DistinguishedName
  /** Ms since the epoch. */
  readonly notBefore: number
  readonly notAfter: number
  /** SubjectPublicKeyInfo. */
  readonly publicKeyInfo: Uint8Array
  readonly publicKey: PublicKey | undefined
  readonly alternativeNames: AlternativeNames
  /** Undefined if there is no basicConstraints extension. */
  readonly isAuthority: boolean | undefined
  readonly pathLength: number | undefined
  /** Key usage bits, most significant first. Undefined allows any usage. */
  readonly keyUsage: number | undefined
  /** Object identifiers. Undefined allows any usage. */
  readonly extendedKeyUsage: readonly string[] | undefined
  readonly subjectKeyId: Uint8Array | undefined
  readonly authorityKeyId: Uint8Array | undefined
  /** The raw extensions, for tools that print them. */
  readonly extensions: readonly CertificateExtension[]
}

export interface CertificateExtension {
  readonly id: string
  readonly critical: boolean
  readonly value: Uint8Array
}

export interface AlternativeNames {
  readonly dnsNames: readonly string[]
  readonly ipAddresses: readonly string[]
  readonly emailAddresses: readonly string[]
  readonly uris: readonly string[]
}

export const extensionId = {
  subjectKeyId: '2.5.29.14',
  keyUsage: '2.5.29.15',
  alternativeNames: '2.5.29.17',
  basicConstraints: '2.5.29.19',
  authorityKeyId: '2.5.29.35',
  extendedKeyUsage: '2.5.29.37',
  netscapeType: '2.16.840.1.113730.1.1',
  netscapeComment: '2.16.840.1.113730.1.13',
} as const
export const keyUsageBit = {
  digitalSignature: 0x8000,
  keyEncipherment: 0x2000,
  certificateSign: 0x0400,
  crlSign: 0x0200,
} as const

const decoder = new TextDecoder()

/** Throws DerError for an invalid certificate. */
export function parseCertificate(der: Uint8Array): Certificate {
  const [body, algorithm, signature] = derElements(derElement(der, derTag.sequence).content)
  const parts = derElements(expectTag(body, derTag.sequence).content)
  const version = parts[0]?.tag === 0xa0 ? derElements(parts.shift()!.content)[0]!.content[0]! + 1 : 1
  const [serial, , issuer, validity, subject, key, ...rest] = parts
  const [notBefore, notAfter] = derElements(expectTag(validity, derTag.sequence).content)
  const extensions = derElements(rest.find(({ tag }) => tag === 0xa3)?.content ?? new Uint8Array())
    .flatMap(({ content }) => derElements(content))
    .map(extensionOf)
  const valueOf = (id: string): Uint8Array | undefined => extensions.find((each) => each.id === id)?.value
  const constraints = valueOf(extensionId.basicConstraints)
  const constraintParts = constraints && derElements(derElement(constraints, derTag.sequence).content)
  const usage = valueOf(extensionId.keyUsage)
  const extended = valueOf(extensionId.extendedKeyUsage)
  const keyId = valueOf(extensionId.subjectKeyId)
  const issuerKeyId = valueOf(extensionId.authorityKeyId)
  return {
    der,
    signed: body!.whole,
    algorithm: objectIdentifierText(
      expectTag(derElements(expectTag(algorithm, derTag.sequence).content)[0], derTag.objectIdentifier),
    ),
    signature: bitStringBytes(expectTag(signature, derTag.bitString)),
    version,
    serial: expectTag(serial, derTag.integer).content,
    issuer: parseName(expectTag(issuer, derTag.sequence)),
    subject: parseName(expectTag(subject, derTag.sequence)),
    notBefore: timeOf(notBefore!),
    notAfter: timeOf(notAfter!),
    publicKeyInfo: expectTag(key, derTag.sequence).whole,
    publicKey: parsePublicKey(key!.whole),
    alternativeNames: alternativeNamesOf(valueOf(extensionId.alternativeNames)),
    isAuthority: constraintParts && constraintParts.some(({ tag, content }) => tag === 0x01 && content[0] !== 0),
    pathLength: constraintParts?.find(({ tag }) => tag === derTag.integer)?.content[0],
    keyUsage: usage && flagsOf(bitStringBytes(derElement(usage, derTag.bitString))),
    extendedKeyUsage: extended && derElements(derElement(extended, derTag.sequence).content).map(objectIdentifierText),
    subjectKeyId: keyId && derElement(keyId, derTag.octetString).content,
    authorityKeyId:
      issuerKeyId &&
      derElements(derElement(issuerKeyId, derTag.sequence).content).find(({ tag }) => tag === 0x80)?.content,
    extensions,
  }
}

const known = new Map<string, readonly Certificate[]>()
const knownMax = 500

/** The certificates in a PEM string, in order, cached. Invalid ones are skipped, as in Go's AppendCertsFromPEM. */
export function certificatesOf(pem: string): readonly Certificate[] {
  const before = known.get(pem)
  if (before) return before
  const found = pemBlocks(pem).flatMap(({ type, bytes }) => {
    if (type !== 'CERTIFICATE') return []
    try {
      return [parseCertificate(bytes)]
    } catch (error) {
      if (error instanceof DerError) return []
      throw error
    }
  })
  if (known.size >= knownMax) known.clear()
  known.set(pem, found)
  return found
}

/** Whether issuer equals subject. The signature is not checked. */
export const isSelfIssued = ({ issuer, subject }: Certificate): boolean => nameText(issuer) === nameText(subject)

export function alternativeNamesOf(value: Uint8Array | undefined): AlternativeNames {
  const found = {
    dnsNames: [] as string[],
    ipAddresses: [] as string[],
    emailAddresses: [] as string[],
    uris: [] as string[],
  }
  if (!value) return found
  for (const { tag, content } of derElements(derElement(value, derTag.sequence).content)) {
    if (tag === 0x81) found.emailAddresses.push(decoder.decode(content))
    else if (tag === 0x82) found.dnsNames.push(decoder.decode(content))
    else if (tag === 0x86) found.uris.push(decoder.decode(content))
    else if (tag === 0x87) found.ipAddresses.push(addressText(content))
  }
  return found
}

function extensionOf({ content }: DerElement): CertificateExtension {
  const [id, ...rest] = derElements(content)
  return {
    id: objectIdentifierText(id!),
    critical: rest.length > 1 && rest[0]!.content[0] !== 0,
    value: expectTag(rest.at(-1), derTag.octetString).content,
  }
}

const flagsOf = (bytes: Uint8Array): number => ((bytes[0] ?? 0) << 8) | (bytes[1] ?? 0)

function timeOf({ tag, content }: DerElement): number {
  const digits = decoder.decode(content)
  const year =
    tag === 0x18 ? digits.slice(0, 4) : `${Number(digits.slice(0, 2)) < 50 ? '20' : '19'}${digits.slice(0, 2)}`
  const [month, day, hour, minute, second] = (digits.slice(tag === 0x18 ? 4 : 2).match(/../g) ?? []).map(Number)
  return Date.UTC(Number(year), month! - 1, day, hour, minute, second)
}

/** Formats an IP address, with IPv6 as eight uncompressed groups. */
function addressText(bytes: Uint8Array): string {
  if (bytes.length === 4) return bytes.join('.')
  return Array.from({ length: bytes.length / 2 }, (_, index) =>
    (bytes[2 * index]! * 256 + bytes[2 * index + 1]!).toString(16),
  ).join(':')
}
