import type { ApiClient } from '../../../api/client/contract.ts'
import { DelegatedAuth, type Requester } from '../../../api/client/delegated-auth.ts'
import type { HttpRequest } from '../../../kernel/http.ts'
import type { Process } from '../../../kernel/machine.ts'
import type { ServerAccess } from '../config/server-access.ts'

/** Upstream's default cache TTLs, which kubeadm keeps. */
const cacheTtls = { tokenMs: 2 * 60_000, allowedMs: 5 * 60_000, deniedMs: 30_000 }

/** Authenticates and authorizes requests to the kubelet. The webhook modes delegate to the API server. */
export class KubeletAuth {
  readonly #delegated: DelegatedAuth
  readonly #nodeName: string
  readonly #access: ServerAccess

  constructor(process: Process, client: ApiClient, nodeName: string, access: ServerAccess) {
    const { anonymous, tokens } = access
    this.#delegated = new DelegatedAuth(process.clock, client, { anonymous, tokens, ...cacheTtls })
    this.#nodeName = nodeName
    this.#access = access
  }

  authenticate(request: HttpRequest): Promise<Requester | undefined> {
    return this.#delegated.authenticate(request)
  }

  /** Whether the user may perform `verb` on this node's `nodes/<subresource>`. Throws if the review request fails. */
  async authorize(requester: Requester, verb: string, subresource: string): Promise<boolean> {
    if (this.#access.authorization === 'AlwaysAllow') return true
    return this.#delegated.authorize(requester, {
      resourceAttributes: { verb, version: 'v1', resource: 'nodes', subresource, name: this.#nodeName },
    })
  }
}
