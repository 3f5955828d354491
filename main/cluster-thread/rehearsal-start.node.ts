import type { ExactMoment } from '../../preload/contract/moment.ts'
import type { RehearsalRun } from '../../preload/contract/rehearsal.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { epochOf } from '../experiments/rehearsal/input/cluster-spec.ts'
import { keysOf } from '../experiments/rehearsal/run/keys.node.ts'
import { performRun, rehearsalLabel } from '../experiments/rehearsal/run/run.ts'
import type { ReplayRefusal, RunStart } from '../experiments/replay/recording.ts'
import type { InputHandlers } from '../experiments/replay/replay.ts'
import type { FromThread, RehearsalStart } from './thread.ts'

const sliceEvents = 2_000
const progressPeriodMs = 100

export function runStartOf({ run }: RehearsalStart): RunStart {
  return { epoch: epochOf(run), pki: keysOf(run), revisionFloor: undefined }
}

/** Lets a branch of a replay start the same run. */
export function rehearsalHandlers(cluster: Cluster, post: (message: FromThread) => void): InputHandlers {
  return { [rehearsalLabel]: (run) => perform(cluster, run as RehearsalRun, post) }
}

/** Runs a booted cluster through a rehearsal's run at full speed, up to its pause. */
export async function runToPause(
  cluster: Cluster,
  { run, pauseAtMs }: RehearsalStart,
  { post, isCancelled }: { post: (message: FromThread) => void; isCancelled: () => boolean },
): Promise<ExactMoment | ReplayRefusal> {
  const { kernel } = cluster
  const epoch = epochOf(run)
  const time = epoch + pauseAtMs
  kernel.input(rehearsalLabel, run, () => perform(cluster, run, post))
  let postedAt = -Infinity
  for (let before = -1; kernel.executed > before;) {
    before = kernel.executed
    await kernel.runUntil(time, sliceEvents)
    if (isCancelled()) return { refusal: 'cancelled', message: 'the replay was cancelled' }
    if (performance.now() - postedAt < progressPeriodMs) continue
    post({ type: 'replaying', progress: { fraction: (kernel.now() - epoch) / (pauseAtMs || 1), time: kernel.now() } })
    postedAt = performance.now()
  }
  return { time, events: kernel.executed }
}

/** The user may change the lab in ways that the scenario cannot continue from. */
function perform(cluster: Cluster, run: RehearsalRun, post: (message: FromThread) => void): void {
  performRun(cluster, run).catch((error: unknown) => {
    const reason = error instanceof Error ? error.message : String(error)
    post({ type: 'warning', message: `The rehearsal's scenario stopped: ${reason}` })
  })
}
