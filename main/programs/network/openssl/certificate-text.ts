/** Certificates and requests as `openssl x509 -text` prints them (OpenSSL 3.0). */
import { derElement, derElements, derTag, objectIdentifierText } from '../../../api/machinery/x509/der.ts'
import { extensionId, type Certificate, type CertificateExtension } from '../../../api/machinery/x509/certificate.ts'
import { algorithmName, type PublicKey } from '../../../api/machinery/x509/keys.ts'
import { openSslName, type DistinguishedName } from '../../../api/machinery/x509/name.ts'
import { bytesOf } from '../../../api/machinery/x509/numbers.ts'

const hexPairs = (bytes: Uint8Array): string[] => Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0'))

/** Formats bytes as `AB:CD:…`. */
export const fingerprintText = (bytes: Uint8Array): string => hexPairs(bytes).join(':').toUpperCase()
/** Formats a time as `Dec 19 00:41:32 2026 GMT`. */
export const dateText = (ms: number): string =>
  new Date(ms)
    .toUTCString()
    .replace(
      /^\w+, 0?(\d+) (\w+) (\d+) ([\d:]+) GMT$/,
      (_, day: string, month: string, year: string, time: string) => `${month} ${day.padStart(2)} ${time} ${year} GMT`,
    )

export function certificateText(certificate: Certificate): string {
  const { version, serial, algorithm, issuer, subject, notBefore, notAfter, publicKey, extensions, signature } =
    certificate
  const value = BigInt(`0x${hexPairs(serial).join('') || '0'}`)
  const number =
    serial.length <= 8 ? ` ${value} (0x${value.toString(16)})` : `\n            ${hexPairs(serial).join(':')}`
  return [
    'Certificate:',
    '    Data:',
    `        Version: ${version} (0x${version - 1})`,
    `        Serial Number:${number}`,
    `        Signature Algorithm: ${algorithmName(algorithm)}`,
    `        Issuer: ${openSslName(issuer)}`,
    '        Validity',
    `            Not Before: ${dateText(notBefore)}`,
    `            Not After : ${dateText(notAfter)}`,
    ...subjectLines(subject, publicKey),
    ...(extensions.length > 0
      ? ['        X509v3 extensions:', ...extensions.flatMap((each) => extensionLines(each, '            '))]
      : []),
    ...signatureLines(algorithm, signature),
    '',
  ].join('\n')
}

export function requestText(
  subject: DistinguishedName,
  publicKey: PublicKey | undefined,
  extensions: readonly CertificateExtension[],
  algorithm: string,
  signature: Uint8Array,
): string {
  const requested =
    extensions.length > 0
      ? ['            Requested Extensions:', ...extensions.flatMap((each) => extensionLines(each, '                '))]
      : ['            (none)', '            Requested Extensions:']
  return [
    'Certificate Request:',
    '    Data:',
    '        Version: 1 (0x0)',
    ...subjectLines(subject, publicKey),
    '        Attributes:',
    ...requested,
    ...signatureLines(algorithm, signature),
    '',
  ].join('\n')
}

function subjectLines(subject: DistinguishedName, key: PublicKey | undefined): string[] {
  return [`        Subject: ${openSslName(subject)}`, '        Subject Public Key Info:', ...keyLines(key)]
}

function keyLines(key: PublicKey | undefined): string[] {
  if (!key) return ['            Unable to load Public Key']
  if (key.type === 'rsa') {
    const bits = key.modulus.toString(2).length
    return [
      '            Public Key Algorithm: rsaEncryption',
      `                Public-Key: (${bits} bit)`,
      '                Modulus:',
      ...colonLines(Uint8Array.of(0, ...bytesOf(key.modulus)), 15, '                    '),
      `                Exponent: ${key.exponent} (0x${key.exponent.toString(16)})`,
    ]
  }
  const { curve, point } = key
  return [
    '            Public Key Algorithm: id-ecPublicKey',
    `                Public-Key: (${curve.order.toString(2).length} bit)`,
    '                pub:',
    ...colonLines(
      Uint8Array.of(4, ...bytesOf(point.x, curve.bytes), ...bytesOf(point.y, curve.bytes)),
      15,
      '                    ',
    ),
    `                ASN1 OID: ${curve.openSslName}`,
    `                NIST CURVE: ${curve.name}`,
  ]
}

const signatureLines = (algorithm: string, signature: Uint8Array): string[] => [
  `    Signature Algorithm: ${algorithmName(algorithm)}`,
  '    Signature Value:',
  ...colonLines(signature, 18, '        '),
]

