import { computed, reactive } from 'vue'
import type { WorkItem } from '../../../preload/contract/work.ts'
import { useRecords, type RecordOf } from '../../shared/stores/part.ts'
import { useSubject } from '../../shared/stores/subject.ts'
import { useWork } from '../../shared/stores/work.ts'

/** Reactive, so do not destructure it. */
export interface WorkRequest {
  readonly record: RecordOf<'request'> | undefined
  readonly isLoading: boolean
}

/** Finds the work to draw if only the API server recorded it. `usual` gives the item to draw until the user picks one. */
export function useWorkRequest(usual: (steps: readonly WorkItem[]) => WorkItem | undefined): WorkRequest {
  const subject = useSubject()
  const work = useWork()
  const pick = computed(() => {
    const item = work.picked ?? usual(work.steps)
    return item?.pick.kind === 'request' ? item.pick : undefined
  })
  const list = useRecords(
    () => pick.value && { kinds: ['request' as const], subject: subject.current, pick: pick.value, limit: 1 },
  )
  return reactive({
    record: computed(() => list.focus.find(({ key }) => key === pick.value?.key)),
    isLoading: computed(() => pick.value !== undefined && list.isLoading),
  }) as WorkRequest
}
