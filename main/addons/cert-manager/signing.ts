/** Builds certificate requests from a spec, and signs certificates for a request. */
import type { Secret } from '../../api/generated/types.ts'
import { parseDuration } from '../../api/machinery/time.ts'
import {
  certificatesOf,
  extensionId,
  isSelfIssued,
  keyUsageBit,
  type Certificate as X509,
} from '../../api/machinery/x509/certificate.ts'
import { element, objectIdentifier, sequence, text } from '../../api/machinery/x509/der-writer.ts'
import {
  extension,
  issueCertificate,
  requestCertificate,
  signerOf,
  type ExtensionToWrite,
} from '../../api/machinery/x509/issue.ts'
import { keyPairProblem } from '../../api/machinery/x509/key-pair.ts'
import { parsePrivateKey, type PrivateKey } from '../../api/machinery/x509/keys.ts'
import { nameText, type DistinguishedName } from '../../api/machinery/x509/name.ts'
import { pemText } from '../../api/machinery/x509/pem.ts'
import type { Process } from '../../kernel/machine.ts'
import { parseRequest, type SigningRequest } from '../../programs/network/openssl/signing-request.ts'
import type { CaIssuer, CertificateRequest, CertificateSpec } from './kinds.ts'
import { decode, textOf } from './secrets.ts'
import { noteText, type Note } from '../../kernel/not-simulated.ts'

export const hourMs = 3_600_000
export const defaultUsages = ['digital signature', 'key encipherment']

const keyUsages: Readonly<Record<string, number>> = {
  signing: 0x8000,
  'digital signature': 0x8000,
  'content commitment': 0x4000,
  'key encipherment': 0x2000,
  'data encipherment': 0x1000,
  'key agreement': 0x0800,
  'cert sign': 0x0400,
  'crl sign': 0x0200,
  'encipher only': 0x0100,
  'decipher only': 0x0080,
}

const extendedUsages: Readonly<Record<string, string>> = {
  any: '2.5.29.37.0',
  'server auth': '1.3.6.1.5.5.7.3.1',
  'client auth': '1.3.6.1.5.5.7.3.2',
  'code signing': '1.3.6.1.5.5.7.3.3',
  'email protection': '1.3.6.1.5.5.7.3.4',
  's/mime': '1.3.6.1.5.5.7.3.4',
  'ipsec end system': '1.3.6.1.5.5.7.3.5',
  'ipsec tunnel': '1.3.6.1.5.5.7.3.6',
  'ipsec user': '1.3.6.1.5.5.7.3.7',
  timestamping: '1.3.6.1.5.5.7.3.8',
  'ocsp signing': '1.3.6.1.5.5.7.3.9',
  'microsoft sgc': '1.3.6.1.4.1.311.10.3.3',
  'netscape sgc': '2.16.840.1.113730.4.1',
}

/** The fields of `spec.subject`, in the order in which Go writes them. */
export const subjectFields = {
  countries: 'C',
  provinces: 'ST',
  localities: 'L',
  streetAddresses: 'street',
  postalCodes: 'postalCode',
  organizations: 'O',
  organizationalUnits: 'OU',
  commonName: 'CN',
  serialNumber: 'serialNumber',
} as const

export const nameFields = ['dnsNames', 'ipAddresses', 'uris', 'emailAddresses'] as const

export const isUsage = (usage: string): boolean =>
  Object.hasOwn(keyUsages, usage) || Object.hasOwn(extendedUsages, usage)
export const durationOf = ({ duration }: { duration?: string }): number =>
  parseDuration(duration ?? '') ?? 2160 * hourMs
export const csrOf = ({ spec }: CertificateRequest): SigningRequest | undefined => parseRequest(decode(spec.request))

export function subjectOf({ subject, commonName }: CertificateSpec): DistinguishedName {
  const values: Record<string, string | readonly string[] | undefined> = { ...subject, commonName }
  return Object.entries(subjectFields).flatMap(([field, type]) =>
    [values[field] || []].flat().map((value) => ({ type, value })),
  )
}

function usageExtensions({ usages, isCA }: Pick<CertificateSpec, 'usages' | 'isCA'>): ExtensionToWrite[] {
  const names = usages?.length ? usages : defaultUsages
  const flags = names.reduce((all, name) => all | (keyUsages[name] ?? 0), isCA ? keyUsageBit.certificateSign : 0)
  const extended = names.flatMap((name) => extendedUsages[name] ?? [])
  return [
    ...(flags ? [extension.keyUsage(flags)] : []),
    ...(extended.length > 0 ? [extension.extendedKeyUsage(...extended)] : []),
  ]
}

