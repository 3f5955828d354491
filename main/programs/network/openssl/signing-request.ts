import {
  bitStringBytes,
  derElement,
  derElements,
  DerError,
  derTag,
  expectTag,
  objectIdentifierText,
} from '../../../api/machinery/x509/der.ts'
import type { CertificateExtension } from '../../../api/machinery/x509/certificate.ts'
import { parsePublicKey, type PublicKey } from '../../../api/machinery/x509/keys.ts'
import { parseName, type DistinguishedName } from '../../../api/machinery/x509/name.ts'
import { pemBlocks } from '../../../api/machinery/x509/pem.ts'

/** A parsed PKCS #10 certificate request. */
export interface SigningRequest {
  readonly der: Uint8Array
  readonly subject: DistinguishedName
  readonly publicKeyInfo: Uint8Array
  readonly publicKey: PublicKey | undefined
  readonly extensions: readonly CertificateExtension[]
  readonly algorithm: string
  readonly signature: Uint8Array
}

/** Parses the first certificate request in PEM text. Returns undefined if there is no valid one. */
export function parseRequest(pem: string): SigningRequest | undefined {
  const block = pemBlocks(pem).find(({ type }) => /^(NEW )?CERTIFICATE REQUEST$/.test(type))
  if (!block) return undefined
  try {
    const [body, algorithm, signature] = derElements(derElement(block.bytes, derTag.sequence).content)
    const [, subject, key, attributes] = derElements(expectTag(body, derTag.sequence).content)
    const extensions = derElements(attributes?.content ?? new Uint8Array()).flatMap(({ content }) => {
      const [id, values] = derElements(content)
      if (!id || !values || objectIdentifierText(id) !== '1.2.840.113549.1.9.14') return []
      return derElements(derElements(values.content)[0]!.content).map((each) => {
        const [name, ...rest] = derElements(each.content)
        return {
          id: objectIdentifierText(name!),
          critical: rest.length > 1,
          value: expectTag(rest.at(-1), derTag.octetString).content,
        }
      })
    })
    return {
      der: block.bytes,
      subject: parseName(expectTag(subject, derTag.sequence)),
      publicKeyInfo: expectTag(key, derTag.sequence).whole,
      publicKey: parsePublicKey(key!.whole),
      extensions,
      algorithm: objectIdentifierText(derElements(expectTag(algorithm, derTag.sequence).content)[0]!),
      signature: bitStringBytes(expectTag(signature, derTag.bitString)),
    }
  } catch (error) {
    if (error instanceof DerError) return undefined
    throw error
  }
}
