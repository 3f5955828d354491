import type { Kernel } from '../kernel.ts'
import { shortText } from '../short-text.ts'
import { CallTrace, safeUrl } from './call-trace.ts'
import type { CallOrigin, CallSource } from './call-watcher.ts'
import { hostPort, type DialError, type Endpoint } from './connection.ts'
import type { Flow } from './flow.ts'
import { addressesOf, type Lookup } from './lookup.ts'
import type { NetworkStack } from './stack.ts'
import type { Party } from './hop.ts'

/** The addresses whose names a process is known to have looked up. */
const lookupsMax = 16
/** The calls that worked: for so many names or addresses, the last few different ones. */
const targetsMax = 300
const variantsMax = 6
/** The calls that a finding, a probe or a line of the Application picture can open. See docs/stories.md. */
const keptMax = 2_500

interface Request {
  readonly method: string
  readonly path: string
  readonly headers: { readonly host?: string }
}

const targetOf = ({ request, lookup, dialed }: CallTrace): string =>
  lookup?.name ?? request?.host ?? dialed?.address ?? ''

/** A lookup that failed has no port or path yet. */
const isLike = (a: CallTrace, b: CallTrace): boolean =>
  (a.client.pod ?? a.client.machine) === (b.client.pod ?? b.client.machine) &&
  (!a.dialed ||
    (a.dialed.port === b.dialed?.port &&
      a.request?.method === b.request?.method &&
      a.request?.host === b.request?.host &&
      a.request?.path === b.request?.path))

function clientOf({ stack, origin, hostTarget }: CallSource): Party {
  if (hostTarget) return { machine: 'host', address: stack.address }
  const pod = stack.parent ? undefined : origin?.facts?.pod
  return pod ? { ...stack.party(), pod: `${pod.namespace}/${pod.name}` } : stack.party()
}

function setBounded<T>(map: Map<string, T>, key: string, value: T, max: number): void {
  if (map.set(key, value).size > max) map.delete(map.keys().next().value!)
}

/** Begins the traces of a network's calls. Nothing that it holds decides what the simulation does. */
export class Calls {
  /** They see each call that is part of no other, as it begins. */
  readonly rootListeners = new Set<(call: CallTrace, source: CallSource) => void>()
  readonly #kernel: Kernel
  readonly #lookups = new WeakMap<CallOrigin, CallTrace[]>()
  readonly #sources = new WeakMap<CallTrace, CallSource>()
  readonly #worked = new Map<string, CallTrace[]>()
  readonly #kept = new Map<string, CallTrace>()

  constructor(kernel: Kernel) {
    this.#kernel = kernel
  }

  /** The request for which the running event works. A server sets it when it takes one from a queue. */
  get serving(): CallTrace | undefined {
    return this.#kernel.context as CallTrace | undefined
  }

  set serving(call: CallTrace | undefined) {
    this.#kernel.context = call
  }

