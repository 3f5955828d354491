import type { Process } from '../../kernel/machine.ts'
import { idOf } from './bootstrap.ts'
import { EtcdError, type Member } from './client.ts'
import { etcdErrors } from './errors.ts'
import type { SnapshotState } from './log/snapshot.ts'
import { MemberStorage, type DataDirectory } from './log/storage.ts'
import type { LogOwner } from './log/write-ahead-log.ts'
import { EtcdMember, runtimeOf } from './member.ts'
import { changeMembership, type MemberChange } from './membership.ts'
import type { Message, Ready } from './raft/messages.ts'
import { Raft } from './raft/raft.ts'
import { ReplicatedLog } from './replicated-log.ts'
import type { Method, Methods, Outcome } from './wire.ts'

export const etcdVersion = '3.6.8'

/** The defaults are those of etcd's corresponding flags. */
export interface ReplicaSettings {
  /** The version that the member reports. */
  readonly version?: string
  readonly quotaBytes?: number
  readonly progressNotifyIntervalMs?: number
  readonly heartbeatMs?: number
  readonly electionTimeoutMs?: number
  readonly preVote?: boolean
  readonly catchUpEntries?: number
  readonly entriesPerAppend?: number
  readonly learnersMax?: number
  readonly strictReconfigCheck?: boolean
  /** Bytes of log after which a snapshot is taken. Default: 8 MiB. */
  readonly snapshotLogBytes?: number
}

type Request = Methods[Method]['request']
type Reply = (outcome: Outcome<Methods[Method]['response']>) => void

export type PeerMessage =
  | { readonly type: 'raft'; readonly message: Message<SnapshotState> }
  | { readonly type: 'call'; readonly id: number; readonly method: Method; readonly request: Request }
  | { readonly type: 'answer'; readonly id: number; readonly outcome: Parameters<Reply>[0] }
  | { readonly type: 'removed' }

export interface ReplicaOptions extends ReplicaSettings {
  readonly owner: Required<LogOwner>
  /** What this member advertises. */
  readonly self: Omit<Member, 'id'>
  /** May lose, delay and reorder messages. */
  send(to: string, message: PeerMessage): void
  onAdvance(ready: Ready<SnapshotState>): void
  /** Called when the process must exit. */
  onFatal(error: unknown): void
}

/** Lease deadlines and follower progress exist only on the leader. */
const leaderMethods = new Set<Method>(['Lease/LeaseKeepAlive', 'Lease/LeaseTimeToLive', 'Cluster/MemberChange'])
const learnerMethods = new Set<Method>(['Maintenance/Status', 'Maintenance/Alarm', 'Maintenance/Defragment'])
const pollMs = 20

export const removedMessage = 'the member has been permanently removed from the cluster'

/** One member of a cluster, without sockets: the store on top of Raft, and the calls that involve other members. */
export class Replica {
  readonly member: EtcdMember
  readonly raft: Raft<SnapshotState>
  readonly log: ReplicatedLog
  readonly storage: MemberStorage
  /** Calls and messages may be delivered once this resolves. */
  readonly started: Promise<void>
  readonly #process: Process
  readonly #options: ReplicaOptions
  readonly #timeoutMs: number
  readonly #forwarded = new Map<number, Reply>()
  #publishing = false

  constructor(process: Process, data: DataDirectory, options: ReplicaOptions) {
    const { owner, heartbeatMs = 100, electionTimeoutMs = 1_000 } = options
    this.#process = process
    this.#options = options
    this.#timeoutMs = 5_000 + 2 * electionTimeoutMs
    const member = (this.member = new EtcdMember(
      {
        clusterId: owner.clusterId,
        facts: { ...options.self, id: owner.memberId },
        version: options.version ?? etcdVersion,
        quotaBytes: options.quotaBytes ?? 2 * 1024 ** 3,
        progressIntervalMs: options.progressNotifyIntervalMs ?? 5_000,
      },
      runtimeOf(process),
    ))
    member.state.membership = { members: owner.founders, removed: [] }
    if (data.snapshot) member.restore(data.snapshot)
    for (const entry of data.entries) if (entry.index <= data.state.commit) member.recover(entry)
    this.raft = new Raft(
      {
        id: owner.memberId,
        electionTicks: Math.floor(electionTimeoutMs / heartbeatMs),
        preVote: options.preVote ?? true,
        catchUpEntries: options.catchUpEntries ?? 5_000,
        entriesPerAppend: options.entriesPerAppend ?? 512,
        randomBelow: (bound) => process.random.below(bound),
        snapshot: () => member.snapshot(),
      },
      {
        state: data.state,
        snapshotIndex: data.snapshot?.index ?? 0,
        snapshotTerm: data.snapshot?.term ?? 0,
        entries: data.entries,
        members: this.members,
      },
    )
    this.storage = new MemberStorage(data, process.clock, options.snapshotLogBytes)
    this.log = new ReplicatedLog({
      process,
      raft: this.raft,
      storage: this.storage,
      member,
      heartbeatMs,
      requestTimeoutMs: this.#timeoutMs,
      send: (message) => options.send(message.to, { type: 'raft', message }),
      onAdvance: (ready) => {
        options.onAdvance(ready)
        if (ready.mustSyncState) this.#checkMembership()
      },
      onFailure: (error) => options.onFatal(error),
    })
    this.started = this.storage.open(owner, data).then(() => {
      member.start(this.log)
      this.log.run()
      this.#checkMembership()
    })
  }

