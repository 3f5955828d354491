import { EtcdError, type KeyValue } from '../../control-plane/etcd/client.ts'
import { externalEtcdClient, type EtcdHosts } from './etcd-client.ts'

export interface KeyVersions {
  /** The store's revision when the newest version was read. */
  readonly revision: number
  /** Newest first. */
  readonly versions: readonly KeyValue[]
  readonly end: 'created' | 'compacted' | 'limit'
}

/**
 * Reads a key's versions, newest first, back to its creation or the compacted revision. Each read is at the revision
 * just before the previous result's modRevision. `atRevision` 0 starts at the current revision. Call inside an event.
 */
export async function versionsOf(
  cluster: EtcdHosts,
  key: string,
  limit: number,
  atRevision: number,
): Promise<KeyVersions> {
  const client = externalEtcdClient(cluster)()
  if (!client) throw new EtcdError('unavailable', 'the control-plane node is off')
  const versions: KeyValue[] = []
  let revision = 0
  let at = atRevision
  while (versions.length < limit) {
    try {
      const { header, kvs } = await client.range(at === 0 ? { key } : { key, revision: at })
      revision ||= header.revision
      const found = kvs[0]
      if (!found) return { revision, versions, end: 'created' }
      versions.push(found)
      if (found.modRevision === found.createRevision) return { revision, versions, end: 'created' }
      at = found.modRevision - 1
    } catch (error) {
      if (error instanceof EtcdError && error.code === 'compacted') return { revision, versions, end: 'compacted' }
      throw error
    }
  }
  return { revision, versions, end: 'limit' }
}