  begin(source: CallSource, program?: string, parent = this.#parentOf(source)): CallTrace {
    const path = source.origin?.argv?.[0] ?? ''
    const name = program ?? shortText(path.slice(path.lastIndexOf('/') + 1), 40)
    const call = new CallTrace(clientOf(source), name, this.#kernel.now(), parent, this.#remember)
    if (!parent) for (const listener of this.rootListeners) listener(call, source)
    return call
  }

  /** Begins a call at its name lookup. The process's next connection to one of the addresses continues it. */
  lookingUp(source: CallSource, lookup: Lookup): CallTrace {
    const { origin, call = this.begin(source) } = source
    call.lookup = lookup
    this.#findEarlier(call)
    if (origin) this.#lookups.set(origin, [...(this.#lookups.get(origin) ?? []).slice(1 - lookupsMax), call])
    return call
  }

  /** Continues `source.call`, or the lookup that gave the process this address, or else begins a call. */
  connecting(source: CallSource, to: Endpoint, request?: Request): CallTrace {
    const call = source.call ?? this.#afterLookup(source, to)
    call.dialed = to
    if (request) this.requested(call, request)
    else this.#findEarlier(call)
    return call
  }

  /** Begins a call of the user's own computer, which enters the lab at `stack`. */
  fromHost(stack: NetworkStack, to: Endpoint, hostTarget = hostPort(to)): CallSource & { readonly call: CallTrace } {
    const source = { stack, hostTarget }
    return { ...source, call: this.connecting(source, to) }
  }

  /** Traces a dial that has already failed. A component's client begins no call, since nearly all of its dials work. */
  ofFailedDial(source: CallSource, to: Endpoint, flow: Flow, error: DialError['code']): CallTrace {
    const call = new CallTrace(clientOf(source), flow.dialer ?? '', this.#kernel.now())
    call.protocol = flow.protocol
    call.dialed = to
    call.routed(flow)
    call.finish({ type: error })
    return call
  }

  requested(call: CallTrace, { method, path, headers }: Request): void {
    call.request = { method: shortText(method, 20), host: safeUrl(headers.host ?? ''), path: safeUrl(path) }
    this.#findEarlier(call)
  }

  /** For a connection that carries bytes, and so may carry further requests. Call the result when it closes. */
  hold(call: CallTrace, source: CallSource): () => void {
    this.#sources.set(call, source)
    return () => void this.#sources.delete(call)
  }

  /** Begins another call on a held connection. */
  again(first: CallTrace): CallTrace | undefined {
    const source = this.#sources.get(first)
    if (!source) return undefined
    const { lookup, dialed, hops, isForwarded, serverName } = first
    const connection = { lookup, dialed, hops, isForwarded, serverName, isReused: true, isAddressKept: true }
    return Object.assign(this.begin(source, first.program), connection)
  }

  /** Notes that the request being served uses a held connection, as with a database pool. */
  reuse(first: CallTrace): void {
    const source = this.#sources.get(first)
    const parent = source && this.#parentOf(source)
    if (parent && !parent.calls.some(({ hops }) => hops === first.hops)) this.again(first)?.finish({ type: 'closed' })
  }

  keep(key: string, call: CallTrace | undefined): void {
    if (call && this.#kernel.trace.keepsHistory) setBounded(this.#kept, key, call, keptMax)
  }

  kept(key: string): CallTrace | undefined {
    return this.#kept.get(key)
  }

  /** A request's context also reaches other pods, such as a controller that sees its write. */
  #parentOf({ stack, hostTarget }: CallSource): CallTrace | undefined {
    const { serving } = this
    const server = hostTarget || serving?.end ? undefined : serving?.server
    return server?.machine === stack.machine && server.pod === (stack.parent && stack.name) ? serving : undefined
  }

  #afterLookup(source: CallSource, { address }: Endpoint): CallTrace {
    const parent = this.#parentOf(source)
    const all = (source.origin && this.#lookups.get(source.origin)) ?? []
    const found = all.filter(({ lookup }) => addressesOf(lookup!).includes(address))
    const own = found.findLast((each) => !each.dialed && each.parent === parent)
    return own ?? Object.assign(this.begin(source), { lookup: found.at(-1)?.lookup, isAddressKept: true })
  }

  #findEarlier(call: CallTrace): void {
    if (!call.parent) call.earlier = this.#worked.get(targetOf(call))?.findLast((each) => isLike(call, each))
  }

  readonly #remember = (call: CallTrace): void => {
    if (call.parent || !this.#kernel.trace.keepsHistory) return
    const target = targetOf(call)
    const calls = this.#worked.get(target) ?? []
    const place = calls.findIndex((each) => isLike(call, each))
    if (place >= 0) calls[place] = call
    else setBounded(this.#worked, target, [...calls.slice(1 - variantsMax), call], targetsMax)
    // A call that is remembered must not keep its predecessors alive.
    call.earlier = undefined
  }
}
