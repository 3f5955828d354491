import type { HttpFrame, HttpRequest } from '../../kernel/http.ts'
import type { LoginOutcome } from '../../kernel/network/hop.ts'
import type { NetworkStack } from '../../kernel/network/stack.ts'
import type { Connection, Endpoint } from '../../kernel/network/connection.ts'
import { Http1Parser, requestBytes, responseOf } from '../../kernel/http1.ts'
import type { ProcessContext } from '../../node/runtime/processes/program.ts'
import { caps } from '../../node/runtime/processes/budget/limits.ts'
import { dialFrom } from './dial.ts'
import { notePublicAddress } from './internet.ts'
import type { CallTrace } from '../../kernel/network/call-trace.ts'
import { shortText } from '../../kernel/short-text.ts'

const nameMax = 64

/** A TCP half-close: the sender has finished writing but can still read. */
interface Fin {
  readonly fin: true
}

/**
 * A bidirectional byte stream, for programs that do not use the simulated HTTP API. HTTP requests passed as objects are
 * serialized, so that a web server built from `nc` and `echo` can serve probes and Services.
 */
export class ByteStream {
  readonly local: Endpoint
  /** As getpeername gives it: a client gets the address that it dialled, and never learns the pod behind a Service. */
  readonly remote: Endpoint
  readonly #connection: Connection
  readonly #stack: NetworkStack
  readonly #isServer: boolean
  /** The client's latest call. */
  #call: CallTrace | undefined
  readonly #ready: Uint8Array[] = []
  #waiting: (() => void)[] = []
  #ended = false
  #unread = 0
  /** The connection is dropped when more than this many bytes are unread, because TCP flow control is not simulated. */
  unreadMax: number = caps.unreadSocketBytes
  #wasReset = false
  #hasWritten = false
  #translation: { readonly parser: Http1Parser; readonly streams: number[] } | undefined

