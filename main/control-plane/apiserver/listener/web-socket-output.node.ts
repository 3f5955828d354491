import type { IncomingMessage } from 'node:http'
import type { Duplex } from 'node:stream'
import { WebSocketServer } from 'ws'
import type { WebSocket } from 'ws'
import { textResponse, type HttpResponse } from '../../../kernel/http.ts'
import type { StreamFrame } from '../../../api/contracts/kubelet-streams.ts'
import type { EdgeOutput } from './output.node.ts'
import { SpdyConnection } from '../spdy/connection.node.ts'
import { PortForwardStreams } from '../spdy/port-forward.node.ts'
import { channelProtocols, decodeChannel, encodeChannel } from '../streams/channel-frames.ts'
import type { ChannelProtocol } from '../streams/channel-frames.ts'
import { PortForwardChannels, portForwardProtocols, portsOfQuery } from '../streams/port-forward-channels.ts'
import { respondWithoutUpgrade } from './upgrade-response.node.ts'

/** The subprotocol prefix for SPDY tunnelled through a WebSocket. The SPDY protocol name follows it. */
const tunnelPrefix = 'SPDY/3.1+'
const tunneledPortForward = 'portforward.k8s.io'
/** The channel protocol for clients that offer no subprotocol. */
const defaultChannels = channelProtocols.find(({ name }) => name === 'channel.k8s.io')!
const readerProtocols = ['binary.k8s.io', 'base64.binary.k8s.io']
/** The size limit for a client's WebSocket message. */
const messageBytesMax = 4 * 1024 * 1024

const answerProtocols = new WeakMap<IncomingMessage, string>()

/**
 * A listener's WebSocket server. Subprotocols are negotiated here, because `ws` rejects the slash in the name that
 * kubectl port-forward uses.
 */
export class WebSockets {
  readonly #server = new WebSocketServer({
    noServer: true,
    maxPayload: messageBytesMax,
    perMessageDeflate: false,
    clientTracking: false,
  })

  constructor() {
    this.#server.on('headers', (headers: string[], request: IncomingMessage) => {
      const protocol = answerProtocols.get(request)
      if (protocol !== undefined) headers.push(`Sec-WebSocket-Protocol: ${protocol}`)
    })
  }

  /** Completes the handshake with the subprotocol ('' for none). An invalid handshake gets a 400. */
  accept(
    request: IncomingMessage,
    socket: Duplex,
    head: Buffer,
    protocol: string,
    use: (webSocket: WebSocket) => void,
  ): void {
    delete request.headers['sec-websocket-protocol']
    if (protocol !== '') answerProtocols.set(request, protocol)
    this.#server.handleUpgrade(request, socket, head, (webSocket) => {
      webSocket.on('error', () => webSocket.terminate())
      use(webSocket)
    })
  }
}

/**
 * Serves exec, attach, port forwarding, watches and logs over a WebSocket. As upstream, other endpoints ignore the
 * Upgrade header and respond normally.
 */
export class WebSocketOutput implements EdgeOutput {
  readonly #webSockets: WebSockets
  readonly #request: IncomingMessage
  readonly #socket: Duplex
  readonly #head: Buffer
  readonly #offered: readonly string[]
  #webSocket: WebSocket | undefined
  #handler: ((data: unknown) => void) | undefined
  #send: ((data: unknown) => void) | undefined
  #finish: (() => void) | undefined

  constructor(webSockets: WebSockets, request: IncomingMessage, socket: Duplex, head: Buffer) {
    this.#webSockets = webSockets
    this.#request = request
    this.#socket = socket
    this.#head = head
    this.#offered = (request.headers['sec-websocket-protocol'] ?? '')
      .split(',')
      .map((name) => name.trim())
      .filter((name) => name !== '')
  }

