import { computed, reactive } from 'vue'
import type { RecordKind } from '../../../preload/contract/topics/records.ts'
import { machineOf } from '../../../preload/contract/process-id.ts'
import { useRecords, type Part, type RecordOf } from '../../shared/stores/part.ts'
import { useSubject } from '../../shared/stores/subject.ts'
import { useIsWork } from './use-is-work.ts'

/** A `Part`, for one node. Reactive, so do not destructure it. */
export interface NodeRecords<K extends RecordKind> {
  /** The picked record or the step's, else the subject's last work on this node. Without one, draw the present. */
  readonly shown: RecordOf<K> | undefined
  /** The subject's work on this node, oldest first. */
  readonly records: readonly RecordOf<K>[]
  readonly isLoading: boolean
  /** The followed pod, as `namespace/name`. */
  readonly pod: string | undefined
}

export function useNodeRecords<K extends RecordKind>(part: Part<K>, kind: K, machine: () => string): NodeRecords<K> {
  const subject = useSubject()
  const isWork = useIsWork()
  const list = useRecords(() =>
    part.hasSubject ? { kinds: [kind], subject: subject.current, machine: machine(), limit: 40 } : undefined,
  )
  // A list stays while the next one loads.
  const isHere = ({ process }: RecordOf<K>): boolean => part.hasSubject && machineOf(process) === machine()
  const records = computed(() => list.records.filter(isHere).filter(isWork))
  return reactive({
    shown: computed(() => {
      if (part.picked && isHere(part.picked)) return part.picked
      return part.focus.filter(isHere).findLast(isWork) ?? records.value.at(-1)
    }),
    records,
    isLoading: computed(() => part.hasSubject && (part.isLoading || list.isLoading)),
    pod: computed(() =>
      subject.object?.kind === 'Pod' ? `${subject.object.namespace}/${subject.object.name}` : undefined,
    ),
  }) as NodeRecords<K>
}
