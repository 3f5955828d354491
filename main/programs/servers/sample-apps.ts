import { textResponse, type HttpHandler, type HttpResponse, type ServerExchange } from '../../kernel/http.ts'
import { goTime } from '../lib/go-log.ts'
import { bodyBytes, canonicalHeader } from '../../kernel/http1.ts'
import { logDate } from '../network/http-text.ts'
import type { ProcessContext, Program } from '../../node/runtime/processes/program.ts'
import { redisCommand } from '../databases/redis/redis-client.ts'
import { bindAll, portNumber, splitHostPort } from '../network/bind.ts'
import { noteIgnoredOptions } from '../lib/ignored-options.ts'
import { readOptions } from '../lib/options.ts'
import { goHttpbinOptions, gunicornOptions, httpEchoOptions, whoamiServerOptions } from './options.ts'

/** The small web servers of well-known example images, with their ports, responses and shutdown behaviour. */

const encoder = new TextEncoder()

/** Splits a request target into its path and query string at the first `?`. */
export function pathAndQuery(target: string): [path: string, query: string] {
  const at = target.indexOf('?')
  return at < 0 ? [target || '/', ''] : [target.slice(0, at) || '/', target.slice(at + 1)]
}

function settingsOf(context: ProcessContext): { readonly version?: string } {
  return (context.settings ?? {}) as { readonly version?: string }
}

/**
 * Waits for SIGTERM or SIGINT, then returns `code`. A Go server without a signal handler exits with code 2 when it is
 * PID 1 in a container.
 */
async function untilKilled(context: ProcessContext, code: number): Promise<number> {
  await context.untilSignal('TERM', 'INT')
  return code
}

/** Tracks in-flight requests, so that a server can stop accepting connections and drain before it exits. */
class GracefulServer {
  readonly listeners: ((graceful?: boolean) => void)[] = []
  active = 0

  async track(answer: Promise<void>): Promise<void> {
    this.active++
    await answer.finally(() => this.active--)
  }

  async shutDown(context: ProcessContext): Promise<void> {
    for (const stop of this.listeners) stop(true)
    while (this.active > 0) await context.sleep(20)
  }
}

async function serve(
  context: ProcessContext,
  port: number,
  handler: HttpHandler,
  host = '',
  server?: GracefulServer,
): Promise<boolean> {
  const listen = (address: string | undefined): void => {
    const stop = context.serveHttp(port, handler, address)
    server?.listeners.push(stop)
  }
  const failure = portNumber(String(port)) ? bindAll(context, [host], port, listen) : 'invalid port'
  const reason = typeof failure === 'object' ? `bind: ${failure.message.toLowerCase()}` : failure
  if (failure) await context.stderr.write(`listen tcp ${host}:${port}: ${reason}\n`)
  return !failure
}

/** hashicorp/http-echo: responds to every request with a fixed text. */
export const httpEcho: Program = async (context) => {
  const { flags, values } = await readOptions(context, httpEchoOptions, { stop: true })
  const text = values.get('text') ?? context.env.get('ECHO_TEXT')
  const listen = values.get('listen') ?? ':5678'
  const status = Number(values.get('status-code') ?? 200)
  if (flags.has('version')) {
    await context.stderr.write('http-echo v1.0.0\n')
    return 0
  }
  if (text === undefined || text === '') {
    await context.stderr.write('Missing -text option or the ECHO_TEXT environment variable\n')
    return 127
  }
  const [host, port] = splitHostPort(listen)
  context.useMemory(5 * 1_048_576)
  const handler: HttpHandler = (exchange) => {
    const { request } = exchange
    if (request.path === '/health') exchange.respond(textResponse(200, '{"status":"ok"}\n', 'application/json'))
    else
      exchange.respond({
        status,
        headers: { 'content-type': 'text/plain; charset=utf-8', 'x-app-name': 'http-echo', 'x-app-version': '1.0.0' },
        body: encoder.encode(`${text}\n`),
      })
    void context.stdout.write(
      `${goTime(context)} ${request.headers.host ?? ''} ${exchange.source.address}:${exchange.source.port} "${request.method} ${request.path} HTTP/1.1" ${status} ${text.length + 1} "${request.headers['user-agent'] ?? ''}" 21.4µs\n`,
    )
  }
  if (!(await serve(context, Number(port), handler, host))) return 1
  await context.stderr.write(`${goTime(context)} [INFO] server is listening on ${listen}\n`)
  await context.untilSignal('TERM', 'INT')
  await context.stderr.write(`${goTime(context)} [INFO] server shutdown complete\n`)
  return 0
}

