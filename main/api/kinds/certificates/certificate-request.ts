/** Parses PKCS#10 certificate requests. The caller verifies the signature. */
import { alternativeNamesOf, extensionId, type AlternativeNames } from '../../machinery/x509/certificate.ts'
import {
  bitStringBytes,
  DerError,
  derElement,
  derElements,
  derTag,
  expectTag,
  objectIdentifierText,
} from '../../machinery/x509/der.ts'
import type { DerElement } from '../../machinery/x509/der.ts'
import { parseName, partOf, type DistinguishedName } from '../../machinery/x509/name.ts'
import { base64Bytes, pemBlocks } from '../../machinery/x509/pem.ts'

export interface CertificateRequest extends AlternativeNames {
  readonly subject: DistinguishedName
  readonly commonName: string
  readonly organizations: readonly string[]
  /** Whether the subject has attributes other than common name and organizations. */
  readonly hasOtherNames: boolean
  /** The DER of the signed data, the key (SubjectPublicKeyInfo) and the signature. */
  readonly signed: Uint8Array
  readonly publicKey: Uint8Array
  readonly signature: Uint8Array
  /** The object identifier of the signature's algorithm. */
  readonly algorithm: string
}

const decoder = new TextDecoder()
const extensionRequestId = '1.2.840.113549.1.9.14'

/** Reads `spec.request` of a CertificateSigningRequest (base64 of PEM). Throws Errors with Go's messages. */
export function parseCertificateRequest(request: string): CertificateRequest {
  const text = base64Bytes(request)
  const block = text && pemBlocks(decoder.decode(text))[0]
  if (block?.type !== 'CERTIFICATE REQUEST') throw new Error('PEM block type must be CERTIFICATE REQUEST')
  return parseRequestDer(block.bytes)
}

export function parseRequestDer(der: Uint8Array): CertificateRequest {
  const [info, algorithm, signature] = derElements(derElement(der, derTag.sequence).content)
  const signed = expectTag(info, derTag.sequence)
  const [version, subject, publicKey, ...attributes] = derElements(signed.content)
  expectTag(version, derTag.integer)
  return {
    ...subjectOf(expectTag(subject, derTag.sequence)),
    ...alternativeNames(attributes.find(({ tag }) => tag === derTag.attributes)),
    signed: signed.whole,
    publicKey: expectTag(publicKey, derTag.sequence).whole,
    signature: bitStringBytes(expectTag(signature, derTag.bitString)),
    algorithm: objectIdentifierText(
      expectTag(derElements(expectTag(algorithm, derTag.sequence).content)[0], derTag.objectIdentifier),
    ),
  }
}

function subjectOf(
  element: DerElement,
): Pick<CertificateRequest, 'subject' | 'commonName' | 'organizations' | 'hasOtherNames'> {
  const name = parseName(element)
  return {
    subject: name,
    commonName: partOf(name, 'CN'),
    organizations: name.filter(({ type }) => type === 'O').map(({ value }) => value),
    hasOtherNames: name.some(({ type }) => type !== 'CN' && type !== 'O'),
  }
}

function alternativeNames(attributes: DerElement | undefined): AlternativeNames {
  const named = requestedExtensions(attributes)
    .map(({ content }) => derElements(content))
    .find(([id]) => id && objectIdentifierText(id) === extensionId.alternativeNames)
  return alternativeNamesOf(named && expectTag(named.at(-1), derTag.octetString).content)
}

function requestedExtensions(attributes: DerElement | undefined): DerElement[] {
  return derElements(attributes?.content ?? new Uint8Array()).flatMap((attribute) => {
    const [id, values] = derElements(expectTag(attribute, derTag.sequence).content)
    if (!id || objectIdentifierText(id) !== extensionRequestId) return []
    return derElements(expectTag(values, derTag.set).content).flatMap((list) =>
      derElements(expectTag(list, derTag.sequence).content),
    )
  })
}

/** Upstream's validation message for `status.certificate` (base64 of PEM), or undefined if it is valid. */
export function certificateProblem(certificate: string): string | undefined {
  const blocks = pemBlocks(decoder.decode(base64Bytes(certificate) ?? new Uint8Array()))
  for (const { type, hasHeaders, bytes } of blocks) {
    if (type !== 'CERTIFICATE') return `only CERTIFICATE PEM blocks are allowed, found "${type}"`
    if (hasHeaders) return 'no PEM block headers are permitted'
    if (bytes.length === 0) return 'found CERTIFICATE PEM block containing 0 certificates'
    try {
      const [body, algorithm, signature] = derElements(derElement(bytes, derTag.sequence).content)
      expectTag(body, derTag.sequence)
      expectTag(algorithm, derTag.sequence)
      expectTag(signature, derTag.bitString)
    } catch (error) {
      if (error instanceof DerError) return 'x509: malformed certificate'
      throw error
    }
  }
  return blocks.length === 0 ? 'must contain at least one CERTIFICATE PEM block' : undefined
}