  get members(): readonly Member[] {
    return this.member.state.membership.members
  }

  call<M extends Method>(
    method: M,
    request: Methods[M]['request'],
    reply: (outcome: Outcome<Methods[M]['response']>) => void,
  ): void {
    if (this.member.isLearner && !learnerMethods.has(method) && !('serializable' in request && request.serializable))
      reply({ error: etcdErrors.learner() })
    else if (leaderMethods.has(method)) this.#callLeader(method, request, reply as Reply)
    else if (method === 'Maintenance/MoveLeader') this.#moveLeader((request as { id: string }).id, reply as Reply)
    else this.member.call(method, request, reply)
  }

  receive(from: string, message: PeerMessage): void {
    if (message.type === 'removed') this.#exitRemoved()
    else if (message.type === 'answer') this.#forwarded.get(message.id)?.(message.outcome)
    else if (this.member.state.membership.removed.includes(from)) this.#options.send(from, { type: 'removed' })
    else if (message.type === 'raft') this.log.receive(message.message)
    else
      this.#serveAsLeader(message.method, message.request, (outcome) =>
        this.#options.send(from, { type: 'answer', id: message.id, outcome }),
      )
  }

  #callLeader(method: Method, request: Request, reply: Reply): void {
    // The read waits out an election, and proves that the leader is alive.
    this.log.readIndex((error) => {
      if (error) return reply({ error })
      if (this.log.leading || this.log.leader === '') return this.#serveAsLeader(method, request, reply)
      const id = this.log.nextId()
      const finish: Reply = (outcome) => {
        this.#forwarded.delete(id)
        timer.cancel()
        reply(outcome)
      }
      const timer = this.#process.clock.after(this.#timeoutMs, () => finish({ error: etcdErrors.timeout() }))
      this.#forwarded.set(id, finish)
      this.#options.send(this.log.leader, { type: 'call', id, method, request })
    })
  }

  #serveAsLeader(method: Method, request: Request, reply: Reply): void {
    const isChange = method === 'Cluster/MemberChange'
    const committed = this.log.committed
    const isReady = (): boolean =>
      !this.log.leading || (isChange ? this.raft.acceptsMembershipChange : this.member.applied >= committed)
    this.#when(isReady, reply, () => {
      if (!this.log.leading) reply({ error: etcdErrors.leaderChanged() })
      else if (isChange) this.#changeMembers(request as MemberChange, reply)
      else this.member.call(method, request, reply)
    })
  }

  #changeMembers(change: MemberChange, reply: Reply): void {
    const { raft, member } = this
    try {
      const next = changeMembership(member.state.membership, change, {
        learnersMax: this.#options.learnersMax ?? 1,
        strict: this.#options.strictReconfigCheck ?? true,
        newId: () => idOf(`${this.#process.random.uuid()} ${raft.log.lastIndex}`),
        isActive: (id) => raft.isActive(id),
        isCaughtUp: (id) => raft.isActive(id) && (raft.followers.get(id)?.match ?? 0) >= raft.log.committed * 0.9,
      })
      const done = (): void => reply({ response: { header: member.header(), members: next.members } })
      member.propose({ type: 'members', ...next }, done, reply, true)
    } catch (error) {
      if (!(error instanceof EtcdError)) throw error
      reply({ error })
    }
  }

  #moveLeader(to: string, reply: Reply): void {
    if (!this.log.leading) return reply({ error: etcdErrors.notLeader() })
    if (!this.members.some(({ id, isLearner }) => id === to && !isLearner))
      return reply({ error: etcdErrors.badTransferee() })
    this.raft.transferLeadership(to)
    this.log.run()
    this.#when(
      () => this.log.leader === to,
      reply,
      () => reply({ response: this.member.header() }),
    )
  }

  /** Runs `action` once the condition holds, or replies with a timeout. */
  #when(condition: () => boolean, reply: Reply, action: () => void, leftMs = this.#timeoutMs): void {
    if (condition()) action()
    else if (leftMs <= 0) reply({ error: etcdErrors.timeout() })
    else this.#process.clock.after(pollMs, () => this.#when(condition, reply, action, leftMs - pollMs))
  }

  /** Exits if this member was removed, and publishes its name and client URLs if the recorded ones differ. */
  #checkMembership(): void {
    const { id, name, clientUrls } = this.member.options.facts
    if (this.member.state.membership.removed.includes(id)) return this.#exitRemoved()
    const known = this.members.find((member) => member.id === id)
    if (!known || this.#publishing || (known.name === name && known.clientUrls.join() === clientUrls.join())) return
    this.#publishing = true
    this.#callLeader('Cluster/MemberChange', { action: 'update', id, fields: { name, clientUrls } }, () => {
      this.#process.clock.afterUncaused(500, () => {
        this.#publishing = false
        this.#checkMembership()
      })
    })
  }

  /** The delay lets the response to the removal reach its client. */
  #exitRemoved(): void {
    this.#process.clock.after(100, () => this.#options.onFatal(new Error(removedMessage)))
  }
}
