import { joinBytes } from './bytes.ts'
import { serveConnection, type HttpHandler, type HttpRequest, type HttpResponse, type ServerExchange } from './http.ts'
import type { Connection, Endpoint } from './network/connection.ts'
import type { NetworkStack } from './network/stack.ts'
import type { Scope } from './scope.ts'
import {
  serverHandshake,
  isClientHello,
  plainHttpText,
  refuseHandshake,
  type TlsServer,
  type TlsSession,
} from './tls.ts'
import { bodyBytes, Http1Parser, requestOf, responseHead } from './http1.ts'
import type { CallTrace } from './network/call-trace.ts'

const encoder = new TextEncoder()

/**
 * Like serveHttp, but also serves clients that send HTTP/1.1 as bytes. A connection's first message
 * selects the format. Returns a function that stops listening and resets open connections, or with `graceful` leaves
 * them until the scope closes.
 */
export function serveWeb(
  stack: NetworkStack,
  port: number,
  handler: HttpHandler,
  options: { scope?: Scope; address?: string; tls?: TlsServer; holder?: object } = {},
): (graceful?: boolean) => void {
  let connections: Set<Connection> | undefined
  let listening = true
  const stopListening = stack.listen(
    port,
    (connection) => {
      // It was dialed just before the listener closed.
      if (!listening) return connection.close('reset')
      const open = (connections ??= new Set())
      connection.owner = options.scope
      open.add(connection)
      connection.onClose(() => open.delete(connection))
      acceptWeb(connection, handler, options.tls, stack)
    },
    'tcp',
    options.address ?? '*',
    options.holder,
  )
  const stop = (graceful = false): void => {
    listening = false
    stopListening()
    if (!graceful) for (const connection of connections ?? []) connection.close('reset')
  }
  options.scope?.onClose(stop)
  return stop
}

/** Serves one accepted connection, whether its client sends objects or bytes. */
function acceptWeb(
  connection: Connection,
  handler: HttpHandler,
  tls: TlsServer | undefined,
  stack: NetworkStack,
): void {
  let deliver: ReturnType<typeof serveBytes> | undefined
  let session: TlsSession | undefined
  connection.onMessage((first) => {
    const { body } = first
    // An empty message only signals that the connection is open.
    if (body instanceof Uint8Array && body.length === 0) return
    // A byte client may half-close and still get its responses.
    if ((body as { readonly fin?: true }).fin) return deliver ? deliver(undefined) : connection.close()
    const negotiated = tls && serverHandshake(connection, tls, body, session)
    if (negotiated) session = negotiated
    else if (body instanceof Uint8Array) {
      if (tls && !session && !tls.takesPlain) {
        connection.call?.decided({ type: 'server-error', text: plainHttpText.trim() })
        connection.call?.finish({ type: 'status', status: 400 })
        transmit(connection, encoder.encode(`HTTP/1.0 400 Bad Request\r\n\r\n${plainHttpText}`))
        return connection.close()
      }
      deliver ??= serveBytes(connection, handler, session, stack)
      deliver(body)
    } else if (isClientHello(body)) refuseHandshake(connection)
    // Other clients go to the object server, which sets its own handler and is given the first message.
    else if (!deliver) serveConnection(connection, handler, tls, session, first)
  })
}

