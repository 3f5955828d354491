import type { Clock } from '../../../kernel/clock.ts'
import type { FileSystem } from '../../../node/runtime/files/file-system.ts'
import type { ExchangeOptions } from './exchange.ts'
import { plainTable, tableOf } from './field-table.ts'
import { MessageStore } from './message-store.ts'
import { everything, hashPassword, hasPassword, type User } from './users.ts'
import { VirtualHost } from './virtual-host.ts'

/** A definitions file, in the format that `rabbitmqctl export_definitions` writes. */
export interface Definitions {
  readonly rabbitmq_version?: string
  readonly users?: readonly {
    readonly name: string
    readonly password_hash?: string
    readonly password?: string
    readonly tags?: string | readonly string[]
  }[]
  readonly vhosts?: readonly { readonly name: string }[]
  readonly permissions?: readonly {
    readonly user: string
    readonly vhost: string
    readonly configure: string
    readonly write: string
    readonly read: string
  }[]
  readonly exchanges?: readonly {
    readonly name: string
    readonly vhost: string
    readonly type: string
    readonly durable?: boolean
    readonly auto_delete?: boolean
    readonly internal?: boolean
    readonly arguments?: Readonly<Record<string, unknown>>
  }[]
  readonly queues?: readonly {
    readonly name: string
    readonly vhost: string
    readonly durable?: boolean
    readonly auto_delete?: boolean
    readonly arguments?: Readonly<Record<string, unknown>>
  }[]
  readonly bindings?: readonly {
    readonly source: string
    readonly vhost: string
    readonly destination: string
    readonly destination_type: string
    readonly routing_key: string
    readonly arguments?: Readonly<Record<string, unknown>>
  }[]
}

export interface BrokerOptions {
  readonly version: string
  readonly files: FileSystem
  readonly clock: Clock
  /** The data directory for durable state. */
  readonly folder: string
  /** Returns a random number between 0 and 1. */
  readonly random: () => number
  /** Called with the total memory used by messages, in bytes. */
  readonly used: (bytes: number) => void
  /** Memory high watermark: publishers are blocked while messages use more than this many bytes. */
  readonly bytesMax: number
  readonly defaultUser: string
  readonly defaultPassword: string
  readonly defaultVirtualHost: string
}

/**
 * The shared state of one RabbitMQ broker: users, virtual hosts and their contents. Users, durable queues and
 * exchanges, and persistent messages are stored in its data directory and restored on start.
 */
export class Broker {
  readonly options: BrokerOptions
  readonly clock: Clock
  readonly store: MessageStore
  readonly users = new Map<string, User>()
  readonly virtualHosts = new Map<string, VirtualHost>()
  /** Whether the memory alarm is active, which blocks publishers. */
  isFull = false
  readonly #onUnblocked = new Set<() => void>()
  readonly onAlarm = new Set<(isFull: boolean) => void>()
  #bytes = 0

