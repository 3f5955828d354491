import { labTimeHeader } from '../../../api/machinery/lab-time.ts'
import type { HttpRequest, HttpResponse, HttpStream, HttpTransport } from '../../../kernel/http.ts'
import { restClient } from '../../../api/client/rest-client.ts'
import type { ApiClient } from '../../../api/client/contract.ts'
import { kubernetesVersion } from '../../../api/machinery/kubernetes-version.ts'
import type { Environment, Streams } from '../../streams.ts'
import type { ServerAccess } from '../config/kubeconfig.ts'
import type { ConfigStore } from '../config/store.ts'
import { CliError } from '../cli-error.ts'
import type { FlagValues } from '../flags.ts'
import { requestTimeoutMs } from '../global-flags.ts'
import type { LocalMachine } from '../local-machine.ts'
import { ResourceMapper } from '../resources/mapper.ts'
import type { WebSocketConnection } from './web-socket.ts'
import { encodeBase64 } from '../../../api/machinery/codec/base64.ts'
import { klogLine } from '../klog.ts'
import { readBody, statusErrorOf } from '../resources/requests.ts'
import { withExecCredentials } from './exec-credentials.ts'
import { logged, withRequestLog, type RequestLog } from './request-log.ts'

/** What only the entry point can make: files, sockets. */
export interface Connector extends ConfigStore {
  readonly machine: LocalMachine
  /** A name for this run of kubectl, sent with each of its requests; absent: none is sent. */
  readonly session?: string
  /** Of the kubectl package, on a node. */
  readonly clientVersion?: string
  transport(access: ServerAccess): HttpTransport
  /** Opens a WebSocket with one of the subprotocols. Throws StatusError when the server refuses. */
  webSocket?(
    access: ServerAccess,
    path: string,
    protocols: readonly string[],
    headers: Readonly<Record<string, string>>,
  ): Promise<WebSocketConnection>
  readFile(path: string): Promise<Uint8Array>
  /** The same at once, for templates. Throws an Error with Go's words: `open x: no such file or directory`. */
  readFileNow(path: string): Uint8Array
  /** Files that a path names: itself, or those of a folder. Throws CliError when there is none. */
  listFiles(path: string, recursive: boolean): Promise<string[]>
  /** What stands at a path; undefined for nothing. */
  kindOfPath(path: string): 'file' | 'folder' | undefined
  /** A file, or the plain files of a folder in byte order; undefined when there is neither. */
  plainFiles(path: string): Promise<{ readonly folder: boolean; readonly paths: readonly string[] } | undefined>
}

const userAgent = `kubectl/${kubernetesVersion} (orrery)`

/** Hands out what needs the kubeconfig or the server, each made when first asked for. */
export class Factory {
  readonly connector: Connector
  readonly #flags: FlagValues
  readonly #streams: Streams
  readonly #environment: Environment
  #input: Promise<Uint8Array> | undefined
  #connection: Promise<HttpTransport> | undefined
  #credentials: Promise<ServerAccess> | undefined
  #access: ServerAccess | undefined
  #transport: HttpTransport | undefined
  #client: ApiClient | undefined
  #mapper: ResourceMapper | undefined
  #serverDate = NaN
  #warned = new Set<string>()
  readonly #command: string
  /** Warnings printed so far, for --warnings-as-errors. */
  warningCount = 0

  /** `command` is what is run, as `kubectl create deployment`. */
  constructor(flags: FlagValues, streams: Streams, environment: Environment, connector: Connector, command = '') {
    this.#environment = environment
    this.#command = command
    this.#flags = flags
    this.#streams = streams
    this.connector = connector
  }