/** Returns a function that takes the client's bytes, and undefined at their end. */
function serveBytes(
  connection: Connection,
  handler: HttpHandler,
  tls: TlsSession | undefined,
  stack: NetworkStack,
): (bytes: Uint8Array | undefined) => void {
  const parser = new Http1Parser('request')
  const waiting: BytesExchange[] = []
  let closing = false
  const next = (): void => {
    waiting.shift()
    if (closing && waiting.length === 0) connection.close()
    else if (waiting.length > 0) handler(waiting[0]!)
  }
  connection.onClose(() => {
    for (const exchange of waiting) exchange.cancelled()
  })
  return (bytes) => {
    if (closing) return
    if (!bytes) {
      closing = true
      if (waiting.length === 0) connection.close()
      return
    }
    let requests: (HttpRequest & { readonly version: string })[]
    try {
      requests = parser.push(bytes).map(requestOf)
    } catch {
      closing = true
      connection.call?.decided({ type: 'login', outcome: 'not-http', name: undefined })
      stack.network.watcher?.loggedIn(stack, connection, 'not-http')
      const response: HttpResponse = { status: 400, headers: { 'content-type': 'text/plain' } }
      transmit(
        connection,
        joinBytes([responseHead(response, { connection: 'close' }), encoder.encode('400 Bad Request\n')]),
      )
      connection.close()
      return
    }
    for (const request of requests) {
      const keepAlive =
        request.version === 'HTTP/1.1'
          ? request.headers.connection?.toLowerCase() !== 'close'
          : request.headers.connection?.toLowerCase() === 'keep-alive'
      if (!keepAlive) closing = true
      const exchange = new BytesExchange(
        connection,
        tls?.client ? { ...request, certificate: tls.client } : request,
        keepAlive,
        tls,
        next,
      )
      exchange.call = callOf(connection, request, tls, stack)
      waiting.push(exchange)
      if (waiting.length === 1) handler(exchange)
      if (closing) break
    }
  }
}

/** Only the server can tell where a byte client's requests begin. */
function callOf(
  { call: first }: Connection,
  request: HttpRequest,
  tls: TlsSession | undefined,
  { network: { calls } }: NetworkStack,
): CallTrace | undefined {
  const call = first?.request ? calls.again(first) : first
  if (!call) return undefined
  call.serverName = tls?.serverName
  calls.requested(call, request)
  return call
}

function transmit(connection: Connection, bytes: Uint8Array): void {
  connection.send({ kind: 'traffic', label: '', bytes: bytes.length, body: bytes })
}

/** An exchange for a request that arrived as bytes. */
class BytesExchange implements ServerExchange {
  readonly request: HttpRequest
  readonly byReference = false
  readonly backlogBytes = 0
  readonly #connection: Connection
  readonly #keepAlive: boolean
  readonly #finished: () => void
  readonly tls: TlsSession | undefined
  call: CallTrace | undefined
  #done = false
  #chunked = false
  #onCancel: (() => void) | undefined

  constructor(
    connection: Connection,
    request: HttpRequest,
    keepAlive: boolean,
    tls: TlsSession | undefined,
    finished: () => void,
  ) {
    this.#connection = connection
    this.request = request
    this.#keepAlive = keepAlive
    this.tls = tls
    this.#finished = finished
  }

  get source(): Endpoint {
    return this.#connection.remote
  }

  respond(response: HttpResponse): void {
    if (this.#done) return
    this.call?.answered(response)
    const body = bodyBytes(response.body)
    const head = responseHead(response, {
      ...(response.headers['content-length'] === undefined ? { 'content-length': String(body.length) } : {}),
      connection: this.#keepAlive ? 'keep-alive' : 'close',
    })
    transmit(this.#connection, this.request.method === 'HEAD' ? head : joinBytes([head, body]))
    this.#finish()
  }

  open(response: HttpResponse): void {
    if (this.#done) return
    this.call?.answered(response, true)
    this.#chunked = true
    transmit(
      this.#connection,
      responseHead(response, { 'transfer-encoding': 'chunked', connection: this.#keepAlive ? 'keep-alive' : 'close' }),
    )
    if (response.body) this.send(response.body)
  }

  send(data: unknown): void {
    if (this.#done) return
    const bytes =
      data instanceof Uint8Array
        ? data
        : typeof data === 'string'
          ? encoder.encode(data)
          : encoder.encode(JSON.stringify(data))
    if (bytes.length === 0) return
    transmit(
      this.#connection,
      joinBytes([encoder.encode(`${bytes.length.toString(16)}\r\n`), bytes, encoder.encode('\r\n')]),
    )
  }

  end(): void {
    if (this.#done) return
    this.call?.received(true)
    if (this.#chunked) transmit(this.#connection, encoder.encode('0\r\n\r\n'))
    this.#finish()
  }

  onData(): void {
    // The whole body arrived with the request.
  }

  onCancel(handler: () => void): void {
    this.#onCancel = handler
  }

  cancelled(): void {
    if (this.#done) return
    this.#done = true
    this.call?.received(false, true)
    this.call?.finish({ type: 'lost' })
    this.#onCancel?.()
  }

  #finish(): void {
    this.#done = true
    this.#finished()
  }
}
