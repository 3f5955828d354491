/** The only way from an assistant's kubectl to the cluster. It passes reads, and masks them before kubectl formats them. */
import { setImmediate as nextTurn } from 'node:timers/promises'
import { assistantAgent } from '../../../preload/contract/assistant.ts'
import { isObject } from '../../api/machinery/json-value.ts'
import { mask, type TextMask } from '../../api/machinery/masking/text-mask.ts'
import { readBody } from '../../cli/common/connection/responses.ts'
import type { Cluster } from '../../cluster/cluster.ts'
import { requestInfoOf, type RequestInfo } from '../../api/machinery/request-info/request-info.ts'
import type { HttpRequest, HttpResponse, HttpTransport } from '../../kernel/http.ts'
import { assistantLimits, shortened } from './bridge.ts'
import { assistantMask } from './mask.ts'

const readablePath = /^\/(apis?|openapi|version|healthz|livez|readyz|metrics)(\/\w[\w.-]*)*\/?$/
const readableSubresources = ['', 'status', 'scale', 'log']
/** They answer `auth can-i` and `auth whoami`, and store nothing. */
const selfReview = /^\/apis\/(authorization|authentication)\.k8s\.io\/v1\/selfsubject(access|rules)?reviews$/
const lastApplied = 'kubectl.kubernetes.io/last-applied-configuration'

export interface ReadListener {
  readonly signal: AbortSignal
  /** Ends the command, which would otherwise retry some requests. */
  readonly refuse: (what: string) => never
  readonly onSecret: () => void
}

/** Completes "It cannot". It judges the API server's own reading of the request. */
function refusalOf(method: string, { isResource, path, verb, subresource, query }: RequestInfo): string | undefined {
  if (method !== 'GET') return method === 'POST' && selfReview.test(path) ? undefined : `send ${method} requests`
  if (!isResource) return readablePath.test(path) ? undefined : `read ${path}`
  if (verb === 'watch' || query.flag('watch') || query.flag('follow')) return 'watch or follow'
  if (verb !== 'get' && verb !== 'list') return `use ${verb}`
  // A value that is cut short is no longer recognised.
  if (query.get('limitBytes')) return 'cut a log by bytes'
  return readableSubresources.includes(subresource) ? undefined : `use ${subresource}`
}

/** The length stays, so that `describe` counts the right number of bytes. */
const asterisks = (value: unknown): string => btoa('*'.repeat(Buffer.from(String(value), 'base64').length))

/** A Secret may stand alone, in a list without its kind, or in a table's row. */
function maskedJson(json: unknown, masked: TextMask, hasSecrets: boolean): unknown {
  const mapped = (object: object, change: (value: unknown, key: string) => unknown): object => {
    const copy: Record<string, unknown> = { ...object }
    for (const key in copy) copy[key] = change(copy[key], key)
    return copy
  }
  function visit(value: unknown, key = ''): unknown {
    if (typeof value === 'string') return hasSecrets && key === lastApplied ? mask : masked(value)
    if (Array.isArray(value)) return value.map((item) => visit(item))
    if (!isObject(value)) return value
    // A list's token for its next page is long base64 too.
    if (key === 'metadata' && 'continue' in value) return value
    return mapped(value, hasSecrets && key === 'data' ? asterisks : visit)
  }
  return visit(json)
}

function send({ inputs }: Cluster, request: HttpRequest, signal: AbortSignal): Promise<HttpResponse> {
  const bytesOf = (body: unknown): Uint8Array =>
    body instanceof Uint8Array ? body : Buffer.from(typeof body === 'string' ? body : (JSON.stringify(body) ?? ''))
  const { method, path, body } = request
  const headers = { ...request.headers, 'user-agent': assistantAgent }
  return new Promise((resolve) => {
    let head: HttpResponse = { status: 503, headers: {} }
    const parts: unknown[] = []
    const cancel = inputs.send(
      { method, path, headers, ...(body !== undefined && { body: bytesOf(body) }) },
      {
        onHead: (response) => void (head = response),
        onData: (data) => void parts.push(data),
        onEnd() {
          signal.removeEventListener('abort', cancel)
          resolve(parts.length === 0 ? head : { ...head, body: Buffer.concat([head.body, ...parts].map(bytesOf)) })
        },
      },
    )
    signal.addEventListener('abort', cancel)
  })
}

export function readTransport(cluster: Cluster, { signal, refuse, onSecret }: ReadListener): HttpTransport {
  async function request(sent: HttpRequest): Promise<HttpResponse> {
    signal.throwIfAborted()
    const info = requestInfoOf(sent.method, sent.path)
    const refusal = refusalOf(sent.method, info)
    if (refusal) refuse(refusal)
    const response = await send(cluster, sent, signal)
    // kubectl must not run, nor send its next request, inside the kernel's event.
    await nextTurn()
    // An error or a review repeats the request, so masking it would confirm a guessed value.
    if (!info.isResource || sent.method !== 'GET' || response.status >= 400) return response
    const masked = assistantMask(cluster)
    if (info.subresource === 'log')
      return { ...response, body: Buffer.from(shortened(readBody(response), assistantLimits.logLength, masked)) }
    const hasSecrets = info.group === '' && info.resource === 'secrets'
    if (hasSecrets) onSecret()
    const json: unknown = response.body instanceof Uint8Array ? JSON.parse(readBody(response)) : response.body
    return { ...response, body: maskedJson(json, masked, hasSecrets) as object }
  }
  return {
    request,
    async stream(sent) {
      const response = await request(sent)
      return {
        response: response.status < 400 ? { ...response, body: undefined } : response,
        onData: (handler) => handler(Buffer.from(readBody(response))),
        onEnd: (handler) => queueMicrotask(handler),
        send: () => {},
        cancel: () => {},
      }
    },
  }
}
