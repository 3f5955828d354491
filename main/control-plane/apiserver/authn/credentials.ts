/** Extracts credentials from a request. */
import { decodeBase64Url } from '../../../api/machinery/codec/base64.ts'
import type { HttpRequest } from '../../../kernel/http.ts'

/** A client certificate as the TLS listener received it. */
export interface PresentedCertificate {
  readonly commonName: string
  readonly organizations: readonly string[]
  /** Why verification failed, such as expiry or an unknown CA. */
  readonly problem?: string
  /** The SHA-256 of the certificate, in hex. Absent for simulated connections, which carry no certificate bytes. */
  readonly fingerprint?: string
  readonly uid?: string
  /** The client's certificates (PEM), if the listener's CA did not sign them. The API server may know their CA. */
  readonly chain?: string
  /** Verified against --client-ca-file. Other certificates were verified against the cluster CA by the transport. */
  readonly checkedByServer?: boolean
}

/** A bearer token, or the reason that its header is malformed. */
export type BearerToken = { readonly token: string } | { readonly problem: string }

const extraSpaceWarning =
  'the provided Authorization header contains extra space before the bearer token, and is ignored'

/** Extracts the bearer token from the Authorization header. */
export function bearerTokenOf(
  authorization: string | undefined,
  warn: (text: string) => void,
): BearerToken | undefined {
  if (authorization === undefined) return undefined
  const parts = authorization.trim().split(' ')
  if (parts.length < 2 || parts[0]!.toLowerCase() !== 'bearer') return undefined
  if (parts[1] !== '') return { token: parts[1]! }
  if (parts.length > 2) warn(extraSpaceWarning)
  return undefined
}

const protocolPrefix = 'base64url.bearer.authorization.k8s.io.'

/** Extracts the bearer token from the WebSocket subprotocols, for clients that cannot set headers. */
export function webSocketTokenOf({ headers }: HttpRequest): BearerToken | undefined {
  if (headers['upgrade']?.toLowerCase() !== 'websocket') return undefined
  const protocols = (headers['sec-websocket-protocol'] ?? '').split(',').map((protocol) => protocol.trim())
  const carrying = protocols.filter((protocol) => protocol.startsWith(protocolPrefix))
  if (carrying.length === 0) return undefined
  if (carrying.length > 1) return { problem: 'multiple base64.bearer.authorization tokens specified' }
  const encoded = carrying[0]!.slice(protocolPrefix.length)
  const token = decoded(encoded)
  if (token === undefined) return { problem: 'invalid base64.bearer.authorization token encoding' }
  if (token === '') return undefined
  if (protocols.filter((protocol) => protocol !== '').length === 1) return { problem: 'missing additional subprotocol' }
  return { token }
}

/** Decodes unpadded base64url. */
function decoded(text: string): string | undefined {
  if (!/^[A-Za-z0-9_-]*$/.test(text) || text.length % 4 === 1) return undefined
  const bytes = decodeBase64Url(text)
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes)
  } catch {
    return undefined
  }
}
