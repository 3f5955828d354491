import { readBody } from './responses.ts'
import { quote } from '../../../api/machinery/go-text.ts'
import type { HttpRequest, HttpResponse, HttpTransport } from '../../../kernel/http.ts'
import type { ServerAccess } from '../config/kubeconfig.ts'

export interface RequestLog {
  /** The value of -v, at least 6. */
  readonly level: number
  readonly access: ServerAccess
  now(): number
  write(place: string, text: string): void
}

const statusTexts: Readonly<Record<number, string>> = {
  101: 'Switching Protocols',
  200: 'OK',
  201: 'Created',
  202: 'Accepted',
  204: 'No Content',
  400: 'Bad Request',
  401: 'Unauthorized',
  403: 'Forbidden',
  404: 'Not Found',
  405: 'Method Not Allowed',
  406: 'Not Acceptable',
  409: 'Conflict',
  410: 'Gone',
  413: 'Request Entity Too Large',
  415: 'Unsupported Media Type',
  422: 'Unprocessable Entity',
  429: 'Too Many Requests',
  500: 'Internal Server Error',
  502: 'Bad Gateway',
  503: 'Service Unavailable',
  504: 'Gateway Timeout',
}

/** Logs requests as client-go does: URLs at -v=6, headers at 7, bodies at 8, and curl commands at 9. */
export function withRequestLog(transport: HttpTransport, log: RequestLog): HttpTransport {
  return {
    async request(request, options) {
      const response = await logged(
        log,
        request,
        () => transport.request(request, options),
        (answer) => answer,
      )
      logBody(log, 'Response Body', response.body)
      return response
    },
    stream: (request, options) =>
      logged(
        log,
        request,
        () => transport.stream(request, options),
        ({ response }) => response,
      ),
  }
}

/** Logs one request, and the status and headers of its response. */
export async function logged<T>(
  log: RequestLog,
  request: HttpRequest,
  send: () => Promise<T>,
  headOf: (result: T) => HttpResponse,
): Promise<T> {
  const { level, access } = log
  const url = access.server.replace(/\/$/, '') + request.path
  const target = `verb=${quote(request.method)} url=${quote(url)}`
  const headers = headerLines({ ...(access.token ? { authorization: 'Bearer' } : {}), ...request.headers })
  logBody(log, 'Request Body', request.body)
  if (level >= 9) {
    const curl = `curl -v -X${request.method} ${headers.map((line) => ` -H ${quote(line)}`).join('')} '${url}'\n`
    log.write('round_trippers.go:527', `"Request" ${field('curlCommand', curl)}`)
  } else if (level >= 7) log.write('round_trippers.go:527', `"Request" ${target} ${field('headers', lines(headers))}`)
  const start = log.now()
  let response: HttpResponse | undefined
  try {
    const result = await send()
    response = headOf(result)
    return result
  } finally {
    const fields = [
      ...(level === 6 || level >= 9 ? [target] : []),
      field('status', response ? `${response.status} ${statusTexts[response.status] ?? ''}`.trim() : ''),
      ...(level >= 8 ? [field('headers', lines(headerLines(response?.headers ?? {})))] : []),
      `milliseconds=${Math.round(log.now() - start)}`,
    ]
    log.write('round_trippers.go:632', `"Response" ${fields.join(' ')}`)
  }
}

function logBody(log: RequestLog, title: string, body: HttpResponse['body']): void {
  if (log.level < 8 || body === undefined) return
  const text = readBody({ status: 0, headers: {}, body })
  const limit = log.level === 8 ? 1024 : log.level === 9 ? 10_240 : Infinity
  const shown = text.length > limit ? `${text.slice(0, limit)} [truncated ${text.length - limit} chars]` : text
  log.write('helper.go:113', `${quote(title)} ${field('body', shown)}`)
}

function headerLines(headers: Readonly<Record<string, string>>): string[] {
  return Object.keys(headers)
    .sort()
    .flatMap((name) =>
      headers[name]!.split('\n').map((value) => {
        const shown = name === 'authorization' ? `${value.split(' ')[0]!} <masked>` : value
        return `${name.replace(/(^|-)[a-z]/g, (start) => start.toUpperCase())}: ${shown}`
      }),
    )
}

function lines(texts: readonly string[]): string {
  return texts.map((text) => `${text}\n`).join('')
}

/** klog quotes a single-line value, and indents a multi-line one. */
function field(name: string, value: string): string {
  if (!value.includes('\n')) return `${name}=${quote(value)}`
  return `${name}=<\n${lines(
    value
      .replace(/\n$/, '')
      .split('\n')
      .map((line) => `\t${line}`),
  )} >`
}
