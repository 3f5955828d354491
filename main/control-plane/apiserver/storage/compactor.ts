import type { Process } from '../../../kernel/machine.ts'
import { EtcdError, type EtcdClient } from '../../etcd/client.ts'

/** Upstream's --etcd-compaction-interval. */
const intervalMs = 300_000
/**
 * The key's version counts compactions, and only the server that increments it compacts in that round. Its value is the
 * compacted revision.
 */
const compactKey = 'compact_rev_key'

const encoder = new TextEncoder()

/**
 * Every five minutes, compacts the etcd revisions that are older than five minutes. Follows upstream's etcd3 compactor.
 */
export function startCompactor(process: Process, etcd: EtcdClient): void {
  let seen: Seen = { version: 0, revision: 0 }
  const round = (): void => {
    compact(etcd, seen)
      .then(
        (found) => {
          seen = found
        },
        (error: unknown) => {
          const err = error instanceof Error ? error.message : String(error)
          process.journal.error('etcd: compact failed', { err })
        },
      )
      .finally(arm)
  }
  const arm = (): void => void process.clock.afterUncaused(intervalMs, round)
  arm()
}

/**
 * For a reopened lab, whose runs may all be too short for two rounds: compacts up to the last round or start, so that
 * the history does not grow with every start.
 */
export async function compactEarlierRuns(etcd: EtcdClient): Promise<void> {
  const [last] = (await etcd.range({ key: compactKey })).kvs
  await compact(etcd, { version: last?.version ?? 0, revision: last?.modRevision ?? 0 })
}

/** The compaction key's version and etcd's revision in the previous round. */
interface Seen {
  readonly version: number
  readonly revision: number
}

/** Compacts to the previous round's revision, unless another server already has. */
async function compact(etcd: EtcdClient, { version, revision }: Seen): Promise<Seen> {
  const response = await etcd.txn({
    compare: [{ key: compactKey, target: 'version', result: 'equal', value: version }],
    success: [{ type: 'put', request: { key: compactKey, value: encoder.encode(String(revision)) } }],
    failure: [{ type: 'range', request: { key: compactKey } }],
  })
  const current = response.header.revision
  if (!response.succeeded) {
    const found = response.responses[0]
    const kv = found?.type === 'range' ? found.response.kvs[0] : undefined
    return { version: kv?.version ?? 0, revision: current }
  }
  // The first round has no previous revision.
  if (revision > 0) {
    try {
      await etcd.compact(revision)
    } catch (error) {
      if (!(error instanceof EtcdError) || error.code !== 'compacted') throw error
    }
  }
  return { version: version + 1, revision: current }
}
