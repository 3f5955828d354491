import { createSocket } from 'node:dgram'
import { createServer, type Socket } from 'node:net'
import { beginsHandshake, TlsEnd } from '../../control-plane/apiserver/listener/tls-endpoint.node.ts'
import type { Endpoint } from '../../kernel/network/connection.ts'
import { openGate } from '../../kernel/output-gate.ts'
import type { Cluster } from '../../cluster/cluster.ts'
import type { PublishedPort } from '../../node-commands/clients/listening.ts'
import { trafficLabel, type TrafficInput, type TrafficListener } from '../../cluster/external-input/external-traffic.ts'

/** Forwards a port on the host's 127.0.0.1 to an address in the simulated network. */
interface PortForwarder {
  /** 0 until the port is bound. */
  readonly port: number
  close(): Promise<void>
}

export interface PortForwarderOptions {
  readonly protocol: 'tcp' | 'udp'
  /** The preferred port. If it is in use, any free port is taken. */
  readonly hostPort: number
  /** Called for each connection. Returns undefined if there is no backend. */
  readonly to: () => Endpoint | undefined
  /** TCP only: the node that dials `to`. */
  readonly machine?: string
}

let nextId = 1
/** A UDP flow expires after being idle for this long. */
const idleMs = 60_000

export function openPortForwarder(cluster: Cluster, options: PortForwarderOptions): PublishedPort {
  const open = options.protocol === 'udp' ? openUdpForwarder : openTcpForwarder
  let forwarder: PortForwarder
  const port = new Promise<number>((resolve) => (forwarder = open(cluster, options, () => resolve(forwarder.port))))
  return { port, close: () => void (forwarder.port === 0 ? port.then(() => forwarder.close()) : forwarder.close()) }
}

/** Publishes a node's listener on the host, on the same port if that is free. */
export function publishPort(cluster: Cluster, machine: string, to: Endpoint): PublishedPort {
  return openPortForwarder(cluster, { protocol: 'tcp', hostPort: to.port, to: () => to, machine })
}

/** Enters forwarded traffic as a recorded input. */
function enter(cluster: Cluster, input: TrafficInput, listener?: TrafficListener): void {
  const gate = cluster.options.outputGate ?? openGate
  const gated: TrafficListener | undefined = listener && {
    onData: (bytes) => gate(() => listener.onData(bytes)),
    onHandshake: (message) => gate(() => listener.onHandshake?.(message)),
    onEnd: (...reason) => gate(() => listener.onEnd(...reason)),
  }
  cluster.inputs.enter(trafficLabel, input, () => cluster.traffic.apply(input, gated))
}

function openTcpForwarder(
  cluster: Cluster,
  { hostPort, to, machine }: PortForwarderOptions,
  opened: () => void,
): PortForwarder {
  const sockets = new Set<Socket>()
  const server = createServer((socket) => {
    const target = to()
    if (!target) return void socket.destroy()
    sockets.add(socket)
    socket.on('close', () => sockets.delete(socket))
    forwardConnection(cluster, socket, target, machine)
  })
  const forwarder = { port: 0 }
  const listening = (): void => {
    const bound = server.address()
    if (bound === null || typeof bound === 'string') return
    forwarder.port = bound.port
    opened()
  }
  server.once('error', () => server.listen(0, '127.0.0.1', listening))
  server.listen(hostPort, '127.0.0.1', listening)
  return {
    get port() {
      return forwarder.port
    },
    close: () => {
      for (const socket of sockets) socket.destroy()
      return new Promise<void>((resolve) => server.close(() => resolve()))
    },
  }
}

/**
 * Forwards one connection from the host. If the client starts a TLS handshake and the server in the cluster has a
 * certificate, TLS is terminated here.
 */
function forwardConnection(cluster: Cluster, socket: Socket, target: Endpoint, machine: string | undefined): void {
  const id = nextId++
  let tls: TlsEnd | undefined
  let ended = false
  enter(
    cluster,
    { type: 'open', id, to: target, ...(machine === undefined ? {} : { machine }) },
    {
      onData: (bytes) => (tls ? tls.write(bytes) : void socket.write(bytes)),
      onHandshake: (message) => tls?.receiveHandshake(message),
      onEnd: () => {
        ended = true
        if (tls) tls.end()
        else socket.end()
      },
    },
  )
  const send = (bytes: Buffer): void => enter(cluster, { type: 'data', id, bytes: bytes.toString('base64') })
  socket.once('data', (first) => {
    if (beginsHandshake(first))
      tls = new TlsEnd(socket, first, {
        data: send,
        handshake: (message) => enter(cluster, { type: 'handshake', id, message }),
      })
    else {
      send(first)
      socket.on('data', send)
    }
  })
  socket.on('error', () => socket.destroy())
  socket.on('close', () => {
    if (!ended) enter(cluster, { type: 'close', id })
  })
}

function openUdpForwarder(cluster: Cluster, { hostPort, to }: PortForwarderOptions, opened: () => void): PortForwarder {
  const clients = new Map<string, { readonly id: number; timer: NodeJS.Timeout }>()
  const socket = createSocket('udp4')
  const forwarder = { port: 0 }
  let closed = false
  const forget = (key: string): void => {
    const client = clients.get(key)
    if (!client) return
    clearTimeout(client.timer)
    clients.delete(key)
    enter(cluster, { type: 'close', id: client.id })
  }
  socket.on('message', (bytes, { address, port }) => {
    const key = `${address}:${port}`
    let client = clients.get(key)
    if (!client) {
      const target = to()
      if (!target) return
      client = { id: nextId++, timer: setTimeout(() => forget(key), idleMs) }
      clients.set(key, client)
      enter(
        cluster,
        { type: 'open', id: client.id, to: target, protocol: 'udp' },
        { onData: (answer) => void (closed || socket.send(answer, port, address)), onEnd: () => forget(key) },
      )
    } else client.timer.refresh()
    enter(cluster, { type: 'data', id: client.id, bytes: bytes.toString('base64') })
  })
  const listening = (): void => {
    forwarder.port = socket.address().port
    opened()
  }
  socket.once('error', () => socket.bind(0, '127.0.0.1'))
  socket.once('listening', listening)
  socket.bind(hostPort, '127.0.0.1')
  return {
    get port() {
      return forwarder.port
    },
    close: () => {
      closed = true
      for (const key of [...clients.keys()]) forget(key)
      return new Promise<void>((resolve) => socket.close(() => resolve()))
    },
  }
}
