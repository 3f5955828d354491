import { adminsGroup } from '../../../api/kinds/rbac/kubeadm-roles.ts'
import { keyFingerprint, tokenFingerprint } from '../../../api/machinery/secret-fingerprint.ts'
import { certificatesOf } from '../../../api/machinery/x509/certificate.ts'
import { clientIdentity } from '../../../api/machinery/x509/components.ts'
import { trustProblems } from '../../../api/machinery/x509/trust.ts'
import type { HostReadings } from '../../../kernel/host-readings.ts'
import type { HttpRequest } from '../../../kernel/http.ts'
import type { PublicJwk, Tokens } from '../pki/tokens.ts'
import type { Resources } from '../registry/resources.ts'
import type { Authenticated, AuthenticationNotes, Authenticator } from './authenticator.ts'
import { bearerTokenOf, webSocketTokenOf, type PresentedCertificate } from './credentials.ts'
import { parseCompactJws } from './jwt/compact-jws.ts'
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
 * Says why the lab's port refuses a credential, and what to do instead, or returns undefined to admit it. It gets the
 * fingerprints of the token and of the keys that signed the credential. The answer is kept on the host.
 */
export type PortPolicy = (fingerprints: readonly string[]) => string | undefined

export interface HostAccessParts {
  readonly authenticator: Authenticator
  readonly resources: Resources
  readonly readings: HostReadings
  readonly now: () => number
  /** The keys of --service-account-key-file. */
  readonly tokens: Tokens
  /** The lab's first key for tokens, which remembers what it has verified. */
  readonly labTokens: Tokens
  /** --client-ca-file, in PEM. */
  readonly clientAuthority: string
  /** Without it, the port admits only the lab's kubeconfig and the tokens of `labTokens`. */
  readonly policy?: PortPolicy
  readonly isHandBuilt?: boolean
}

/**
 * Authenticates requests from outside the simulation. Other users of the computer can reach the lab's port, and a
 * tutorial's tokens and keys are public. So the policy decides on any credential but that of the lab's kubeconfig,
 * and a request without one is refused whatever the server's flags say.
 */
export class HostAccess {
  readonly #parts: HostAccessParts

  constructor(parts: HostAccessParts) {
    this.#parts = parts
  }

  authenticate(request: HttpRequest, notes: AuthenticationNotes): Authenticated | Promise<Authenticated> {
    const { authenticator, clientAuthority, now } = this.#parts
    const usual = (): Authenticated | Promise<Authenticated> => authenticator.authenticate(request, notes)
    // The listener has verified it against the port's CA.
    const certificate = request.certificate as PresentedCertificate | undefined
    if (namesUser(certificate)) {
      // A hand-built server knows neither the port's CA nor its administrator.
      if (certificate.organizations.includes(adminsGroup) && !this.#isKubeadmCluster())
        return { user: { name: certificate.commonName, groups: [mastersGroup, authenticatedGroup] } }
      // Otherwise the server would go on to a token, which must pass the checks below.
      if (authenticator.trustsIssuerOf(certificate)) return usual()
    }
    const { chain, uid } = (request.certificate ?? {}) as Partial<PresentedCertificate>
    const verified = clientIdentity(chain, clientAuthority, now())
    if (namesUser(verified)) {
      const checked: PresentedCertificate = { ...verified, uid, checkedByServer: true }
      const outcome = authenticator.authenticate({ ...request, certificate: checked }, notes)
      return this.#applyPolicy(outcome, () => this.#signersOfCertificate(chain!), notes)
    }
    const bearer = bearerTokenOf(request.headers['authorization'], () => {}) ?? webSocketTokenOf(request)
    if (bearer)
      return 'token' in bearer ? this.#applyPolicy(usual(), () => this.#secretsOf(bearer.token), notes) : bearer
    if (verified?.problem !== undefined) return { problem: verified.problem }
    if (!this.#isKubeadmCluster()) return { problem: refusal }
    const isPublic = /^(GET|HEAD)$/.test(request.method) && publicPaths.has(request.path.split('?', 1)[0]!)
    // Only a token makes authentication asynchronous.
    return isPublic ? usual() : { ...(usual() as Authenticated), refusal }
  }

  /** A credential that the API server itself rejects gets that answer, as in a real cluster. */
  #applyPolicy(
    outcome: Authenticated | Promise<Authenticated>,
    fingerprints: () => string[],
    notes: AuthenticationNotes,
  ): Authenticated | Promise<Authenticated> {
    const { readings, labTokens, policy = admitting(labTokens) } = this.#parts
    const check = (found: Authenticated): Authenticated => {
      if ('problem' in found) return found
      const problem = readings.take("the policy of the lab's port", () => policy(fingerprints()) ?? '', '')
      if (problem === '') return found
      // kubectl shows a warning even where it replaces the message of a failed request, as in discovery.
      notes.warn(problem)
      return { problem, message: `Unauthorized: ${problem}` }
    }
    return outcome instanceof Promise ? outcome.then(check) : check(outcome)
  }

  #signersOfCertificate(pem: string): string[] {
    const [chain, now] = [certificatesOf(pem), this.#parts.now()]
    return certificatesOf(this.#parts.clientAuthority)
      .filter((each) => trustProblems({ chain, authorities: [each], now, use: 'client' }).length === 0)
      .flatMap(({ publicKey }) => (publicKey ? keyFingerprint(publicKey) : []))
  }

  /** A token's header can name any key, so its signature decides. */
  #secretsOf(token: string): string[] {
    const { tokens, labTokens } = this.#parts
    const signers = labTokens.verify(token)
      ? labTokens.publicKeys()
      : tokens.publicKeys().filter((key) => isSignedBy(tokens, key, token))
    return [tokenFingerprint(token), ...signers.map((key) => key['kid']!)]
  }

  #isKubeadmCluster(): boolean {
    const { isHandBuilt, resources } = this.#parts
    if (isHandBuilt) return false
    return Boolean(
      resources.storeOf('rbac.authorization.k8s.io', 'clusterrolebindings').store.cached('', adminsGroup) ??
      resources.storeOf('', 'configmaps').store.cached('kube-system', 'kubeadm-config'),
    )
  }
}

function admitting(tokens: Tokens): PortPolicy {
  return (fingerprints) => (tokens.publicKeys().some((key) => fingerprints.includes(key['kid']!)) ? undefined : refusal)
}

function namesUser(certificate: PresentedCertificate | undefined): certificate is PresentedCertificate {
  return certificate !== undefined && certificate.problem === undefined && certificate.commonName !== ''
}

function isSignedBy(tokens: Tokens, key: Readonly<Record<string, string>>, token: string): boolean {
  try {
    const { signed, signature } = parseCompactJws(token)
    return tokens.isSignedBy(key as PublicJwk, key['alg']!, signed, signature)
  } catch {
    return false
  }
}
