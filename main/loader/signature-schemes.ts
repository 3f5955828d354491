import { createRequire, syncBuiltinESMExports } from 'node:module'
import type * as Tls from 'node:tls'

/** Those that Go accepts. */
const signatureSchemes = [
  'ecdsa_secp256r1_sha256',
  'ecdsa_secp384r1_sha384',
  'ecdsa_secp521r1_sha512',
  'ed25519',
  'rsa_pss_rsae_sha256',
  'rsa_pss_rsae_sha384',
  'rsa_pss_rsae_sha512',
  'rsa_pkcs1_sha256',
  'rsa_pkcs1_sha384',
  'rsa_pkcs1_sha512',
].join(':')

/**
 * Electron's BoringSSL leaves out Ed25519 and P-521 unless they are named, and Node has no setting for a default. Every
 * TLS client and server of a thread gets its context from this one function, also those of `fetch`, gRPC and proxy
 * agents, which take no such option.
 */
export function enableSignatureSchemes(): void {
  if (!process.versions.electron) return
  const tls = createRequire(process.execPath)('node:tls') as { createSecureContext: typeof Tls.createSecureContext }
  const { createSecureContext } = tls
  tls.createSecureContext = (options) =>
    createSecureContext({ ...options, sigalgs: options?.sigalgs ?? signatureSchemes })
  syncBuiltinESMExports()
}
