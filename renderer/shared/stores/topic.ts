import { computed, type ComputedRef } from 'vue'
import type { TopicName, Topics } from '../../../preload/contract/topics/topics.ts'
import { useLatest } from '../bridge/stream.ts'
import { isPast } from '../bridge/past.ts'
import { useLab } from './lab.ts'

export interface TopicView<T extends TopicName> {
  readonly value: ComputedRef<Topics[T] | undefined>
  /** `absent`: the process is not running, or does not expose the topic. */
  readonly state: ComputedRef<'loading' | 'live' | 'absent'>
}

/** Subscribes to a topic that a process exposes, across process restarts. Topics have no history. */
export function useTopic<T extends TopicName>(processId: () => string | undefined, topic: T): TopicView<T> {
  const lab = useLab()
  const found = computed(() => {
    const id = processId()
    const process = id === undefined || isPast.value ? undefined : lab.process(id)
    return process?.topics.includes(topic) ? process : undefined
  })
  const { value, ended } = useLatest(
    'observe.topic',
    () => found.value && { processId: found.value.id, topic, startedAt: found.value.startedAt },
  )
  return {
    value: computed(() => value.value?.value as Topics[T] | undefined),
    state: computed(() =>
      !found.value
        ? lab.machineryKnown
          ? 'absent'
          : 'loading'
        : value.value
          ? 'live'
          : ended.value
            ? 'absent'
            : 'loading',
    ),
  }
}
