/**
 * The TLS signature schemes that Go accepts, for the `sigalgs` option. Electron's BoringSSL leaves out Ed25519 and
 * P-521 unless they are named. Both BoringSSL and OpenSSL know these names.
 */
export const signatureSchemes = [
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
