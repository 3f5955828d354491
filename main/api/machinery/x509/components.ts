/** TLS certificate verification for Kubernetes components, with Go's rules and error messages. */
import type { ClientCertificate } from '../../../kernel/http.ts'
import type { AlertName, TlsClient } from '../../../kernel/tls.ts'
import { sha256 } from '../sha256.ts'
import { parseIp } from '../ip.ts'
import { certificatesOf, type Certificate } from './certificate.ts'
import { partOf } from './name.ts'
import { firstGoProblem, goTrustError, trustProblems } from './trust.ts'
import { because } from '../../../kernel/failure-cause.ts'

export interface ServerTrust {
  /** The name that the server's certificate must be valid for. */
  readonly serverName: string
  /** CA certificates in PEM. */
  readonly authorities: string
  readonly now: () => number
}

/** A TLS client that verifies servers against the given CAs. */
export function verifyingClient({ serverName, authorities, now }: ServerTrust): TlsClient {
  return {
    serverName: parseIp(serverName) ? '' : serverName,
    protocols: ['h2', 'http/1.1'],
    verify({ certificate }) {
      const problem = firstGoProblem(
        trustProblems({
          chain: certificatesOf(certificate.certificate),
          authorities: certificatesOf(authorities),
          now: now(),
          name: serverName,
        }),
      )
      if (!problem) return undefined
      const text = goTrustError([problem]) ?? ''
      const error = new Error(`tls: failed to verify certificate: ${text}`)
      return because(error, { reason: 'untrusted', problem: problem.kind, name: serverName, text })
    },
  }
}

/** A TLS client that skips verification, for probes and the API server's proxy. */
export const insecureClient = (host: string): TlsClient => ({
  serverName: parseIp(host) ? '' : host,
  verify: () => undefined,
})

/** The subject of a client certificate. `problem` is set if verification failed. */
export interface ClientIdentity extends ClientCertificate {
  readonly problem?: string
  /** The certificate's SHA-256, in hex. */
  readonly fingerprint: string
}

/** Caches the parts of an identity that are the same in every handshake. */
const names = new WeakMap<Certificate, ClientIdentity>()

/** Verifies a client's PEM chain. Returns undefined if it sent no certificate. */
export function clientIdentity(
  chain: string | undefined,
  authorities: string,
  now: number,
): ClientIdentity | undefined {
  const certificates = certificatesOf(chain ?? '')
  return certificates.length === 0 ? undefined : identityOf(certificates, authorities, now)
}

/** `chain` starts with the leaf certificate. */
export function identityOf(chain: readonly Certificate[], authorities: string, now: number): ClientIdentity {
  const leaf = chain[0]!
  const problem = goTrustError(trustProblems({ chain, authorities: certificatesOf(authorities), now, use: 'client' }))
  let named = names.get(leaf)
  if (!named) {
    named = {
      commonName: partOf(leaf.subject, 'CN'),
      organizations: leaf.subject.filter(({ type }) => type === 'O').map(({ value }) => value),
      fingerprint: sha256(leaf.der),
    }
    names.set(leaf, named)
  }
  return problem === undefined ? named : { ...named, problem }
}

/** For servers that require a client certificate. Returns the identity, or the alert that Go's crypto/tls sends. */
export function requiredIdentity(
  chain: string | undefined,
  authorities: string,
  now: number,
): ClientIdentity | AlertName {
  const identity = clientIdentity(chain, authorities, now)
  if (!identity) return 'certificate required'
  if (identity.problem === undefined) return identity
  if (identity.problem.includes('unknown authority')) return 'unknown certificate authority'
  return identity.problem.includes('has expired') ? 'expired certificate' : 'bad certificate'
}