/** traefik/whoami: responds with the pod's host name, its addresses and the request headers. */
export const whoamiServer: Program = async (context) => {
  const { flags, values } = await readOptions(context, whoamiServerOptions, { stop: true })
  if (flags.has('verbose')) context.notSimulated('whoami -verbose', 'requests are not logged', { manual: 'servers.md' })
  const port = Number(values.get('port') ?? context.env.get('WHOAMI_PORT_NUMBER') ?? 80)
  const name = values.get('name') ?? context.env.get('WHOAMI_NAME')
  const started = await serve(context, port, (exchange) => {
    const { request } = exchange
    if (request.path === '/health') return exchange.respond(textResponse(200, ''))
    const lines = [
      ...(name === undefined ? [] : [`Name: ${name}`]),
      `Hostname: ${context.hostname}`,
      'IP: 127.0.0.1',
      'IP: ::1',
      ...context.stack.addresses.map((address) => `IP: ${address}`),
      `RemoteAddr: ${exchange.source.address}:${exchange.source.port}`,
      `${request.method} ${request.path} HTTP/1.1`,
      `Host: ${request.headers.host ?? ''}`,
      ...Object.entries(request.headers)
        .filter(([header]) => header !== 'host')
        // Go writes User-Agent first, and sorts the rest.
        .sort(([a], [b]) => Number(b === 'user-agent') - Number(a === 'user-agent') || (a < b ? -1 : 1))
        .map(([header, value]) => `${canonicalHeader(header)}: ${value}`),
    ]
    exchange.respond(textResponse(200, `${lines.join('\n')}\n\n`))
  })
  if (!started) return 1
  await context.stdout.write(`${goTime(context)} Starting up on port ${port}\n`)
  return untilKilled(context, 2)
}

/** gcr.io/google-samples/hello-app: responds with a greeting, its version and the host name. */
export const helloApp: Program = async (context) => {
  noteIgnoredOptions(context, 'hello-app')
  const port = Number(context.env.get('PORT') ?? 8080)
  const { version = '1.0.0' } = settingsOf(context)
  const started = await serve(context, port, (exchange) => {
    void context.stderr.write(`${goTime(context)} Serving request: ${exchange.request.path.split('?')[0]}\n`)
    exchange.respond(textResponse(200, `Hello, world!\nVersion: ${version}\nHostname: ${context.hostname}\n`))
  })
  if (!started) return 1
  await context.stderr.write(`${goTime(context)} Server listening on port ${port}\n`)
  return untilKilled(context, 2)
}

/** gcr.io/google-samples/node-hello: responds with a fixed greeting on port 8080. */
export const nodeHello: Program = async (context) => {
  noteIgnoredOptions(context, 'node-hello')
  if (
    !(await serve(context, 8080, (exchange) => exchange.respond(textResponse(200, 'Hello Kubernetes!', 'text/plain'))))
  )
    return 1
  return new Promise(() => {})
}

/** The kubernetes-bootcamp image from the Kubernetes Basics tutorial. */
export const bootcamp: Program = async (context) => {
  noteIgnoredOptions(context, 'kubernetes-bootcamp')
  const startedAt = context.clock.now()
  let requests = 0
  const { version = '1' } = settingsOf(context)
  const started = await serve(context, 8080, (exchange) => {
    requests++
    const seconds = (context.clock.now() - startedAt) / 1000
    exchange.respond(
      textResponse(200, `Hello Kubernetes bootcamp! | Running on: ${context.hostname} | v=${version}\n`, 'text/plain'),
    )
    void context.stdout.write(
      `Running On: ${context.hostname} | Total Requests: ${requests} | App Uptime: ${seconds.toFixed(3)} seconds | Log Time: ${new Date(context.clock.now()).toUTCString()}\n`,
    )
  })
  if (!started) return 1
  await context.stdout.write(
    `Kubernetes Bootcamp App Started At: ${new Date(startedAt).toISOString()} | Running On:  ${context.hostname} \n\n`,
  )
  return new Promise(() => {})
}

