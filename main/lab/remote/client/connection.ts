import { setMaxListeners } from 'node:events'
import type { IncomingMessage } from 'node:http'
import type { ApiRequest } from '../../../../preload/contract/api.ts'
import type { ConnectRequest, RemoteState } from '../../../../preload/contract/remote.ts'
import { LabUsageError } from '../../errors/usage-error.ts'
import { ConnectionError, connectionError } from './connection-error.ts'
import { isInsecure, loadCredentials, type Credentials } from './credentials.ts'
import { parseJson, readBody, send, type SendOptions } from './http.ts'
import { findContext, kubeconfigPaths } from './kubeconfig.ts'
import { checkRequest } from './policy.ts'
import { retryAfterMs, withRetries } from './throttling.ts'

const probeTimeoutMs = 10_000
const probePeriodMs = 10_000
const firstRetryMs = 500
/** The window needs aggregated discovery v2. */
const minorVersionMin = 30

class ThrottledError extends ConnectionError {}

/** The credentials and health of one connection to a real cluster. Nothing is sent before `retry`. */
export class Connection {
  /** Every credential used so far. */
  readonly secrets = new Set<string>()
  readonly #closed = new AbortController()
  readonly #environment: NodeJS.ProcessEnv
  readonly #onChange: () => void
  readonly #defaultNamespace: string
  #state: RemoteState
  #credentials: Credentials | undefined
  #checking: Promise<void> | undefined
  #timer: NodeJS.Timeout | undefined
  #retryMs = firstRetryMs
  #clockSkewMs = 0

