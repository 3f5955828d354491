import { groupsOf } from '../../input/workloads.ts'
import type { Stage } from '../observe/stage.ts'
import type { Subject } from '../observe/subject.ts'
import type { Traffic } from '../observe/traffic.ts'

export interface Scene {
  readonly stage: Stage
  readonly traffic: Traffic
  /** Every workload, including those that are skipped or not tested. */
  readonly subjects: readonly Subject[]
}

export interface Scenario {
  /** Why the scenario does not apply to a workload that is Ready. */
  skips?(subject: Subject, stage: Stage): string | undefined
  perform(scene: Scene): Promise<unknown>
}

/** Acts on all workloads at once, but on those that share a Service or a budget one after the other. */
export function onEach({ subjects }: Scene, act: (subject: Subject) => Promise<unknown>): Promise<unknown> {
  return Promise.all(
    groupsOf(subjects).map(async (group) => {
      for (const subject of group) if (subject.isActive) await act(subject)
    }),
  )
}

export const needsSecondNode = (_: Subject, { workers }: Stage): string | undefined =>
  workers.length > 1 ? undefined : 'The cluster has one node, so pods have nowhere else to run.'
