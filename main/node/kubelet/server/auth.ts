import type { SubjectAccessReview, TokenReview } from '../../../api/generated/types.ts'
import type { ApiClient } from '../../../api/client/contract.ts'
import { tokenReviewKind } from '../../../api/kinds/authentication/reviews.ts'
import { subjectAccessReviewKind } from '../../../api/kinds/authorization/reviews.ts'
import type { HttpRequest } from '../../../kernel/http.ts'
import type { Process } from '../../../kernel/machine.ts'
import type { ServerAccess } from '../config/server-access.ts'

/** The authenticated user of a kubelet API request. */
export interface Client {
  readonly name: string
  readonly uid?: string
  readonly groups: readonly string[]
  readonly extra?: Readonly<Record<string, readonly string[]>>
}

interface CacheEntry<T> {
  readonly value: T
  readonly until: number
}

/** Cache TTLs for authentication and authorization (upstream's defaults, which kubeadm keeps). */
const tokenMs = 2 * 60_000
const allowedMs = 5 * 60_000
const deniedMs = 30_000
const cacheEntriesMax = 1_000
const authenticated = 'system:authenticated'
const anonymous: Client = { name: 'system:anonymous', groups: ['system:unauthenticated'] }

/**
 * Authenticates and authorizes requests to the kubelet. The webhook modes send TokenReviews and SubjectAccessReviews to
 * the API server, and cache the results.
 */
export class KubeletAuth {
  readonly #process: Process
  readonly #client: ApiClient
  readonly #nodeName: string
  readonly #access: ServerAccess
  readonly #tokens = new Map<string, CacheEntry<Client | undefined>>()
  readonly #decisions = new Map<string, CacheEntry<boolean>>()

  constructor(process: Process, client: ApiClient, nodeName: string, access: ServerAccess) {
    this.#process = process
    this.#client = client
    this.#nodeName = nodeName
    this.#access = access
  }

  /** Authenticates by client certificate or bearer token. A request with invalid credentials is never anonymous. */
  async authenticate({ certificate, headers }: HttpRequest): Promise<Client | undefined> {
    if (certificate && certificate.commonName !== '' && !('problem' in certificate))
      return { name: certificate.commonName, groups: [...certificate.organizations, authenticated] }
    const [scheme, token] = (headers['authorization'] ?? '').trim().split(' ')
    if (!this.#access.tokens || scheme?.toLowerCase() !== 'bearer' || !token)
      return this.#access.anonymous && !(certificate && 'problem' in certificate) ? anonymous : undefined
    const known = this.#recall(this.#tokens, token)
    if (known) return known.value
    const client = await this.#reviewToken(token)
    this.#remember(this.#tokens, token, client, tokenMs)
    return client
  }

  /** Whether the user may perform `verb` on this node's `nodes/<subresource>`. Throws if the review request fails. */
  async authorize(client: Client, verb: string, subresource: string): Promise<boolean> {
    if (this.#access.authorization === 'AlwaysAllow') return true
    const key = JSON.stringify([client, verb, subresource])
    const known = this.#recall(this.#decisions, key)
    if (known) return known.value
    const { name, uid, groups, extra } = client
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
        resourceAttributes: { verb, version: 'v1', resource: 'nodes', subresource, name: this.#nodeName },
      },
    } as unknown as SubjectAccessReview)
    const allowed = review.status?.allowed ?? false
    this.#remember(this.#decisions, key, allowed, allowed ? allowedMs : deniedMs)
    return allowed
  }

  async #reviewToken(token: string): Promise<Client | undefined> {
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
    if (known && known.until > this.#process.clock.now()) return known
    map.delete(key)
    return undefined
  }

  #remember<T>(map: Map<string, CacheEntry<T>>, key: string, value: T, ms: number): void {
    map.set(key, { value, until: this.#process.clock.now() + ms })
    if (map.size > cacheEntriesMax) map.delete(map.keys().next().value!)
  }
}
