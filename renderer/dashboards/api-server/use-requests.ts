import { computed, reactive } from 'vue'
import { useRecords } from '../../shared/stores/part.ts'
import { useSubject } from '../../shared/stores/subject.ts'
import { useWork } from '../../shared/stores/work.ts'
import { merged } from '../picture/merged-records.ts'
import { useAskedRecord } from '../picture/use-asked-record.ts'
import { leadingSpanIds, mainRequest, steppedRequests, type RequestRecord } from './shown-requests.ts'

/** The requests of the dashboard's subject. Reactive, so do not destructure it. */
export interface SubjectRequests {
  /** The leading requests and the shown one, oldest first. */
  readonly listed: readonly RequestRecord[]
  /** Absent while the API server had no work. */
  readonly shown: RequestRecord | undefined
  readonly isLoading: boolean
  pick(record: RequestRecord): void
}

export function useRequests(): SubjectRequests {
  const subject = useSubject()
  const work = useWork()
  const asked = useAskedRecord('api-server', 'request')
  const { part } = asked
  const leading = useRecords(() =>
    part.hasSubject && work.done
      ? { kinds: ['request'], subject: subject.current, spanIds: leadingSpanIds(work.done), limit: 100 }
      : undefined,
  )
  const stepped = computed(() => steppedRequests(merged(leading.records, part.records), work.steps))
  const isLoading = computed(() => part.isLoading || (part.hasSubject && work.done !== undefined && leading.isLoading))
  const shown = computed(
    () => asked.record ?? (isLoading.value ? undefined : mainRequest(stepped.value, subject.current, subject.line)),
  )
  return reactive({
    listed: computed(() => (shown.value ? merged(stepped.value, [shown.value]) : [])),
    shown,
    isLoading,
    pick: (record: RequestRecord) => asked.pick(record),
  })
}