  access(): ServerAccess {
    if (!this.#access) {
      this.#access = this.connector.access(this.#flags)
      for (const path of this.#access.files ?? []) this.log(6, 'loader.go:407', `Config loaded from file:  ${path}`)
    }
    return this.#access
  }

  /** The same with what the user's credential plugin answers, if one is needed. */
  credentials(): Promise<ServerAccess> {
    const access = this.access()
    if (!access.exec) return Promise.resolve(access)
    const noInput = this.#input
      ? 'standard input is unavailable: used by stdin resource manifest reader'
      : this.#streams.inputIsTerminal
        ? undefined
        : 'standard input is not a terminal'
    return (this.#credentials ??= withExecCredentials(access, access.exec, this.connector.machine, noInput))
  }

  /** All of standard input, which a credential plugin then cannot have. */
  readInput(): Promise<Uint8Array> {
    return (this.#input ??= this.#streams.readInput())
  }

  /** Writes a log line if -v is at least `level`. */
  log(level: number, place: string, text: string): void {
    if (this.#flags.int('v') >= level) this.#streams.err(klogLine('I', this.#environment.now(), place, text))
  }

  /** --namespace, or the context's, or `default`. */
  namespace(): string {
    return this.#flags.text('namespace') || this.access().namespace
  }

  namespaceIsExplicit(): boolean {
    return this.#flags.text('namespace') !== ''
  }

  transport(): HttpTransport {
    return (this.#transport ??= this.#makeTransport())
  }

  /** A WebSocket as the user whom --as names, if any. */
  async webSocket(path: string, protocols: readonly string[]): Promise<WebSocketConnection> {
    const { connector } = this
    if (!connector.webSocket) throw new CliError('this kubectl cannot open streams')
    const access = await this.credentials()
    const headers = this.upgradeHeaders()
    const open = (): Promise<WebSocketConnection> => connector.webSocket!(access, path, protocols, headers)
    const log = this.#requestLog(access)
    return log ? logged(log, { method: 'GET', path, headers }, open, () => ({ status: 101, headers: {} })) : open()
  }

  /** Headers of every request. Connection upgrades need them too, as they bypass the transport. */
  upgradeHeaders(): Record<string, string> {
    const { basic, impersonation } = this.access()
    return {
      'user-agent': userAgent,
      ...this.#commandHeaders(),
      ...(basic ? { authorization: `Basic ${encodeBase64(new TextEncoder().encode(basic))}` } : {}),
      ...impersonation,
    }
  }

  client(): ApiClient {
    return (this.#client ??= restClient(this.transport(), { userAgent }))
  }

  /** The time for computing ages: the server's at its last response, if that differs, since a lab has its own clock. */
  serverTime(localTime: number): number {
    return Math.abs(this.#serverDate - localTime) > 2_000 ? this.#serverDate : localTime
  }

  mapper(): ResourceMapper {
    return (this.#mapper ??= new ResourceMapper(this.client(), (text) => this.#streams.err(`Warning: ${text}\n`)))
  }

  #requestLog(access: ServerAccess): RequestLog | undefined {
    const level = this.#flags.int('v')
    if (level < 6) return undefined
    return { level, access, now: () => this.#environment.now(), write: (place, text) => this.log(6, place, text) }
  }

  async #connect(): Promise<HttpTransport> {
    const access = await this.credentials()
    for (const name of access.unsupported ?? [])
      this.#streams.err(`Warning: the kubeconfig's ${name} is not simulated and has no effect\n`)
    const log = this.#requestLog(access)
    const plain = this.connector.transport(access)
    const transport = log ? withRequestLog(plain, log) : plain
    if (this.#flags.bool('match-server-version')) {
      const response = await transport.request({ method: 'GET', path: '/version', headers: this.upgradeHeaders() })
      if (response.status >= 400) throw statusErrorOf(response)
      const { gitVersion } = JSON.parse(readBody(response)) as { gitVersion?: string }
      const own = this.connector.clientVersion ?? kubernetesVersion
      if (gitVersion !== own) throw new CliError(`server version (${gitVersion}) differs from client version (${own})`)
    }
    return transport
  }

  #makeTransport(): HttpTransport {
    const note = <R extends { headers: HttpResponse['headers'] }>(response: R): R => {
      this.#serverDate = Number(response.headers[labTimeHeader])
      for (const line of (response.headers.warning ?? '').split(/\n|, (?=299 - ")/)) {
        const text = /^299 \S+ "(.*)"$/.exec(line)?.[1]
        if (!text || this.#warned.has(text)) continue
        this.#warned.add(text)
        this.warningCount++
        this.#streams.err(`Warning: ${text.replaceAll('\\"', '"').replaceAll('\\\\', '\\')}\n`)
      }
      return response
    }
    const headers = this.upgradeHeaders()
    const timeoutMs = requestTimeoutMs(this.#flags)
    const limit = timeoutMs > 0 ? { timeoutMs } : undefined
    const timeout = timeoutMs % 1000 === 0 ? `${timeoutMs / 1000}s` : `${timeoutMs}ms`
    const complete = (request: HttpRequest): HttpRequest => ({
      ...request,
      path: limit ? `${request.path}${request.path.includes('?') ? '&' : '?'}timeout=${timeout}` : request.path,
      headers: { ...headers, ...request.headers, ...this.access().impersonation },
    })
    const connection = (): Promise<HttpTransport> => (this.#connection ??= this.#connect())
    return {
      request: async (request, options) =>
        note(await (await connection()).request(complete(request), { ...options, ...limit })),
      stream: async (request, options) => {
        const stream = await (await connection()).stream(complete(request), { ...options, ...limit })
        note(stream.response)
        return limit ? this.#limited(stream, timeoutMs) : stream
      },
    }
  }

  /** --request-timeout covers the whole response, so it also ends a watch or a followed log. */
  #limited(stream: HttpStream, timeoutMs: number): HttpStream {
    let callOff = (): void => {}
    return {
      response: stream.response,
      onData: (handler) => stream.onData(handler),
      send: (data, bytes) => stream.send(data, bytes),
      cancel() {
        callOff()
        stream.cancel()
      },
      onEnd: (handler) => {
        let late = false
        callOff = this.#environment.after(timeoutMs, () => {
          late = true
          stream.cancel()
          handler(new Error('net/http: request canceled (Client.Timeout or context cancellation while reading body)'))
        })
        stream.onEnd((error) => {
          callOff()
          if (!late) handler(error)
        })
      },
    }
  }

  /** The headers that say which command a request belongs to, as kubectl has sent since 1.22. */
  #commandHeaders(): Record<string, string> {
    const { session } = this.connector
    if (session === undefined || this.#command === '') return {}
    return { 'kubectl-command': this.#command, 'kubectl-session': session }
  }
}