/** echoserver and kicbase/echo-server, which echo the request in the response. */
export const echoServer: Program = async (context) => {
  noteIgnoredOptions(context, 'echoserver')
  const port = Number(context.env.get('PORT') ?? (context.files.find('/bin/busybox') ? 80 : 8080))
  const started = await serve(context, port, (exchange) => {
    const { request } = exchange
    const body = new TextDecoder().decode(bodyBytes(request.body))
    const headers = Object.entries(request.headers)
      .sort()
      .map(([name, value]) => `\t${name}=${value}`)
    exchange.respond(
      textResponse(
        200,
        `\n\nHostname: ${context.hostname}\n\nPod Information:\n\t-no pod information available-\n\nServer values:\n\tserver_version=nginx: 1.13.3 - lua: 10008\n\nRequest Information:\n\tclient_address=${exchange.source.address}\n\tmethod=${request.method}\n\treal path=${request.path}\n\tquery=${pathAndQuery(request.path)[1]}\n\trequest_version=1.1\n\trequest_scheme=http\n\trequest_uri=http://${request.headers.host ?? ''}:${port}${request.path}\n\nRequest Headers:\n${headers.join('\n')}\n\nRequest Body:\n${body === '' ? '\t-no body in request-' : body}\n\n`,
        'text/plain',
      ),
    )
    void context.stdout.write(
      `${exchange.source.address} - - [${logDate(context.clock.now())}] "${request.method} ${request.path} HTTP/1.1" 200 - "-" "${request.headers['user-agent'] ?? '-'}"\n`,
    )
  })
  if (!started) return 1
  return untilKilled(context, 0)
}

/** Apache's MaxRequestWorkers. Further requests get no answer, so an overload leaves no endless backlog. */
const apacheWorkersMax = 150

/** registry.k8s.io/hpa-example: every request costs CPU time, so that there is something to scale on. */
export const hpaExample: Program = async (context) => {
  noteIgnoredOptions(context, 'hpa-example')
  const server = new GracefulServer()
  const handler: HttpHandler = (exchange) => {
    if (server.active < apacheWorkersMax) void server.track(computeThenAnswer(context, exchange))
  }
  if (!(await serve(context, 80, handler, '', server))) return 1
  if ((await context.untilSignal('WINCH', 'TERM', 'INT')) === 'WINCH') await server.shutDown(context)
  return 0
}

async function computeThenAnswer(context: ProcessContext, exchange: ServerExchange): Promise<void> {
  let cancelled = false
  exchange.onCancel(() => (cancelled = true))
  for (let part = 0; part < 10 && !cancelled; part++) await context.work(8, 0)
  exchange.respond(textResponse(200, 'OK!', 'text/html; charset=UTF-8'))
  void context.stdout.write(
    `${exchange.source.address} - - [${logDate(context.clock.now())}] "${exchange.request.method} ${exchange.request.path} HTTP/1.1" 200 211 "-" "${exchange.request.headers['user-agent'] ?? '-'}"\n`,
  )
}

/** The guestbook example's frontend: serves the page, and stores messages in Redis through guestbook.php. */
export const guestbook: Program = async (context) => {
  noteIgnoredOptions(context, 'the guestbook')
  const started = await serve(context, 80, (exchange) => void answerGuestbook(context, exchange))
  if (!started) return 1
  await context.untilSignal('WINCH', 'TERM', 'INT')
  return 0
}

