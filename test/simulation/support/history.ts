import { storySnapshots } from '../../../main/cluster/lab-snapshot.ts'
import { tellStory } from '../../../main/explain/story/story.ts'
import { queryRecords } from '../../../main/explain/observer/history/selection.ts'
import type { Chapter, StoryStep, Story } from '../../../preload/contract/story.ts'
import type { HistoryRecord, RecordQuery, Subject } from '../../../preload/contract/history.ts'
import type { RecordKind } from '../../../preload/contract/topics/records.ts'
import type { SimulatedLab } from './simulated-lab.ts'

type Lab = Pick<SimulatedLab, 'cluster'>

export const lastCommand = ({ cluster }: Lab): Subject => ({
  type: 'command',
  id: cluster.observer.history.commands.list().find(({ origin }) => origin !== 'cluster')!.id,
})

export const allChapters = ({ chapters, also }: Story): Chapter[] => [...chapters, ...(also?.chapters ?? [])]

/** With the steps of all its chapters, those under Also last. */
export function storyOf(
  { cluster }: Lab,
  subject: Subject,
  at?: number,
  everyStep = false,
): Story & { steps: StoryStep[] } {
  const story = tellStory(
    cluster.observer.history,
    { subject, at, deltas: true, board: true, everyStep },
    storySnapshots(cluster),
  )
  return { ...story, steps: allChapters(story).flatMap(({ steps }) => steps) }
}

export function recordsOf<K extends RecordKind>(
  { cluster }: Lab,
  kind: K,
  query: Partial<RecordQuery> = {},
): { records: HistoryRecord<K>[]; focus: HistoryRecord<K>[]; total: number; partial: boolean } {
  return queryRecords(cluster.observer.history, { kinds: [kind], limit: 200, ...query }) as never
}
