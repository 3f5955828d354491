import {
  textResponse,
  type HttpHandler,
  type HttpRequest,
  type HttpResponse,
  type ServerExchange,
} from '../../kernel/http.ts'
import { checkedService, healthResponse } from '../../kernel/grpc-health.ts'
import { ownCertificate } from '../../api/machinery/x509/self-signed-server.ts'
import type { ServerCertificate } from '../../kernel/tls.ts'
import { bodyBytes } from '../../kernel/http1.ts'
import type { ProcessContext, Program } from '../../node/runtime/processes/program.ts'
import { anyPort } from '../../kernel/network/stack.ts'
import { logDate } from '../network/http-text.ts'
import { headline, placeholderPage, printable } from './placeholder-page.ts'
import { goKeyPair } from '../network/tls/key-pair.ts'
import { noteEffect, placeholderNote } from '../../node/runtime/images/placeholder-note.ts'
import { noteText } from '../../kernel/not-simulated.ts'

/** Matches commands that look like one-off tasks, not long-running services. Their containers are expected to exit. */
const steps =
  /(?:^|[\s/_-])(?:init|initialize|migrate|migration|bootstrap|certgen|genkey|keygen|create|patch|check|copy|install|setup|provision|upgrade|wait|cleanup|build-config|initial-password)(?:$|[\s_.-])/

/** The shell's exit code for a command that was found but cannot be executed. */
const cannotExecute = 126

/** Fails a command that a user ran in a placeholder container, so that it cannot be mistaken for a success. */
export function refuseCommand(context: ProcessContext): number {
  context.notSimulated(`the program ${context.argv[0]}`, 'it is a placeholder and cannot run', {
    manual: 'images.md#placeholders',
  })
  return cannotExecute
}

/**
 * The placeholder program for an image that is not simulated. The container's main command responds on the pod's ports
 * and allows every admission review; without ports, a command that looks like a one-off step exits at once. Probes and
 * hooks succeed, so that charts install. Each run shows a note.
 */
export const placeholder: Program = async (context) => {
  if (context.fromExecSession) return refuseCommand(context)
  const ports = context.expectedPorts
  const command = context.argv.join(' ')
  const isServer = context.isMain || (context.settings as { readonly isServer?: boolean } | undefined)?.isServer
  if (!isServer || (!context.facts?.runsForever && ports.length === 0 && steps.test(command))) {
    context.facts?.assume('skipped', context.argv[0])
    return 0
  }
  const stopping = context.untilSignal('TERM', 'INT', 'QUIT')
  const onAnyPort = answerOnAnyPort(context)
  const open = ports.filter((port) => answerOn(context, port, { onAnyPort }))
  if (onAnyPort) noteEffect(context, 'which responds on any port')
  else notePlaceholder(context, open)
  await stopping
  return 0
}

export function notePlaceholder(context: ProcessContext, ports: readonly number[]): void {
  noteEffect(context, ports.length === 0 ? 'which only waits' : `which responds on port ${ports.join(', ')}`)
}

/**
 * Serves placeholder responses on a port over HTTP and HTTPS, except where `own` has one for the path. Returns false if
 * the port is already in use.
 */
export function answerOn(
  context: ProcessContext,
  port: number,
  { own, onAnyPort = false }: { own?: (request: HttpRequest) => HttpResponse | undefined; onAnyPort?: boolean } = {},
): boolean {
  const handler: HttpHandler = (exchange) => {
    const response = own?.(exchange.request) ?? answer(context, exchange.request, onAnyPort)
    exchange.respond(response)
    void context.stdout.write(logLine(context, exchange, response.status))
  }
  try {
    context.serveHttp(port, handler, undefined, {
      takesPlain: true,
      certificateFor: certificateOf(context),
    })
    context.stack.markPlaceholder(port, context.image)
    return true
  } catch {
    return false
  }
}

/** A Service may send to a port that nothing declares. Returns false if the pod's other ports are not the placeholder's. */
export function answerOnAnyPort(context: ProcessContext): boolean {
  const reserved = context.facts?.anyPortExcept
  if (!reserved || !answerOn(context, anyPort, { onAnyPort: true })) return false
  context.stack.reservedPorts = reserved
  return true
}

function logLine({ clock }: ProcessContext, { request, source }: ServerExchange, status: number): string {
  const { method, path, headers } = request
  return `${printable(`${source.address} [${logDate(clock.now())}] "${method} ${path}" ${status} "${headers['user-agent'] ?? '-'}"`)}\n`
}

/**
 * Provides the placeholder's TLS certificate. It prefers one named on the command line or mounted at a common path, so
 * that webhook clients trust it, and otherwise generates one.
 */