  get backlogBytes(): number {
    return (this.#webSocket?.bufferedAmount ?? 0) + this.#socket.writableLength
  }

  onData(handler: (data: unknown) => void): void {
    this.#handler = handler
  }

  respond(response: HttpResponse): void {
    if (response.status !== 200 || !this.#isLog)
      return respondWithoutUpgrade(this.#socket, response, this.#request.method)
    this.open(response)
    if (response.body instanceof Uint8Array && response.body.length > 0) this.send(response.body)
    this.end()
  }

  open(response: HttpResponse): void {
    if (response.status === 101)
      return /\/portforward(\?|$)/.test(this.#request.url ?? '') ? this.#portForward() : this.#session()
    if (this.#isLog) return this.#log()
    this.#watch(response)
  }

  send(data: unknown): void {
    this.#send?.(data)
  }

  end(): void {
    if (this.#finish) this.#finish()
    else this.#socket.end()
  }

  get #isLog(): boolean {
    return /\/log(\?|$)/.test(this.#request.url ?? '')
  }

  #accept(protocol: string, use: (webSocket: WebSocket) => void): void {
    this.#webSockets.accept(this.#request, this.#socket, this.#head, protocol, (webSocket) => {
      this.#webSocket = webSocket
      this.#finish = () => hangUp(webSocket, this.#socket)
      use(webSocket)
    })
  }

  /**
   * Returns the first supported subprotocol that the client offers, or '' if it offers none. Otherwise rejects the
   * handshake and returns undefined.
   */
  #agreed(known: readonly string[]): string | undefined {
    if (this.#offered.length === 0) return ''
    const found = this.#offered.find((name) => known.includes(name))
    // Upstream's WebSocket library rejects the handshake with an empty body.
    if (found === undefined) respondWithoutUpgrade(this.#socket, { status: 403, headers: {} })
    return found
  }

  /** Serves exec and attach. */
  #session(): void {
    const name = this.#agreed(channelProtocols.map((protocol) => protocol.name))
    if (name === undefined) return
    const protocol: ChannelProtocol = channelProtocols.find((each) => each.name === name) ?? defaultChannels
    this.#accept(name, (webSocket) => {
      webSocket.on('message', (message: Buffer) => {
        const frame = decodeChannel(message, protocol)
        if (frame) this.#handler?.(frame)
      })
      this.#send = (data) => {
        const message = encodeChannel(data as StreamFrame, protocol)
        if (message !== undefined) sendOn(webSocket, message)
      }
    })
  }

  #portForward(): void {
    const tunnels = this.#offered
      .filter((name) => name.startsWith(tunnelPrefix))
      .map((name) => name.slice(tunnelPrefix.length))
    if (tunnels.length === 0) return this.#ports()
    if (!tunnels.includes(tunneledPortForward))
      return respondWithoutUpgrade(
        this.#socket,
        textResponse(
          403,
          `unable to upgrade: unable to negotiate protocol: client supports [${tunnels.join(' ')}], server accepts [${tunneledPortForward}]`,
        ),
      )
    this.#accept(`${tunnelPrefix}${tunneledPortForward}`, (webSocket) => this.#tunnel(webSocket))
  }

  /** Serves port forwarding as SPDY tunnelled through the WebSocket. Frames may span messages. */
  #tunnel(webSocket: WebSocket): void {
    const streams = new PortForwardStreams((frame) => this.#handler?.(frame))
    const connection = new SpdyConnection({
      write: (bytes) => sendOn(webSocket, bytes),
      onStream: (stream) => streams.add(stream),
      onClose: () => hangUp(webSocket, this.#socket),
    })
    webSocket.on('message', (message: Buffer) => connection.receive(message))
    webSocket.on('close', () => connection.close())
    this.#send = (data) => streams.send(data)
    this.#finish = () => void connection.flushed().then(() => connection.close())
  }

  /** Serves port forwarding over channels, for the ports in the query. */
  #ports(): void {
    const name = this.#agreed(portForwardProtocols.map((protocol) => protocol.name))
    if (name === undefined) return
    const protocol = portForwardProtocols.find((each) => each.name === name) ?? portForwardProtocols[0]!
    const ports = portsOfQuery(new URL(this.#request.url ?? '/', 'https://server').searchParams)
    this.#accept(name, (webSocket) => {
      const channels = new PortForwardChannels({
        ports,
        protocol,
        toServer: (frame) => this.#handler?.(frame),
        toClient: (message) => sendOn(webSocket, message),
        onClose: () => hangUp(webSocket, this.#socket),
      })
      webSocket.on('message', (message: Buffer) => channels.receive(message))
      this.#send = (data) => channels.send(data)
      channels.start()
    })
  }

  /** Sends each event as one message: text for JSON, and binary otherwise. */
  #watch(response: HttpResponse): void {
    const text = (response.headers['content-type'] ?? '').startsWith('application/json')
    this.#accept(this.#offered.length === 1 ? this.#offered[0]! : '', (webSocket) => {
      this.#send = (data) => {
        const bytes = asBuffer(data)
        sendOn(webSocket, text ? bytes.toString('utf8').trimEnd() : bytes)
      }
    })
  }

  /** Sends each chunk of a log as one message. */
  #log(): void {
    const name = this.#agreed(readerProtocols)
    if (name === undefined) return
    this.#accept(name, (webSocket) => {
      this.#send = (data) =>
        sendOn(webSocket, name === 'base64.binary.k8s.io' ? asBuffer(data).toString('base64') : asBuffer(data))
    })
  }
}

/**
 * Sends a close frame and ends the connection immediately, as upstream does. Some clients process the last message only
 * on the next socket event, and would otherwise never reply to the close.
 */
function hangUp(webSocket: WebSocket, socket: Duplex): void {
  webSocket.close(1000)
  socket.end()
}

function sendOn(webSocket: WebSocket, message: Uint8Array | string): void {
  if (webSocket.readyState === webSocket.OPEN) webSocket.send(message)
}

function asBuffer(data: unknown): Buffer {
  const bytes = data as Uint8Array
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength)
}
