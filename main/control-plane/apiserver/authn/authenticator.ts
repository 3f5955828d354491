import { aggregateText } from '../../../api/machinery/go-text.ts'
import type { HttpRequest } from '../../../kernel/http.ts'
import { remoteUserOf } from '../aggregation/front-proxy.ts'
import { bearerTokenOf, webSocketTokenOf } from './credentials.ts'
import type { BearerToken, PresentedCertificate } from './credentials.ts'
import type { Annotate, TokenResponse, TokenAuthenticator, TokenOutcome } from './token-authenticator.ts'
import { anonymous, authenticatedGroup, unauthenticatedGroup } from './user.ts'
import type { User } from './user.ts'

export type { PresentedCertificate } from './credentials.ts'

export interface AuthenticatorOptions {
  /** Whether --client-ca-file lacks the cluster CA. */
  readonly distrustsClusterCa?: boolean
  /** Bearer token authenticators, in the order that they are tried. */
  readonly tokens: readonly TokenAuthenticator[]
  /** The accepted token audiences. */
  readonly audiences: readonly string[]
  /** Whether a path allows anonymous requests. All paths do by default. */
  readonly admitsAnonymous?: (path: string) => boolean
}

/** The authenticated user, or why the credentials were rejected (a 401 response). */
export type Authenticated = ({ readonly user: User } | { readonly problem: string }) & {
  /** If set, the request is forbidden for this reason even if an authorizer allows it. */
  readonly refusal?: string
  /** Replaces the message of a 401 response, which otherwise gives the client no reason. */
  readonly message?: string
}

/** Receives the warnings and audit annotations that authentication produces. */
export interface AuthenticationNotes {
  /** Adds a Warning header. */
  warn(text: string): void
  annotate: Annotate
}

const discardNotes: AuthenticationNotes = { warn: () => undefined, annotate: () => undefined }
const invalidToken = 'invalid bearer token'

/**
 * Authenticates a request by trying front proxy headers, the client certificate and the bearer token, in that order.
 * The first success wins, and a request without credentials is anonymous. Follows the union authenticator that
 * kubeadm's flags configure.
 */
export class Authenticator {
  readonly #options: AuthenticatorOptions

  constructor(options: AuthenticatorOptions) {
    this.#options = options
  }

  /** Returns synchronously, unless a token cannot be verified from the server's caches. */
  authenticate(
    request: HttpRequest,
    notes: AuthenticationNotes = discardNotes,
  ): Authenticated | Promise<Authenticated> {
    const problems: string[] = []
    const certificate = request.certificate as PresentedCertificate | undefined
    // The front proxy's CA exists only on the simulated network, so its certificate is trusted only there (no
    // fingerprint).
    const remote =
      certificate?.problem === undefined && certificate?.fingerprint === undefined ? remoteUserOf(request) : undefined
    if (remote) return { user: withAuthenticatedGroup(remote) }
    if (certificate?.problem !== undefined) problems.push(certificate.problem)
    else if (certificate && !this.trustsIssuerOf(certificate))
      problems.push('x509: certificate signed by unknown authority')
    else if (certificate && certificate.commonName !== '') return { user: userOfCertificate(certificate) }
    const bearer = bearerTokenOf(request.headers['authorization'], notes.warn) ?? webSocketTokenOf(request)
    if (!bearer) {
      if (problems.length > 0) return { problem: aggregateText(problems) }
      const { admitsAnonymous } = this.#options
      return !admitsAnonymous || admitsAnonymous(request.path.split('?', 1)[0]!)
        ? { user: anonymous }
        : { problem: 'no credentials' }
    }
    const outcome = this.#outcomeOf(bearer, this.#options.audiences, notes)
    const finish = (found: TokenOutcome): Authenticated => {
      if (!found || 'problem' in found)
        return { problem: aggregateText([invalidToken, ...problems, found?.problem ?? invalidToken]) }
      if (found.warning !== undefined) notes.warn(found.warning)
      return { user: withAuthenticatedGroup(found.user) }
    }
    return outcome instanceof Promise ? outcome.then(finish) : finish(outcome)
  }

  trustsIssuerOf(certificate: PresentedCertificate): boolean {
    return !this.#options.distrustsClusterCa || Boolean(certificate.checkedByServer)
  }

  /** Authenticates a token for one of the audiences, or for the server's own if the list is empty. */
  async reviewToken(
    token: string,
    audiences: readonly string[],
  ): Promise<TokenResponse | { readonly problem: string | undefined }> {
    const bearer = bearerTokenOf(`Bearer ${token}`, () => undefined)
    if (!bearer) return { problem: undefined }
    const outcome = await this.#outcomeOf(
      bearer,
      audiences.length > 0 ? audiences : this.#options.audiences,
      discardNotes,
    )
    if (!outcome || 'problem' in outcome)
      return { problem: aggregateText([invalidToken, outcome?.problem ?? invalidToken]) }
    return { ...outcome, user: withAuthenticatedGroup(outcome.user) }
  }

  #outcomeOf(
    bearer: BearerToken,
    audiences: readonly string[],
    { annotate }: AuthenticationNotes,
  ): TokenOutcome | Promise<TokenOutcome> {
    if ('problem' in bearer) return bearer
    const problems: string[] = []
    const tryFrom = (index: number): TokenOutcome | Promise<TokenOutcome> => {
      for (let at = index; at < this.#options.tokens.length; at++) {
        const outcome = this.#options.tokens[at]!.authenticate(bearer.token, audiences, annotate)
        if (outcome instanceof Promise) return outcome.then((found) => (note(found) ? found : tryFrom(at + 1)))
        if (note(outcome)) return outcome
      }
      return problems.length > 0 ? { problem: aggregateText(problems) } : undefined
    }
    const note = (outcome: TokenOutcome): outcome is TokenResponse => {
      if (outcome && 'problem' in outcome) problems.push(outcome.problem)
      return outcome !== undefined && 'user' in outcome
    }
    return tryFrom(0)
  }
}

function userOfCertificate({ commonName, organizations, fingerprint, uid }: PresentedCertificate): User {
  const user: User = {
    name: commonName,
    groups: organizations,
    ...(uid === undefined ? {} : { uid }),
    ...(fingerprint === undefined
      ? {}
      : { extra: { 'authentication.kubernetes.io/credential-id': [`X509SHA256=${fingerprint}`] } }),
  }
  return withAuthenticatedGroup(user)
}

/** Adds system:authenticated, unless the user already has that group or system:unauthenticated. */
function withAuthenticatedGroup(user: User): User {
  if (user.groups.includes(authenticatedGroup) || user.groups.includes(unauthenticatedGroup)) return user
  return { ...user, groups: [...user.groups, authenticatedGroup] }
}
