import { textResponse, type HttpResponse, type HttpTransport, type ServerExchange } from '../../kernel/http.ts'
import type { Process } from '../../kernel/machine.ts'
import { listenerText } from '../../kernel/network/bind.ts'
import { serveWeb } from '../../kernel/web-server.ts'
import { quote } from '../machinery/go-text.ts'
import { failure, internalError, type StatusError } from '../machinery/status-error.ts'
import { clientIdentity } from '../machinery/x509/components.ts'
import { componentServer } from '../machinery/x509/self-signed-server.ts'
import type { ApiClient } from './contract.ts'
import { DelegatedAuth, type Requester } from './delegated-auth.ts'
import type { HealthChecks } from './health-checks.ts'
import { healthResponse } from './health-pages.ts'
import { restClient } from './rest-client.ts'
import { configMapKind } from '../kinds/core/config/config-map.ts'
import type { ServerCertificate } from '../../kernel/tls.ts'

/** What the serving and delegation flags configure. */
export interface SecureServing {
  readonly address?: string
  /** Self-signed by default. */
  readonly certificate?: ServerCertificate | undefined
  /** The client CA bundle as PEM. By default, the one that the API server publishes. */
  readonly clientAuthority?: string | undefined
  /** Reaches the API server that reviews tokens. Without it, a request with a token is anonymous. */
  readonly authentication: HttpTransport | undefined
  /** Reaches the API server that reviews access. Without it, only system:masters may read more than the health checks. */
  readonly authorization: HttpTransport | undefined
}

export interface SecurePort {
  readonly component: string
  readonly port: number
  /** Sends the token and access reviews, as the component's own user. */
  readonly client: ApiClient
  /** If set, it decides where the reviews go. */
  readonly serving?: SecureServing | undefined
  /** The client CA bundle as PEM, for a component without `serving`. */
  readonly clientAuthority?: string | undefined
  readonly health: HealthChecks
  /** The metrics pages, by path. */
  readonly pages: Readonly<Record<string, () => string>>
}

/** The defaults of --authorization-always-allow-paths and the cache TTL flags. */
const healthPaths: readonly string[] = ['/healthz', '/livez', '/readyz']
const delegation = { anonymous: true, tokens: true, tokenMs: 10_000, allowedMs: 10_000, deniedMs: 10_000 }

/** Serves the health checks and metrics of a scheduler or controller manager. The API server decides who may read. */
export function serveSecurePort(process: Process, options: SecurePort): void {
  const { component, port, client, serving, health, pages } = options
  const [authenticating, authorizing] = serving
    ? [serving.authentication, serving.authorization].map((to) => to && restClient(to, { userAgent: component }))
    : [client, client]
  const auth = new DelegatedAuth(process.clock, authenticating ?? client, { ...delegation, tokens: !!authenticating })
  const access = authorizing && new DelegatedAuth(process.clock, authorizing, delegation)
  let { clientAuthority } = serving ?? options

  async function authenticate({ request, tls }: ServerExchange): Promise<Requester | undefined> {
    if (tls?.clientChain === undefined) return auth.authenticate(request)
    clientAuthority ??= (await authenticating?.get(configMapKind, 'extension-apiserver-authentication', 'kube-system'))
      ?.data?.['client-ca-file']
    const certificate = clientAuthority && clientIdentity(tls.clientChain, clientAuthority, process.clock.now())
    return auth.authenticate(certificate ? { ...request, certificate } : request)
  }

  async function responseTo(exchange: ServerExchange): Promise<HttpResponse> {
    const { request } = exchange
    const [path = ''] = request.path.split('?')
    const user = await authenticate(exchange).catch((error: unknown) => {
      process.journal.error('Unable to authenticate the request', { err: error })
      return undefined
    })
    if (!user) return statusResponse(failure(401, 'Unauthorized', 'Unauthorized'))
    if (healthPaths.includes(path)) return healthResponse(health, request.path)
    const verb = request.method.toLowerCase()
    const isAllowed =
      user.groups.includes('system:masters') ||
      (await access?.authorize(user, { nonResourceAttributes: { verb, path } }))
    if (!isAllowed) {
      const message = `forbidden: User ${quote(user.name)} cannot ${verb} path ${quote(path)}`
      return statusResponse({ ...failure(403, 'Forbidden', message), details: {} })
    }
    return Object.hasOwn(pages, path)
      ? textResponse(200, pages[path]!(), 'text/plain; version=0.0.4; charset=utf-8')
      : healthResponse(health, request.path)
  }

  logSetUp(process, options)
  serveWeb(
    process.stack,
    port,
    (exchange) =>
      void responseTo(exchange)
        .catch((error: unknown) => statusResponse(internalError((error as Error).message).status))
        .then((response) => process.scope.closed || exchange.respond(response)),
    {
      scope: process.scope,
      address: serving?.address,
      tls: {
        ...componentServer(process, component, process.machine.name),
        ...(serving?.certificate && { certificateFor: () => serving.certificate }),
        // Requests a certificate, which `authenticate` verifies.
        identify: () => undefined,
      },
    },
  )
}

function logSetUp({ journal }: Process, { serving, port }: SecurePort): void {
  if (!serving?.certificate) journal.infof('Generated self-signed cert in-memory')
  if (serving && !serving.authentication && !serving.clientAuthority)
    journal.warningf(
      "No authentication-kubeconfig provided in order to lookup client-ca-file in configmap/extension-apiserver-authentication in kube-system, so client certificate authentication won't work.",
    )
  if (serving && !serving.authorization)
    journal.warningf("No authorization-kubeconfig provided, so SubjectAccessReview of authorization tokens won't work.")
  journal.infof(`Serving securely on ${listenerText(port, serving?.address)}`)
}

const statusResponse = (status: StatusError['status']): HttpResponse =>
  textResponse(status.code ?? 500, `${JSON.stringify(status)}\n`, 'application/json')
