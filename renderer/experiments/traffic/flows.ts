import type { TrafficPath, TrafficRunState, TrafficTarget } from '../../../preload/contract/traffic.ts'

/** One request path through the cluster. `ok` and `failed` are requests per second. */
export interface TrafficFlow extends TrafficPath {
  readonly target: TrafficTarget
}

const none: readonly TrafficFlow[] = []

export function flowsOf(runs: readonly TrafficRunState[]): readonly TrafficFlow[] {
  const flows = runs
    .filter(({ run }) => run.stoppedAt === undefined)
    .flatMap(({ run, recent }) => {
      const seconds = Math.max(1, (recent.to - Math.max(recent.from, run.startedAt)) / 1_000)
      return recent.paths.map((path) => ({
        ...path,
        target: run.target,
        ok: path.ok / seconds,
        failed: path.failed / seconds,
      }))
    })
  return flows.length > 0 ? flows : none
}
