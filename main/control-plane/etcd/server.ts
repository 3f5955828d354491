import type { Process, Program } from '../../kernel/machine.ts'
import { listenerText } from '../../kernel/network/bind.ts'
import type { Connection, Endpoint } from '../../kernel/network/connection.ts'
import type { TlsServer } from '../../kernel/tls.ts'
import { checkNeverStarted, forcedMembership, foundCluster, initialMembers, joinCluster } from './bootstrap.ts'
import { ClientListener } from './client-listener.ts'
import type { Member } from './client.ts'
import { readDataDirectory, type DataDirectory } from './log/storage.ts'
import type { LogDisk, LogOwner } from './log/write-ahead-log.ts'
import { KeyCounts } from './key-counts.ts'
import { serveMetrics } from './metrics.ts'
import { discoverCluster, PeerTransport, type PeerOptions } from './peers.ts'
import { SentMessages } from './raft-view.ts'
import { etcdVersion, Replica, type ReplicaSettings } from './replica.ts'
import { etcdView } from './view.ts'

export interface EtcdServerOptions extends ReplicaSettings, PeerOptions {
  /** `etcd --name`. kubeadm uses the node's name. */
  readonly name: string
  /** Default: the machine's disk. */
  readonly disk?: LogDisk
  /** A path on `disk`. Default: `var/lib/etcd`. */
  readonly dataDir?: string
  /** Advertised URLs. Default: ports 2380 and 2379 of the machine's address. */
  readonly peerUrls?: readonly string[]
  readonly clientUrls?: readonly string[]
  /** The address `*` means all. */
  readonly listen?: Readonly<Record<'client' | 'peer' | 'metrics', readonly Endpoint[]>>
  /** `NAME=URL,…`. The `initial` options apply only to an empty data directory. */
  readonly initialCluster?: string
  readonly initialClusterState?: 'new' | 'existing'
  readonly initialClusterToken?: string
  readonly forceNewCluster?: boolean
  /** The store is raised to at least this revision before it serves clients. */
  readonly revisionFloor?: (clusterId: string) => number
  /** TLS for clients other than cluster components. Absent: plain text. */
  readonly tls?: TlsServer
  /** The client listeners that serve plain text although `tls` is set. */
  readonly isPlain?: (listener: Endpoint) => boolean
  readonly onServing?: () => void
}

/** An etcd 3.6 member: recovers its data directory, or founds or joins a cluster, then serves clients and peers. */
export function etcdServer(options: EtcdServerOptions): (process: Process) => Program {
  return (process) => new EtcdServer(options, process)
}

/** Where a client on its own machine reaches a running member, or else etcd's default. */
export function clientEndpointOf(member: Program | undefined): Endpoint {
  const { address, port } = (member instanceof EtcdServer ? member.listeners : defaultListeners).client[0]!
  return { address: address === '*' ? '127.0.0.1' : address, port }
}

/** The server state that the dashboard reads. */
export interface ServerFacts {
  readonly replica: Replica
  readonly sent: SentMessages
  readonly connections: () => number
}

export const defaultListeners = {
  client: [{ address: '*', port: 2379 }],
  peer: [{ address: '*', port: 2380 }],
  metrics: [{ address: '127.0.0.1', port: 2381 }],
}
const shutdownTimeoutMs = 1_000

class EtcdServer implements Program {
  readonly listeners: NonNullable<EtcdServerOptions['listen']>
  readonly #process: Process
  readonly #options: EtcdServerOptions
  readonly #self: Omit<Member, 'id'>
  #running: { readonly replica: Replica; readonly peers: PeerTransport } | undefined

