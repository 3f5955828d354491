import { BridgeError } from '../../../preload/contract/bridge.ts'
import type { HostPort } from '../../../preload/contract/port-forward.ts'
import { awaitingClick, type PublishedPort } from '../../node-commands/clients/listening.ts'

export type WantedPort = Omit<HostPort, 'port' | 'neededClick'>

interface Entry {
  facts: HostPort
  readonly open: () => PublishedPort
  published?: PublishedPort
}

/**
 * The ports that a cluster wants on the host, and where each one really is. In an untrusted lab, the lab's author
 * chooses both the port and what it serves, so each waits for the user's click.
 */
export class HostPorts {
  readonly #entries = new Set<Entry>()
  readonly #listeners = new Set<(ports: readonly HostPort[]) => void>()
  readonly #isUntrusted: () => boolean
  #isNotifying = false

  constructor(isUntrusted: () => boolean) {
    this.#isUntrusted = isUntrusted
  }

  /** Calls `open` at once, or after the click. In that case, the result's port is `awaitingClick`. */
  add(wanted: WantedPort, open: () => PublishedPort): PublishedPort {
    const entry: Entry = { facts: { ...wanted, neededClick: this.#isUntrusted() }, open }
    this.#entries.add(entry)
    this.#notify()
    return {
      port: entry.facts.neededClick ? Promise.resolve(awaitingClick) : this.#open(entry),
      close: () => {
        if (this.#entries.delete(entry)) entry.published?.close()
        this.#notify()
      },
    }
  }

  /** The user's click. Resolves to the port on the host. */
  async open(id: string): Promise<number> {
    const entry = [...this.#entries].findLast(({ facts }) => facts.id === id)
    if (!entry) throw new BridgeError({ code: 'invalid', message: 'the lab no longer has that port' })
    return this.#open(entry)
  }

  /** Call when the user has trusted the lab. */
  openAll(): void {
    for (const entry of this.#entries) void this.#open(entry)
  }

  /** See `FindNodePort`. */
  async findNodePort(protocol: string, nodePort: number): Promise<number> {
    const entry = [...this.#entries].find(
      ({ facts }) => facts.protocol === protocol && facts.nodePort === nodePort && facts.wanted === nodePort,
    )
    return entry ? (entry.published?.port ?? awaitingClick) : 0
  }

  listen(listener: (ports: readonly HostPort[]) => void): () => void {
    this.#listeners.add(listener)
    listener(this.#list())
    return () => void this.#listeners.delete(listener)
  }

  async #open(entry: Entry): Promise<number> {
    const port = await (entry.published ??= entry.open()).port
    entry.facts = { ...entry.facts, port }
    this.#notify()
    return port
  }

  #list(): HostPort[] {
    return [...this.#entries].map(({ facts }) => facts).filter(({ port, neededClick }) => neededClick || port)
  }

  /** Sends one list for the many ports that a sync of kube-proxy can add. */
  #notify(): void {
    if (this.#isNotifying || this.#listeners.size === 0) return
    this.#isNotifying = true
    setTimeout(() => {
      this.#isNotifying = false
      const ports = this.#list()
      for (const listener of this.#listeners) listener(ports)
    })
  }
}
