import { X509Certificate, type KeyObject } from 'node:crypto'
import type { DetailedPeerCertificate, TLSSocket } from 'node:tls'
import { pemText } from '../../../api/machinery/x509/pem.ts'
import type { PresentedCertificate } from '../authn/credentials.ts'

/** The OID of Kubernetes' user UID attribute in a certificate subject. */
const uidId = '1.3.6.1.4.1.57683.2'
const certificates = new WeakMap<TLSSocket, PresentedCertificate | null>()

/** Returns a connection's client certificate. It has a verification error unless the CA with this key signed it. */
export function certificateOf(socket: TLSSocket, authority: KeyObject): PresentedCertificate | undefined {
  let known = certificates.get(socket)
  if (known === undefined) certificates.set(socket, (known = read(socket, authority) ?? null))
  return known ?? undefined
}

function read(socket: TLSSocket, authority: KeyObject): PresentedCertificate | undefined {
  const peer = socket.getPeerCertificate(false)
  if (!peer || Object.keys(peer).length === 0) return undefined
  const subject = peer.subject as Readonly<Record<string, string | string[] | undefined>>
  const [commonName = ''] = listOf(subject['CN'])
  const uids = listOf(subject[uidId])
  const isVerified = socket.authorized && new X509Certificate(peer.raw).verify(authority)
  const error = socket.authorized ? 'UNABLE_TO_GET_ISSUER_CERT' : (socket.authorizationError as unknown)
  const problem = isVerified ? uidProblem(uids) : problemText(error, peer.valid_from, peer.valid_to)
  return {
    commonName,
    organizations: listOf(subject['O']),
    fingerprint: peer.fingerprint256.replaceAll(':', '').toLowerCase(),
    ...(uids.length === 1 ? { uid: uids[0]! } : {}),
    ...(problem === undefined ? {} : { problem }),
    ...(isVerified || uidProblem(uids) ? {} : { chain: chainOf(socket) }),
  }
}

/** Returns the client's certificate chain as PEM, leaf first. */
export function chainOf(socket: TLSSocket): string {
  const texts: string[] = []
  const seen = new Set<string>()
  for (
    let each: DetailedPeerCertificate | undefined = socket.getPeerCertificate(true);
    each?.raw && !seen.has(each.fingerprint256);
    each = each.issuerCertificate
  ) {
    seen.add(each.fingerprint256)
    texts.push(pemText('CERTIFICATE', each.raw))
  }
  return texts.join('')
}

function listOf(value: string | string[] | undefined): string[] {
  return value === undefined ? [] : Array.isArray(value) ? value : [value]
}

function uidProblem(uids: readonly string[]): string | undefined {
  if (uids.length > 1) return `expected 1 UID, but found multiple: [${uids.join(' ')}]`
  return uids[0] === '' ? 'UID cannot be an empty string' : undefined
}

const unknownAuthority: ReadonlySet<string> = new Set([
  'UNABLE_TO_VERIFY_LEAF_SIGNATURE',
  'UNABLE_TO_GET_ISSUER_CERT',
  'UNABLE_TO_GET_ISSUER_CERT_LOCALLY',
  'DEPTH_ZERO_SELF_SIGNED_CERT',
  'SELF_SIGNED_CERT_IN_CHAIN',
  'CERT_SIGNATURE_FAILURE',
])

/** Translates an OpenSSL error to the message of Go's x509 package. */
function problemText(error: unknown, validFrom: string, validTo: string): string {
  const code = error instanceof Error ? ((error as { code?: string }).code ?? error.message) : String(error)
  if (code === 'CERT_HAS_EXPIRED')
    return `x509: certificate has expired or is not yet valid: current time is after ${validTo}`
  if (code === 'CERT_NOT_YET_VALID')
    return `x509: certificate has expired or is not yet valid: current time is before ${validFrom}`
  if (code === 'INVALID_PURPOSE') return 'x509: certificate specifies an incompatible key usage'
  return unknownAuthority.has(code) ? 'x509: certificate signed by unknown authority' : `x509: ${code}`
}
