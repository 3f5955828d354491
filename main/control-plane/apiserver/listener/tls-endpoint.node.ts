import type { Duplex } from 'node:stream'
import { createSecureContext, TLSSocket, type SecureContext } from 'node:tls'
import { isServerHello, type ClientFinished, type ClientHello, type ServerHello } from '../../../kernel/tls.ts'
import { chainOf } from './peer-certificate.node.ts'

/** First byte of a TLS record that carries a handshake. */
const handshakeByte = 0x16
/** A server that presents no certificate within this time is assumed not to use TLS. */
const helloTimeoutMs = 3_000

export const beginsHandshake = (first: Uint8Array): boolean => first[0] === handshakeByte

/** The connection to the simulated server. */
export interface ServerInside {
  handshake(message: ClientHello | ClientFinished): void
  data(bytes: Buffer): void
}

/**
 * Terminates a real client's TLS. It presents the simulated server's certificate, and forwards the decrypted data to
 * that server.
 */
export class TlsEnd {
  readonly #stream: Duplex
  readonly #server: ServerInside
  readonly #waiting: ((hello: ServerHello | undefined) => void)[] = []
  #secure: TLSSocket | undefined
  #ended = false

  /** `first` contains the bytes that the client has sent so far. */
  constructor(stream: Duplex, first: Buffer, server: ServerInside) {
    this.#stream = stream
    this.#server = server
    stream.pause()
    void this.#requestServerHello('').then((hello) => {
      if (this.#ended) return
      if (hello) return this.#begin(first, hello)
      server.data(first)
      stream.on('data', (bytes: Buffer) => server.data(bytes))
      stream.resume()
    })
  }

  /** Receives the simulated server's handshake message. */
  receiveHandshake(message: unknown): void {
    if (isServerHello(message)) this.#waiting.shift()?.(message)
    else this.end()
  }

  /** Sends the server's data to the client. Before a handshake it is sent unencrypted. */
  write(bytes: Uint8Array): void {
    ;(this.#secure ?? this.#stream).write(bytes)
  }

  end(): void {
    this.#ended = true
    for (const give of this.#waiting.splice(0)) give(undefined)
    ;(this.#secure ?? this.#stream).end()
  }

  #requestServerHello(serverName: string): Promise<ServerHello | undefined> {
    return new Promise((resolve) => {
      const timer = setTimeout(() => resolve(undefined), helloTimeoutMs)
      this.#waiting.push((hello) => {
        clearTimeout(timer)
        resolve(hello)
      })
      this.#server.handshake({ type: 'client-hello', serverName, protocols: ['http/1.1'] })
    })
  }

  #begin(first: Buffer, hello: ServerHello): void {
    const stream = this.#stream
    stream.unshift(first)
    const secure = new TLSSocket(stream as ConstructorParameters<typeof TLSSocket>[0], {
      isServer: true,
      secureContext: contextOf(hello),
      ALPNProtocols: ['http/1.1'],
      requestCert: hello.asksForCertificate,
      rejectUnauthorized: false,
      SNICallback: (name, response) =>
        void this.#requestServerHello(name).then((named) => response(null, contextOf(named ?? hello))),
    })
    this.#secure = secure
    if (hello.asksForCertificate) {
      secure.on('secure', () => {
        const chain = chainOf(secure)
        this.#server.handshake({ type: 'client-finished', ...(chain === '' ? {} : { chain }) })
      })
    }
    secure.on('data', (bytes: Buffer) => this.#server.data(bytes))
    secure.on('error', () => stream.destroy())
  }
}

const contextOf = ({ certificate: { certificate, key } }: ServerHello): SecureContext =>
  createSecureContext({ cert: certificate, key })
