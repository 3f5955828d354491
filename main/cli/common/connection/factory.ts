import { readBody, statusErrorOf } from './responses.ts'
import type { FlagValues } from '../../../api/machinery/flags/values.ts'
import { labTimeHeader } from '../../../api/machinery/lab-time.ts'
import type { HttpRequest, HttpResponse, HttpStream, HttpTransport } from '../../../kernel/http.ts'
import { restClient } from '../../../api/client/rest-client.ts'
import type { ApiClient } from '../../../api/client/contract.ts'
import { kubernetesVersion } from '../../../api/machinery/kubernetes-version.ts'
import { notSimulated, type Environment, type Streams } from '../../streams.ts'
import type { ServerAccess } from '../config/kubeconfig.ts'
import type { ConfigStore } from '../config/store.ts'
import { CliError } from '../cli-error.ts'
import { requestTimeoutMs } from '../global-flags.ts'
import { ResourceMapper } from './mapper.ts'
import type { WebSocketConnection } from './web-socket.ts'
import { encodeBase64 } from '../../../api/machinery/codec/base64.ts'
import { klogLine } from '../klog.ts'
import { withExecCredentials, type ProgramRunner } from './exec-credentials.ts'
import { logged, withRequestLog, type RequestLog } from './request-log.ts'
import { existsIn, nearestRelease, type Release } from '../../../api/machinery/releases.ts'
import { kubectlBehaviours, type KubectlBehaviour } from '../kubectl-behaviours.ts'
import { labelled } from '../marks/labelled.ts'

/** The file and socket access that the entry point supplies to kubectl or Helm. */
export interface Connector extends ConfigStore {
  readonly machine: ProgramRunner
  /** The ID of this kubectl invocation, sent in the kubectl-session header. If absent, the header is omitted. */
  readonly session?: string
  /** On a node, the version of the installed kubectl package. */
  readonly clientVersion?: string
  transport(access: ServerAccess): HttpTransport
  /** Opens a WebSocket with one of the subprotocols. Throws StatusError if the server rejects the upgrade. */
  webSocket?(
    access: ServerAccess,
    path: string,
    protocols: readonly string[],
    headers: Readonly<Record<string, string>>,
  ): Promise<WebSocketConnection>
  readFile(path: string): Promise<Uint8Array>
  /**
   * Reads a file synchronously, for templates. Throws an Error with Go's message: `open x: no such file or directory`.
   */
  readFileNow(path: string): Uint8Array
  /** Reads those of the paths that are pipes, so that `readFileNow` and the kubeconfig loader can read them. */
  readPipes?(paths: readonly string[]): Promise<void>
  /** Returns whether the path is a file or a folder, or undefined if it does not exist. */
  kindOfPath(path: string): 'file' | 'folder' | undefined
}

/** The release that this kubectl behaves as. */
export const clientRelease = ({ clientVersion = kubernetesVersion }: Connector): Release =>
  nearestRelease(clientVersion)

/** Lazily creates everything that depends on the kubeconfig or the API server, like kubectl's cmdutil.Factory. */
export class Factory<C extends Connector = Connector> {
  readonly connector: C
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
  /** The number of warnings printed so far, for --warnings-as-errors. */
  warningCount = 0

  /** `command` is the full command name, such as `kubectl create deployment`. */
  constructor(flags: FlagValues, streams: Streams, environment: Environment, connector: C, command = '') {
    this.#environment = environment
    this.#command = command
    this.#flags = flags
    this.#streams = streams
    this.connector = connector
  }

  /** Whether this kubectl's release has a behaviour. */
  has(behaviour: KubectlBehaviour): boolean {
    return existsIn(kubectlBehaviours[behaviour], clientRelease(this.connector))
  }

