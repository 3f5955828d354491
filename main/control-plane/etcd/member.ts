import type { Process } from '../../kernel/machine.ts'
import type {
  EtcdWatch,
  Member as MemberFacts,
  ResponseHeader,
  WatchEnd,
  WatchRequest,
  WatchResponse,
} from './client.ts'
import { EtcdError } from './client.ts'
import { encodeBackup } from './backup.ts'
import { checkDeleteRange, checkPut, checkRange, checkTxn, putBytes, puts, txnBytes, writes } from './checks.ts'
import type { CommitLog } from './commit-log.ts'
import { etcdErrors } from './errors.ts'
import type { KeyCounts } from './key-counts.ts'
import { crc32c } from './log/crc.ts'
import type { SnapshotState } from './log/snapshot.ts'
import { WatchHub } from './mvcc/watch-hub.ts'
import { OperationLog, type AppliedEntry } from './operation-log.ts'
import type { Entry, Proposal } from './proposal.ts'
import { StateMachine, type Applied } from './state-machine.ts'
import type { Method, Methods, Outcome } from './wire.ts'

/** A proposed lease revocation that has not been applied is retried after this delay. */
const revokeRetryMs = 3_000

/** The clock, randomness and tracing that a member needs from its process. */
export interface MemberRuntime {
  now(): number
  /** A seeded random integer below `bound`. */
  below(bound: number): number
  /** The current trace cause. Applying a proposal sets it to that of the request. */
  cause(): number
  setCause(cause: number): void
  emit(cause: number, event: AppliedEntry): void
  /** Runs `step` in a separate kernel event, with the current trace cause. */
  soon(step: () => void): void
  after(delayMs: number, step: () => void): { cancel(): void }
}

export function runtimeOf({ clock, random, kernel }: Pick<Process, 'clock' | 'random' | 'kernel'>): MemberRuntime {
  return {
    now: () => clock.now(),
    below: (bound) => random.below(bound),
    cause: () => kernel.trace.current,
    setCause: (cause) => {
      kernel.trace.current = cause
    },
    emit: (cause, event) => kernel.trace.emit(cause, event),
    soon: (step) => void clock.after(0, step),
    after: (delayMs, step) => clock.afterUncaused(delayMs, step),
  }
}

export interface MemberOptions {
  readonly clusterId: string
  readonly facts: MemberFacts
  readonly version: string
  readonly quotaBytes: number
  readonly progressIntervalMs: number
}

type Reply<M extends Method> = (outcome: Outcome<Methods[M]['response']>) => void

/**
 * One etcd member without networking: validates requests, proposes writes, applies committed entries, replies, and
 * notifies watchers. It never blocks: each reply goes to a callback, with its request's trace cause.
 */
export class EtcdMember {
  readonly options: MemberOptions
  readonly state: StateMachine
  readonly hub: WatchHub
  readonly operations = new OperationLog()
  readonly counters = { ranges: 0, deletes: 0, txns: 0, proposalsFailed: 0, watchEvents: 0, leasesExpired: 0 }
  /** Set once it serves, so that the entries which it replays are not counted again. */
  keyCounts: KeyCounts | undefined
  pending = 0
  /** The term of the newest applied entry. */
  appliedTerm = 0
  #applied = 0
  readonly #runtime: MemberRuntime
  #log: CommitLog | undefined
  #expiry: { readonly at: number; readonly timer: { cancel(): void } } | undefined
  #progressTimer: { cancel(): void } | undefined

  constructor(options: MemberOptions, runtime: MemberRuntime) {
    this.options = options
    this.#runtime = runtime
    this.state = new StateMachine(
      (revision) => this.header(revision),
      (commit) => {
        this.keyCounts?.add(commit)
        this.hub.notify(commit)
      },
    )
    this.state.membership = { members: [options.facts], removed: [] }
    this.hub = new WatchHub({
      store: this.state.store,
      header: (revision) => this.header(revision),
      soon: (step) => runtime.soon(step),
    })
  }

  /** Index of the newest applied entry. */
  get applied(): number {
    return this.#applied
  }

