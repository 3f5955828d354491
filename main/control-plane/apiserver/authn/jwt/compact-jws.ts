import { parseJson } from '../../../../api/machinery/codec/json.ts'
import { isObject } from '../../../../api/machinery/json-value.ts'
import type { JsonObject } from '../../../../api/machinery/json-value.ts'
import { decodeBase64Url } from '../../../../api/machinery/codec/base64.ts'

/** A parsed JWS whose signature has not been verified. */
export interface CompactJws {
  readonly algorithm: string
  /** The `kid` header, or '' if it is absent. */
  readonly keyId: string
  /** The payload as a JSON string. */
  readonly payload: string
  readonly signed: Uint8Array
  readonly signature: Uint8Array
  /** Whether it has a `crit` header. No critical extensions are supported. */
  readonly isCritical: boolean
}

const decoder = new TextDecoder()

/** Parses `header.payload.signature` (RFC 7515). Throws an Error with go-jose's message. */
export function parseCompactJws(token: string): CompactJws {
  const parts = token.split('.')
  if (parts.length !== 3) throw new Error('go-jose/go-jose: compact JWS format must have three parts')
  const [protectedHeader, payload, signature] = parts.map(decodeBase64Url) as [Uint8Array, Uint8Array, Uint8Array]
  const header = parseJson(decoder.decode(protectedHeader))
  if (!isObject(header))
    throw new Error(
      `json: cannot unmarshal ${Array.isArray(header) ? 'array' : typeof header} into Go value of type jose.rawHeader`,
    )
  const text = (name: string): string => (typeof header[name] === 'string' ? header[name] : '')
  return {
    algorithm: text('alg'),
    keyId: text('kid'),
    payload: decoder.decode(payload),
    signed: new TextEncoder().encode(`${parts[0]}.${parts[1]}`),
    signature,
    isCritical: Array.isArray(header['crit']) && header['crit'].some((name) => name !== 'b64'),
  }
}

/** Returns the `iss` claim without verifying the token, or undefined if the token is not a JWT. */
export function untrustedIssuer(token: string): string | undefined {
  const parts = token.split('.')
  if (parts.length !== 3) return undefined
  try {
    const claims = parseJson(decoder.decode(decodeBase64Url(parts[1]!)))
    const issuer = isObject(claims) ? ((claims as JsonObject)['iss'] ?? '') : undefined
    if (typeof issuer !== 'string') return undefined
    return issuer === 'accounts.google.com' ? 'https://accounts.google.com' : issuer
  } catch {
    return undefined
  }
}
