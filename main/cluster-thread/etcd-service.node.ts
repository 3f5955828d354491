import { BridgeError } from '../../preload/contract/bridge.ts'
import type { EtcdCalls, EtcdHistory, EtcdRange } from '../../preload/contract/etcd.ts'
import type { ArgumentOf } from '../../preload/contract/services.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { rangeOfPrefix } from '../cluster/external-input/etcd-client.ts'
import { versionsOf } from '../cluster/external-input/key-history.ts'
import { bounded } from './bounded.node.ts'

const etcdValueBytesMax = 256 * 1024

/** Reads a key range, as `etcdctl get --prefix` on the control-plane node would. */
export function readEtcd(
  cluster: Cluster,
  { prefix, limit, values }: { prefix: string; limit: number; values?: boolean },
): Promise<EtcdRange> {
  if (typeof prefix !== 'string') throw new BridgeError({ code: 'invalid', message: 'a prefix is required' })
  const count = bounded(limit, 1, values ? 100 : 10_000)
  return new Promise((resolve, reject) => {
    cluster.inputs.enter('etcd-range', { prefix, limit: count }, () => {
      rangeOfPrefix(cluster, prefix, count).then(
        (response) =>
          resolve({
            revision: response.header.revision,
            count: response.count,
            keys: response.kvs.map(({ key, createRevision, modRevision, version, lease, value }) => ({
              key,
              createRevision,
              modRevision,
              version,
              lease: lease.toString(16),
              valueBytes: value.length,
              ...(values ? { value: new TextDecoder().decode(value.subarray(0, etcdValueBytesMax)) } : {}),
            })),
          }),
        (error: unknown) =>
          reject(
            new BridgeError({ code: 'unavailable', message: error instanceof Error ? error.message : String(error) }),
          ),
      )
    })
  })
}

/**
 * Reads a key's versions, as `etcdctl get --rev` on the control-plane node would, and adds the request that wrote each.
 */
export function readHistory(
  cluster: Cluster,
  { key, limit, atRevision = 0 }: ArgumentOf<EtcdCalls['etcd.history']>,
): Promise<EtcdHistory> {
  if (typeof key !== 'string' || key === '') throw new BridgeError({ code: 'invalid', message: 'a key is required' })
  const wanted = { key, limit: bounded(limit, 1, 100), atRevision: bounded(atRevision, 0, Number.MAX_SAFE_INTEGER) }
  return new Promise((resolve, reject) => {
    cluster.inputs.enter('etcd-history', wanted, () => {
      versionsOf(cluster, key, wanted.limit, wanted.atRevision).then(
        ({ revision, versions, end }) =>
          resolve({
            revision,
            end,
            versions: versions.map(({ modRevision, version, value }) => {
              const write = cluster.observer.recorders?.writes.of(key, modRevision)
              return {
                modRevision,
                version,
                valueBytes: value.length,
                value: new TextDecoder().decode(value.subarray(0, etcdValueBytesMax)),
                ...(write && { write }),
              }
            }),
          }),
        (error: unknown) =>
          reject(
            new BridgeError({ code: 'unavailable', message: error instanceof Error ? error.message : String(error) }),
          ),
      )
    })
  })
}
