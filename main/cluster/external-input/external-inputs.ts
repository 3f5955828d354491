import { assistantAgent } from '../../../preload/contract/assistant.ts'
import { isWrite } from '../../api/machinery/is-write.ts'
import type { RecordedInput } from '../../kernel/input-log.ts'
import type { Kernel, Timer } from '../../kernel/kernel.ts'
import type { Pacer } from '../../kernel/pacer.ts'
import type { ClientCertificate, HttpRequest, HttpResponse, ServerExchange } from '../../kernel/http.ts'
import type { Endpoint } from '../../kernel/network/connection.ts'
import type { ApiServers } from './api-servers.ts'
import { PausedInputs } from './paused-inputs.ts'
import { shortText } from '../../kernel/short-text.ts'
import { commandFacts, shownPathMax } from '../../node-commands/clients/request-trace.ts'
import type { TrafficKind } from '../../kernel/traffic-kind.ts'

/** The window's identity, the same as in kubeadm's admin.conf. */
export const adminCertificate: ClientCertificate = {
  commonName: 'kubernetes-admin',
  organizations: ['kubeadm:cluster-admins'],
}

/** The response callbacks of a caller outside the simulation. */
export interface ResponseListener {
  onHead(response: HttpResponse, more: boolean): void
  onData(data: unknown): void
  onEnd(): void
}

/** Is told of each API request from outside the simulated network. */
export interface RequestListener {
  addOutside(agent: string, machine: string, kind: TrafficKind, label: string, user: boolean): void
}

/** The entry point for all external input. Each input gets a virtual timestamp, is recorded, and starts a new trace. */
export class ExternalInputs {
  readonly paused: PausedInputs
  beforeInput: (() => void) | undefined
  readonly #kernel: Kernel
  readonly #pacer: Pacer
  readonly #messages: RequestListener
  readonly #servers: ApiServers
  readonly #open = new Map<number, ExternalExchange>()
  /** Inputs that wait for their time on a running clock. */
  readonly #upcoming = new Map<Timer, readonly [label: string, data: unknown, start: () => void]>()
  #replayOther: ((input: RecordedInput) => void) | undefined
  #nextId = 1

  constructor(kernel: Kernel, pacer: Pacer, messages: RequestListener, servers: ApiServers) {
    this.#kernel = kernel
    this.#pacer = pacer
    this.paused = new PausedInputs(kernel)
    this.#messages = messages
    this.#servers = servers
  }

  /** Runs `run` inside the simulation as a recorded input. A request gets a root span that names its client. */
  enter(label: string, data: unknown, run: () => void): void {
    const start = (): void => {
      this.#startRequestSpan(data)
      run()
    }
    this.beforeInput?.()
    if (this.#pacer.suspended) return this.paused.enter(label, data, start, this.#pacer.stamp())
    const due = (): void => {
      this.#upcoming.delete(timer)
      start()
    }
    const timer = this.#kernel.input(label, data, due, this.#pacer.stamp())
    this.#upcoming.set(timer, [label, data, start])
  }

  /** Call when the clock has stopped short of inputs that had arrived, so that later ones do not overtake them. */
  enterUpcomingAsPaused(): void {
    const upcoming = [...this.#upcoming]
    this.#upcoming.clear()
    for (const [timer, input] of upcoming) {
      timer.cancel()
      this.paused.enter(...input, this.#kernel.now())
    }
  }

  /** Like `enter`, for a caller that waits for what `run` returns or throws. */
  call<T>(label: string, data: unknown, run: () => T): Promise<T> {
    return new Promise((resolve) => this.enter(label, data, () => resolve(new Promise<T>((done) => done(run())))))
  }

  /** Replays a recorded input and discards the response. */
  replay(input: RecordedInput): void {
    this.#startRequestSpan(input.data)
    if (input.label === 'api') {
      const { id, method, path, headers, body } = input.data as SentRequest
      const exchange = this.#dispatch(
        { method, path, headers, ...(body === undefined ? {} : { body: new TextEncoder().encode(body) }) },
        { ...noopListener, onEnd: () => this.#open.delete(id) },
      )
      if (!exchange.finished) this.#open.set(id, exchange)
    } else if (input.label === 'api-cancel') this.#cancelReplayed((input.data as SentRequest).id)
    else this.#replayOther?.(input)
  }

  /** Cancels the windows' replayed requests. Call inside an event. */
  disconnect(): void {
    for (const id of [...this.#open.keys()]) this.#cancelReplayed(id)
  }

  #cancelReplayed(id: number): void {
    this.#open.get(id)?.cancel()
    this.#open.delete(id)
  }

  /** Sets the handler that replays all other inputs, such as those of the HTTPS listener. */
  onReplay(handler: (input: RecordedInput) => void): void {
    this.#replayOther = handler
  }

  #startRequestSpan(data: unknown): void {
    const facts = requestFacts(data)
    if (!facts) return
    const span = this.#kernel.trace.start(`${facts.agent}@outside`, `${facts.agent}: ${facts.method} ${facts.path}`, {
      user: facts.user,
      method: facts.method,
      path: facts.path,
      ...facts.command,
    })
    this.#kernel.trace.end(span)
    const machine = this.#servers.machineFor(facts.source)
    if (machine !== undefined)
      this.#messages.addOutside(facts.agent, machine, facts.kind, `${facts.method} ${facts.path}`, facts.user)
  }

  /**
   * Sends a window's request as kubernetes-admin, directly to the API server's handler and without TLS. Returns a
   * cancel function.
   */
  send(given: Omit<HttpRequest, 'certificate'>, answer: ResponseListener): () => void {
    const request = { ...given, headers: { 'user-agent': 'window', ...given.headers } }
    const { method, path, headers } = request
    const id = this.#nextId++
    const body =
      given.body instanceof Uint8Array ? new TextDecoder('utf-8', { ignoreBOM: true }).decode(given.body) : undefined
    let exchange: ExternalExchange | undefined
    this.enter(
      'api',
      { id, method, path, headers, ...(body === undefined ? {} : { body }) } satisfies SentRequest,
      () => {
        exchange = this.#dispatch(request, answer)
      },
    )
    return () => {
      if (!exchange?.finished) this.enter('api-cancel', { id }, () => exchange?.cancel())
    }
  }

  #dispatch(request: Omit<HttpRequest, 'certificate'>, answer: ResponseListener): ExternalExchange {
    const exchange = new ExternalExchange({ ...request, certificate: adminCertificate }, answer)
    this.#servers.handler(exchange)
    return exchange
  }
}

