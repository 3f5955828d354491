import { computed, effectScope, reactive, shallowRef, watch } from 'vue'
import { countText } from '../../../main/text/number.ts'
import type { TopicName, Topics } from '../../../preload/contract/topics/topics.ts'
import { useTopic, type TopicState, type TopicView } from '../../shared/stores/topic.ts'
import type { InstanceChoice } from '../frame/use-instance.ts'
import type { OnNode } from './node-tables.ts'

/** Each node needs a subscription of its own. */
const nodesMax = 20

/** Reactive, so do not destructure it. */
export interface NodeTopics<Value> {
  readonly views: readonly OnNode<{ readonly value: Value }>[]
  /** That of the first node. */
  readonly state: TopicState
  /** Says which nodes are missing from `views`, so that their absence is not read as a zero. */
  readonly gap: string | undefined
}

/** Reads a topic of the chosen instance, or of all nodes. Among all, what a stopped process last said is left out. */
export function useNodeTopics<T extends TopicName>(instance: InstanceChoice, name: T): NodeTopics<Topics[T]> {
  const sources = computed(() =>
    instance.isAll ? instance.all.slice(0, nodesMax) : instance.chosen ? [instance.chosen] : [],
  )
  const topics = shallowRef<readonly OnNode<TopicView<T>>[]>([])
  watch(
    () => sources.value.map(({ processId }) => processId).join(),
    (_, __, onCleanup) => {
      const scope = effectScope(true)
      onCleanup(() => scope.stop())
      topics.value = scope.run(() =>
        sources.value.map(({ machine, processId }) => ({ node: machine, ...useTopic(() => processId, name) })),
      )!
    },
    { immediate: true },
  )
  const isGone = ({ state }: TopicView<T>): boolean =>
    instance.isAll && (state.value === 'last-known' || state.value === 'absent')
  return reactive({
    views: computed(() =>
      topics.value.flatMap((topic) =>
        topic.value.value && !isGone(topic) ? [{ node: topic.node, value: topic.value.value }] : [],
      ),
    ),
    state: computed(() => topics.value[0]?.state.value ?? 'absent'),
    gap: computed(() => {
      const gone = topics.value.filter(isGone).map(({ node }) => node)
      const isCut = instance.isAll && instance.all.length > nodesMax
      const texts = [
        isCut && `Only the first ${nodesMax} of ${countText(instance.all.length)} nodes.`,
        gone.length > 0 && `No answer from ${gone.join(', ')}.`,
      ]
      return texts.filter(Boolean).join(' ') || undefined
    }),
  }) as NodeTopics<Topics[T]>
}
