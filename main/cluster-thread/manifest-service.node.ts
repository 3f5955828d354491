import type { ManifestCalls } from '../../preload/contract/manifest-check.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { labSnapshot } from '../cluster/lab-snapshot.ts'
import type { ClientRefusal } from '../control-plane/apiserver/pipeline/client-refusal.ts'
import type { ThreadServices } from './thread-services.node.ts'

/** An error holds its object, so few are kept. An older refusal is read from its Status, as a real cluster's is. */
const errorsMax = 20

/** Answers the window's editor. It only reads, and loads the hints' rules on first use. */
export function manifestCalls(cluster: Cluster): Pick<ThreadServices['calls'], keyof ManifestCalls> {
  /** The errors of the window's last refused writes, by Audit-Id. */
  const errors = new Map<string | undefined, unknown>()
  cluster.kernel.trace.on<ClientRefusal>('client-refusal', (_, { session, auditId, info, error }) => {
    if (session || !['create', 'update', 'patch'].includes(info.verb)) return
    if (errors.set(auditId, error).size > errorsMax) errors.delete(errors.keys().next().value)
  })
  const warn = (error: unknown): void => cluster.options.warn?.(`A manifest's check failed: ${String(error)}`)
  const loadRules = () =>
    Promise.all([import('../explain/hints/manifest/check.ts'), import('../explain/hints/hinted-state.ts')])
  return {
    'manifest.check': async (question) => {
      const [{ checkManifest }, { clusterStateOf }] = await loadRules()
      return checkManifest(clusterStateOf(cluster, labSnapshot(cluster)), question, warn)
    },
    'manifest.placeRefusal': async (question) => {
      const [{ checkManifest }, { clusterStateOf }] = await loadRules()
      const { placeRefusal } = await import('../explain/hints/manifest/refusals.ts')
      const state = clusterStateOf(cluster, labSnapshot(cluster))
      const mistakes = placeRefusal(
        state,
        question,
        checkManifest(state, question, warn),
        errors.get(question.refusal.auditId),
      )
      // A webhook's words may repeat a stored Secret.
      const masked = cluster.observer.secrets.mask()
      return mistakes.map((mistake) => ({ ...mistake, text: masked(mistake.text) }))
    },
  }
}
