import type {
  CallFailure,
  ConnectionFailure,
  FailingCall,
  HttpFailure,
  LoginFailure,
  NameFailure,
  PodName,
  UrlFailure,
} from '../../../../preload/contract/evidence.ts'
import type {
  CallSource,
  CallWatcher,
  GivenUrl,
  NameOutcome,
  ProxiedRequest,
  SentRequest,
} from '../../../kernel/network/call-watcher.ts'
import type { Connection, DialError, Endpoint } from '../../../kernel/network/connection.ts'
import type { Flow } from '../../../kernel/network/flow.ts'
import type { Obstacle } from '../../../kernel/network/obstacle.ts'
import type { NetworkStack } from '../../../kernel/network/stack.ts'
import { copyText, shortText } from '../../../kernel/short-text.ts'
import { handshakeFailureOf } from '../../../kernel/tls.ts'
import type { CallLedger } from './call-ledger.ts'
import type { CallRoutes } from './call-routes.ts'
import type { ClosedEndpoints } from './closed-endpoints.ts'
import { stackAt, type PodIdentities, type PodIdentity } from './pod-identities.ts'
import { endOf, type LoginOutcome } from '../../../kernel/network/hop.ts'
import { proxiedOf } from '../../../node/network/proxied.ts'
import { answerFacts, wayFacts } from './trace-facts.ts'
import { failedInside, noteFailing } from './traced-calls.ts'

const textMax = 253

const hostIn = (header = ''): string => shortText(header, textMax).replace(/:\d+$/, '').toLowerCase()
const pathIn = (url: string): string => copyText(url.slice(0, textMax).split('?', 1)[0] ?? '')

/** Enters connections, lookups, HTTP requests and logins in the ledger. Only those of pods can be problems. */
export class NetworkCalls implements CallWatcher {
  readonly #ledger: CallLedger
  readonly #pods: PodIdentities
  readonly #routes: CallRoutes | undefined
  readonly #endpoints: ClosedEndpoints

  constructor(ledger: CallLedger, pods: PodIdentities, routes: CallRoutes | undefined, endpoints: ClosedEndpoints) {
    this.#ledger = ledger
    this.#pods = pods
    this.#routes = routes
    this.#endpoints = endpoints
  }

