/** Parses JSON Web Key Sets (RFC 7517). */
import { isObject } from '../../../../api/machinery/json-value.ts'
import type { JsonObject } from '../../../../api/machinery/json-value.ts'
import type { PublicJwk } from '../../pki/tokens.ts'
import { decodeBase64Url } from '../../../../api/machinery/codec/base64.ts'

export interface JsonWebKey {
  readonly id: string
  /** Undefined if the key's type is not supported for signatures. */
  readonly key: PublicJwk | undefined
}

const curves = ['P-256', 'P-384', 'P-521']

/** Returns the keys of a parsed JWKS. Throws an Error with go-jose's message if a key is invalid. */
export function keysOfSet(set: unknown): readonly JsonWebKey[] {
  const keys = isObject(set) ? (set['keys'] ?? []) : undefined
  if (!Array.isArray(keys))
    throw new Error(
      `json: cannot unmarshal ${keys === undefined ? 'array' : typeof keys} into Go value of type jose.JSONWebKeySet`,
    )
  return keys.map((each: unknown) => {
    const jwk = isObject(each) ? each : {}
    return { id: textOf(jwk, 'kid'), key: keyOf(jwk) }
  })
}

function keyOf(jwk: JsonObject): PublicJwk | undefined {
  const number = (name: string): string => {
    const text = textOf(jwk, name)
    if (decodeBase64Url(text).length === 0)
      throw new Error(`go-jose/go-jose: invalid ${textOf(jwk, 'kty')} key, missing ${name} value`)
    return text
  }
  switch (jwk['kty']) {
    case 'RSA':
      return { kty: 'RSA', n: number('n'), e: number('e') }
    case 'EC': {
      const crv = textOf(jwk, 'crv')
      if (!curves.includes(crv)) throw new Error(`go-jose/go-jose: unsupported elliptic curve '${crv}'`)
      return { kty: 'EC', crv, x: number('x'), y: number('y') }
    }
    case 'oct':
    case 'OKP':
      return undefined
    default:
      throw new Error(`go-jose/go-jose: unknown json web key type '${textOf(jwk, 'kty')}'`)
  }
}

const textOf = (object: JsonObject, name: string): string => (typeof object[name] === 'string' ? object[name] : '')
