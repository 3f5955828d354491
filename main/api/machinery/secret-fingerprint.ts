/** Names a key or a token without revealing it. */
import { encodeBase64Url } from './codec/base64.ts'
import { sha256Bytes } from './sha256.ts'
import { publicKeyInfo, type PrivateKey, type PublicKey } from './x509/keys.ts'

/** The same for both halves of a key pair. It is also the `kid` of a service account token. */
export const keyFingerprint = (key: PublicKey | PrivateKey): string => encodeBase64Url(sha256Bytes(publicKeyInfo(key)))

/** The prefix keeps a token that spells out a public key from passing as that key. */
export const tokenFingerprint = (token: string): string =>
  encodeBase64Url(sha256Bytes(new TextEncoder().encode(`token ${token}`)))