export function certificateOf(context: ProcessContext): () => ServerCertificate | undefined {
  const own = ownCertificate({
    subject: [{ type: 'CN', value: context.hostname }],
    names: { dnsNames: [context.hostname] },
    random: context.stack.network.kernel.random.stream(`certificate of ${context.hostname}`),
    now: () => context.clock.now(),
  })
  const onUnchecked = (): void => context.facts?.assume('certificate')
  return () => {
    for (const [certificate, key] of keyPairPaths(context.argv)) {
      const pair = goKeyPair(context, certificate, key)
      if (typeof pair !== 'string') return { ...pair, placeholder: { onUnchecked, isGenerated: false } }
    }
    return { ...own(), placeholder: { onUnchecked, isGenerated: true } }
  }
}

const usualPairs = [
  '/tmp/k8s-webhook-server/serving-certs',
  '/etc/webhook/certs',
  '/certs',
  '/cert',
  '/tls',
  '/etc/tls',
].map((folder): [string, string] => [`${folder}/tls.crt`, `${folder}/tls.key`])

/** Lists candidate certificate and key paths: those in flags such as `--web.cert-file=/cert/cert`, then common ones. */
function keyPairPaths(argv: readonly string[]): [certificate: string, key: string][] {
  const words = argv.flatMap((word) => word.split('='))
  const after = (name: RegExp): string | undefined =>
    words[words.findIndex((word) => word.startsWith('-') && name.test(word)) + 1]
  const [certificate, key] = [after(/cert/i), after(/key/i)]
  return certificate?.startsWith('/') && key?.startsWith('/') ? [[certificate, key], ...usualPairs] : usualPairs
}

export function answer(context: ProcessContext, request: HttpRequest, onAnyPort = false): HttpResponse {
  if (checkedService(request) !== undefined) return healthResponse('SERVING')
  const review = request.method === 'POST' ? reviewed(new TextDecoder().decode(bodyBytes(request.body))) : undefined
  if (review) return jsonResponse(200, review)
  if (request.headers['x-remote-user'] !== undefined && request.path.startsWith('/apis/'))
    return apiAnswer(context, request)
  // Prometheus reads the page as a comment.
  if (pathOf(request) === '/metrics') return textResponse(200, `# ${headline(context)}\n`)
  // Probes and generated traffic are frequent, and no one reads their pages.
  if (/^(?:kube-probe\/|orrery-traffic$)/.test(request.headers['user-agent'] ?? ''))
    return textResponse(200, `${headline(context)}\n`)
  return placeholderPage(context, request, onAnyPort)
}

function jsonResponse(status: number, value: unknown): HttpResponse {
  return {
    status,
    headers: { 'content-type': 'application/json' },
    body: new TextEncoder().encode(JSON.stringify(value)),
  }
}

/** As an aggregated API, it lists no resources, and says why it serves none. */
function apiAnswer({ image }: ProcessContext, request: HttpRequest): HttpResponse {
  const [, , group, version, resource] = pathOf(request).split('/')
  const groupVersion = `${group}/${version}`
  if (!resource) return jsonResponse(200, { kind: 'APIResourceList', apiVersion: 'v1', groupVersion, resources: [] })
  const message = noteText(placeholderNote(image, `it runs as a placeholder, so nothing serves ${groupVersion}`))
  const status = { status: 'Failure', reason: 'ServiceUnavailable', code: 503, message }
  return jsonResponse(503, { kind: 'Status', apiVersion: 'v1', metadata: {}, ...status })
}

/** Whether the kubelet sent a request to a placeholder, as a probe or a hook. */
export const isPlaceholderProbe = ({ facts }: ProcessContext, { headers }: HttpRequest): boolean =>
  facts?.isProbed === true && /^kube-(?:probe|lifecycle)\//.test(headers['user-agent'] ?? '')

export const pathOf = ({ path }: HttpRequest): string => path.split('?')[0]!

interface Review {
  readonly apiVersion: string
  readonly kind: string
  readonly request?: { readonly uid: string; readonly desiredAPIVersion?: string; readonly objects?: readonly object[] }
}

/** Allows an AdmissionReview, and converts as the strategy `None` does. Undefined for any other body. */
function reviewed(body: string): unknown {
  if (!body.includes('Review"')) return undefined
  try {
    const { apiVersion, kind, request } = JSON.parse(body) as Review
    if (!request) return undefined
    const { uid, desiredAPIVersion, objects = [] } = request
    if (kind === 'AdmissionReview') return { apiVersion, kind, response: { uid, allowed: true } }
    const convertedObjects = objects.map((object) => ({ ...object, apiVersion: desiredAPIVersion }))
    return kind === 'ConversionReview'
      ? { apiVersion, kind, response: { uid, convertedObjects, result: { status: 'Success' } } }
      : undefined
  } catch {
    return undefined
  }
}
