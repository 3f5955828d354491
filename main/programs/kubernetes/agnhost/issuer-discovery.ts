import { decodeBase64Url } from '../../../api/machinery/codec/base64.ts'
import { sha256Bytes } from '../../../api/machinery/sha256.ts'
import { p256, verifiesEcdsa } from '../../../api/machinery/x509/ecdsa.ts'
import { bigEndian } from '../../../api/machinery/x509/numbers.ts'
import { readGoFlags } from '../../lib/go-flags.ts'
import { goFetch, type GoReply } from '../../network/go-http.ts'
import { goLog } from '../../lib/go-log.ts'
import { getFromApi, inClusterConfig } from '../in-cluster.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'

interface Claims {
  readonly iss: string
  readonly aud: string | readonly string[]
  readonly exp: number
}

/**
 * `agnhost test-service-account-issuer-discovery`: verifies a mounted token through the issuer's OIDC discovery, first
 * with this pod's service account and then without credentials.
 */
export async function issuerDiscovery(context: ProcessContext, words: readonly string[]): Promise<number> {
  const flags = await readGoFlags(context, words, { 'token-path': '', audience: '' })
  if (!flags) return 1
  const token = context.files.readText(context.path(flags.values['token-path']))
  await goLog(context, 'OK: Got token')
  await goLog(context, 'validating with in-cluster discovery')
  const config = inClusterConfig(context)
  if (typeof config === 'string') {
    await goLog(context, config)
    return 1
  }
  const problem = await verify(context, token, flags.values.audience, (url) => getFromApi(context, config, url))
  if (problem === undefined) return 0
  await goLog(context, `failed to validate with in-cluster discovery: ${problem}`)
  await goLog(context, 'falling back to validating with external discovery')
  const stillProblem = await verify(context, token, flags.values.audience, (url) => goFetch(context, url))
  if (stillProblem === undefined) return 0
  await goLog(context, stillProblem)
  return 1
}

/** Verifies a token. Returns an error message, or undefined if it is valid. */
async function verify(
  context: ProcessContext,
  token: string,
  audience: string,
  get: (url: string) => Promise<GoReply>,
): Promise<string | undefined> {
  const parts = token.trim().split('.')
  const [head = '', body = '', signature = ''] = parts
  if (parts.length !== 3) return 'square/go-jose: compact JWS format must have three parts'
  const header = jsonOf(decodeBase64Url(head)) as { readonly kid?: string }
  const claims = jsonOf(decodeBase64Url(body)) as Claims
  await goLog(context, `OK: got issuer ${claims.iss}`)
  await goLog(context, `Full, not-validated claims: \n${JSON.stringify(claims)}`)
  const found = await get(`${claims.iss}/.well-known/openid-configuration`)
  if (!found.ok) return found.error
  if (found.status !== 200) return `${found.status}: ${found.text}`
  const provider = JSON.parse(found.text) as { readonly issuer: string; readonly jwks_uri: string }
  if (provider.issuer !== claims.iss)
    return `oidc: issuer did not match the issuer returned by provider, expected ${JSON.stringify(claims.iss)} got ${JSON.stringify(provider.issuer)}`
  await goLog(context, `OK: Constructed OIDC provider for issuer ${claims.iss}`)
  if (![claims.aud].flat().includes(audience))
    return `oidc: expected audience ${JSON.stringify(audience)} got ${JSON.stringify([claims.aud].flat())}`
  if (claims.exp * 1000 < context.clock.now())
    return `oidc: token is expired (Token Expiry: ${new Date(claims.exp * 1000).toISOString()})`
  const published = await get(provider.jwks_uri)
  if (!published.ok) return `failed to verify signature: fetching keys oidc: get keys failed ${published.error}`
  const { keys = [] } = JSON.parse(published.text) as { readonly keys?: readonly Readonly<Record<string, string>>[] }
  const digest = sha256Bytes(new TextEncoder().encode(`${head}.${body}`))
  const halves = decodeBase64Url(signature)
  const signs = { r: bigEndian(halves.subarray(0, p256.bytes)), s: bigEndian(halves.subarray(p256.bytes)) }
  const signed = keys.some(
    (key) =>
      (header.kid === undefined || key.kid === header.kid) &&
      key.crv === p256.name &&
      verifiesEcdsa(
        p256,
        { x: bigEndian(decodeBase64Url(key.x!)), y: bigEndian(decodeBase64Url(key.y!)) },
        digest,
        signs,
      ),
  )
  if (!signed) return 'failed to verify signature: failed to verify id token signature'
  await goLog(context, 'OK: Validated signature on JWT')
  await goLog(context, 'OK: Got valid claims from token!')
  await goLog(context, `Full, validated claims: \n${JSON.stringify(claims)}`)
  return undefined
}

const jsonOf = (bytes: Uint8Array): unknown => JSON.parse(new TextDecoder().decode(bytes))
