import { shortText } from '../short-text.ts'
import type { DialError, Endpoint, Protocol } from './connection.ts'
import type { Flow, FlowObserver } from './flow.ts'
import {
  endOf,
  type Hop,
  type NamedRoute,
  type ObjectField,
  type Party,
  type ProxyBackend,
  type ProxyDecision,
  type ServerHop,
} from './hop.ts'
import { addressesOf, type Lookup } from './lookup.ts'

/** The calls and servers' decisions inside one call, at any depth. */
const partsMax = 40
const textMax = 200
const noHops: readonly Hop[] = []

/** What the client got. `timeout` includes a client that gave up. */
export type CallEnd =
  | { readonly type: 'status'; readonly status: number; readonly location?: string | undefined }
  /** The head arrived, and only a part of the body. */
  | { readonly type: 'cut'; readonly status: number; readonly hasGivenUp: boolean }
  | { readonly type: 'closed' | 'lost' | DialError['code'] }
  | { readonly type: 'untrusted' | 'not-tls' | 'tls-refused'; readonly error: string }

export interface RequestLine {
  readonly method: string
  readonly host: string
  readonly path: string
}

/** Leaves out the parts of a URL that can hold a credential: its user, query and fragment. */
export const safeUrl = (url: string): string =>
  shortText(/[?#@]/.test(url) ? url.replace(/[?#].*/s, '?…').replace(/^(\w+:\/\/|\/\/)?[^/]*@/, '$1') : url, textMax)

/** One request's way, from its name lookup to its answer. It has no header but Host, and no body. */
export class CallTrace implements FlowObserver {
  readonly client: Party
  readonly program: string
  readonly startedAt: number
  /** The request that the client was serving. */
  readonly parent: CallTrace | undefined
  readonly root: CallTrace
  /** The field that asks for the call, such as a probe. */
  declaredIn: ObjectField | undefined
  /** Set if a proxy makes the call. */
  backend: ProxyBackend | undefined
  lookup: Lookup | undefined
  /** The program kept the address from an earlier lookup. */
  isAddressKept = false
  protocol: Protocol = 'tcp'
  /** Absent if it was only a lookup. */
  dialed: Endpoint | undefined
  request: RequestLine | undefined
  /** The connection's, which its requests share. */
  hops = noHops
  isReused = false
  /** A port forward took it, so `hops` begin inside the pod. */
  isForwarded = false
  /** The name in its TLS handshake. */
  serverName: string | undefined
  /** Both as in `ServerCertificate`. */
  secret: string | undefined
  route: NamedRoute | undefined
  /** The server's decisions and own calls, in order. */
  readonly served: (ServerHop | CallTrace)[] = []
  /** The names of the commands with which it changed a database, such as `INSERT`. It has none of their operands. */
  writes: readonly string[] | undefined
  end: CallEnd | undefined
  /** The body is still arriving, so `end` may yet become `cut`. */
  isReceiving = false
  /** Called once the body has arrived, or is cut. */
  onReceived: (() => void) | undefined
  /** On a root: the last call like it that worked. */
  earlier: CallTrace | undefined
  /** On the root: some of what happened inside it is left out. */
  isCut = false
  /** Learns of each change as it happens. It must only read. */
  watch: ((call: CallTrace, change: Flow | ServerHop | CallEnd) => void) | undefined
  readonly #onSuccess: ((call: CallTrace) => void) | undefined
  #parts = 0

  constructor(client: Party, program: string, now: number, parent?: CallTrace, onSuccess?: (call: CallTrace) => void) {
    this.client = client
    this.program = program
    this.startedAt = now
    this.parent = parent
    this.root = parent?.root ?? this
    this.#onSuccess = onSuccess
    if (parent) parent.#append(this)
  }

  get call(): CallTrace {
    return this
  }

  /** The party that accepted the connection. */
  get server(): Party | undefined {
    const end = endOf(this.hops)
    return end?.obstacle ? undefined : end?.party
  }

  get calls(): CallTrace[] {
    return this.served.filter((each) => each instanceof CallTrace)
  }

  get proxied(): ProxyDecision | undefined {
    return this.decision('proxy')
  }

  get hasFailed(): boolean {
    const { end, lookup, hops } = this
    if (!this.dialed) return !lookup || addressesOf(lookup).length === 0
    if (end?.type === 'status') return end.status >= 400
    if (end && end.type !== 'closed') return true
    return endOf(hops)?.obstacle !== undefined || (this.decision('login')?.outcome ?? 'accepted') !== 'accepted'
  }

  /** The server's last decision of a type. */
  decision<T extends ServerHop['type']>(type: T): Extract<ServerHop, { type: T }> | undefined {
    return this.served.findLast((each): each is Extract<ServerHop, { type: T }> => 'type' in each && each.type === type)
  }

  /** A retransmission may go on after the client has given up. */
  routed(flow: Flow): void {
    if (this.end) return
    this.hops = flow.hops
    this.watch?.(this, flow)
  }

  decided(hop: ServerHop): void {
    if (this.end) return
    this.#append(hop)
    this.watch?.(this, hop)
  }

  /** A pool's connection outlives the request that opened it, whose call does not get the later writes. */
  wrote(command: string): void {
    if (!this.parent?.end && !this.writes?.includes(command)) this.writes = [...(this.writes ?? []), command]
  }

  /** With `hasMore`, it is only the head, and `received` must follow. */
  answered({ status, headers }: { status: number; headers: { readonly location?: string } }, hasMore = false): void {
    if (this.end) return
    const location = status >= 300 && status < 400 ? headers.location : undefined
    this.isReceiving = hasMore
    this.#endWith({ type: 'status', status, location: location && safeUrl(location) })
  }

  /** With `hasGivenUp`, the client stopped reading. */
  received(isWhole: boolean, hasGivenUp = false): void {
    if (!this.isReceiving || this.end?.type !== 'status') return
    this.isReceiving = false
    this.#endWith(isWhole ? this.end : { type: 'cut', status: this.end.status, hasGivenUp })
    const { onReceived } = this
    this.onReceived = undefined
    onReceived?.()
  }

  /** The first end counts. */
  finish(end: CallEnd): void {
    if (!this.end) this.#endWith(end)
  }

  #endWith(end: CallEnd): void {
    this.end = end
    this.watch?.(this, end)
    if (this.isReceiving) return
    this.watch = undefined
    if (!this.hasFailed) this.#onSuccess?.(this)
  }

  #append(part: ServerHop | CallTrace): void {
    if (++this.root.#parts > partsMax) this.root.isCut = true
    else this.served.push(part)
  }
}
