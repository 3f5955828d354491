import { reasonText } from '../../../main/explain/story/share/caption.ts'
import { storySnapshots } from '../../../main/cluster/lab-snapshot.ts'
import { tellStory } from '../../../main/explain/story/story.ts'
import { queryRecords } from '../../../main/explain/observer/history/selection.ts'
import { mapSteps, type Chapter, type StoryStep, type Story } from '../../../preload/contract/story.ts'
import type { HistoryRecord, RecordQuery, Subject } from '../../../preload/contract/history.ts'
import type { RecordKind } from '../../../preload/contract/topics/records.ts'
import { unmarked } from '../../../main/text/marked-text.ts'
import type { SimulatedLab } from './simulated-lab.ts'

type Lab = Pick<SimulatedLab, 'cluster'>

export const lastCommand = ({ cluster }: Lab): Subject => ({
  type: 'command',
  id: cluster.observer.history.commands.list().find(({ origin }) => origin !== 'cluster')!.id,
})

export const allChapters = ({ chapters, also }: Story): Chapter[] => [...chapters, ...(also?.chapters ?? [])]

/** Removes the marks of names, for a test that reads a story's facts. The outcome's sentence gets all its reasons. */
export function unmarkedStory(story: Story): Story {
  const { outcome, also, ...rest } = mapSteps(story, (step) => ({ ...step, sentence: unmarked(step.sentence) }))
  const { problem } = outcome
  return {
    ...rest,
    outcome: {
      ...outcome,
      ...(problem && { problem: { ...problem, advice: unmarked(problem.advice) } }),
      title: unmarked(outcome.title),
      sentence: unmarked(reasonText(outcome)),
      ended: undefined,
    },
    ...(also && { also: { ...also, summary: unmarked(also.summary) } }),
  }
}

/** Without marks, and with the steps of all its chapters, those under Also last. */
export function storyOf(
  { cluster }: Lab,
  subject: Subject,
  at?: number,
  everyStep = false,
): Story & { steps: StoryStep[] } {
  const query = { subject, at, deltas: true, board: true, everyStep }
  const story = unmarkedStory(tellStory(cluster.observer.history, query, storySnapshots(cluster)))
  return { ...story, steps: allChapters(story).flatMap(({ steps }) => steps) }
}

export function recordsOf<K extends RecordKind>(
  { cluster }: Lab,
  kind: K,
  query: Partial<RecordQuery> = {},
): { records: HistoryRecord<K>[]; focus: HistoryRecord<K>[]; total: number; partial: boolean } {
  return queryRecords(cluster.observer.history, { kinds: [kind], limit: 200, ...query }) as never
}
