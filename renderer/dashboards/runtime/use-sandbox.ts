import { computed, reactive, type Ref } from 'vue'
import { machineOf } from '../../../preload/contract/process-id.ts'
import type { CriRecord, CriView } from '../../../preload/contract/topics/node.ts'
import { isSystemPod } from '../../shared/api/system-names.ts'
import { isAvailable } from '../../shared/bridge/availability.ts'
import { useRecords, type Part, type RecordOf } from '../../shared/stores/part.ts'
import { useNodeRecords } from '../node/use-node-records.ts'
import { presentRecord, sandboxesOf, withUsage } from './runtime-story.ts'

/** The pod that the runtime's picture draws. Reactive, so do not destructure it. */
export interface DrawnSandbox {
  /** The work that is drawn. Without it, the pod is drawn as it stands. */
  readonly record: RecordOf<'cri-call'> | undefined
  readonly pod: CriRecord | undefined
  readonly isLoading: boolean
  /** The user follows a pod. */
  readonly isFollowing: boolean
}

/** `chosen` is a pod that the user chose among the node's, as `namespace/name`. */
export function useSandbox(
  part: Part<'cri-call'>,
  machine: () => string,
  view: () => CriView | undefined,
  chosen: Readonly<Ref<string | undefined>>,
): DrawnSandbox {
  const own = useNodeRecords(part, 'cri-call', machine)
  const record = computed(() =>
    chosen.value === undefined ? own.shown : own.records.findLast(({ facts }) => facts.pod === chosen.value),
  )
  const isLive = computed(() => isAvailable('observe.topic'))
  const past = useRecords(() =>
    !isLive.value && !record.value ? { kinds: ['cri-call' as const], machine: machine(), limit: 60 } : undefined,
  )

  /** In the past, each pod stands as its last record left it. */
  function pastPod(): CriRecord | undefined {
    const here = past.records.filter(({ process }) => machineOf(process) === machine())
    const pods = [...new Map(here.map(({ facts }) => [facts.pod, facts])).values()].filter(({ sandbox }) => sandbox)
    const facts =
      pods.find(({ pod }) => pod === own.pod) ?? pods.findLast(({ pod }) => !isSystemPod(pod!)) ?? pods.at(-1)
    return facts && { ...facts, calls: [] }
  }
  const pod = computed(() => {
    const present = view()
    if (own.isLoading) return undefined
    if (record.value) return withUsage(record.value.facts, present)
    if (!present) return pastPod()
    return presentRecord(present, chosen.value ?? own.pod) ?? presentRecord(present, sandboxesOf(present)[0]?.pod)
  })
  const isLoading = computed(() => own.isLoading || (!isLive.value && !record.value && past.isLoading))
  return reactive({ record, pod, isLoading, isFollowing: computed(() => own.pod !== undefined) }) as DrawnSandbox
}
