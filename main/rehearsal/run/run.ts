import type { RehearsalRun } from '../../../preload/contract/rehearsal.ts'
import type { Cluster } from '../../cluster/cluster.ts'

/** The label of the recorded input that starts a run. Its data is the `RehearsalRun`. */
export const rehearsalLabel = 'rehearsal'

/**
 * Performs one run in a new cluster that was made with `specOf(run)`, `epochOf(run)` and `keysOf(run)`. Call it in the
 * event of an input that is entered right after `cluster.boot()`, before the kernel has run:
 *
 *     cluster.kernel.input(rehearsalLabel, run, () => void performRun(cluster, run))
 *
 * Everything else happens on the virtual clock. A `ReplayPoint` is at `epochOf(run) + pauseAtMs`.
 */
export async function performRun(cluster: Cluster, run: RehearsalRun): Promise<unknown> {
  await cluster.ready
  throw new Error(`the scenario ${run.scenario} is not implemented`)
}