  constructor(options: EtcdServerOptions, process: Process) {
    this.#process = process
    this.#options = options
    this.listeners = options.listen ?? defaultListeners
    this.#self = {
      name: options.name,
      peerUrls: options.peerUrls ?? [`https://${process.stack.address}:2380`],
      clientUrls: options.clientUrls ?? [`https://${process.stack.address}:2379`],
    }
    this.#start().catch((error: unknown) => this.#die('discovery failed', error))
  }

  /** A leader transfers leadership first, so that the others need not wait for an election timeout. */
  async stop(): Promise<void> {
    if (!this.#running) return
    const { journal, kernel, scope } = this.#process
    const { replica, peers } = this.#running
    const { raft, log } = replica
    const deadline = kernel.now() + shutdownTimeoutMs
    const waitWhile = async (condition: () => boolean): Promise<void> => {
      while (condition() && !scope.closed && kernel.now() < deadline)
        await new Promise<void>((resolve) => kernel.schedule(1, resolve))
    }
    const next = replica.members.find(({ id, isLearner }) => !isLearner && raft.isActive(id) && peers.isConnected(id))
    if (next) {
      journal.info('leadership transfer starting', { 'transferee-member-id': next.id })
      raft.transferLeadership(next.id)
      log.run()
      await waitWhile(() => log.leading && peers.isConnected(next.id))
    }
    await waitWhile(() => !log.isIdle)
    journal.info('closed etcd server')
  }

  async #start(): Promise<void> {
    const { journal, clock } = this.#process
    const { disk = this.#process.disk, dataDir = 'var/lib/etcd', name, forceNewCluster } = this.#options
    const path = dataDir.replace(/^\/+/, '')
    journal.info('starting an etcd server', {
      'etcd-version': this.#options.version ?? etcdVersion,
      name,
      'data-dir': `/${path}`,
      'initial-advertise-peer-urls': this.#self.peerUrls,
      'advertise-client-urls': this.#self.clientUrls,
    })
    let data: DataDirectory
    try {
      data = readDataDirectory(disk, path)
    } catch (error) {
      disk.report(`etcd's data is damaged and was left as it is: ${(error as Error).message}`)
      throw error
    }
    if (data.tornBytes > 0)
      journal.warning('truncated a torn write at the end of the write-ahead log', { bytes: data.tornBytes })
    if (data.snapshot) journal.info('recovered v3 backend from snapshot', { 'snapshot-index': data.snapshot.index })
    const stored = data.owner ?? (await this.#bootstrap())
    journal.info(data.owner ? 'restarting local member' : 'starting local member', {
      'local-member-id': stored.memberId,
      'cluster-id': stored.clusterId,
    })
    const self = { ...this.#self, id: stored.memberId }
    // Version 0.1 had one member and did not record it.
    const owner = { founders: [self], ...stored }
    if (forceNewCluster) {
      journal.warning('forcing a new cluster with this member alone')
      const entry = forcedMembership(data, owner.founders, self)
      data.wal.begin(owner, data.state)
      data.wal.append(entry)
      data.wal.setState({ term: entry.term, vote: '', commit: entry.index })
      await data.wal.sync()
      await clock.sleep(0)
      data = readDataDirectory(disk, path)
    }
    if (!this.#process.scope.closed) await this.#serve(data, owner)
  }

  async #bootstrap(): Promise<LogOwner> {
    const { name, peerUrls, clientUrls } = this.#self
    const { initialCluster, initialClusterState, initialClusterToken = 'etcd-cluster' } = this.#options
    const text = initialCluster ?? peerUrls.map((url) => `${name}=${url}`).join()
    const members = initialMembers(text, initialClusterToken, this.#self)
    const joins = initialClusterState === 'existing'
    // Salting with the time gives a wiped sole member a new cluster ID.
    if (members.length === 1 && !joins)
      return foundCluster([{ ...members[0]!, clientUrls }], name, String(this.#process.clock.now()))
    const others = members.filter((member) => member.name !== name).flatMap((member) => member.peerUrls)
    const cluster = await discoverCluster(this.#process, this.#options, others)
    if (joins && !cluster) throw new Error(`cannot fetch cluster info from peer urls: ${others.join()}`)
    const owner = joins && cluster ? joinCluster(cluster, members, name) : foundCluster(members, name)
    if (cluster) checkNeverStarted(cluster, owner.memberId)
    return owner
  }

  async #serve(data: DataDirectory, owner: Required<LogOwner>): Promise<void> {
    const process = this.#process
    const sent = new SentMessages()
    const replica: Replica = new Replica(process, data, {
      ...this.#options,
      owner,
      self: this.#self,
      send: (to, message) => {
        if (message.type === 'raft' && sent.add(process.clock.now(), message.message)) process.changed('etcd')
        peers.send(to, message)
      },
      onAdvance: ({ committed, mustSyncState }) => {
        if (committed.length > 0 || mustSyncState) process.changed('etcd')
      },
      onFatal: (error) => this.#die('etcd server stopped', error),
    })
    const peers = new PeerTransport(process, replica, this.#options)
    const clients = new ClientListener(process, replica)
    process.expose('etcd', etcdView({ replica, sent, connections: () => clients.connectionCount }))
    await replica.started
    // A lone member commits the end of its log now. Even serializable reads should see it.
    while (!replica.log.isIdle) await process.clock.sleep(0.1)
    replica.member.keyCounts = new KeyCounts(process, replica.member.state.store)
    this.#running = { replica, peers }
    const { client, peer, metrics } = this.listeners
    this.#listen(peer, (connection) => peers.accept(connection))
    for (const endpoint of metrics) serveMetrics(process.stack, process.scope, endpoint, replica)
    await this.#raiseRevision(replica, this.#options.revisionFloor?.(owner.clusterId) ?? 0)
    const { tls, isPlain, onServing } = this.#options
    for (const listener of client)
      this.#listen([listener], (connection) => clients.accept(connection, isPlain?.(listener) ? undefined : tls))
    onServing?.()
    const { revision, keyCount } = replica.member.state.store
    process.journal.info('ready to serve client requests', { 'current-revision': revision, keys: keyCount })
    const logListener = (message: string, { address, port }: Endpoint): void =>
      process.journal.info(message, { address: listenerText(port, address) })
    for (const listener of peer) logListener('serving peer traffic', listener)
    for (const listener of metrics) logListener('serving metrics', listener)
    for (const listener of client) {
      const how = tls && !isPlain?.(listener) ? 'securely' : 'insecurely; this is strongly discouraged!'
      logListener(`serving client traffic ${how}`, listener)
    }
    process.changed('etcd')
  }

  async #raiseRevision({ member }: Replica, revision: number): Promise<void> {
    if (member.state.store.revision >= revision) return
    this.#process.journal.warning(
      'raising the revision so that watchers list again; a real etcd needs a restore with --bump-revision for this',
      { revision },
    )
    while (member.state.store.revision < revision)
      await new Promise((settle) => member.propose({ type: 'revisionFloor', revision }, settle, settle))
  }

  #listen(endpoints: readonly Endpoint[], accept: (connection: Connection) => void): void {
    const { stack, scope } = this.#process
    const own = (connection: Connection): void => {
      connection.owner = scope
      accept(connection)
    }
    for (const { address, port } of endpoints) scope.onClose(stack.listen(port, own, 'tcp', address))
  }

  #die(text: string, error: unknown): void {
    if (this.#process.scope.closed) return
    this.#process.journal.fatal(text, { error })
    this.#process.scope.close()
  }
}
