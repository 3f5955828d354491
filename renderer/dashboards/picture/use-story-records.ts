import { computed, reactive, shallowRef, watch } from 'vue'
import type { ComponentName } from '../../../preload/contract/components.ts'
import type { CommandSummary, Subject } from '../../../preload/contract/history.ts'
import type { RecordKind } from '../../../preload/contract/topics/records.ts'
import { viewedAt } from '../../shared/bridge/past.ts'
import { useCommands } from '../../shared/stores/commands.ts'
import { usePart, useRecords, type Part, type RecordOf } from '../../shared/stores/part.ts'
import { usePlayer } from '../../shared/stores/player.ts'
import { useSubject } from '../../shared/stores/subject.ts'
import { merged, namesRecords } from './merged-records.ts'

/** For a component that takes part in almost every step. Reactive, so do not destructure it. */
export interface StoryRecords<K extends RecordKind> {
  readonly part: Part<K>
  /** One for each step of the story, oldest first. */
  readonly ofSteps: readonly RecordOf<K>[]
  /** The user's pick, else the step's record, else the one that stands for the subject. */
  readonly shown: RecordOf<K> | undefined
  /** The command that led to `shown`. */
  readonly command: CommandSummary | undefined
  readonly isLoading: boolean
  pick(record: RecordOf<K>): void
}

/** Chooses the record that stands for a subject. The records are oldest first. */
export type MainRecord<K extends RecordKind> = (
  records: readonly RecordOf<K>[],
  subject: Subject | undefined,
  command: CommandSummary | undefined,
) => RecordOf<K> | undefined

export function useStoryRecords<K extends RecordKind>(
  component: ComponentName,
  kind: K,
  mainOf: MainRecord<K>,
): StoryRecords<K> {
  const commands = useCommands()
  const player = usePlayer()
  const subject = useSubject()
  const part = usePart(component, [kind])
  const story = useRecords(() => {
    const spanIds = [...new Set(player.steps.flatMap(({ focus }) => focus.spanIds))]
    return subject.current && { kinds: [kind], subject: subject.current, spanIds, limit: 60 }
  })
  const all = computed(() => merged<RecordOf<K>>(story.records, part.records))
  const picked = shallowRef<RecordOf<K>>()
  watch(
    () => part.position,
    () => (picked.value = undefined),
  )
  const isLoading = computed(() => part.isLoading || (part.hasSubject && (story.isLoading || !player.story)))
  const shown = computed((): RecordOf<K> | undefined => {
    const { key, time = 0 } = picked.value ?? {}
    const pick =
      all.value.find((each) => each.key === key) ?? (time <= (viewedAt.value ?? Infinity) ? picked.value : undefined)
    if (pick ?? part.picked) return pick ?? part.picked
    if (namesRecords(player.step)) return part.focus.at(-1)
    return isLoading.value ? undefined : mainOf(all.value, subject.current, subject.command)
  })
  return reactive({
    part,
    ofSteps: computed(() => story.records),
    shown,
    command: computed(() => commands.byId(shown.value?.commandId ?? '')),
    isLoading,
    pick: (record: RecordOf<K>) => void (picked.value = record),
  }) as StoryRecords<K>
}
