import type { ClientCertificate } from './http.ts'
import type { Connection, Message } from './network/connection.ts'
import { because } from './failure-cause.ts'
import type { NamedRoute } from './network/hop.ts'

/**
 * Simulated TLS. The handshake exchanges and verifies certificates, but nothing is encrypted. A client on the host gets
 * a real handshake at the port forwarder, with the certificate that the server presents here.
 */

export interface ClientHello {
  readonly type: 'client-hello'
  /** The SNI name, or empty if the client sends none. */
  readonly serverName: string
  /** ALPN protocols, in the client's order of preference. */
  readonly protocols?: readonly string[]
}

export interface ServerHello {
  readonly type: 'server-hello'
  readonly certificate: ServerCertificate
  /** The ALPN protocol that the server chose. */
  readonly protocol?: string
  readonly asksForCertificate: boolean
}

/** The client's last handshake message, sent if the server requested a certificate. */
export interface ClientFinished {
  readonly type: 'client-finished'
  /** The client's certificate chain (PEM), leaf first. Absent if it has none. */
  readonly chain?: string
}

/** A fatal alert, which ends the connection. */
export interface TlsAlert {
  readonly type: 'tls-alert'
  readonly alert: AlertName
}

/** Alert names as in Go's crypto/tls. */
export type AlertName =
  | 'bad certificate'
  | 'expired certificate'
  | 'unknown certificate authority'
  | 'certificate required'
  | 'unrecognized name'
  | 'internal error'

/** The server's certificate chain, leaf first, and its private key, both as PEM. */
export interface ServerCertificate {
  readonly certificate: string
  readonly key: string
  /** For a proxy: its Secret as `namespace/name`, or '' for the default certificate. */
  readonly secret?: string
  /** With a proxy's default certificate: the route that gave it no other. */
  readonly route?: NamedRoute | undefined
  /** Set by a server that stands in for another. It `isGenerated` if the server found none to use. */
  readonly placeholder?: { readonly isGenerated: boolean; readonly onUnchecked: () => void }
}

/** A server's TLS configuration. */
export interface TlsServer {
  /** Returns undefined if there is no certificate. The client then gets an `internal error` alert. */
  certificateFor(serverName: string): ServerCertificate | undefined
  readonly protocols?: readonly string[]
  /**
   * If set, the server requests a client certificate. Returns the identity that the chain proves, or the alert that
   * rejects it.
   */
  identify?(chain: string | undefined): ClientCertificate | AlertName | undefined
  /** Plain HTTP requests also reach the handler, which responds to them itself. */
  readonly takesPlain?: boolean
}

/** A connection's negotiated TLS state, on the server's side. */
export interface TlsSession {
  readonly serverName: string
  readonly protocol: string | undefined
  /** The chain that the client presented, whether or not it is trusted. */
  readonly clientChain: string | undefined
  readonly client: ClientCertificate | undefined
  /** The alert with which the server rejected the handshake. */
  readonly refusal?: AlertName
}

/** A client's TLS configuration. */
export interface TlsClient {
  /** The SNI name. Empty when connecting to an IP address. */
  readonly serverName: string
  readonly protocols?: readonly string[]
  /** The certificate chain (PEM, leaf first) to present if the server requests one. */
  readonly chain?: string
  /** Verifies the server's certificate. Returns the error, or undefined if it is trusted. */
  verify(hello: ServerHello): Error | undefined
}

/** The server did not respond with TLS. The error has the bytes that it sent. */
export class NotTls extends Error {
  readonly answer: Uint8Array
  constructor(answer: Uint8Array) {
    const isHttp = new TextDecoder().decode(answer.subarray(0, 5)) === 'HTTP/'
    super(
      isHttp
        ? 'http: server gave HTTP response to HTTPS client'
        : 'tls: first record does not look like a TLS handshake',
    )
    this.answer = answer
    because(this, { reason: 'no-tls' })
  }
}

/** The peer aborted the handshake with an alert. */
export class RemoteAlert extends Error {
  readonly alert: AlertName
  constructor(alert: AlertName) {
    super(`remote error: tls: ${alert}`)
    this.alert = alert
    if (alert === 'internal error') because(this, { reason: 'no-server-certificate' })
    else because(this, { reason: alert === 'certificate required' ? 'certificate-required' : 'certificate-refused' })
  }
}

/** Each client words its own verification error, so these have no common class. */
const verificationErrors = new WeakSet<Error>()

