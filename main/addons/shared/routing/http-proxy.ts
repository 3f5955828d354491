import type { RouteFilter, RouteListener, RoutesView, RouteTable } from '../../../../preload/contract/topics/routing.ts'
import { fnv32a } from '../../../api/machinery/hash.ts'
import type { Machine, Process } from '../../../kernel/machine.ts'
import type { NetworkStack } from '../../../kernel/network/stack.ts'
import type { TlsServer } from '../../../kernel/tls.ts'
import { nameserversOf, resolve } from '../../../node/network/dns/client.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { nameOf } from '../../../programs/lib/text-input.ts'
import { matchesHash } from '../../../programs/servers/password-hash.node.ts'
import { DataPlane } from './data-plane.ts'
import { routeForName } from './decision.ts'
import type { Dialect } from './dialect.ts'
import type { UpstreamSource } from './endpoints.ts'
import type { Filters } from './filters.ts'
import { selectCertificate, selectListener } from './matching.ts'
import { runningProxies, type RunningProxy } from './running-proxies.ts'

interface Port {
  readonly protocol: RouteListener['protocol']
  listeners: readonly RouteListener[]
  close(): void
}

/**
 * The HTTP proxy of a controller's pod. It serves the last table that it was given, until its process exits. Import it
 * only from a program that `lazyProgram` loads.
 */
export class HttpProxy implements RunningProxy {
  readonly dialect: Dialect
  readonly upstreams: UpstreamSource
  readonly filters: Filters
  readonly stack: NetworkStack
  readonly image: string
  readonly #context: ProcessContext
  readonly #plane: DataPlane
  readonly #process: Process
  readonly #ports = new Map<number, Port>()
  #table: RouteTable = { listeners: [] }
  #fingerprints = new Map<string, string>()

  /** `machine` is `AddonNode.machine`. `upstreams` is usually `new ServiceEndpoints(informers).resolve`. */
  constructor(machine: Machine, context: ProcessContext, dialect: Dialect, upstreams: UpstreamSource) {
    const { stack, clock, random, scope, hostname } = context
    const { kernel } = machine
    this.dialect = dialect
    this.upstreams = upstreams
    this.stack = stack
    this.image = context.image
    this.#context = context
    this.#plane = new DataPlane({
      name: nameOf(context),
      kernel,
      stack,
      clock,
      random,
      scope,
      dialect,
      upstreams,
      verifyPassword: (password, hash) => matchesHash(context, password, hash),
      lookUp: async (name) => {
        const servers = nameserversOf(context.files.readText('/etc/resolv.conf'))
        return resolve(stack, { servers, searches: [], options: [] }, name)
      },
    })
    this.filters = this.#plane.filters
    // A container's process has no topics, so a process of the machine publishes the table.
    let name = `proxy-${hostname}`
    for (let count = 2; machine.process(name); count++) name = `proxy-${hostname}-${count}`
    const process = machine.start(name, () => ({}), { stack })
    process.expose('routes', () => publishedTable(dialect.name, this.#table))
    this.#process = process
    runningProxies(kernel).add(this)
    scope.onClose(() => {
      runningProxies(kernel).delete(this)
      process.crash()
    })
  }

  get table(): RouteTable {
    return this.#table
  }

  /** Opens the ports of the table's listeners, and closes the others. Throws if a port is in use. */
  setTable(table: RouteTable): void {
    this.#table = table
    this.#announce()
    for (const [number, port] of this.#ports) {
      if (table.listeners.find((each) => each.port === number)?.protocol === port.protocol) continue
      port.close()
      this.#ports.delete(number)
    }
    for (const number of new Set(table.listeners.map(({ port }) => port))) {
      const { protocol } = table.listeners.find(({ port }) => port === number)!
      const listeners = table.listeners.filter((each) => each.port === number && each.protocol === protocol)
      const open = this.#ports.get(number)
      if (open) open.listeners = listeners
      else this.#open(number, protocol, listeners)
    }
  }

  /** Leaves a span for each object whose rules changed, which a story shows. */
  #announce(): void {
    const process = this.#process
    const before = this.#fingerprints
    const after = (this.#fingerprints = fingerprintsOf(this.#table))
    for (const key of new Set([...before.keys(), ...after.keys()])) {
      if (before.get(key) === after.get(key)) continue
      const { trace } = process.kernel
      const cause = trace.current
      process.endSpan(process.span('load routes', { proxy: this.dialect.name, about: key, removed: !after.has(key) }))
      trace.current = cause
    }
    process.changed('routes')
  }

  #open(number: number, protocol: Port['protocol'], listeners: Port['listeners']): void {
    const { protocols, takesPlain, defaultCertificate } = this.dialect.tls ?? {}
    const tls: TlsServer = {
      protocols,
      takesPlain,
      certificateFor: (serverName) => {
        const name = serverName.toLowerCase()
        const listener = selectListener(port.listeners, name)
        const found = listener && selectCertificate(listener, name)
        if (found?.key) return found
        const fallback = defaultCertificate?.()
        const route = found?.source ? { source: found.source } : routeForName(name, listener, this.#table.omitted)
        return fallback && { ...fallback, secret: '', route }
      },
    }
    const port: Port = {
      protocol,
      listeners,
      close: this.#context.serveHttp(
        number,
        (exchange) => this.#plane.handle(exchange, port.listeners, this.#table.omitted),
        undefined,
        protocol === 'HTTPS' ? tls : undefined,
      ),
    }
    this.#ports.set(number, port)
  }
}

/** The rules of each object, as text, by `Kind namespace/name`. */
function fingerprintsOf({ listeners }: RouteTable): Map<string, string> {
  const found = new Map<string, string>()
  for (const { port, hosts } of listeners)
    for (const { hostname, rules } of hosts)
      for (const rule of rules) {
        const text = `${port} ${hostname} ${fnv32a(JSON.stringify(rule))} `
        for (const { kind, namespace, name } of [rule.source, ...rule.backends.flatMap(({ source }) => source ?? [])]) {
          const key = `${kind} ${namespace}/${name}`
          found.set(key, (found.get(key) ?? '') + text)
        }
      }
  return found
}

/** The table without its keys and password hashes. */
function publishedTable(proxy: string, table: RouteTable): RoutesView {
  const redact = (key: string, value: unknown): unknown => {
    if (key === 'key' || key === 'certificate') return ''
    const filter = value as RouteFilter | undefined
    if (filter?.type !== 'basic-auth') return value
    return { ...filter, users: Object.fromEntries(Object.keys(filter.users).map((user) => [user, ''])) }
  }
  return JSON.parse(JSON.stringify({ proxy, ...table }, redact)) as RoutesView
}
