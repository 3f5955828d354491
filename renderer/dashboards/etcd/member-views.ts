import { computed, effectScope, shallowRef, watch, type ComputedRef, type Ref } from 'vue'
import type { EtcdView, RaftView } from '../../../preload/contract/topics/etcd.ts'
import { useComponents } from '../../shared/stores/components.ts'
import { useTopic, type TopicView } from '../../shared/stores/topic.ts'
import { leaderOf } from './members.ts'

interface MemberViews {
  /** By node name. */
  readonly views: ComputedRef<ReadonlyMap<string, EtcdView>>
  /** Like `views`, with the last state of stopped members. */
  readonly known: ComputedRef<ReadonlyMap<string, EtcdView>>
  /** The last known member list. Kept when members stop, so that the user can restart them. */
  readonly roster: Ref<RaftView['members']>
}

export function useMemberViews(): MemberViews {
  const components = useComponents()
  const scope = effectScope()
  const topics = shallowRef(new Map<string, TopicView<'etcd'>>())
  watch(
    () => components.instancesOf('etcd'),
    (instances) => {
      for (const { processId, machine } of instances)
        if (!topics.value.has(machine))
          topics.value = new Map(topics.value).set(
            machine,
            scope.run(() => useTopic(() => processId, 'etcd'))!,
          )
    },
    { immediate: true },
  )
  const known = computed(
    () =>
      new Map(
        [...topics.value].flatMap(([machine, { value }]) => (value.value ? [[machine, value.value] as const] : [])),
      ),
  )
  const views = computed(
    () => new Map([...known.value].filter(([machine]) => topics.value.get(machine)!.state.value === 'live')),
  )
  const roster = shallowRef<RaftView['members']>([])
  watch(known, () => {
    const all = views.value.size > 0 ? views.value : known.value
    const newest = leaderOf(all.values()) ?? [...all.values()].sort((a, b) => b.appliedIndex - a.appliedIndex)[0]
    if (newest) roster.value = newest.raft.members
  })
  return { views, known, roster }
}
