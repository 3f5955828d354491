import type { EtcdView } from '../../../preload/contract/topics/etcd.ts'
import { raftView } from './raft-view.ts'
import type { ServerFacts } from './server.ts'

const targetsShown = 60
const leasesShown = 30
const operationsShown = 50

export function etcdView({ replica, sent, connections }: ServerFacts): () => EtcdView {
  const { member, log } = replica
  const { wal, snapshots } = replica.storage
  return () => {
    const { store, leases, alarms } = member.state
    return {
      name: member.options.facts.name,
      memberId: member.options.facts.id,
      clusterId: member.options.clusterId,
      version: member.options.version,
      leader: log.leader,
      raft: raftView(replica, sent),
      raftTerm: log.term,
      committedIndex: log.committed,
      appliedIndex: member.applied,
      pendingProposals: member.pending,
      revision: store.revision,
      compactRevision: store.compactRevision,
      keys: store.keyCount,
      kinds: member.keyCounts?.kinds() ?? [],
      dbSizeBytes: store.sizeBytes,
      dbSizeInUseBytes: store.sizeInUseBytes,
      quotaBytes: member.options.quotaBytes,
      alarms: [...alarms],
      leaderLostAt: log.leaderLostAt,
      connections: connections(),
      wal: {
        segments: wal.segmentCount,
        bytes: wal.bytes,
        bytesWritten: wal.bytesWritten,
        fsyncs: log.flushes.count,
        fsyncMeanMs: log.flushes.count === 0 ? 0 : log.flushes.totalMs / log.flushes.count,
        fsyncNewestMs: log.flushes.newest.slice(-60),
      },
      snapshot: { ...snapshots },
      watchers: {
        synced: member.hub.syncedCount,
        unsynced: member.hub.unsyncedCount,
        targets: member.hub.targets().slice(0, targetsShown),
      },
      leases: {
        count: leases.size,
        soonest: [...leases.all()]
          .sort((a, b) => a.deadline - b.deadline)
          .slice(0, leasesShown)
          .map((lease) => ({
            id: lease.id.toString(16),
            ttlSeconds: lease.ttlSeconds,
            expiresAt: lease.deadline,
            keys: lease.keys.size,
          })),
      },
      counters: { ...member.counters },
      operations: member.operations.recent.slice(-operationsShown).reverse(),
    }
  }
}