function colonLines(bytes: Uint8Array, perLine: number, indent: string): string[] {
  const pairs = hexPairs(bytes)
  const lines: string[] = []
  for (let at = 0; at < pairs.length; at += perLine)
    lines.push(`${indent}${pairs.slice(at, at + perLine).join(':')}${at + perLine < pairs.length ? ':' : ''}`)
  return lines
}

const titles: Readonly<Record<string, string>> = {
  [extensionId.subjectKeyId]: 'X509v3 Subject Key Identifier',
  [extensionId.keyUsage]: 'X509v3 Key Usage',
  [extensionId.alternativeNames]: 'X509v3 Subject Alternative Name',
  [extensionId.basicConstraints]: 'X509v3 Basic Constraints',
  [extensionId.authorityKeyId]: 'X509v3 Authority Key Identifier',
  [extensionId.extendedKeyUsage]: 'X509v3 Extended Key Usage',
  [extensionId.netscapeType]: 'Netscape Cert Type',
  [extensionId.netscapeComment]: 'Netscape Comment',
}
const netscapeTypes = 'SSL Client,SSL Server,S/MIME,Object Signing,Unused,SSL CA,S/MIME CA,Object Signing CA'.split(',')
const usages = [
  'Digital Signature',
  'Non Repudiation',
  'Key Encipherment',
  'Data Encipherment',
  'Key Agreement',
  'Certificate Sign',
  'CRL Sign',
  'Encipher Only',
  'Decipher Only',
]
const purposes: Readonly<Record<string, string>> = {
  '1.3.6.1.5.5.7.3.1': 'TLS Web Server Authentication',
  '1.3.6.1.5.5.7.3.2': 'TLS Web Client Authentication',
  '1.3.6.1.5.5.7.3.3': 'Code Signing',
  '1.3.6.1.5.5.7.3.4': 'E-mail Protection',
  '1.3.6.1.5.5.7.3.8': 'Time Stamping',
  '1.3.6.1.5.5.7.3.9': 'OCSP Signing',
  '2.5.29.37.0': 'Any Extended Key Usage',
}

/** Formats an X.509 extension as a heading followed by its value. */
export function extensionLines(extension: CertificateExtension, indent: string): string[] {
  return [
    `${indent}${titles[extension.id] ?? extension.id}: ${extension.critical ? 'critical' : ''}`,
    `${indent}    ${valueText(extension)}`,
  ]
}

function valueText({ id, value }: CertificateExtension): string {
  const parts = (): readonly { readonly tag: number; readonly content: Uint8Array }[] =>
    derElements(derElement(value, derTag.sequence).content)
  switch (id) {
    case extensionId.subjectKeyId:
      return fingerprintText(derElement(value, derTag.octetString).content)
    case extensionId.authorityKeyId:
      return parts()
        .filter(({ tag }) => tag === 0x80)
        .map(({ content }) => fingerprintText(content))
        .join('\n')
    case extensionId.basicConstraints: {
      const length = parts().find(({ tag }) => tag === derTag.integer)
      return `CA:${parts().some(({ tag, content }) => tag === 1 && content[0] !== 0) ? 'TRUE' : 'FALSE'}${length ? `, pathlen:${length.content[0]}` : ''}`
    }
    case extensionId.netscapeComment:
      return new TextDecoder().decode(derElements(value)[0]?.content)
    case extensionId.netscapeType:
    case extensionId.keyUsage: {
      const bytes = derElement(value, derTag.bitString).content.subarray(1)
      return (id === extensionId.keyUsage ? usages : netscapeTypes)
        .filter((_, bit) => ((bytes[bit >> 3] ?? 0) >> (7 - (bit & 7))) & 1)
        .join(', ')
    }
    case extensionId.extendedKeyUsage:
      return derElements(derElement(value, derTag.sequence).content)
        .map((each) => purposes[objectIdentifierText(each)] ?? objectIdentifierText(each))
        .join(', ')
    case extensionId.alternativeNames:
      return parts()
        .map(({ tag, content }) => {
          const text = new TextDecoder().decode(content)
          return tag === 0x82
            ? `DNS:${text}`
            : tag === 0x81
              ? `email:${text}`
              : tag === 0x86
                ? `URI:${text}`
                : `IP Address:${addressText(content)}`
        })
        .join(', ')
    default:
      return hexPairs(value).join(':')
  }
}

/** Formats an IP address. OpenSSL prints IPv6 as eight uppercase groups. */
function addressText(bytes: Uint8Array): string {
  if (bytes.length === 4) return bytes.join('.')
  const groups = Array.from({ length: 8 }, (_, index) =>
    (bytes[2 * index]! * 256 + bytes[2 * index + 1]!).toString(16).toUpperCase(),
  )
  return groups.join(':')
}