  dialed(
    source: CallSource,
    to: Endpoint,
    flow: Flow,
    obstacle: Obstacle | undefined,
    error?: DialError['code'],
  ): void {
    // The kubelet dials inside the pod for a port forward, and the pod has no part in that.
    if (source.call?.isForwarded && to.address === '127.0.0.1') return this.#routes?.ignoreDial()
    const caller = this.#pods.ofSource(source) ?? this.#apiServerOf(source, to, flow)
    if (!caller && (!this.#routes || to.port === 53)) return this.#routes?.ignoreDial()
    const { protocol, destination } = flow
    const stack = stackAt(source.stack, destination)
    const server = this.#pods.ofStack(stack)
    const routed = source.call?.backend
    const failure: ConnectionFailure | undefined = obstacle && {
      type: 'connection',
      protocol,
      dialed: { address: to.address, port: to.port },
      destination: { address: destination.address, port: destination.port },
      target: server?.pod,
      ...wayFacts(source.call, flow.hops),
      ...(routed && { backend: { service: routed.service, port: routed.port } }),
      obstacle,
      listening: endOf(flow.hops)?.listening,
    }
    // One of a Service's endpoints may be an address that nothing has, while the others work.
    const backend = server?.workload ?? (stack || destination.address === to.address ? '' : destination.address)
    const trace = source.call ?? (caller && error && source.stack.network.calls.ofFailedDial(source, to, flow, error))
    const traced = trace === source.call ? source : { ...source, call: trace }
    const call =
      caller && this.#enter(traced, caller, `${protocol} ${to.address} ${to.port}`, backend, failure, server?.pod)
    this.#routes?.dialed({ source, caller, to, stack, server }, flow, failure, call)
  }

  opened(connection: Pick<Connection, 'closed'>): void {
    this.#routes?.opened(connection)
  }

  listenersChanged(stack: NetworkStack): void {
    this.#endpoints.listenersChanged(stack)
  }

  readUrl(source: CallSource, { program, text, schemes, isReadable }: GivenUrl): void {
    // A user who types the URL reads the client's own error.
    const caller = source.origin?.fromExecSession ? undefined : this.#pods.ofSource(source)
    if (!caller) return
    const [, given] = /^([\w+.-]{1,20}):\/\//.exec(text) ?? []
    const scheme = given && !schemes.includes(given) ? copyText(given) : undefined
    const failure: UrlFailure = { type: 'url', program, isEmpty: text === '', scheme, expected: schemes[0] }
    this.#enter(source, caller, `url ${program}`, '', isReadable ? undefined : failure)
  }

  lookedUp(source: CallSource, given: string, outcome: NameOutcome): void {
    const caller = this.#pods.ofSource(source)
    const name = shortText(given, textMax)
    const { server, via, nameserver } = source.call?.lookup?.attempts.at(-1) ?? {}
    const foreign = nameserver && !server && !via && { foreignServer: nameserver }
    const failure: NameFailure | undefined =
      outcome === 'resolved' ? undefined : { type: 'name', name, ...outcome, ...foreign }
    const call = caller && this.#enter(source, caller, `name ${name}`, '', failure)
    if (failure) this.#routes?.lookupFailed(source, name, failure, call)
  }

  lookupLost(source: CallSource, given: string): void {
    const caller = this.#pods.ofSource(source)
    const name = shortText(given, textMax)
    const call = caller && this.#enter(source, caller, `name ${name}`, '', { type: 'name', name, status: 'TIMEOUT' })
    this.#routes?.lookupLost(source, name, call)
  }

  fetched(source: CallSource, host: string, to: Endpoint, status: number | undefined): void {
    this.#routes?.fetched(source, shortText(host, textMax), to, status)
  }

  proxied(proxy: NetworkStack, request: ProxiedRequest): void {
    this.#routes?.proxied(proxy, request)
  }

  answered(
    source: CallSource,
    to: Endpoint,
    destination: Endpoint | undefined,
    request: SentRequest,
    result: number | Error,
    serverName: string | undefined,
  ): void {
    const caller = this.#pods.ofSource(source)
    if (!destination || !(caller ?? this.#routes)) return
    const stack = stackAt(source.stack, destination)
    const server = this.#pods.ofStack(stack)
    const cut = source.call?.end?.type === 'cut' ? source.call.end : undefined
    const outcome = typeof result !== 'number' ? (handshakeFailureOf(result) ?? 'no-answer') : cut ? 'cut' : result
    // The API server reports its own answers, with their reasons.
    if (!server && typeof result === 'number') return
    const ends = { source, caller, to, stack, server }
    if (!server && outcome === 'no-answer') return
    const hasFailed = typeof outcome !== 'number' || outcome >= 400
    if (!caller && !hasFailed) return this.#routes?.answered(ends, undefined, undefined)
    const path = pathIn(request.path)
    const host = hostIn(request.headers?.host ?? serverName)
    const proxied = hasFailed && typeof result === 'number' ? proxiedOf(source.call) : undefined
    const failure: HttpFailure | undefined = hasFailed
      ? {
          type: 'http',
          protocol: 'tcp',
          dialed: to,
          destination,
          target: server?.pod,
          host,
          path,
          outcome,
          ...(cut?.hasGivenUp && { hasGivenUp: true }),
          proxied,
          inner: failedInside(source.call).map(({ id }) => id),
          ...wayFacts(source.call),
          ...answerFacts(source.call),
        }
      : undefined
    const enter = (target: string, failed: HttpFailure | undefined): FailingCall | undefined =>
      caller && this.#enter(source, caller, target, server?.workload ?? '', failed, server?.pod)
    // A handshake precedes the path, so an answer for any path shows that it works.
    const handshake = serverName !== undefined && `tls ${to.address} ${to.port} ${hostIn(serverName)}`
    if (handshake && typeof result === 'number') enter(handshake, undefined)
    const isRejected = outcome === 'untrusted' || outcome === 'tls-refused'
    const call = enter(handshake && isRejected ? handshake : `http ${to.address} ${to.port} ${path} ${host}`, failure)
    this.#routes?.answered(ends, outcome === 'no-answer' ? { type: outcome } : failure, call)
  }

  loggedIn(
    stack: NetworkStack,
    { remote, call: trace }: Pick<Connection, 'remote' | 'call'>,
    outcome: LoginOutcome,
    name?: string,
  ): void {
    const client = stackAt(stack, remote)
    const [caller, server] = [this.#pods.ofStack(client), this.#pods.ofStack(stack)]
    if (!client || !caller || !server || trace?.isForwarded) return
    const failure: LoginFailure | undefined =
      outcome === 'accepted'
        ? undefined
        : { type: 'login', target: server.pod, reason: outcome, name: name && shortText(name, textMax) }
    const call = this.#enter(
      { stack: client, call: trace },
      caller,
      `login ${server.workload}`,
      '',
      failure,
      server.pod,
    )
    if (client !== stack) this.#routes?.loggedIn(caller, server, failure, call, trace)
  }

  /** The API server calls webhooks and aggregated APIs at cluster IPs, which no machine has. */
  #apiServerOf({ stack }: CallSource, to: Endpoint, { dialer }: Flow): PodIdentity | undefined {
    if (dialer !== 'kube-apiserver' || stackAt(stack, to)) return undefined
    return this.#pods.named({ namespace: 'kube-system', name: `${dialer}-${stack.machine}` })
  }

  #enter(
    { stack, origin, call }: CallSource,
    { pod, workload }: PodIdentity,
    target: string,
    variant: string,
    failure: CallFailure | undefined,
    server?: PodName,
  ): FailingCall | undefined {
    const attempt = { owner: workload, target, variant, pods: { caller: pod, server } }
    if (!failure) return void this.#ledger.succeeded(attempt, (failed) => this.#pods.supersedes(pod, failed))
    const isSession = origin?.fromExecSession ?? false
    const failing = this.#ledger.failed(
      attempt,
      { type: 'pod', pod, workload, container: origin?.facts?.container, isSession },
      failure,
    )
    stack.network.calls.keep(failing.id, call)
    if (call) noteFailing(call, failing)
    return failing
  }
}