  constructor(options: BrokerOptions) {
    this.options = options
    this.clock = options.clock
    this.store = new MessageStore(options.files, options.clock, `${options.folder}/msg_stores`)
    const { files } = options
    if (files.exists(this.#definitionsPath))
      this.import(JSON.parse(files.readText(this.#definitionsPath)) as Definitions)
    else {
      this.addVirtualHost(options.defaultVirtualHost)
      this.users.set(options.defaultUser, {
        name: options.defaultUser,
        passwordHash: this.hash(options.defaultPassword),
        tags: ['administrator'],
        permissions: { [options.defaultVirtualHost]: everything },
      })
      this.changed()
    }
    this.store.load((virtualHost, queue) => this.virtualHosts.get(virtualHost)?.queues.get(queue))
  }

  get #definitionsPath(): string {
    return `${this.options.folder}/definitions.json`
  }

  hash(password: string): string {
    return hashPassword(
      password,
      Uint8Array.from({ length: 4 }, () => Math.floor(this.options.random() * 256)),
    )
  }

  /** Generates a server-assigned name: the prefix followed by 22 random characters. */
  makeName(prefix: string): string {
    const letters = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_'
    return `${prefix}${Array.from({ length: 22 }, () => letters[Math.floor(this.options.random() * 64)]).join('')}`
  }

  /** Returns the user if the credentials are valid, otherwise undefined. */
  authenticate(name: string, password: string): User | undefined {
    const user = this.users.get(name)
    return user && hasPassword(user, password) ? user : undefined
  }

  setUser(user: User): void {
    this.users.set(user.name, user)
    this.changed()
  }

  addVirtualHost(name: string): VirtualHost {
    const made = new VirtualHost(name, this)
    this.virtualHosts.set(name, made)
    this.changed()
    return made
  }

  deleteVirtualHost(name: string): void {
    const host = this.virtualHosts.get(name)
    if (!host) return
    for (const queue of [...host.queues.values()]) host.deleteQueue(queue)
    this.virtualHosts.delete(name)
    for (const user of this.users.values()) {
      const { [name]: _gone, ...permissions } = user.permissions
      this.users.set(user.name, { ...user, permissions })
    }
    this.changed()
  }

  held(bytes: number): void {
    this.#bytes += bytes
    this.options.used(this.#bytes)
    const isFull = this.#bytes > this.options.bytesMax
    if (isFull === this.isFull) return
    this.isFull = isFull
    for (const listener of this.onAlarm) listener(isFull)
    if (!isFull) for (const go of [...this.#onUnblocked]) go()
  }

  /** Resolves once the memory alarm has cleared. */
  async waitUntilUnblocked(): Promise<void> {
    while (this.isFull) {
      await new Promise<void>((resolve) => {
        const go = (): void => {
          this.#onUnblocked.delete(go)
          resolve()
        }
        this.#onUnblocked.add(go)
      })
    }
  }

  changed(): void {
    this.store.write(() =>
      this.options.files.write(this.#definitionsPath, JSON.stringify(this.export()), { mode: 0o640 }),
    )
  }

  export(): Definitions {
    const hosts = [...this.virtualHosts.values()]
    const exchanges = hosts.flatMap((host) =>
      [...host.exchanges.values()]
        .filter(({ name, options }) => options.durable && name !== '' && !name.startsWith('amq.'))
        .map(({ options }) => ({ host, options })),
    )
    return {
      rabbitmq_version: this.options.version,
      users: [...this.users.values()].map(({ name, passwordHash, tags }) => ({
        name,
        password_hash: passwordHash,
        hashing_algorithm: 'rabbit_password_hashing_sha256',
        tags,
        limits: {},
      })),
      vhosts: hosts.map(({ name }) => ({ name })),
      permissions: [...this.users.values()].flatMap((user) =>
        Object.entries(user.permissions).map(([vhost, granted]) => ({ user: user.name, vhost, ...granted })),
      ),
      queues: hosts.flatMap((host) =>
        [...host.queues.values()]
          .filter(({ options }) => options.durable && !options.owner)
          .map(({ options }) => ({
            name: options.name,
            vhost: host.name,
            durable: true,
            auto_delete: options.autoDelete,
            arguments: plainTable(options.arguments),
          })),
      ),
      exchanges: exchanges.map(({ host, options }) => ({
        name: options.name,
        vhost: host.name,
        type: options.type,
        durable: true,
        auto_delete: options.autoDelete,
        internal: options.internal,
        arguments: plainTable(options.arguments),
      })),
      bindings: hosts.flatMap((host) =>
        [...host.exchanges.values()].flatMap((exchange) =>
          [...exchange.bindings()]
            .filter((binding) => host.isLasting(binding))
            .map((binding) => ({
              source: binding.source,
              vhost: host.name,
              destination: binding.destination,
              destination_type: binding.kind,
              routing_key: binding.routingKey,
              arguments: plainTable(binding.arguments),
            })),
        ),
      ),
    }
  }

  /** Imports definitions. Missing objects are created, and existing users are overwritten. */
  import(definitions: Definitions): void {
    for (const { name } of definitions.vhosts ?? []) if (!this.virtualHosts.has(name)) this.addVirtualHost(name)
    for (const user of definitions.users ?? []) {
      const tags = typeof user.tags === 'string' ? user.tags.split(',').filter((tag) => tag !== '') : (user.tags ?? [])
      this.users.set(user.name, {
        name: user.name,
        passwordHash: user.password_hash ?? (user.password === undefined ? '' : this.hash(user.password)),
        tags,
        permissions: this.users.get(user.name)?.permissions ?? {},
      })
    }
    for (const { user: name, vhost, configure, write, read } of definitions.permissions ?? []) {
      const user = this.users.get(name)
      if (user)
        this.users.set(name, { ...user, permissions: { ...user.permissions, [vhost]: { configure, write, read } } })
    }
    for (const { name, vhost, type, auto_delete: autoDelete, internal, arguments: given } of definitions.exchanges ??
      []) {
      const host = this.virtualHosts.get(vhost)
      if (host && !host.exchanges.has(name))
        host.addExchange({
          name,
          type: type as ExchangeOptions['type'],
          durable: true,
          autoDelete: autoDelete ?? false,
          internal: internal ?? false,
          arguments: tableOf(given ?? {}),
        })
    }
    for (const { name, vhost, durable, auto_delete: autoDelete, arguments: given } of definitions.queues ?? []) {
      const host = this.virtualHosts.get(vhost)
      if (host && !host.queues.has(name))
        host.addQueue({
          name,
          durable: durable ?? true,
          autoDelete: autoDelete ?? false,
          owner: undefined,
          arguments: tableOf(given ?? {}),
        })
    }
    for (const {
      source,
      vhost,
      destination,
      destination_type: kind,
      routing_key: routingKey,
      arguments: given,
    } of definitions.bindings ?? []) {
      const host = this.virtualHosts.get(vhost)
      if (host?.exchanges.has(source) && (kind === 'queue' ? host.queues : host.exchanges).has(destination))
        host.bind({
          source,
          kind: kind === 'queue' ? 'queue' : 'exchange',
          destination,
          routingKey,
          arguments: tableOf(given ?? {}),
        })
    }
    this.changed()
  }
}
