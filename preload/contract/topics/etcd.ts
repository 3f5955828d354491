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
