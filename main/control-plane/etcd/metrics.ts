import { textResponse, type HttpHandler } from '../../kernel/http.ts'
import { serveWeb } from '../../kernel/web-server.ts'
import type { Endpoint } from '../../kernel/network/connection.ts'
import type { NetworkStack } from '../../kernel/network/stack.ts'
import type { Scope } from '../../kernel/scope.ts'
import { flushBucketsMs } from './log/flush-times.ts'
import type { Replica } from './replica.ts'

/** Health and Prometheus metrics under etcd's names, as `--listen-metrics-urls` serves them. */
export function serveMetrics(stack: NetworkStack, scope: Scope, { address, port }: Endpoint, replica: Replica): void {
  serveWeb(stack, port, httpHandler(replica), { scope, address })
}

export function httpHandler(replica: Replica): HttpHandler {
  return (exchange) => {
    const [path, query = ''] = exchange.request.path.split('?')
    const hasLeader = replica.log.leader !== ''
    if (path === '/metrics')
      exchange.respond(textResponse(200, metricsText(replica), 'text/plain; version=0.0.4; charset=utf-8'))
    else if (path === '/health') {
      const alarm = [...replica.member.state.alarms].find((name) => !query.includes(`exclude=${name}`))
      const reason = alarm ? `ALARM ${alarm}` : hasLeader || query.includes('serializable=true') ? '' : 'RAFT NO LEADER'
      exchange.respond(
        textResponse(reason ? 503 : 200, JSON.stringify({ health: String(!reason), reason }), 'application/json'),
      )
    } else if (path === '/readyz' && !hasLeader)
      exchange.respond(textResponse(503, '[-]linearizable_read failed: etcdserver: no leader\n'))
    else if (path === '/livez' || path === '/readyz') exchange.respond(textResponse(200, 'ok\n'))
    else if (path === '/version')
      exchange.respond(
        textResponse(
          200,
          JSON.stringify({ etcdserver: replica.member.options.version, etcdcluster: '3.6.0', storage: '3.6.0' }),
          'application/json',
        ),
      )
    else exchange.respond(textResponse(404, '404 page not found\n'))
  }
}

type MetricType = 'counter' | 'gauge'

function metricsText({ member, log, storage: { wal } }: Replica): string {
  const { store, leases } = member.state
  const { counters } = member
  const lines: string[] = []
  const metric = (name: string, type: MetricType, help: string, value: number): void => {
    lines.push(`# HELP ${name} ${help}`, `# TYPE ${name} ${type}`, `${name} ${value}`)
  }
  metric('etcd_debugging_mvcc_current_revision', 'gauge', 'Newest revision', store.revision)
  metric(
    'etcd_debugging_mvcc_compact_revision',
    'gauge',
    'Revision up to which history is compacted',
    store.compactRevision,
  )
  metric('etcd_debugging_mvcc_keys_total', 'gauge', 'Total number of keys.', store.keyCount)
  metric(
    'etcd_debugging_mvcc_watcher_total',
    'gauge',
    'Total number of watchers.',
    member.hub.syncedCount + member.hub.unsyncedCount,
  )
  metric('etcd_debugging_mvcc_slow_watcher_total', 'gauge', 'Watchers that are catching up', member.hub.unsyncedCount)
  metric('etcd_debugging_mvcc_events_total', 'counter', 'Watch events delivered', counters.watchEvents)
  metric('etcd_mvcc_db_total_size_in_bytes', 'gauge', 'Bytes of the database, free space included', store.sizeBytes)
  metric(
    'etcd_mvcc_db_total_size_in_use_in_bytes',
    'gauge',
    'Bytes of the database, without free space',
    store.sizeInUseBytes,
  )
  metric('etcd_mvcc_put_total', 'counter', 'Puts served', member.keyCounts?.puts ?? 0)
  metric('etcd_mvcc_range_total', 'counter', 'Range reads served', counters.ranges)
  metric('etcd_mvcc_txn_total', 'counter', 'Transactions served', counters.txns)
  metric('etcd_mvcc_delete_total', 'counter', 'Deletes served', counters.deletes)
  metric(
    'etcd_server_has_leader',
    'gauge',
    '1 while this member knows a leader, otherwise 0',
    log.leader === '' ? 0 : 1,
  )
  metric('etcd_server_is_leader', 'gauge', '1 on the leader, otherwise 0', log.leading ? 1 : 0)
  metric('etcd_server_leader_changes_seen_total', 'counter', 'Leader transitions observed', log.leaderChanges)
  metric('etcd_server_proposals_committed_total', 'gauge', 'Proposals that a quorum accepted', log.committed)
  metric('etcd_server_proposals_applied_total', 'gauge', 'Proposals applied to the store', member.applied)
  metric('etcd_server_proposals_pending', 'gauge', 'Proposals waiting for a quorum', member.pending)
  metric('etcd_server_proposals_failed_total', 'counter', 'Proposals that failed', counters.proposalsFailed)
  metric('etcd_server_quota_backend_bytes', 'gauge', 'Bytes that the database may grow to', member.options.quotaBytes)
  metric('etcd_server_lease_expired_total', 'counter', 'Leases that expired', counters.leasesExpired)
  metric('etcd_debugging_lease_total', 'gauge', 'Number of leases.', leases.size)
  metric('etcd_disk_wal_write_bytes_total', 'counter', 'Bytes appended to the write-ahead log', wal.bytesWritten)
  const histogram = 'etcd_disk_wal_fsync_duration_seconds'
  lines.push(`# HELP ${histogram} The latency distributions of fsync called by WAL.`, `# TYPE ${histogram} histogram`)
  let below = 0
  flushBucketsMs.forEach((bound, index) => {
    below += log.flushes.buckets[index]!
    lines.push(`${histogram}_bucket{le="${bound / 1_000}"} ${below}`)
  })
  lines.push(
    `${histogram}_bucket{le="+Inf"} ${log.flushes.count}`,
    `${histogram}_sum ${log.flushes.totalMs / 1_000}`,
    `${histogram}_count ${log.flushes.count}`,
  )
  const info = member.options
  lines.push(
    "# HELP etcd_server_version Which version is running. 1 for 'server_version' label with current version.",
    '# TYPE etcd_server_version gauge',
    `etcd_server_version{server_version="${info.version}"} 1`,
  )
  return `${lines.join('\n')}\n`
}
