import type { StoryStep } from '../../../preload/contract/story.ts'
import type { Subject } from '../../../preload/contract/history.ts'
import { queryKeys } from '../../../main/explain/observer/feeds/etcd-keys.ts'
import { workOf } from '../../../main/explain/story/work/work.ts'
import { leadingSpanIds, mainRequest, steppedRequests } from '../../../renderer/dashboards/api-server/shown-requests.ts'
import { mainWrite } from '../../../renderer/dashboards/etcd/log-entries.ts'
import { merged, namesRecords } from '../../../renderer/dashboards/picture/merged-records.ts'
import { commandsOf } from '../../../main/explain/observer/history/selection.ts'
import { recordsOf } from './history.ts'
import type { SimulatedLab } from './simulated-lab.ts'

type Lab = Pick<SimulatedLab, 'cluster'>

interface Position {
  readonly subject: Subject
  readonly step?: StoryStep | undefined
  readonly at?: number | undefined
}

export const commandOf = ({ cluster }: Lab, id: string | undefined) =>
  cluster.observer.history.commands.get(id ?? '')?.summary()

/** The request that `useRequests` shows. */
export function shownRequest(lab: Lab, { subject, step, at }: Position) {
  const { history } = lab.cluster.observer
  const part = recordsOf(lab, 'request', { subject, at, step: step?.focus, limit: 30 })
  if (namesRecords(step)) return part.focus.at(-1)
  const work = workOf(history, { component: 'api-server', subject, at })
  const leading = recordsOf(lab, 'request', { subject, at, spanIds: leadingSpanIds(work), limit: 100 })
  const line = commandsOf(history, subject).map((command) => command.summary())
  return mainRequest(steppedRequests(merged(leading.records, part.records), work.steps), subject, line)
}

/** The write that `useShownKeys` tells. */
export function shownWrite(lab: Lab, { subject, step, at }: Position) {
  const part = recordsOf(lab, 'etcd-write', { subject, at, step: step?.focus, limit: 30 })
  if (namesRecords(step)) return part.focus.at(-1)
  const { changed, opened } = queryKeys(lab.cluster.observer.history, undefined, { subject, at })
  return changed.find(({ record }) => record.facts.key === opened?.key)?.record ?? mainWrite(part.records)
}
