import { computed } from 'vue'
import { useSubject } from '../../shared/stores/subject.ts'
import { useWork } from '../../shared/stores/work.ts'
import type { DrawnRecord } from '../picture/drawn-record.ts'

/** Tells whether a picture may open on a record of the subject: the arrows step to it, or the subject's story is open. */
export function useIsWork(): (record: DrawnRecord) => boolean {
  const subject = useSubject()
  const work = useWork()
  const steps = computed(() => new Set(work.steps.map(({ pick }) => `${pick.kind} ${pick.key}`)))
  return ({ kind, key }) => subject.isOpen || steps.value.has(`${kind} ${key}`)
}
