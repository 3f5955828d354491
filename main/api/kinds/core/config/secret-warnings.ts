import type { Secret } from '../../../generated/types.ts'
import { listText } from '../../../machinery/go-text.ts'
import { pemBlocks } from '../../../machinery/x509/pem.ts'
import { decodeBase64Text } from '../../../machinery/codec/base64.ts'

/**
 * Warnings about a TLS Secret's certificate and key, from their PEM block types alone. Follows crypto/tls.X509KeyPair.
 */
export function secretWarnings({ type, data = {} }: Secret): string[] {
  if (type !== 'kubernetes.io/tls') return []
  const typesOf = (name: string): string[] => pemBlocks(decodeBase64Text(data[name] ?? '')).map((block) => block.type)
  const isKey = (block: string): boolean => block === 'PRIVATE KEY' || block.endsWith(' PRIVATE KEY')
  const ofCertificate = typesOf('tls.crt')
  if (!ofCertificate.includes('CERTIFICATE')) {
    if (ofCertificate.length === 0) return ['tls: failed to find any PEM data in certificate input']
    if (ofCertificate.length === 1 && isKey(ofCertificate[0]!))
      return [
        'tls: failed to find certificate PEM data in certificate input, but did find a private key; PEM inputs may have been switched',
      ]
    return [
      `tls: failed to find "CERTIFICATE" PEM block in certificate input after skipping PEM blocks of the following types: ${listText(ofCertificate)}`,
    ]
  }
  const ofKey = typesOf('tls.key')
  if (ofKey.some(isKey)) return []
  if (ofKey.length === 0) return ['tls: failed to find any PEM data in key input']
  if (ofKey.length === 1 && ofKey[0] === 'CERTIFICATE')
    return ['tls: found a certificate rather than a key in the PEM for the private key']
  return [
    `tls: failed to find PEM block with type ending in "PRIVATE KEY" in key input after skipping PEM blocks of the following types: ${listText(ofKey)}`,
  ]
}