/** A PKCS #10 request in PEM. */
export function csrFor(spec: CertificateSpec, key: PrivateKey): string {
  const subject = subjectOf(spec)
  return requestCertificate(subject, key, [
    ...(nameFields.some((field) => spec[field]?.length)
      ? [extension.alternativeNames(spec, subject.length === 0)]
      : []),
    ...(spec.encodeUsagesInRequest === false ? [] : usageExtensions(spec)),
  ])
}

export interface Authority {
  readonly key: PrivateKey
  /** The signing certificate first. Empty for a self-signed certificate. */
  readonly chain: readonly X509[]
}

export const otherKeyNote: Note = {
  feature: 'a key other than RSA or ECDSA in cert-manager',
  instead: 'no certificate is issued',
}

/** Returns the CA in a Secret, or an error message. */
export function authorityIn(secret: Secret): Authority | string {
  const [certificate, key] = [textOf(secret, 'tls.crt'), textOf(secret, 'tls.key')]
  const { namespace, name } = secret.metadata
  if (!certificate || !key)
    return `no data for "${certificate ? 'tls.key' : 'tls.crt'}" in secret '${namespace}/${name}'`
  const [first] = certificatesOf(certificate)
  if (first && !first.publicKey) return noteText(otherKeyNote)
  const problem = keyPairProblem(certificate, key)
  if (problem) return problem
  const known = certificatesOf(`${certificate}\n${textOf(secret, 'ca.crt')}`)
  const chain = [first!]
  for (let last = first!; !isSelfIssued(last);) {
    const issuer = nameText(last.issuer)
    const parent = known.find((each) => !chain.includes(each) && nameText(each.subject) === issuer)
    if (!parent) break
    chain.push((last = parent))
  }
  return { key: parsePrivateKey(key)!, chain }
}

function locationExtensions(issuer: Omit<CaIssuer, 'secretName'>): ExtensionToWrite[] {
  const uri = (url: string) => text(0x86, url)
  const points = (issuer.crlDistributionPoints ?? []).map((url) => sequence(element(0xa0, element(0xa0, uri(url)))))
  const access = [issuer.ocspServers, issuer.issuingCertificateURLs].flatMap((urls = [], index) =>
    urls.map((url) => sequence(objectIdentifier(`1.3.6.1.5.5.7.48.${index + 1}`), uri(url))),
  )
  return [
    ...(access.length > 0 ? [{ id: '1.3.6.1.5.5.7.1.1', value: sequence(...access) }] : []),
    ...(points.length > 0 ? [{ id: '2.5.29.31', value: sequence(...points) }] : []),
  ]
}

/** Returns the chain without a self-signed root, and the topmost CA, in PEM. */
export function sign(
  { clock, random }: Pick<Process, 'clock' | 'random'>,
  csr: SigningRequest,
  spec: Pick<CertificateSpec, 'usages' | 'isCA' | 'duration'>,
  { key, chain }: Authority,
  issuer: Omit<CaIssuer, 'secretName'> = {},
): { certificate: string; ca: string } {
  const [parent] = chain
  const leaf = issueCertificate(
    {
      subject: csr.subject,
      publicKeyInfo: csr.publicKeyInfo,
      serial: Uint8Array.from({ length: 16 }, () => random.below(256)),
      notBefore: clock.now(),
      notAfter: clock.now() + durationOf(spec),
      extensions: [
        ...usageExtensions(spec),
        extension.authority(spec.isCA ?? false),
        ...(spec.isCA ? [extension.subjectKeyId(csr.publicKeyInfo)] : []),
        ...(parent?.subjectKeyId ? [extension.authorityKeyId(parent.subjectKeyId)] : []),
        ...csr.extensions.filter(({ id }) => id === extensionId.alternativeNames),
        ...locationExtensions(issuer),
      ],
    },
    signerOf(key),
    parent?.subject,
  )
  const pem = ({ der }: X509) => pemText('CERTIFICATE', der)
  const intermediates = chain.filter((each) => !isSelfIssued(each))
  return { certificate: leaf + intermediates.map(pem).join(''), ca: parent ? pem(chain.at(-1)!) : leaf }
}
