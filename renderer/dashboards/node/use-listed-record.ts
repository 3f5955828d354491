import { computed, shallowRef, watch, type WritableComputedRef } from 'vue'
import type { HistoryRecord } from '../../../preload/contract/history.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { useSubject } from '../../shared/stores/subject.ts'
import { useWork } from '../../shared/stores/work.ts'

/**
 * Holds a record that the user chose in a tab's list. It may be no work for their last command, so the window follows
 * the record's object. The choice ends when the window follows something else, or shows Now.
 */
export function useListedRecord<R extends Pick<HistoryRecord, 'objects'>>(): WritableComputedRef<R | undefined> {
  const navigation = useNavigation()
  const subject = useSubject()
  const work = useWork()
  const chosen = shallowRef<R>()
  watch(
    [() => navigation.following.follow, () => navigation.following.step, () => work.picked],
    ([follow, step, picked]) => {
      if (follow !== chosen.value?.objects[0] || step !== undefined || picked) chosen.value = undefined
    },
  )
  subject.$onAction(({ name }) => name === 'showNow' && (chosen.value = undefined))
  return computed({
    get: () => chosen.value,
    set(record) {
      if (record?.objects[0]) subject.followCommand(record.objects[0])
      chosen.value = record
    },
  })
}
