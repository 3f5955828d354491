import { BridgeError } from '../../preload/contract/bridge.ts'
import type { ApiRequest, ApiResponse } from '../../preload/contract/api.ts'
import type { WatchEvent } from '../../preload/contract/watch-event.ts'
import type { HttpResponse } from '../kernel/http.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { withoutManagedFields } from './compact-list.ts'

export function sendOnce(cluster: Cluster, request: ApiRequest): Promise<ApiResponse> {
  checkPath(request.path)
  return new Promise((resolve) => {
    let head: HttpResponse | undefined
    let rest = ''
    cluster.inputs.send(
      {
        method: request.method,
        path: request.path,
        headers: lowerCased(request.headers),
        ...(request.body === undefined ? {} : { body: new TextEncoder().encode(request.body) }),
      },
      {
        onHead: (response) => {
          head = response
        },
        onData: (data) => {
          rest += textOf(data)
        },
        onEnd: () => {
          const response = {
            status: head?.status ?? 503,
            headers: head?.headers ?? {},
            body: textOf(head?.body) + rest,
          }
          resolve(
            request.compact ? { ...response, body: withoutManagedFields(response.body), compact: true } : response,
          )
        },
      },
    )
  })
}

export function watch(
  cluster: Cluster,
  path: string,
  accept: string | undefined,
  emit: (events: readonly WatchEvent[]) => void,
  end: (error?: unknown) => void,
): () => void {
  checkPath(path)
  let failed = false
  return cluster.inputs.send(
    { method: 'GET', path, headers: accept ? { accept } : {} },
    {
      onHead: (response) => {
        if (response.status < 400) return
        failed = true
        end(statusFailure(response))
      },
      onData: (data) => {
        const events = data as readonly WatchEvent[]
        const error = events.find((event) => event.type === 'ERROR')
        emit(error ? events.slice(0, events.indexOf(error)) : events)
        if (error && !failed) {
          failed = true
          end(statusFailure({ status: 500, headers: {}, body: error.object }))
        }
      },
      onEnd: () => failed || end(),
    },
  )
}

export function stream(
  cluster: Cluster,
  path: string,
  emit: (text: string) => void,
  end: (error?: unknown) => void,
): () => void {
  checkPath(path)
  let failed = false
  return cluster.inputs.send(
    { method: 'GET', path, headers: {} },
    {
      onHead: (response) => {
        failed = response.status >= 400
        if (failed) end(statusFailure(response))
        else if (response.body !== undefined) emit(textOf(response.body))
      },
      onData: (data) => emit(textOf(data)),
      onEnd: () => failed || end(),
    },
  )
}

function statusFailure(response: HttpResponse): BridgeError {
  const text = textOf(response.body)
  let status: { code?: number; reason?: string; message?: string } = { code: response.status, message: text }
  try {
    status = JSON.parse(text) as typeof status
  } catch {
    // The response is plain text, not JSON.
  }
  return new BridgeError({
    code: 'unavailable',
    message: status.message ?? `the server answered ${response.status}`,
    status,
  })
}

function textOf(data: unknown): string {
  if (data === undefined || data === null) return ''
  if (typeof data === 'string') return data
  return data instanceof Uint8Array ? new TextDecoder().decode(data) : JSON.stringify(data)
}

function lowerCased(headers: Readonly<Record<string, string>> | undefined): Record<string, string> {
  return Object.fromEntries(Object.entries(headers ?? {}).map(([name, value]) => [name.toLowerCase(), String(value)]))
}

function checkPath(path: unknown): asserts path is string {
  if (typeof path !== 'string' || !path.startsWith('/'))
    throw new BridgeError({ code: 'invalid', message: 'the path must begin with /' })
}
