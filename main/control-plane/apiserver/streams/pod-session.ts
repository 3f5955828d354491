import { quote } from '../../../api/machinery/go-text.ts'
import type { Pod } from '../../../api/generated/types.ts'
import { badRequest, internalError } from '../../../api/machinery/status-error.ts'
import { textResponse } from '../../../kernel/http.ts'
import type { ApiRequest } from '../handlers/request.ts'
import type { Parts } from '../dependencies.ts'
import { noteError, noteRelay } from '../pipeline/request-outcome.ts'
import type { Query } from '../../../api/machinery/request-info/query.ts'
import { bodyText, unreachable } from './kubelet-access.ts'
import { relay } from './relay.ts'
import { targetContainer } from './target-container.ts'

/** A pod's bidirectional streaming subresources. */
export type SessionKind = 'exec' | 'attach' | 'portforward'

const upgradeRequired = 'Upgrade request required'

/**
 * Serves `pods/exec`, `pods/attach` and `pods/portforward` by relaying frames between the client and the kubelet (see
 * main/api/contracts/kubelet-streams.ts). The HTTPS listener maps them to WebSocket channels or SPDY streams.
 */
export function podSession({ resources, kubelets }: Parts, kind: SessionKind): (request: ApiRequest) => Promise<void> {
  const pods = resources.storeOf('', 'pods').store
  return async (request) => {
    const { info, exchange } = request
    const { headers } = exchange.request
    const pod = (await pods.get(info.namespace, info.name)) as Pod
    const path = kubeletPath(kind, pod, request)
    const node = pod.spec?.nodeName
    if (!node) throw badRequest(`pod ${info.name} does not have a host assigned`)
    if (!exchange.byReference && !/upgrade/i.test(headers['connection'] ?? '')) throw badRequest(upgradeRequired)
    const problem = kind === 'portforward' && speaksChannels(headers) ? portsProblem(info.query) : undefined
    if (problem !== undefined) return refuse(request, kind, 400, `${problem}\n`)
    noteRelay(request, `the kubelet on ${node}`, node)
    const client = kubelets.clientFor(node)
    const stream = await client
      .stream({ method: 'POST', path, headers: {} }, { kind: 'stream' })
      .catch((error: unknown) => {
        throw unreachable('POST', kubelets.endpointOf(node), path, error)
      })
    const { response } = stream
    if (response.status >= 400) return refuse(request, kind, response.status, bodyText(response.body))
    request.open({ status: 101, headers: {} })
    exchange.onData((data) => stream.send(data))
    relay(request, stream, { kind: 'stream', label: kind })
  }
}

/** Whether the client forwards ports over WebSocket channels instead of tunnelled SPDY. */
function speaksChannels(headers: Readonly<Record<string, string>>): boolean {
  return /websocket/i.test(headers['upgrade'] ?? '') && !(headers['sec-websocket-protocol'] ?? '').includes('SPDY/3.1+')
}

/** Validates a channel client's `ports` parameter, and returns the kubelet's error message. */
function portsProblem(query: Query): string | undefined {
  const ports = query.all('ports')
  if (ports.length === 0) return 'query parameter "port" is required'
  for (const text of ports) {
    // Upstream's API server parses the ports as int32 and re-encodes them for the kubelet.
    if (!/^[+-]?\d+$/.test(text)) throw badRequest(`strconv.ParseInt: parsing ${quote(text)}: invalid syntax`)
    const port = Number(text)
    if (Math.abs(port) > 0x7fffffff) throw badRequest(`strconv.ParseInt: parsing ${quote(text)}: value out of range`)
    if (port < 0)
      return `unable to parse ${quote(String(port))} as a port: strconv.ParseUint: parsing ${quote(String(port))}: invalid syntax`
    if (port > 65_535)
      return `unable to parse ${quote(String(port))} as a port: strconv.ParseUint: parsing ${quote(String(port))}: value out of range`
    if (port < 1) return `port ${JSON.stringify(String(port))} must be > 0`
  }
  return undefined
}

/**
 * Reports a kubelet's rejection. WebSocket clients get it on the error channel, as with upstream's translator, and
 * others get the HTTP response.
 */
function refuse(request: ApiRequest, kind: SessionKind, status: number, text: string): void {
  const { exchange } = request
  const spdy = /spdy/i.test(exchange.request.headers['upgrade'] ?? '')
  if (spdy || kind === 'portforward') {
    request.respond(textResponse(status, text))
    return
  }
  const error = internalError(`unable to upgrade connection: ${text.trim()}`)
  noteError(request, error)
  request.open({ status: 101, headers: {} })
  exchange.send({ channel: 'error', status: error.status }, { kind: 'stream', label: kind })
  request.end()
}

function kubeletPath(kind: SessionKind, pod: Pod, { info }: ApiRequest): string {
  const { query } = info
  if (kind === 'portforward') return `/portForward/${info.namespace}/${info.name}`
  const container = targetContainer(pod, query.get('container'))
  const parameters: string[] = []
  for (const [name, passed] of [
    ['stdin', 'input'],
    ['stdout', 'output'],
    ['stderr', 'error'],
    ['tty', 'tty'],
  ] as const) {
    // stdout and stderr default to true for attach and exec.
    const isRequested = query.has(name) ? query.flag(name) : name === 'stdout' || name === 'stderr'
    if (isRequested) parameters.push(`${passed}=1`)
  }
  const command = query.all('command')
  if (kind === 'exec') {
    if (command.length === 0) throw badRequest('you must specify at least 1 command')
    for (const word of command) parameters.push(`command=${encodeURIComponent(word)}`)
  }
  return `/${kind}/${info.namespace}/${info.name}/${container}${parameters.length > 0 ? `?${parameters.join('&')}` : ''}`
}
