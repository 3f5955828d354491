import { tallyKind } from '../tally.ts'

/**
 * The changes to keys that a member applied, with the bytes that each added to the database. `change` is `created`,
 * `updated` or `deleted`. One revision can change many keys, and `revision` is `new` only for the first of them.
 */
export const keyWriteTally = tallyKind({ id: 'etcd-writes', labels: ['kind', 'change', 'revision'], names: ['key'] })

/** The present keys of one kind, with the bytes of their newest versions. */
export interface KindUsage {
  /** A storage prefix, such as `pods` or `services/specs`. It is '' for the keys outside `/registry/`. */
  readonly kind: string
  readonly keys: number
  readonly bytes: number
}

export interface EtcdView {
  readonly name: string
  readonly memberId: string
  readonly clusterId: string
  readonly version: string
  readonly leader: string
  readonly leaderLostAt?: number | undefined
  readonly raft: RaftView
  readonly raftTerm: number
  readonly committedIndex: number
  readonly appliedIndex: number
  readonly pendingProposals: number
  readonly revision: number
  readonly compactRevision: number
  readonly keys: number
  /** Largest first. */
  readonly kinds: readonly KindUsage[]
  readonly dbSizeBytes: number
  readonly dbSizeInUseBytes: number
  readonly quotaBytes: number
  readonly alarms: readonly string[]
  readonly connections: number
  readonly wal: {
    readonly segments: number
    readonly bytes: number
    readonly bytesWritten: number
    readonly fsyncs: number
    readonly fsyncMeanMs: number
    readonly fsyncNewestMs: readonly number[]
  }
  readonly snapshot: { readonly taken: number; readonly lastIndex: number; readonly lastBytes: number }
  readonly watchers: {
    readonly synced: number
    readonly unsynced: number
    readonly targets: readonly { readonly key: string; readonly rangeEnd?: string; readonly watchers: number }[]
  }
  readonly leases: {
    readonly count: number
    readonly soonest: readonly {
      readonly id: string
      readonly ttlSeconds: number
      readonly expiresAt: number
      readonly keys: number
    }[]
  }
  readonly counters: Readonly<Record<string, number>>
  /** Newest first. */
  readonly operations: readonly EtcdOperation[]
}

export interface EtcdOperation {
  /** Its place in the Raft log. */
  readonly index: number
  readonly term: number
  /** How many keys it wrote or deleted. */
  readonly changedKeys: number
  /** The key's version afterwards: 1 if it was created, 0 if it was deleted. */
  readonly version: number
  readonly time: number
  readonly revision: number
  readonly type: string
  readonly key: string
  readonly outcome: string
}

/** A committed entry in the history. */
export interface EtcdWrite extends EtcdOperation {
  /** The user's command, or a component's name. */
  readonly client: string
  readonly isUsers: boolean
  /** The resource of the API request, with its subresource. '' if the client called etcd itself. */
  readonly resource: string
  readonly clusterId: string
  /** The voting members. `appliedAt` is absent for one that has not been seen to apply the entry. */
  readonly members: readonly { readonly name: string; readonly isLeader: boolean; readonly appliedAt?: number }[]
}

export interface RaftView {
  readonly role: 'follower' | 'pre-candidate' | 'candidate' | 'leader' | 'learner'
  readonly vote: string
  /** The members that granted a vote in the current election. */
  readonly votes: readonly string[]
  readonly lastIndex: number
  readonly members: readonly {
    readonly id: string
    readonly name: string
    readonly peerUrl: string
    readonly isLearner: boolean
  }[]
  /** On the leader. `inFlight` counts entries sent and not yet acknowledged. */
  readonly followers: readonly { readonly id: string; readonly match: number; readonly inFlight: number }[]
  readonly entries: readonly { readonly index: number; readonly term: number; readonly text: string }[]
  readonly elections: readonly SentMessage[]
  readonly appends: readonly SentMessage[]
}

export interface SentMessage {
  readonly time: number
  readonly to: string
  readonly term: number
  readonly text: string
}