  constructor(
    { context: name, kubeconfig, namespace = '' }: ConnectRequest,
    environment: NodeJS.ProcessEnv,
    onChange: () => void,
  ) {
    const context = findContext(name, kubeconfig, environment)
    this.#environment = environment
    this.#onChange = onChange
    this.#defaultNamespace = validNamespace(namespace || context.summary.namespace || 'default')
    this.#state = {
      context: name,
      kubeconfig: kubeconfig ? kubeconfigPaths(kubeconfig)[0] : undefined,
      server: context.summary.server,
      user: context.summary.user,
      status: 'connecting',
      version: '',
      namespace,
      contextNamespace: context.summary.namespace || 'default',
      restricted: false,
      insecure: isInsecure(context),
      writable: false,
    }
    setMaxListeners(0, this.closed)
  }

  get state(): RemoteState {
    return this.#state
  }

  get closed(): AbortSignal {
    return this.#closed.signal
  }

  /** The server's time, so that a wrong local clock does not make Leases look expired. */
  now(): number {
    return Date.now() + this.#clockSkewMs
  }

  async retry(): Promise<RemoteState> {
    if (!this.#checking) this.#dropCredentials()
    this.#update({ status: 'connecting', message: undefined })
    await this.#check()
    return this.#state
  }

  setWritable(writable: boolean): void {
    this.#update({ writable })
  }

  setNamespace(namespace: string): void {
    if (namespace !== '') validNamespace(namespace)
    else if (this.#state.restricted) throw new LabUsageError('this user may not list all namespaces; enter one')
    this.#update({ namespace })
  }

  /** Throws while the cluster cannot be used, so that the window's retries reach neither server nor plugin. */
  async ready(): Promise<Credentials> {
    const isDue = !this.#credentials || this.#credentials.expiresAt <= Date.now()
    if (this.#state.status === 'connecting') await this.#checking
    else if (this.#state.status === 'connected' && isDue) await this.#check()
    this.closed.throwIfAborted()
    if (this.#state.status === 'connected' && this.#credentials) return this.#credentials
    throw new ConnectionError('unreachable', this.#state.message ?? 'Not connected.')
  }

  async send(request: ApiRequest, options: SendOptions, mayRepeat = true): Promise<IncomingMessage> {
    const attempt = async (): Promise<IncomingMessage> => {
      const credentials = await this.ready()
      // Checked after each wait: changes may have been disallowed meanwhile.
      checkRequest(request, this.#state.writable)
      return send(this.#state.server, credentials, request, options)
    }
    const response = await withRetries(attempt, options.signal)
    if (response.statusCode !== 401 || !mayRepeat) return response
    response.resume()
    await this.recheck()
    return this.send(request, options, false)
  }

  /** Finds out whether a failed request means that the connection has failed. */
  async recheck(): Promise<void> {
    if (this.#state.status === 'connected') await this.#check()
  }

  close(): void {
    this.#closed.abort(new ConnectionError('failed', 'The cluster was disconnected.'))
    clearTimeout(this.#timer)
    this.#credentials?.options.agent.destroy()
  }

  #check(): Promise<void> {
    clearTimeout(this.#timer)
    return (this.#checking ??= this.#probe()
      .catch((error: unknown): Partial<RemoteState> => {
        // A server that sheds load is alive, and its watches stay open.
        if (error instanceof ThrottledError && this.#state.status === 'connected') return { status: 'connected' }
        const { status, message } = connectionError(error)
        return { status, message }
      })
      .then((outcome) => {
        this.#checking = undefined
        if (this.closed.aborted) return
        const connected = outcome.status === 'connected'
        this.#retryMs = connected ? firstRetryMs : Math.min(this.#retryMs * 2, probePeriodMs)
        if (connected || outcome.status === 'unreachable')
          this.#timer = setTimeout(() => void this.#check(), connected ? probePeriodMs : this.#retryMs).unref()
        this.#update(outcome)
        if (!connected) this.#credentials?.options.agent.destroy()
      }))
  }

  async #probe(): Promise<Partial<RemoteState>> {
    if (this.#credentials && this.#credentials.expiresAt <= Date.now()) this.#dropCredentials()
    const body = await this.#get('/version')
    // A restarting API server denies everything until it has loaded its RBAC rules.
    if (body === undefined)
      throw new ConnectionError(this.#state.version ? 'unreachable' : 'unauthorized', 'The server denies access (403).')
    const version = String(parseJson<{ gitVersion?: string }>(body)?.gitVersion)
    const minor = /^v1\.(\d+)/.exec(version)?.[1]
    // A captive portal answers like this, and goes away.
    if (!minor) throw new ConnectionError('unreachable', 'The answer is not from a Kubernetes API server.')
    if (Number(minor) < minorVersionMin)
      throw new ConnectionError(
        'failed',
        `The server runs Kubernetes 1.${minor}; Orrery needs 1.${minorVersionMin} or later.`,
      )
    const outcome = { status: 'connected', message: undefined, version } as const
    if (this.#state.version) return outcome
    if ((await this.#get('/api')) === undefined)
      throw new ConnectionError(
        'unauthorized',
        'The server denies API discovery (403). The context may lack credentials.',
      )
    // An access review would be a POST.
    const restricted = (await this.#get('/api/v1/pods?limit=1')) === undefined
    return { ...outcome, restricted, namespace: this.#state.namespace || (restricted ? this.#defaultNamespace : '') }
  }

  /** Returns undefined for 403. Rejected credentials are reloaded once. */
  async #get(path: string): Promise<string | undefined> {
    const isFresh = !this.#credentials
    const credentials = (this.#credentials ??= await this.#load())
    const options = { signal: this.closed, timeoutMs: probeTimeoutMs }
    const response = await withRetries(
      () => send(this.#state.server, credentials, { method: 'GET', path }, options),
      this.closed,
      // A 5xx is reported at once, and the next probe is its retry.
      (answer) => (answer.statusCode === 429 ? retryAfterMs(answer) : undefined),
    )
    // The Date header is rounded down to seconds.
    const skew = Date.parse(response.headers.date ?? '') + 500 - Date.now()
    if (path === '/version') this.#clockSkewMs = Math.abs(skew) > 2_000 ? skew : 0
    const body = await readBody(response)
    const { statusCode } = response
    if (statusCode === 200) return body
    if (statusCode === 403) return undefined
    if (statusCode === 429) throw new ThrottledError('unreachable', 'The server is throttling requests (429).')
    if (statusCode !== 401)
      throw new ConnectionError('unreachable', `The server answered ${statusCode} to GET ${path}.`)
    if (isFresh) throw new ConnectionError('unauthorized', credentials.rejection())
    this.#dropCredentials()
    return this.#get(path)
  }

  async #load(): Promise<Credentials> {
    this.closed.throwIfAborted()
    const context = findContext(this.#state.context, this.#state.kubeconfig, this.#environment)
    const { server, user, insecure } = this.#state
    if (context.summary.server !== server || context.summary.user !== user || isInsecure(context) !== insecure)
      throw new ConnectionError('failed', "The context's server or user has changed. Choose the context again.")
    const credentials = await loadCredentials(context, {
      environment: this.#environment,
      closed: this.closed,
      onPrompt: (prompt) => this.#update({ prompt }),
    })
    for (const secret of credentials.secrets) this.secrets.add(secret)
    return credentials
  }

  /** Open requests finish on their sockets. */
  #dropCredentials(): void {
    const agent = this.#credentials?.options.agent
    this.#credentials = undefined
    if (!agent) return
    Object.assign(agent, { keepAlive: false })
    for (const socket of Object.values(agent.freeSockets).flat()) socket?.destroy()
  }

  #update(change: Partial<RemoteState>): void {
    const before = JSON.stringify(this.#state)
    this.#state = { ...this.#state, ...change }
    if (JSON.stringify(this.#state) !== before) this.#onChange()
  }
}

export function validNamespace(name: string): string {
  if (typeof name === 'string' && /^[a-z\d]([a-z\d-]{0,61}[a-z\d])?$/.test(name)) return name
  throw new LabUsageError(`a namespace is 1 to 63 lower-case letters, digits and dashes, not ${JSON.stringify(name)}`)
}
