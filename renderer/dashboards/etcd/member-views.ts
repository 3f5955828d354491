import { computed, effectScope, shallowRef, watch, type ComputedRef, type Ref } from 'vue'
import type { EtcdView, RaftView } from '../../../preload/contract/topics/etcd.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useTopic, type TopicView } from '../../shared/stores/topic.ts'
import { leaderOf } from './members.ts'

interface MemberViews {
  /** By node name. */
  readonly views: ComputedRef<ReadonlyMap<string, EtcdView>>
  /** The last known member list. Kept when members stop, so that the user can restart them. */
  readonly roster: Ref<RaftView['members']>
}

export function useMemberViews(): MemberViews {
  const lab = useLab()
  const scope = effectScope()
  const topics = shallowRef(new Map<string, TopicView<'etcd'>>())
  watch(
    () => lab.named('etcd'),
    (instances) => {
      for (const { id, machine } of instances)
        if (!topics.value.has(machine))
          topics.value = new Map(topics.value).set(
            machine,
            scope.run(() => useTopic(() => id, 'etcd'))!,
          )
    },
    { immediate: true },
  )
  const views = computed(() => {
    const live = new Map<string, EtcdView>()
    for (const [machine, { state, value }] of topics.value)
      if (state.value === 'live' && value.value) live.set(machine, value.value)
    return live
  })
  const roster = shallowRef<RaftView['members']>([])
  watch(views, (all) => {
    const newest = leaderOf(all.values()) ?? [...all.values()].sort((a, b) => b.appliedIndex - a.appliedIndex)[0]
    if (newest) roster.value = newest.raft.members
  })
  return { views, roster }
}