interface SentRequest {
  readonly id: number
  readonly method: string
  readonly path: string
  readonly headers: Readonly<Record<string, string>>
  readonly body?: string
}

const noopListener: ResponseListener = { onHead: () => {}, onData: () => {}, onEnd: () => {} }

/** The window has no real connection, so it has no source port. */
export const windowSource: Endpoint = { address: '127.0.0.1', port: 0 }

class ExternalExchange implements ServerExchange {
  readonly request: HttpRequest
  readonly source = windowSource
  readonly byReference = true
  readonly backlogBytes = 0
  finished = false
  readonly #answer: ResponseListener
  #onCancel: (() => void) | undefined

  constructor(request: HttpRequest, answer: ResponseListener) {
    this.request = request
    this.#answer = answer
  }

  respond(response: HttpResponse): void {
    if (this.finished) return
    this.finished = true
    this.#answer.onHead(response, false)
    this.#answer.onEnd()
  }

  open(response: HttpResponse): void {
    if (!this.finished) this.#answer.onHead(response, true)
  }

  send(data: unknown): void {
    if (!this.finished) this.#answer.onData(data)
  }

  end(): void {
    if (this.finished) return
    this.finished = true
    this.#answer.onEnd()
  }

  onData(): void {
    // A window never sends data on a stream.
  }

  onCancel(handler: () => void): void {
    this.#onCancel = handler
  }

  abort(): void {
    this.end()
  }

  cancel(): void {
    if (this.finished) return
    this.finished = true
    this.#onCancel?.()
  }
}

function requestFacts(data: unknown):
  | {
      agent: string
      method: string
      path: string
      kind: 'read' | 'write' | 'watch'
      user: boolean
      source: Endpoint
      command: Record<string, string>
    }
  | undefined {
  const { method, path, headers, source } = (data ?? {}) as {
    method?: unknown
    path?: unknown
    headers?: Record<string, string>
    source?: Endpoint
  }
  if (typeof method !== 'string' || typeof path !== 'string' || !headers) return undefined
  // Spans are retained for a long time, so their text is truncated.
  const agent = shortText(headers['user-agent'] ?? 'client', 100)
    .split('/')[0]!
    .split(' ')[0]!
  const reads = method === 'GET' || method === 'HEAD'
  return {
    agent,
    method,
    path: shortText(path, shownPathMax),
    kind: /[?&]watch=(true|1)/.test(path) ? 'watch' : reads ? 'read' : 'write',
    // The window's reads and previews are not the user's commands.
    user: agent === assistantAgent ? isWrite(method, path) : agent !== 'window' || !(reads || /[?&]dryRun=/.test(path)),
    source: source ?? windowSource,
    command: commandFacts(headers),
  }
}
