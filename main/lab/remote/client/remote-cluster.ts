import type { ApiRequest, ApiResponse } from '../../../../preload/contract/api.ts'
import { BridgeError } from '../../../../preload/contract/bridge.ts'
import type { BridgeFailure } from '../../../../preload/contract/frames.ts'
import type { ConnectRequest } from '../../../../preload/contract/remote.ts'
import type { realClusterStreams } from '../../../../preload/contract/remote.ts'
import type { LabServices } from '../../../../preload/contract/services.ts'
import type { WatchEvent } from '../../../../preload/contract/watch-event.ts'
import { ConnectionError, connectionError } from './connection-error.ts'
import { Connection } from './connection.ts'
import { parseJson, readBody, readLines } from './http.ts'
import { checkRequest, isSecret, refusal, type Target } from './policy.ts'
import { redactCredentials, redactSecrets } from './redact.ts'

type Status = NonNullable<BridgeFailure['status']>

const pageSize = 500
/** Above the API server's own 60 s, so that its error is the one shown. */
const requestTimeoutMs = 65_000

/** A real cluster's API as the window may see it: checked, limited to the chosen namespace, paged and redacted. */
export class RemoteCluster {
  readonly connection: Connection
  readonly #namespaced = new Map<string, boolean>()
  readonly #open = new Set<AbortController>()

