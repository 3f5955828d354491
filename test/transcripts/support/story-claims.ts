/** Holds the orders, counts, named waits and pictures of every recorded story against its cluster. */
import type { Cluster } from '../../../main/cluster/cluster.ts'
import type { Story } from '../../../preload/contract/story.ts'
import { ApiHistory } from '../../simulation/stories/api-history.ts'
import { judgeCounts, judgeSequences } from '../../simulation/stories/chapter-claims.ts'
import { MachineHistory } from '../../simulation/stories/machine-history.ts'
import { judgeNumberOrder, judgeNumberRows } from '../../simulation/stories/number-claims.ts'
import { RequestHistory } from '../../simulation/stories/request-claims.ts'
import { judgeEnd, judgeStates, type Records } from '../../simulation/stories/state-claims.ts'
import { judgeWaits, type Check } from '../../simulation/stories/wait-claims.ts'

/** For each claim since it was last emptied: why it is false, or ''. */
export const judged: string[] = []

const recordsOf = new WeakMap<Cluster, Records>()

/** Call it before the cluster boots. */
export function watchApi(cluster: Cluster): void {
  recordsOf.set(cluster, {
    cluster,
    api: new ApiHistory(cluster),
    machines: new MachineHistory(cluster),
    requests: new RequestHistory(cluster),
  })
}

export function judgeClaims(story: Story, id: string, cluster: Cluster): void {
  const records = recordsOf.get(cluster)!
  const check: Check = (claim, holds, truth) =>
    void judged.push(holds ? '' : `${story.outcome.title}: "${claim}" But ${truth}`)
  for (const judge of [judgeSequences, judgeCounts, judgeWaits]) judge(story, records.api, check)
  for (const judge of [judgeNumberOrder, judgeNumberRows]) judge(story, check)
  for (const judge of [judgeStates, judgeEnd]) judge(story, id, records, check)
}
