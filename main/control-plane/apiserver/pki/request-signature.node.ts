import type { CertificateRequest } from '../../../api/kinds/certificates/certificate-request.ts'
import { isSelfSigned } from './host-keys.node.ts'

/** Signature algorithms by OID, each with its hash and Go's message for a bad signature. */
const algorithms: Readonly<Record<string, readonly [hash: string | null, failure: string]>> = {
  '1.2.840.113549.1.1.5': ['sha1', 'crypto/rsa: verification error'],
  '1.2.840.113549.1.1.11': ['sha256', 'crypto/rsa: verification error'],
  '1.2.840.113549.1.1.12': ['sha384', 'crypto/rsa: verification error'],
  '1.2.840.113549.1.1.13': ['sha512', 'crypto/rsa: verification error'],
  '1.2.840.10045.4.3.2': ['sha256', 'x509: ECDSA verification failure'],
  '1.2.840.10045.4.3.3': ['sha384', 'x509: ECDSA verification failure'],
  '1.2.840.10045.4.3.4': ['sha512', 'x509: ECDSA verification failure'],
  '1.3.101.112': [null, 'x509: Ed25519 verification failure'],
}

/** Verifies a certificate request's self-signature. Returns Go's error message, or undefined if it is valid. */
export function requestSignatureProblem(request: CertificateRequest): string | undefined {
  const { algorithm } = request
  const known = Object.hasOwn(algorithms, algorithm) ? algorithms[algorithm] : undefined
  if (!known) return 'x509: cannot verify signature: algorithm unimplemented'
  const [hash, failure] = known
  return isSelfSigned(request, hash) ? undefined : failure
}
