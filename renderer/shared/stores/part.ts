import { machineOf } from '../../../preload/contract/process-id.ts'
import { computed, reactive } from 'vue'
import type { ComponentName } from '../../../preload/contract/components.ts'
import type { HistoryRecord, RecordList, RecordQuery } from '../../../preload/contract/history.ts'
import type { RecordKind } from '../../../preload/contract/topics/records.ts'
import { viewedAt } from '../bridge/past.ts'
import { useLatest } from '../bridge/stream.ts'
import { useCluster } from './cluster.ts'
import { usePlayer } from './player.ts'
import { useSubject } from './subject.ts'
import { useWork } from './work.ts'

/** A record of any of these kinds. Its `kind` tells the type of its facts. */
export type RecordOf<K extends RecordKind> = { [Each in K]: HistoryRecord<Each> }[K]

export interface Records<K extends RecordKind> extends Omit<RecordList, 'records' | 'focus'> {
  readonly records: readonly RecordOf<K>[]
  readonly focus: readonly RecordOf<K>[]
  readonly isLoading: boolean
}

/**
 * A component's part in the window's subject, at the viewed time. It has no records while the component is idle, and
 * the picture then draws the present. Reactive, so do not destructure it.
 */
export interface Part<K extends RecordKind> extends Records<K> {
  /** False while the component is idle. */
  readonly hasSubject: boolean
  /** The record that the user clicked in the list of its work. It is the `focus` too. */
  readonly picked: RecordOf<K> | undefined
  /** Where the component worked on the subject. For a node's component, a followed pod's node counts too. */
  readonly machine: string | undefined
  /** Changes with the subject, the step, the pick and Now, so that a picture can forget what the user chose in it. */
  readonly position: string
}

const nodeComponents: ReadonlySet<ComponentName> = new Set(['kubelet', 'runtime', 'kube-proxy'])

/** Records from the history, by default at the viewed time. The last ones stay until the next arrive. */
export function useRecords<K extends RecordKind>(
  query: () => (Omit<RecordQuery, 'kinds'> & { readonly kinds: readonly K[] }) | undefined,
): Records<K> {
  const { value: latest } = useLatest('observe.records', () => {
    const wanted = query()
    return wanted && { ...wanted, at: wanted.at ?? viewedAt.value }
  })
  const list = computed<RecordList | undefined>((before) => latest.value ?? (query() && before))
  return reactive({
    records: computed(() => list.value?.records ?? []),
    focus: computed(() => list.value?.focus ?? []),
    total: computed(() => list.value?.total ?? 0),
    partial: computed(() => list.value?.partial ?? false),
    isLoading: computed(() => list.value === undefined),
  }) as Records<K>
}

export function usePart<K extends RecordKind>(component: ComponentName, kinds: readonly K[], limit = 30): Part<K> {
  const cluster = useCluster()
  const player = usePlayer()
  const subject = useSubject()
  const work = useWork()
  const isOwnStep = computed(() => player.step?.component === component)
  const list = useRecords(() => {
    if (work.isIdle || !subject.current) return undefined
    const focus = player.step?.focus
    return {
      kinds,
      limit,
      subject: subject.current,
      step: focus && (isOwnStep.value ? focus : { ...focus, time: undefined }),
      pick: work.picked?.pick,
    }
  })
  const hasSubject = computed(() => !work.isIdle && subject.current !== undefined)
  const picked = computed(() =>
    list.focus.find(({ kind, key }) => kind === work.picked?.pick.kind && key === work.picked.pick.key),
  )
  const node = computed(() => {
    const { kind, namespace, name } = subject.object ?? {}
    if (!nodeComponents.has(component) || kind === 'Node') return nodeComponents.has(component) ? name : undefined
    const pod =
      kind === 'Pod' && cluster.pods.find(({ metadata }) => metadata.name === name && metadata.namespace === namespace)
    return pod ? (pod.spec as { nodeName?: string } | undefined)?.nodeName : undefined
  })
  return reactive({
    records: computed(() => list.records),
    focus: computed(() => list.focus),
    total: computed(() => list.total),
    partial: computed(() => list.partial),
    isLoading: computed(() => hasSubject.value && (list.isLoading || work.isLoading)),
    hasSubject,
    picked,
    machine: computed(() => {
      if (picked.value) return machineOf(picked.value.process)
      const ofStep = isOwnStep.value && player.step && machineOf(player.step.process)
      const last = list.focus.at(-1)
      return ofStep || node.value || (last && subject.current ? machineOf(last.process) : undefined)
    }),
    position: computed(() => JSON.stringify([subject.current, player.step?.key, work.picked?.pick, subject.showsNow])),
  }) as Part<K>
}