  readonly streams: Pick<LabServices['streams'], (typeof realClusterStreams)[number]> = {
    'api.watch': ({ path, accept = '' }, emit, end) =>
      this.#stream({ method: 'GET', path, headers: { accept } }, end, (lines, target) => {
        const events = lines
          .split('\n')
          .filter(Boolean)
          .map((line) => jsonOf<WatchEvent>(line))
        const changes = events.filter(({ type }) => type !== 'ERROR')
        if (changes.length > 0) emit(isSecret(target) ? changes.map(redactSecrets) : changes)
        const error = events.find(({ type }) => type === 'ERROR')
        if (error) throw this.#statusError(JSON.stringify(error.object), 500)
      }),
    'api.stream': ({ path }, emit, end) => {
      const request = { method: 'GET', path } as const
      if (checkRequest(request, false)?.subresource !== 'log')
        throw refusal('Only logs are streamed from a real cluster.')
      return this.#stream(request, end, (lines) => emit(lines))
    },
    'time.state': (_, emit) => {
      const tick = (): void =>
        emit({ now: this.connection.now(), epoch: 0, paused: false, speed: 1, behindMs: 0, executed: 0 })
      const timer = setInterval(tick, 1_000).unref()
      tick()
      return () => clearInterval(timer)
    },
    'cards.state': (_, emit) => {
      emit(null)
      return () => {}
    },
    'lesson.state': (_, emit) => {
      emit(null)
      return () => {}
    },
  }

  constructor(request: ConnectRequest, onChange: () => void, environment = process.env) {
    this.connection = new Connection(request, environment, () => {
      // A watch on a dead connection would stay silent and look live.
      const { message } = this.connection.state
      if (message) this.#endStreams(new ConnectionError('unreachable', message))
      onChange()
    })
    const { closed } = this.connection
    closed.addEventListener('abort', () => this.#endStreams(closed.reason))
  }

  /** A list is one page; the caller follows `metadata.continue`. */
  request(request: ApiRequest): Promise<ApiResponse> {
    return this.#request(request, false)
  }

  async #request(request: ApiRequest, showsSecrets: boolean): Promise<ApiResponse> {
    const { connection } = this
    const target = checkRequest(request, connection.state.writable)
    try {
      let { path } = request
      if (request.method === 'GET' && target && !target.name) {
        path = await this.#scoped(path, target)
        if (!/[?&]limit=/.test(path)) path += `${path.includes('?') ? '&' : '?'}limit=${pageSize}`
      }
      const response = await connection.send(
        { ...request, path },
        { signal: connection.closed, timeoutMs: requestTimeoutMs },
      )
      const status = response.statusCode!
      let body = await readBody(response)
      if (status >= 300 && status < 400)
        throw new ConnectionError('failed', 'The server sent a redirect, which is not followed.')
      if (isSecret(target) && status < 300 && !showsSecrets) body = JSON.stringify(redactSecrets(jsonOf(body)))
      const headers: Record<string, string> = {}
      for (const name of ['content-type', 'warning'] as const)
        if (response.headers[name]) headers[name] = redactCredentials(response.headers[name], connection.secrets, true)
      return { status, headers, body: redactCredentials(body, connection.secrets, status >= 400) }
    } catch (error) {
      throw this.#failure(error)
    }
  }

  /** Throws a BridgeError with the server's Status. */
  read<T extends object>(path: string, accept = 'application/json'): Promise<T> {
    return this.#read(path, accept, false)
  }

  /** Like `read`, with Secrets' values, so that a copy can replace them wherever they occur. Never for the window. */
  readUnredacted<T extends object>(path: string): Promise<T> {
    return this.#read(path, 'application/json', true)
  }

  async #read<T extends object>(path: string, accept: string, showsSecrets: boolean): Promise<T> {
    const { status, body } = await this.#request({ method: 'GET', path, headers: { accept } }, showsSecrets)
    if (status !== 200) throw this.#statusError(body, status)
    return jsonOf<T>(body)
  }

  #stream(
    request: ApiRequest,
    end: (error?: unknown) => void,
    onLines: (lines: string, target?: Target) => void,
  ): () => void {
    const target = checkRequest(request, false)
    const controller = new AbortController()
    const { signal } = controller
    const run = async (): Promise<void> => {
      const path = target && !target.name ? await this.#scoped(request.path, target) : request.path
      const response = await this.connection.send({ ...request, path }, { signal, timeoutMs: 0 })
      if (response.statusCode !== 200) throw this.#statusError(await readBody(response), response.statusCode!)
      for await (const lines of readLines(response))
        onLines(redactCredentials(lines, this.connection.secrets, false), target)
    }
    this.#open.add(controller)
    run().then(
      () => this.#open.delete(controller) && end(),
      (error: unknown) => this.#open.delete(controller) && end(this.#failure(error)),
    )
    return () => void (this.#open.delete(controller) && controller.abort())
  }

  #endStreams(reason: unknown): void {
    for (const controller of this.#open) controller.abort(reason)
  }

  /** Turns a list across namespaces into one of the chosen namespace. */
  async #scoped(path: string, { root, resource, namespace: given }: Target): Promise<string> {
    await this.connection.ready()
    const { namespace } = this.connection.state
    if (!namespace || given) return path
    if (!this.#namespaced.has(`${root}/${resource}`)) {
      const { status, body } = await this.request({ method: 'GET', path: root })
      if (status === 404) return path
      if (status !== 200) throw this.#statusError(body, status)
      for (const { name, namespaced } of jsonOf<{ resources: { name: string; namespaced: boolean }[] }>(body).resources)
        this.#namespaced.set(`${root}/${name}`, namespaced)
    }
    return this.#namespaced.get(`${root}/${resource}`)
      ? `${root}/namespaces/${namespace}${path.slice(root.length)}`
      : path
  }

  #statusError(body: string, httpStatus: number): BridgeError {
    const status = parseJson<Status>(redactCredentials(body, this.connection.secrets, true))
    const { code = httpStatus, reason, message = `The server answered ${httpStatus}.` } = status ?? {}
    return new BridgeError({ code: 'unavailable', message, status: { code, reason, message } })
  }

  #failure(error: unknown): BridgeError {
    if (error instanceof BridgeError) return error
    void this.connection.recheck()
    return new BridgeError({ code: 'unavailable', message: connectionError(error).message })
  }
}

function jsonOf<T extends object>(text: string): T {
  const value = parseJson<T>(text)
  if (typeof value !== 'object') throw new ConnectionError('failed', 'The server sent invalid JSON.')
  return value
}