/** Why a handshake failed, if the error came from one. */
export function handshakeFailureOf(error: Error): 'untrusted' | 'not-tls' | 'tls-refused' | undefined {
  if (verificationErrors.has(error)) return 'untrusted'
  if (error instanceof NotTls) return 'not-tls'
  return error instanceof RemoteAlert ? 'tls-refused' : undefined
}

const isOf = <T extends { readonly type: string }>(body: unknown, type: T['type']): body is T =>
  (body as Partial<T> | undefined)?.type === type

export const isClientHello = (body: unknown): body is ClientHello => isOf<ClientHello>(body, 'client-hello')
export const isServerHello = (body: unknown): body is ServerHello => isOf<ServerHello>(body, 'server-hello')
export const isTlsAlert = (body: unknown): body is TlsAlert => isOf<TlsAlert>(body, 'tls-alert')

const message = (label: string, body: unknown): Message => ({
  kind: 'traffic',
  label,
  bytes: 0,
  body,
  isHandshake: true,
})

/** Runs the client's side of the handshake. Resolves when the connection is ready for application data. */
export function clientHandshake(connection: Connection, client: TlsClient): Promise<ServerHello> {
  return new Promise((resolve, reject) => {
    let isAgreed = false
    // An Error captures its stack, which is too slow to do whenever a probe's connection closes.
    connection.onClose(() => void (isAgreed || reject(because(new Error('EOF'), { reason: 'no-tls' }))))
    connection.onMessage(({ body }) => {
      if (body instanceof Uint8Array) return reject(new NotTls(body))
      if (isTlsAlert(body)) return reject(new RemoteAlert(body.alert))
      if (!isServerHello(body)) return
      const problem = client.verify(body)
      if (problem) {
        connection.send(
          message(`TLS: ${problem.message}`, { type: 'tls-alert', alert: 'bad certificate' } satisfies TlsAlert),
        )
        connection.close()
        verificationErrors.add(problem)
        return reject(problem)
      }
      if (body.asksForCertificate)
        connection.send(
          message(client.chain === undefined ? 'TLS: no client certificate' : 'TLS: client certificate', {
            type: 'client-finished',
            ...(client.chain === undefined ? {} : { chain: client.chain }),
          } satisfies ClientFinished),
        )
      isAgreed = true
      resolve(body)
    })
    const { serverName, protocols } = client
    connection.send(
      message(`TLS: client hello${serverName === '' ? '' : ` for ${serverName}`}`, {
        type: 'client-hello',
        serverName,
        ...(protocols ? { protocols } : {}),
      } satisfies ClientHello),
    )
  })
}

/**
 * Handles one handshake message on the server's side, and returns the session so far. Returns undefined for any other
 * message.
 */
export function serverHandshake(
  connection: Connection,
  server: TlsServer,
  body: unknown,
  session: TlsSession | undefined,
): TlsSession | undefined {
  if (isClientHello(body)) {
    const { serverName, protocols = [] } = body
    const protocol = server.protocols?.find((each) => protocols.includes(each))
    const certificate = server.certificateFor(serverName)
    if (connection.call)
      Object.assign(connection.call, { serverName, secret: certificate?.secret, route: certificate?.route })
    if (!certificate) {
      alert(connection, 'internal error')
      return undefined
    }
    connection.send(
      message('TLS: server hello', {
        type: 'server-hello',
        certificate,
        asksForCertificate: server.identify !== undefined,
        ...(protocol === undefined ? {} : { protocol }),
      } satisfies ServerHello),
    )
    return { serverName, protocol, clientChain: undefined, client: undefined }
  }
  if (!session || !isOf<ClientFinished>(body, 'client-finished')) return undefined
  const client = server.identify?.(body.chain)
  if (typeof client !== 'string') return { ...session, clientChain: body.chain, client }
  alert(connection, client)
  return { ...session, refusal: client }
}

function alert(connection: Connection, name: AlertName): void {
  connection.send(message(`TLS: ${name}`, { type: 'tls-alert', alert: name } satisfies TlsAlert))
  connection.close()
}

const encoder = new TextEncoder()

/** Responds to an unexpected TLS handshake as a plain HTTP server does, with status 400. */
export function refuseHandshake(connection: Connection): void {
  connection.call?.finish({ type: 'not-tls', error: '' })
  connection.send(
    message(
      '400',
      encoder.encode(
        'HTTP/1.1 400 Bad Request\r\nContent-Type: text/plain; charset=utf-8\r\nConnection: close\r\n\r\n400 Bad Request',
      ),
    ),
  )
  connection.close()
}

/** The response of Go's server to plain HTTP on an HTTPS port. */
export const plainHttpText = 'Client sent an HTTP request to an HTTPS server.\n'