  constructor(connection: Connection, stack: NetworkStack, side: 'client' | 'server' = 'client') {
    this.#stack = stack
    this.#isServer = side === 'server'
    this.#call = connection.call
    this.#connection = connection
    this.local = connection.local
    this.remote = this.#isServer ? connection.remote : connection.dialed
    connection.onMessage((message) => this.#receive(message.body))
    connection.onClose((reason) => {
      this.#ended = true
      this.#wasReset = reason !== 'closed'
      this.#wake()
    })
  }

  get reset(): boolean {
    return this.#wasReset
  }

  /** Whether the stream has ended, so that no more data will arrive. */
  get ended(): boolean {
    return this.#ended
  }

  /** Reads up to `limit` bytes. Returns undefined at end of stream. */
  async read(limit = Infinity): Promise<Uint8Array | undefined> {
    const { calls } = this.#stack.network
    const { serving } = calls
    while (this.#ready.length === 0 && !this.#ended) await new Promise<void>((resolve) => this.#waiting.push(resolve))
    calls.serving = this.#isServer ? this.#call : serving
    const [first] = this.#ready
    if (!first) return undefined
    this.#unread -= Math.min(first.length, limit)
    if (first.length <= limit) {
      this.#ready.shift()
      return first
    }
    this.#ready[0] = first.subarray(limit)
    return first.subarray(0, limit)
  }

  write(bytes: Uint8Array): void {
    if (bytes.length === 0) return
    this.#hasWritten = true
    if (this.#call && !this.#isServer) this.#stack.network.calls.reuse(this.#call)
    const translation = this.#translation
    if (!translation) {
      this.#send(bytes, bytes.length)
      return
    }
    try {
      for (const message of translation.parser.push(bytes)) this.#respond(message)
    } catch {
      this.#connection.close('reset')
    }
  }

  /** Half-closes the connection, like shutdown(SHUT_WR). */
  finish(): void {
    if (!this.#translation) this.#send({ fin: true } satisfies Fin, 0)
    // A response without a length ends here, and the client is waiting for it.
    else if (this.#hasWritten && this.#translation.streams.length > 0) this.close()
  }

  close(): void {
    if (this.#translation) {
      const last = this.#translation.parser.end()
      if (last && this.#translation.streams.length > 0) {
        try {
          this.#respond(last)
        } catch {
          // The program did not write a valid HTTP response, so the client only sees the connection close.
        }
      }
    }
    this.#connection.close()
    this.#ended = true
    this.#wake()
  }

  #receive(body: unknown): void {
    if (body instanceof Uint8Array) this.#offer(body)
    else if ((body as Partial<Fin>).fin === true) {
      this.#ended = true
      this.#wake()
    } else {
      const frame = body as HttpFrame
      if (frame.type !== 'request') return
      this.#translation ??= { parser: new Http1Parser('response'), streams: [] }
      this.#call = frame.call
      this.#translation.streams.push(frame.stream)
      const request: HttpRequest = frame.request
      this.#offer(requestBytes(request, request.headers.host ?? `${this.local.address}:${this.local.port}`))
    }
  }

  #respond(message: Parameters<typeof responseOf>[0]): void {
    const stream = this.#translation!.streams.shift()
    if (stream === undefined) return
    const frame: HttpFrame = { type: 'response', stream, response: responseOf(message), more: false }
    this.#send(frame, 0)
  }

  #offer(bytes: Uint8Array): void {
    if (bytes.length === 0 || this.#ended) return
    this.#unread += bytes.length
    if (this.#unread > this.unreadMax) {
      this.#ready.length = 0
      this.#wasReset = true
      this.#ended = true
      this.#connection.close('reset')
    } else this.#ready.push(bytes)
    this.#wake()
  }

  /** For a server: tells the lab's diagnoses how the client's login ended. */
  reportLogin(outcome: LoginOutcome, name?: string): void {
    if (this.#call?.decision('login')?.outcome !== outcome)
      this.#call?.decided({ type: 'login', outcome, name: name && shortText(name, nameMax) })
    this.#stack.network.watcher?.loggedIn(this.#stack, this.#connection, outcome, name)
  }

  /** For a database: tells the call's story that a command has changed data. `command` is one of a fixed set of names. */
  reportWrite(command: string): void {
    this.#call?.wrote(command)
  }

  #send(body: unknown, bytes: number): void {
    this.#connection.send({ kind: 'traffic', label: '', bytes, body })
  }

  #wake(): void {
    for (const wake of this.#waiting.splice(0)) wake()
  }
}

/** Opens a connection for a program. Rejects with a DialError. It closes when the process ends. */
export async function dialBytes(context: ProcessContext, to: Endpoint): Promise<ByteStream> {
  notePublicAddress(context, to.address)
  const connection = await dialFrom(context, to)
  const forget = context.scope.onClose(() => connection.close('reset'))
  connection.onClose(forget)
  // The server sees a connection only when its first message arrives, so send an empty one.
  connection.send({ kind: 'traffic', label: 'connect', bytes: 0, body: new Uint8Array(0) })
  return new ByteStream(connection, context.stack)
}

/** Accepts connections on a port until the returned function is called or the process exits. */
export function listenBytes(
  context: Pick<ProcessContext, 'stack' | 'scope' | 'checkBind'>,
  port: number,
  accept: (stream: ByteStream) => void,
  address = '*',
): () => void {
  const open = new Set<Connection>()
  const holder = context.checkBind(port, 'tcp', address)
  const stop = context.stack.listen(
    port,
    (connection) => {
      open.add(connection)
      connection.onClose(() => open.delete(connection))
      accept(new ByteStream(connection, context.stack, 'server'))
    },
    'tcp',
    address,
    holder,
  )
  const forget = context.scope.onClose(() => {
    stop()
    for (const connection of open) connection.close('reset')
  })
  return () => {
    forget()
    stop()
  }
}
