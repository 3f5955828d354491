import type { Secret } from '../../../api/generated/types.ts'
import { decodeBase64Text } from '../../../api/machinery/codec/base64.ts'
import { parseTime } from '../../../api/machinery/time.ts'
import type { ObjectLookup } from './object-lookup.ts'
import type { TokenAuthenticator, TokenOutcome } from './token-authenticator.ts'

const secretType = 'bootstrap.kubernetes.io/token'
const namespace = 'kube-system'
const defaultGroup = 'system:bootstrappers'
const groupPattern = /^system:bootstrappers:[a-z0-9:-]{0,255}[a-z0-9]$/

export interface BootstrapTokensOptions {
  readonly lookup: ObjectLookup
  /** Virtual ms since the epoch. */
  readonly now: () => number
  /** The audiences of bootstrap tokens, which are the server's own. */
  readonly audiences: readonly string[]
  /** Logs why an existing token was rejected. The client does not see the reason. */
  readonly log: (message: string) => void
}

/**
 * Authenticates the tokens that nodes join with (`abcdef.0123456789abcdef`), which are stored as Secrets in
 * kube-system. A token that is expired, malformed or not enabled for authentication is treated as unknown. Follows
 * upstream's bootstrap token authenticator.
 */
export function bootstrapTokens({ lookup, now, audiences: own, log }: BootstrapTokensOptions): TokenAuthenticator {
  return {
    authenticate(token, audiences) {
      const parts = /^([a-z0-9]{6})\.([a-z0-9]{16})$/.exec(token)
      const shared = own.filter((audience) => audiences.includes(audience))
      if (!parts || shared.length === 0) return undefined
      const name = `bootstrap-token-${parts[1]}`
      const known = lookup.cached('secrets', namespace, name)
      if (known) return validate(known as Secret, parts[1]!, parts[2]!, shared)
      return lookup
        .read('secrets', namespace, name)
        .then((found) => (found ? validate(found as Secret, parts[1]!, parts[2]!, shared) : undefined))
    },
  }

  function validate(
    { metadata, type, data = {} }: Secret,
    id: string,
    secret: string,
    audiences: readonly string[],
  ): TokenOutcome {
    const refuse = (message: string): undefined =>
      log(`Bootstrap secret ${namespace}/${metadata.name} matching bearer token ${message}`) as undefined
    const text = (key: string): string => decodeBase64Text(data[key] ?? '')
    if (metadata.deletionTimestamp) return refuse('is deleted and awaiting removal')
    if (type !== secretType) return refuse(`has invalid type, expected ${secretType}`)
    if (text('token-secret') !== secret)
      return refuse('has invalid value for key token-secret, expected a value of the token')
    if (text('token-id') !== id) return refuse(`has invalid value for key token-id, expected ${id}`)
    const expiration = text('expiration')
    const expires = expiration === '' ? undefined : (parseTime(expiration) ?? 0)
    if (expires !== undefined && expires <= now()) return refuse('is expired')
    if (text('usage-bootstrap-authentication') !== 'true') return refuse('not marked usage-bootstrap-authentication.')
    const groups = text('auth-extra-groups')
      .split(',')
      .filter((group) => group !== '')
    const wrong = groups.find((group) => !groupPattern.test(group))
    if (wrong !== undefined)
      return refuse(
        `has invalid value for key auth-extra-groups: bootstrap group ${wrong} is invalid (must match \\A${groupPattern.source.slice(1, -1)}\\z)`,
      )
    return {
      user: { name: `system:bootstrap:${id}`, groups: [...new Set([defaultGroup, ...groups])].sort() },
      audiences,
    }
  }
}
