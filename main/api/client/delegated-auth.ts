import type { Clock } from '../../kernel/clock.ts'
import type { HttpRequest } from '../../kernel/http.ts'
import type { SubjectAccessReview, TokenReview } from '../generated/types.ts'
import { tokenReviewKind } from '../kinds/authentication/reviews.ts'
import { subjectAccessReviewKind } from '../kinds/authorization/reviews.ts'
import type { ApiClient } from './contract.ts'

/** The authenticated user of a request to a component. */
export interface Requester {
  readonly name: string
  readonly uid?: string
  readonly groups: readonly string[]
  readonly extra?: Readonly<Record<string, readonly string[]>>
}

export interface DelegationOptions {
  /** Whether a request without credentials is `system:anonymous`. */
  readonly anonymous: boolean
  /** Whether bearer tokens are reviewed. */
  readonly tokens: boolean
  /** How long each kind of result is cached. */
  readonly tokenMs: number
  readonly allowedMs: number
  readonly deniedMs: number
}

type Access = Pick<SubjectAccessReview['spec'], 'resourceAttributes' | 'nonResourceAttributes'>

interface CacheEntry<T> {
  readonly value: T
  readonly until: number
}

const cacheEntriesMax = 1_000
const anonymous: Requester = { name: 'system:anonymous', groups: ['system:unauthenticated'] }

/** Checks a component's requests with TokenReviews and SubjectAccessReviews, and caches the results. */
export class DelegatedAuth {
  readonly #clock: Pick<Clock, 'now'>
  readonly #client: ApiClient
  readonly #options: DelegationOptions
  readonly #tokens = new Map<string, CacheEntry<Requester | undefined>>()
  readonly #decisions = new Map<string, CacheEntry<boolean>>()

  constructor(clock: Pick<Clock, 'now'>, client: ApiClient, options: DelegationOptions) {
    this.#clock = clock
    this.#client = client
    this.#options = options
  }

  /** Authenticates by client certificate or bearer token. A request with invalid credentials is never anonymous. */
  async authenticate({ certificate, headers }: HttpRequest): Promise<Requester | undefined> {
    if (certificate && certificate.commonName !== '' && !('problem' in certificate))
      return { name: certificate.commonName, groups: [...certificate.organizations, 'system:authenticated'] }
    const [scheme, token] = (headers['authorization'] ?? '').trim().split(' ')
    if (!this.#options.tokens || scheme?.toLowerCase() !== 'bearer' || !token)
      return this.#options.anonymous && !(certificate && 'problem' in certificate) ? anonymous : undefined
    const known = this.#recall(this.#tokens, token)
    if (known) return known.value
    const requester = await this.#reviewToken(token)
    this.#remember(this.#tokens, token, requester, this.#options.tokenMs)
    return requester
  }

  /** Throws if the review request fails. */
  async authorize(requester: Requester, access: Access): Promise<boolean> {
    const key = JSON.stringify([requester, access])
    const known = this.#recall(this.#decisions, key)
    if (known) return known.value
    const { name, uid, groups, extra } = requester
    const review = await this.#client.create(subjectAccessReviewKind, {
      apiVersion: 'authorization.k8s.io/v1',
      kind: 'SubjectAccessReview',
      metadata: {},
      spec: {
        user: name,
        groups: [...groups],
        ...(uid ? { uid } : {}),
        ...(extra
          ? { extra: Object.fromEntries(Object.entries(extra).map(([field, values]) => [field, [...values]])) }
          : {}),
        ...access,
      },
    } as unknown as SubjectAccessReview)
    const allowed = review.status?.allowed ?? false
    this.#remember(this.#decisions, key, allowed, allowed ? this.#options.allowedMs : this.#options.deniedMs)
    return allowed
  }

  async #reviewToken(token: string): Promise<Requester | undefined> {
    const { status } = await this.#client.create(tokenReviewKind, {
      apiVersion: 'authentication.k8s.io/v1',
      kind: 'TokenReview',
      metadata: {},
      spec: { token },
    } as unknown as TokenReview)
    if (!status?.authenticated) return undefined
    const { username = '', uid, groups = [], extra } = status.user ?? {}
    return { name: username, groups, ...(uid ? { uid } : {}), ...(extra ? { extra } : {}) }
  }

  #recall<T>(map: Map<string, CacheEntry<T>>, key: string): CacheEntry<T> | undefined {
    const known = map.get(key)
    if (known && known.until > this.#clock.now()) return known
    map.delete(key)
    return undefined
  }

  #remember<T>(map: Map<string, CacheEntry<T>>, key: string, value: T, ms: number): void {
    map.set(key, { value, until: this.#clock.now() + ms })
    if (map.size > cacheEntriesMax) map.delete(map.keys().next().value!)
  }
}