  get log(): CommitLog {
    if (!this.#log) throw new Error('etcd member used before its log was started')
    return this.#log
  }

  /** Also true while a new member has yet to learn that it was added. */
  get isLearner(): boolean {
    const { members, removed } = this.state.membership
    const { id } = this.options.facts
    return !members.some((member) => member.id === id && !member.isLearner) && !removed.includes(id)
  }

  /** Applies an entry without counting it as a new operation. */
  recover(entry: Entry): Applied {
    this.#applied = entry.index
    this.appliedTerm = entry.term
    return this.state.apply(entry.proposal, this.#runtime.now())
  }

  snapshot(): SnapshotState {
    return this.state.snapshot(this.#applied, this.appliedTerm)
  }

  restore(snapshot: SnapshotState): void {
    this.hub.resync(this.state.store.revision)
    this.state.restore(snapshot, this.#runtime.now())
    this.keyCounts?.forgetKeys()
    this.#applied = snapshot.index
    this.appliedTerm = snapshot.term
  }

  /** From now on proposals go to `log`. */
  start(log: CommitLog): void {
    this.#log = log
  }

  /** Renewals are not replicated, so a new leader gives every lease its whole TTL again. */
  takeOverLeases(): void {
    this.state.leases.extendAll(this.#runtime.now())
    this.#armExpiry()
  }

  header(revision = this.state.store.revision): ResponseHeader {
    return {
      clusterId: this.options.clusterId,
      memberId: this.options.facts.id,
      revision,
      raftTerm: this.#log?.term ?? 0,
    }
  }

  call<M extends Method>(method: M, request: Methods[M]['request'], reply: Reply<M>): void {
    try {
      const handler = this.#handlers[method] as (request: Methods[M]['request'], reply: Reply<M>) => void
      handler(request, reply)
    } catch (error) {
      if (!(error instanceof EtcdError)) throw error
      reply({ error })
    }
  }

  watch(request: WatchRequest, deliver: (response: WatchResponse) => void, end: (end: WatchEnd) => void): EtcdWatch {
    const counted = (response: WatchResponse): void => {
      this.counters.watchEvents += response.events.length
      deliver(response)
    }
    const handle = this.hub.watch(request, { deliver: counted, end })
    if (request.progressNotify) this.#armProgress()
    return handle
  }

  readonly #handlers: { readonly [M in Method]: (request: Methods[M]['request'], reply: Reply<M>) => void } = {
    'KV/Range': (request, reply) => {
      checkRange(request)
      this.#read(request.serializable === true, reply, () => {
        this.counters.ranges++
        reply(this.#attempt(() => this.state.range(request)))
      })
    },
    'KV/Put': (request, reply) => {
      checkPut(request)
      this.#checkQuota(putBytes(request))
      this.propose(
        { type: 'put', request },
        (applied) => applied.type === 'put' && reply({ response: applied.response }),
        reply,
      )
    },
    'KV/DeleteRange': (request, reply) => {
      checkDeleteRange(request)
      this.propose(
        { type: 'deleteRange', request },
        (applied) => applied.type === 'deleteRange' && reply({ response: applied.response }),
        reply,
      )
    },
    'KV/Txn': (request, reply) => {
      checkTxn(request)
      if (!writes(request)) {
        const serializable = [...request.success, ...request.failure].every(
          (operation) => operation.type === 'range' && operation.request.serializable,
        )
        this.#read(serializable && request.compare.length === 0, reply, () => {
          this.counters.txns++
          reply(this.#attempt(() => this.state.readOnlyTxn(request)))
        })
        return
      }
      if (puts(request)) this.#checkQuota(txnBytes(request))
      this.propose(
        { type: 'txn', request },
        (applied) => applied.type === 'txn' && reply({ response: applied.response }),
        reply,
      )
    },
    'KV/Compact': ({ revision }, reply) => {
      this.propose({ type: 'compact', revision }, () => reply({ response: this.header() }), reply)
    },
    'Lease/LeaseGrant': ({ ttlSeconds, id }, reply) => {
      this.#checkQuota(0)
      // Generated lease IDs are seeded, and have 52 bits so that they are exact as numbers.
      const chosen =
        id !== undefined && id !== 0 ? id : (this.#runtime.below(2 ** 20) + 1) * 2 ** 32 + this.#runtime.below(2 ** 32)
      this.propose(
        { type: 'leaseGrant', id: chosen, ttlSeconds },
        (applied) =>
          applied.type === 'leaseGrant' &&
          reply({ response: { header: this.header(), id: applied.id, ttlSeconds: applied.ttlSeconds } }),
        reply,
      )
    },
    'Lease/LeaseRevoke': ({ id }, reply) => {
      this.propose({ type: 'leaseRevoke', id }, () => reply({ response: this.header() }), reply)
    },
    'Lease/LeaseKeepAlive': ({ id }, reply) => {
      const known = this.state.leases.get(id)
      // A keep-alive for a missing lease returns a TTL of 0, which the client turns into an error.
      const lease = known && !known.expired ? this.state.leases.renew(id, this.#runtime.now()) : undefined
      reply({ response: { header: this.header(), id, ttlSeconds: lease?.ttlSeconds ?? 0 } })
    },
    'Lease/LeaseTimeToLive': ({ id, keys }, reply) => {
      const lease = this.state.leases.get(id)
      const left = lease ? Math.max(0, Math.floor((lease.deadline - this.#runtime.now()) / 1_000)) : -1
      reply({
        response: {
          header: this.header(),
          id,
          ttlSeconds: left,
          grantedTtlSeconds: lease?.ttlSeconds ?? 0,
          keys: keys && lease ? [...lease.keys].sort() : [],
        },
      })
    },
    'Lease/LeaseLeases': (_, reply) => {
      const remaining = [...this.state.leases.all()].sort((a, b) => a.deadline - b.deadline)
      reply({ response: remaining.map((lease) => lease.id) })
    },
    'Cluster/MemberList': ({ linearizable }, reply) =>
      this.#read(!linearizable, reply, () => reply({ response: this.state.membership.members })),
    'Cluster/MemberChange': needsRaft,
    'Maintenance/MoveLeader': needsRaft,
    'Maintenance/Snapshot': (_, reply) => reply({ response: encodeBackup(this.snapshot()) }),
    'Maintenance/HashKV': ({ revision }, reply) => {
      const { store } = this.state
      const encoder = new TextEncoder()
      let hash = 0
      for (const { key, modRevision, value } of store.range({ key: '\0', rangeEnd: '\0', revision }).kvs)
        hash = crc32c(value, crc32c(encoder.encode(`${key} ${modRevision}`), hash))
      reply({ response: { header: this.header(), hash, compactRevision: store.compactRevision } })
    },
    'Maintenance/Status': (_, reply) => {
      const { store } = this.state
      reply({
        response: {
          header: this.header(),
          version: this.options.version,
          dbSizeBytes: store.sizeBytes,
          dbSizeInUseBytes: store.sizeInUseBytes,
          leader: this.log.leader,
          raftIndex: this.log.committed,
          raftTerm: this.log.term,
          raftAppliedIndex: this.#applied,
          isLearner: this.isLearner,
          quotaBytes: this.options.quotaBytes,
        },
      })
    },
    'Maintenance/Alarm': ({ action, alarm }, reply) => {
      const respond = (): void => reply({ response: { header: this.header(), alarms: this.#alarms() } })
      if (action === 'get') respond()
      else this.propose({ type: 'alarm', alarm: alarm ?? 'NOSPACE', active: action === 'activate' }, respond, reply)
    },
    'Maintenance/Defragment': (_, reply) => {
      this.state.store.defragment()
      reply({ response: this.header() })
    },
  }

  #alarms(): { readonly memberId: string; readonly alarm: 'NOSPACE' | 'CORRUPT' }[] {
    return [...this.state.alarms].map((alarm) => ({ memberId: this.options.facts.id, alarm }))
  }

  #attempt<T>(read: () => T): Outcome<T> {
    try {
      return { response: read() }
    } catch (error) {
      if (error instanceof EtcdError) return { error }
      throw error
    }
  }

  #read(serializable: boolean, refuse: (outcome: { readonly error: EtcdError }) => void, read: () => void): void {
    if (serializable) read()
    else this.log.readIndex((error) => (error ? refuse({ error }) : read()))
  }

  /** Over quota, raises the NOSPACE alarm and throws. The alarm blocks writes until it is disarmed. */
  #checkQuota(bytes: number): void {
    if (this.state.store.sizeBytes + bytes <= this.options.quotaBytes) return
    if (!this.state.alarms.has('NOSPACE'))
      this.propose(
        { type: 'alarm', alarm: 'NOSPACE', active: true },
        () => {},
        () => {},
      )
    throw etcdErrors.noSpace()
  }

  propose(
    proposal: Proposal,
    done: (applied: Applied) => void,
    refuse: (outcome: { readonly error: EtcdError }) => void,
    leaderOnly = false,
  ): void {
    const cause = this.#runtime.cause()
    this.pending++
    this.log.propose(
      proposal,
      (entry, error) => {
        this.pending--
        this.#runtime.setCause(cause)
        if (!entry) {
          this.counters.proposalsFailed++
          refuse({ error: error ?? etcdErrors.stopped() })
          return
        }
        const applied = this.apply(entry)
        if (applied.type === 'refused') refuse({ error: applied.error })
        else done(applied)
      },
      leaderOnly,
    )
  }

  apply(entry: Entry): Applied {
    if (entry.proposal.type === 'revisionFloor') this.hub.resync(this.state.store.revision)
    const { revision } = this.state.store
    const applied = this.recover(entry)
    if (applied.type !== 'noop') this.#recordOperation(entry, applied, revision)
    this.#armExpiry()
    return applied
  }

  #recordOperation({ index, term, proposal, request }: Entry, applied: Applied, revisionBefore: number): void {
    if (proposal.type === 'deleteRange') this.counters.deletes++
    else if (proposal.type === 'txn') this.counters.txns++
    const outcome =
      applied.type === 'refused'
        ? applied.error.message
        : applied.type === 'txn' && !applied.response.succeeded
          ? 'compare failed'
          : 'ok'
    const { store } = this.state
    const key = keyOf(proposal)
    const version = store.current(key)?.version ?? 0
    const { revision } = store
    const changedKeys = applied.type === 'deleteRange' ? applied.response.deleted : Number(revision > revisionBefore)
    const time = this.#runtime.now()
    const operation = { index, term, time, revision, type: proposal.type, key, version, changedKeys, outcome }
    this.operations.add(operation)
    if (!request?.cause) return
    this.#runtime.emit(request.cause, {
      name: 'etcd-apply',
      operation,
      clusterId: this.options.clusterId,
      memberId: this.options.facts.id,
      leaderId: this.#log?.leader ?? '',
      members: this.state.membership.members,
      store,
    })
  }

  /** Keeps one timer, for the lease that expires first. */
  #armExpiry(): void {
    const next = this.state.leases.nextDeadline()
    if (this.#expiry && next !== undefined && this.#expiry.at <= next) return
    this.#expiry?.timer.cancel()
    this.#expiry = undefined
    if (next === undefined || !this.#log?.leading) return
    const timer = this.#runtime.after(Math.max(0, next - this.#runtime.now()), () => {
      this.#expiry = undefined
      this.#expire()
    })
    this.#expiry = { at: next, timer }
  }

  #expire(): void {
    if (this.log.leading) {
      for (const id of this.state.leases.expired(this.#runtime.now(), revokeRetryMs)) {
        this.counters.leasesExpired++
        this.propose(
          { type: 'leaseRevoke', id },
          () => {},
          () => {},
          true,
        )
      }
    }
    this.#armExpiry()
  }

  #armProgress(): void {
    this.#progressTimer ??= this.#runtime.after(this.options.progressIntervalMs, () => {
      this.#progressTimer = undefined
      this.hub.progressRound()
      if (this.hub.wantsProgress) this.#armProgress()
    })
  }
}

function needsRaft(): never {
  throw new EtcdError('precondition', 'etcdserver: this store is not replicated')
}

export function keyOf(proposal: Proposal): string {
  if (proposal.type === 'put' || proposal.type === 'deleteRange') return proposal.request.key
  if (proposal.type !== 'txn') return ''
  const first = proposal.request.success[0] ?? proposal.request.failure[0]
  return first && first.type !== 'txn' ? first.request.key : (proposal.request.compare[0]?.key ?? '')
}
