import { certificatesOf, isSelfIssued, type Certificate } from '../../../../main/api/machinery/x509/certificate.ts'
import { nameText } from '../../../../main/api/machinery/x509/name.ts'
import { base64Bytes } from '../../../../main/api/machinery/x509/pem.ts'
import type { ApiObject } from '../../../../main/explain/objects/object.ts'
import { clockText, dateText } from '../../../../main/text/time.ts'
import { factList, type Section } from '../../parts/section.ts'
import { inline, words, type Value } from '../../parts/value.ts'
import { namesValue } from '../../parts/sections/certificate-request.ts'
import { spanText } from '../frame/effects.ts'
import { certificateSources, pemHeader } from './sources.ts'

export interface FoundCertificate {
  readonly key: string
  readonly title: string
  /** Undefined if it is malformed. */
  readonly certificate: Certificate | undefined
}

/** An object's further certificates are not shown. */
export const certificatesMax = 20
const blockLengthMax = 65_536

function parse(block: string): Certificate | undefined {
  try {
    const [certificate] = certificatesOf(pemHeader + block.slice(0, blockLengthMax))
    return certificate && Number.isFinite(certificate.notBefore + certificate.notAfter) ? certificate : undefined
  } catch {
    return undefined
  }
}

/** Parses block by block, so that a malformed one in a chain is reported and not skipped. */
export function findCertificates(object: ApiObject): { found: FoundCertificate[]; total: number } {
  const all = certificateSources(object).flatMap(({ key, text, isBase64 }) => {
    const blocks = (isBase64 ? new TextDecoder().decode(base64Bytes(text)) : text).split(pemHeader).slice(1)
    if (blocks.length <= 1) return [{ key, title: key, block: blocks[0] ?? '' }]
    return blocks.map((block, index) => ({ key, title: `${key}, ${index + 1} of ${blocks.length}`, block }))
  })
  return {
    found: all.slice(0, certificatesMax).map(({ key, title, block }) => ({ key, title, certificate: parse(block) })),
    total: all.length,
  }
}

/** A chain is valid only until its first certificate expires. Unreadable ones come last. */
export function byExpiry(found: readonly FoundCertificate[]): FoundCertificate[] {
  const end = ({ certificate }: FoundCertificate): number => certificate?.notAfter ?? Number.MAX_SAFE_INTEGER
  return found.toSorted((a, b) => end(a) - end(b))
}

export function validityOf({ notBefore, notAfter }: Certificate, now: number): Value {
  if (now > notAfter) return words(`Expired ${spanText(now - notAfter)} ago`, 'failed')
  if (now < notBefore) return words(`Not valid for another ${spanText(notBefore - now)}`, 'failed')
  return words(`Expires in ${spanText(notAfter - now)}`, 'running')
}

export function certificateSection({ title, certificate }: FoundCertificate, now: number): Section {
  if (!certificate) return factList(title, [], { empty: 'This is not a readable X.509 certificate in PEM format.' })
  const { notBefore, notAfter, subject, issuer, publicKey, serial } = certificate
  const instant = (ms: number): string => `${dateText(ms)} ${clockText(ms)} UTC`
  const total = notAfter - notBefore
  const used = Math.max(0, Math.min(total, now - notBefore))
  return factList(title, [
    { label: 'Validity', value: validityOf(certificate, now) },
    {
      label: 'Lifetime',
      value:
        total > 0
          ? { type: 'meter', used, total, text: `${Math.floor((used / total) * 100)}% of ${spanText(total)} used` }
          : undefined,
    },
    { label: 'Not before', value: instant(notBefore) },
    { label: 'Not after', value: instant(notAfter) },
    { label: 'Subject', value: nameText(subject) },
    { label: 'Alternative names', value: namesValue(certificate.alternativeNames) },
    { label: 'Issuer', value: inline(nameText(issuer), isSelfIssued(certificate) ? words('self-issued') : undefined) },
    { label: 'CA', value: certificate.isAuthority ?? false },
    {
      label: 'Key',
      value:
        publicKey &&
        (publicKey.type === 'rsa' ? `RSA ${publicKey.modulus.toString(2).length}` : `ECDSA ${publicKey.curve.name}`),
    },
    { label: 'Serial number', value: Array.from(serial, (byte) => byte.toString(16).padStart(2, '0')).join('') },
  ])
}