async function answerGuestbook(context: ProcessContext, exchange: ServerExchange): Promise<void> {
  const [path, query] = pathAndQuery(exchange.request.path)
  if (path !== '/guestbook.php') {
    exchange.respond(
      textResponse(
        200,
        '<html ng-app="redis">\n  <head>\n    <title>Guestbook</title>\n  </head>\n  <body>\n    <h2>Guestbook</h2>\n  </body>\n</html>\n',
        'text/html; charset=UTF-8',
      ),
    )
    return
  }

  const parameters = new URLSearchParams(query)
  const hostOf = (service: string): string =>
    (context.env.get('GET_HOSTS_FROM') === 'env' &&
      context.env.get(`${service.toUpperCase().replace('-', '_')}_SERVICE_HOST`)) ||
    service
  // Version 5 of the guestbook renamed the Redis Services from master/slave to leader/follower.
  const isOld = Number(settingsOf(context).version) < 5
  const leader = hostOf(isOld ? 'redis-master' : 'redis-leader')
  const follower = hostOf(isOld ? 'redis-slave' : 'redis-follower')
  const key = parameters.get('key') ?? 'messages'
  if (parameters.get('cmd') === 'set') {
    const reply = await redisCommand(context, leader, ['SET', key, parameters.get('value') ?? ''])
    exchange.respond(
      reply === undefined
        ? textResponse(500, 'Connection refused')
        : textResponse(200, '{"message": "Updated"}', 'application/json'),
    )
    return
  }
  const value = await redisCommand(context, follower, ['GET', key])
  exchange.respond(
    value === undefined
      ? textResponse(500, 'Connection refused')
      : textResponse(200, JSON.stringify({ data: value ?? '' }), 'application/json'),
  )
}

/** httpbin, with the /get, /status, /headers, /ip, /delay and /post endpoints. */
export const httpbin: Program = async (context) => {
  const { env } = context
  const { port: own = 80 } = (context.settings ?? {}) as { readonly port?: number }
  const { values } = await readOptions(context, own === 80 ? gunicornOptions : goHttpbinOptions)
  // The listen address comes from gunicorn's `--bind`, or from go-httpbin's `-host`, `-port` and PORT.
  const otherwise = own === 80 ? own : (env.get('PORT') ?? own)
  const listen = values.get('b') ?? `${values.get('host') ?? '0.0.0.0'}:${values.get('port') ?? otherwise}`
  const [host, port] = splitHostPort(listen)
  const server = new GracefulServer()
  const handler: HttpHandler = (exchange) => void server.track(answerHttpbin(context, exchange))
  if (!(await serve(context, Number(port), handler, host, server))) return 1
  await context.stderr.write(
    `[${new Date(context.clock.now()).toISOString().slice(0, 19).replace('T', ' ')} +0000] [1] [INFO] Listening at: http://${listen} (1)\n`,
  )
  if ((await context.untilSignal('TERM', 'INT')) === 'TERM') await server.shutDown(context)
  return 0
}

async function answerHttpbin(context: ProcessContext, exchange: ServerExchange): Promise<void> {
  const { request } = exchange
  const [path, query] = pathAndQuery(request.path)
  const about = {
    args: Object.fromEntries(new URLSearchParams(query)),
    ...(request.method === 'GET' ? {} : { data: new TextDecoder().decode(bodyBytes(request.body)) }),
    headers: Object.fromEntries(Object.entries(request.headers).map(([name, value]) => [canonicalHeader(name), value])),
    origin: exchange.source.address,
    url: `http://${request.headers.host ?? ''}${request.path}`,
  }
  const json = (value: unknown, status = 200): HttpResponse =>
    textResponse(status, `${JSON.stringify(value, null, 2)}\n`, 'application/json')
  const status = /^\/status\/(\d{3})$/.exec(path)
  const delay = /^\/delay\/(\d+(?:\.\d+)?)$/.exec(path)
  if (delay) await context.sleep(Math.min(10, Number(delay[1])) * 1000)
  if (status) exchange.respond(textResponse(Number(status[1]), ''))
  else if (path === '/headers') exchange.respond(json({ headers: about.headers }))
  else if (path === '/ip') exchange.respond(json({ origin: about.origin }))
  else if (path === '/hostname') exchange.respond(json({ hostname: context.hostname }))
  else if (path === '/uuid') exchange.respond(json({ uuid: context.random.uuid() }))
  else if (delay || ['/get', '/post', '/put', '/patch', '/delete', '/anything'].includes(path))
    exchange.respond(json(about))
  else if (path === '/')
    exchange.respond(
      textResponse(
        200,
        '<!DOCTYPE html>\n<html><head><title>httpbin.org</title></head><body><h2>httpbin.org</h2></body></html>\n',
        'text/html; charset=utf-8',
      ),
    )
  else
    exchange.respond(
      textResponse(
        404,
        '<!DOCTYPE HTML PUBLIC "-//W3C//DTD HTML 3.2 Final//EN">\n<title>404 Not Found</title>\n<h1>Not Found</h1>\n',
        'text/html',
      ),
    )
}
