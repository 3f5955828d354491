import { textResponse, type HttpRequest, type HttpResponse } from '../../kernel/http.ts'
import type { Process } from '../../kernel/machine.ts'
import { serveWeb } from '../../kernel/web-server.ts'
import { quote } from '../machinery/go-text.ts'
import { failure, internalError, type StatusError } from '../machinery/status-error.ts'
import { clientIdentity } from '../machinery/x509/components.ts'
import { componentServer } from '../machinery/x509/self-signed-server.ts'
import type { ApiClient } from './contract.ts'
import { DelegatedAuth } from './delegated-auth.ts'

export interface SecurePort {
  readonly component: string
  readonly port: number
  /** Sends the token and access reviews, as the component's own user. */
  readonly client: ApiClient
  /** The client CA bundle as PEM. Without it, no client certificate is requested. */
  readonly clientAuthority?: string | undefined
  /** The metrics pages, by path. */
  readonly pages: Readonly<Record<string, () => string>>
}

/** The defaults of --authorization-always-allow-paths and the cache TTL flags. */
const healthPaths: readonly string[] = ['/healthz', '/livez', '/readyz']
const delegation = { anonymous: true, tokens: true, tokenMs: 10_000, allowedMs: 10_000, deniedMs: 10_000 }

/** Serves the health checks and metrics of a scheduler or controller manager. The API server decides who may read. */
export function serveSecurePort(process: Process, options: SecurePort): void {
  const { component, port, client, clientAuthority, pages } = options
  const auth = new DelegatedAuth(process.clock, client, delegation)

  async function responseTo(request: HttpRequest): Promise<HttpResponse> {
    const [path = ''] = request.path.split('?')
    const user = await auth.authenticate(request).catch((error: unknown) => {
      process.journal.error('Unable to authenticate the request', { err: error })
      return undefined
    })
    if (!user) return statusResponse(failure(401, 'Unauthorized', 'Unauthorized'))
    if (healthPaths.includes(path)) return textResponse(200, 'ok')
    const verb = request.method.toLowerCase()
    const isAllowed =
      user.groups.includes('system:masters') || (await auth.authorize(user, { nonResourceAttributes: { verb, path } }))
    if (!isAllowed) {
      const message = `forbidden: User ${quote(user.name)} cannot ${verb} path ${quote(path)}`
      return statusResponse({ ...failure(403, 'Forbidden', message), details: {} })
    }
    return Object.hasOwn(pages, path)
      ? textResponse(200, pages[path]!(), 'text/plain; version=0.0.4; charset=utf-8')
      : textResponse(404, '404 page not found\n')
  }

  serveWeb(
    process.stack,
    port,
    (exchange) =>
      void responseTo(exchange.request)
        .catch((error: unknown) => statusResponse(internalError((error as Error).message).status))
        .then((response) => process.scope.closed || exchange.respond(response)),
    {
      scope: process.scope,
      tls: {
        ...componentServer(process, component, process.machine.name),
        ...(clientAuthority && { identify: (chain) => clientIdentity(chain, clientAuthority, process.clock.now()) }),
      },
    },
  )
}

const statusResponse = (status: StatusError['status']): HttpResponse =>
  textResponse(status.code ?? 500, `${JSON.stringify(status)}\n`, 'application/json')
