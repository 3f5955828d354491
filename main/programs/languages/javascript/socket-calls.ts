import { RetryingSearch } from '../../../kernel/network/retrying-search.ts'
import { parseIp } from '../../../api/machinery/ip.ts'
import { DialError, type Endpoint } from '../../../kernel/network/connection.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { dialBytes, listenBytes, type ByteStream } from '../../network/byte-stream.ts'
import { notePublicName } from '../../network/internet.ts'
import { ask, candidates, lookUp, readResolvConf } from '../../network/name-lookup.ts'
import type { Callback } from './engine.ts'
import { bindOrThrow, connectFailure, lookupFailure, readFailure, type SystemFailure } from './network-errors.ts'

export type SocketEvent =
  | { readonly type: 'connect'; readonly local: Endpoint; readonly remote: Endpoint }
  | { readonly type: 'data'; readonly bytes: Uint8Array }
  | { readonly type: 'end' }
  | { readonly type: 'error'; readonly failure: SystemFailure }
type SocketEvents = Callback<[event: SocketEvent]>
type Answer<T> = Callback<[failure: SystemFailure | null, value?: T]>

interface Socket {
  stream?: ByteStream
  events?: SocketEvents
  /** Makes the request for which the socket last wrote the current one, since the reply belongs to it. */
  resume?: () => void
}

/** The host calls for `net` and `dns`, which use the pod's network. */
export function socketCalls(context: ProcessContext) {
  const sockets = new Map<number, Socket>()
  const listeners = new Map<number, () => void>()
  let last = 0
  const pump = async (socket: Socket, stream: ByteStream, events: SocketEvents): Promise<void> => {
    events.call({ type: 'connect', local: stream.local, remote: stream.remote })
    for (let bytes = await stream.read(); bytes; bytes = await stream.read()) {
      socket.resume?.()
      events.call({ type: 'data', bytes })
    }
    events.last(stream.reset ? { type: 'error', failure: readFailure } : { type: 'end' })
  }
  const addressesOf = async (name: string): Promise<readonly string[] | SystemFailure> => {
    const found = await lookUp(context, name)
    if (found.found) return found.addresses
    notePublicName(context, found.alias ?? name)
    return lookupFailure(name, found.reason === 'try-again')
  }
  const connect = async (id: number, name: string, port: number, events: SocketEvents): Promise<void> => {
    const found = await addressesOf(name)
    if ('code' in found) return events.last({ type: 'error', failure: found })
    const to = { address: found[0]!, port }
    try {
      const stream = await dialBytes(context, to)
      const socket = sockets.get(id)
      if (!socket) return stream.close()
      socket.stream = stream
      await pump(socket, stream, events)
    } catch (error) {
      if (!(error instanceof DialError)) throw error
      events.last({ type: 'error', failure: connectFailure(error.code, to) })
    }
  }
  return {
    ipFamily: (text: string) => (parseIp(text) === undefined ? 0 : text.includes(':') ? 6 : 4),
    nameServers: () => readResolvConf(context).servers,
    lookUp: (name: string, answer: Answer<readonly string[]>) =>
      void addressesOf(name).then((found) => ('code' in found ? answer.last(found) : answer.last(null, found))),
    /** Asks the name servers for one type of record. Only address queries use the search list, as in Node. */
    queryRecords: (name: string, type: string, answer: Answer<readonly string[]>) =>
      void (async () => {
        const conf = readResolvConf(context)
        let code = 'ENOTFOUND'
        const names = type === 'A' || type === 'AAAA' ? candidates(name, conf) : [name.replace(/\.$/, '')]
        const search = new RetryingSearch(name, names, context.scope)
        try {
          for (const candidate of names) {
            const reply = await ask(context, conf, candidate, type, search)
            const records = reply?.answers.filter((record) => record.type === type).map(({ data }) => data) ?? []
            if (records.length > 0) return answer.last(null, records)
            if (reply?.status === 'NXDOMAIN') continue
            code = !reply ? 'ETIMEOUT' : reply.status === 'NOERROR' ? 'ENODATA' : `E${reply.status}`
            if (code !== 'ENODATA') break
          }
        } finally {
          search.end()
        }
        notePublicName(context, name)
        const syscall = `query${type[0]}${type.slice(1).toLowerCase()}`
        answer.last({ message: `${syscall} ${code} ${name}`, code, syscall, hostname: name })
      })(),
    connect: (name: string, port: number, events: SocketEvents) => {
      sockets.set(++last, { events })
      void connect(last, name, port, events)
      return last
    },
    /** Starts to read a socket that a listener has accepted. */
    adoptSocket: (id: number, events: SocketEvents) => {
      const socket = sockets.get(id)!
      socket.events = events
      void pump(socket, socket.stream!, events)
    },
    writeSocket: (id: number, bytes: Uint8Array) => {
      const socket = sockets.get(id)
      if (!socket) return
      const { calls } = context.stack.network
      const { serving } = calls
      socket.resume = () => (calls.serving = serving)
      socket.stream?.write(bytes)
    },
    finishSocket: (id: number) => sockets.get(id)?.stream?.finish(),
    closeSocket: (id: number) => {
      sockets.get(id)?.events?.close()
      sockets.get(id)?.stream?.close()
      sockets.delete(id)
    },
    listenTcp: (host: string, wanted: number, accepted: Callback<[socket: number]>) => {
      const { address, port } = bindOrThrow(context, host, wanted)
      const accept = (stream: ByteStream): void => {
        sockets.set(++last, { stream })
        accepted.call(last)
      }
      const stop = listenBytes(context, port, accept, address)
      listeners.set(++last, () => {
        stop()
        accepted.close()
      })
      return { id: last, address, port }
    },
    closeTcp: (id: number) => {
      listeners.get(id)?.()
      listeners.delete(id)
    },
  }
}
