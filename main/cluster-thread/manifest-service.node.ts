import type { ManifestCalls } from '../../preload/contract/manifest-check.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { labSnapshot } from '../cluster/lab-snapshot.ts'
import type { ThreadServices } from './thread-services.node.ts'

/** Answers the window's editor. It only reads, and loads the hints' rules on first use. */
export function manifestCalls(cluster: Cluster): Pick<ThreadServices['calls'], keyof ManifestCalls> {
  return {
    'manifest.check': async (question) => {
      const [{ checkManifest }, { clusterStateOf }] = await Promise.all([
        import('../explain/hints/manifest/check.ts'),
        import('../explain/hints/hinted-state.ts'),
      ])
      return checkManifest(clusterStateOf(cluster, labSnapshot(cluster)), question)
    },
    'manifest.placeRefusal': () => [],
  }
}
