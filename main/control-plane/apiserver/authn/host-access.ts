import { adminsGroup } from '../../../api/kinds/rbac/kubeadm-roles.ts'
import type { HttpRequest } from '../../../kernel/http.ts'
import type { Tokens } from '../pki/tokens.ts'
import type { Resources } from '../registry/resources.ts'
import type { Authenticated, AuthenticationNotes, Authenticator } from './authenticator.ts'
import { bearerTokenOf, webSocketTokenOf, type PresentedCertificate } from './credentials.ts'
import { authenticatedGroup, mastersGroup } from './user.ts'

const refusal = "the lab's port on this computer needs the lab's kubeconfig"

/** What anyone may read from a new kubeadm cluster. Scripts wait on these paths. */
const publicPaths: ReadonlySet<string> = new Set([
  '/healthz',
  '/livez',
  '/readyz',
  '/version',
  '/version/',
  '/api/v1/namespaces/kube-public/configmaps/cluster-info',
])

/**
 * Authenticates requests from outside the simulation. Other users of the computer can reach the lab's port, and a
 * tutorial's tokens and keys are public. So only certificates and tokens that the lab's own keys signed count there.
 */
export class HostAccess {
  readonly #authenticator: Authenticator
  readonly #resources: Resources
  readonly #labTokens: Tokens
  readonly #isHandBuilt: boolean

  constructor(authenticator: Authenticator, resources: Resources, labTokens: Tokens, isHandBuilt = false) {
    this.#authenticator = authenticator
    this.#resources = resources
    this.#labTokens = labTokens
    this.#isHandBuilt = isHandBuilt
  }

  authenticate(request: HttpRequest, notes: AuthenticationNotes): Authenticated | Promise<Authenticated> {
    const usual = (): Authenticated | Promise<Authenticated> => this.#authenticator.authenticate(request, notes)
    // The listener has verified it against the lab's CA.
    const certificate = request.certificate as PresentedCertificate | undefined
    if (certificate && certificate.problem === undefined && certificate.commonName !== '') {
      // A hand-built server knows neither the lab's CA nor its administrator.
      if (certificate.organizations.includes(adminsGroup) && !this.#isKubeadmCluster())
        return { user: { name: certificate.commonName, groups: [mastersGroup, authenticatedGroup] } }
      // Otherwise the server would go on to a token, which must pass the checks below.
      if (this.#authenticator.trustsIssuerOf(certificate)) return usual()
    }
    const bearer = bearerTokenOf(request.headers['authorization'], () => {}) ?? webSocketTokenOf(request)
    if (bearer)
      return 'token' in bearer && this.#labTokens.verify(bearer.token)
        ? usual()
        : { problem: `invalid bearer token: ${refusal}` }
    if (!this.#isKubeadmCluster()) return { problem: refusal }
    const isPublic = /^(GET|HEAD)$/.test(request.method) && publicPaths.has(request.path.split('?', 1)[0]!)
    // Only a token makes authentication asynchronous.
    return isPublic ? usual() : { ...(usual() as Authenticated), refusal }
  }

  #isKubeadmCluster(): boolean {
    if (this.#isHandBuilt) return false
    return Boolean(
      this.#resources.storeOf('rbac.authorization.k8s.io', 'clusterrolebindings').store.cached('', adminsGroup) ??
      this.#resources.storeOf('', 'configmaps').store.cached('kube-system', 'kubeadm-config'),
    )
  }
}