  get #userAgent(): string {
    return `kubectl/${this.connector.clientVersion ?? kubernetesVersion} (orrery)`
  }

  access(): ServerAccess {
    if (!this.#access) {
      this.#access = this.connector.access(this.#flags)
      for (const path of this.#access.files ?? []) this.log(6, 'loader.go:407', `Config loaded from file:  ${path}`)
    }
    return this.#access
  }

  /** Like `access`, but with the credentials from the user's exec plugin, if one is configured. */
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

  /** Reads all of standard input. A credential plugin cannot use it afterwards. */
  readInput(): Promise<Uint8Array> {
    return (this.#input ??= this.#streams.readInput())
  }

  /** Writes a log line if -v is at least `level`. */
  log(level: number, place: string, text: string): void {
    if (this.#flags.int('v') >= level) this.#streams.err(klogLine('I', this.#environment.now(), place, text))
  }

  /** Returns --namespace, or else the context's namespace, or else `default`. */
  namespace(): string {
    return this.#flags.text('namespace') || this.access().namespace
  }

  namespaceIsExplicit(): boolean {
    return this.#flags.text('namespace') !== ''
  }

  transport(): HttpTransport {
    return (this.#transport ??= this.#makeTransport())
  }

  /** Opens a WebSocket to the API server, with impersonation headers if --as is set. */
  async webSocket(path: string, protocols: readonly string[]): Promise<WebSocketConnection> {
    const { connector } = this
    if (!connector.webSocket) throw new CliError('this kubectl cannot open streams')
    const access = await this.credentials()
    const headers = this.upgradeHeaders()
    const open = (): Promise<WebSocketConnection> => connector.webSocket!(access, path, protocols, headers)
    const log = this.#requestLog(access)
    return log ? logged(log, { method: 'GET', path, headers }, open, () => ({ status: 101, headers: {} })) : open()
  }

  /**
   * The headers sent with every request. Connection upgrades must add them explicitly, because they bypass the
   * transport.
   */
  upgradeHeaders(): Record<string, string> {
    const { basic, impersonation } = this.access()
    return {
      'user-agent': this.#userAgent,
      ...this.#commandHeaders(),
      ...(basic ? { authorization: `Basic ${encodeBase64(new TextEncoder().encode(basic))}` } : {}),
      ...impersonation,
    }
  }

  client(): ApiClient {
    return (this.#client ??= restClient(this.transport(), { userAgent: this.#userAgent }))
  }

  /**
   * The current time for computing ages. A lab has its own clock, so the Date of the last response is used if it
   * differs from local time.
   */
  serverTime(localTime: number): number {
    return Math.abs(this.#serverDate - localTime) > 2_000 ? this.#serverDate : localTime
  }

  mapper(): ResourceMapper {
    return (this.#mapper ??= new ResourceMapper(this.client(), (text) =>
      this.#streams.err(...labelled(`Warning: ${text}\n`)),
    ))
  }

  #requestLog(access: ServerAccess): RequestLog | undefined {
    const level = this.#flags.int('v')
    if (level < 6) return undefined
    return { level, access, now: () => this.#environment.now(), write: (place, text) => this.log(6, place, text) }
  }

  async #connect(): Promise<HttpTransport> {
    const access = await this.credentials()
    for (const name of access.unsupported ?? [])
      notSimulated(this.#streams, `the kubeconfig's ${name}`, 'it has no effect', {
        manual: 'differences.md#built-in-kubectl',
      })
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
        this.#streams.err(...labelled(`Warning: ${text.replaceAll('\\"', '"').replaceAll('\\\\', '\\')}\n`))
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
    let cancelTimer = (): void => {}
    return {
      response: stream.response,
      onData: (handler) => stream.onData(handler),
      send: (data, bytes) => stream.send(data, bytes),
      cancel() {
        cancelTimer()
        stream.cancel()
      },
      onEnd: (handler) => {
        let late = false
        cancelTimer = this.#environment.after(timeoutMs, () => {
          late = true
          stream.cancel()
          handler(new Error('net/http: request canceled (Client.Timeout or context cancellation while reading body)'))
        })
        stream.onEnd((error) => {
          cancelTimer()
          if (!late) handler(error)
        })
      },
    }
  }

  /** The headers that identify which kubectl command sent a request, as kubectl has sent since 1.22. */
  #commandHeaders(): Record<string, string> {
    const { session } = this.connector
    if (session === undefined || this.#command === '') return {}
    return { 'kubectl-command': this.#command, 'kubectl-session': session }
  }
}
