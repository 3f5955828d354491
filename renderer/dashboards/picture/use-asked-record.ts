import { computed, reactive, shallowRef } from 'vue'
import type { ComponentName } from '../../../preload/contract/components.ts'
import type { RecordKind } from '../../../preload/contract/topics/records.ts'
import { viewedAt } from '../../shared/bridge/past.ts'
import { usePart, type Part, type RecordOf } from '../../shared/stores/part.ts'
import { usePlayer } from '../../shared/stores/player.ts'
import { useWork } from '../../shared/stores/work.ts'
import { namesRecords } from './merged-records.ts'

/** For a component that takes part in almost every step. Reactive, so do not destructure it. */
export interface AskedRecord<K extends RecordKind> {
  readonly part: Part<K>
  /** The user's pick, else the record of the story's step. Without it, the picture chooses. */
  readonly record: RecordOf<K> | undefined
  /** Picks a record inside the picture, as the arrows and the list of work do. */
  pick(record: RecordOf<K>, isIntermediate?: boolean): void
}

export function useAskedRecord<K extends RecordKind>(component: ComponentName, kind: K): AskedRecord<K> {
  const player = usePlayer()
  const work = useWork()
  const part = usePart(component, [kind])
  const clicked = shallowRef<RecordOf<K>>()
  const record = computed<RecordOf<K> | undefined>((before) => {
    if (!part.hasSubject) return undefined
    const { pick, time = 0 } = work.picked ?? {}
    if (pick?.kind !== kind || time > (viewedAt.value ?? Infinity))
      return namesRecords(player.step) ? part.focus.at(-1) : undefined
    // The last record stays until the picked one has arrived.
    return part.picked ?? (clicked.value?.key === pick.key ? clicked.value : before)
  })
  function pick(picked: RecordOf<K>, isIntermediate = false): void {
    const { key, time, process } = picked
    clicked.value = picked
    work.pick({ label: key, pick: { kind, key }, time, process, isIntermediate })
  }
  return reactive({ part, record, pick }) as AskedRecord<K>
}
