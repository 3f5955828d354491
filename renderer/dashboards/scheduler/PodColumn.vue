<script setup lang="ts">
import { computed } from 'vue'
import { keyOf } from '../../../main/api/machinery/object.ts'
import type { Decision, QueuesView } from '../../../preload/contract/topics/scheduler.ts'
import { useCluster } from '../../shared/stores/cluster.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import DependencyFault from '../picture/DependencyFault.vue'
import PodChip from '../picture/PodChip.vue'
import QueueTray from '../picture/QueueTray.vue'
import { draggedPodType, type Placement } from './use-placement.ts'

/** The pods that wait for the scheduler, and those that it placed last. Without `queues`, the API says which wait. */
const props = defineProps<{
  queues: QueuesView | undefined
  decisions: readonly Decision[]
  chosen: Decision | undefined
  placement: Placement
  held: boolean
  rows: number
}>()
const cluster = useCluster()
const navigation = useNavigation()
const waiting = computed(() => {
  if (!props.queues) {
    const pods = cluster.podsByNode.get('') ?? []
    return { count: pods.length, pods: pods.slice(0, props.rows).map(keyOf) }
  }
  const { active, backoff, unschedulable, counts } = props.queues
  const pods = [...active, ...backoff, ...unschedulable].map(({ pod }) => pod)
  return { count: counts.active + counts.backoff + counts.unschedulable, pods }
})
const shown = computed(() => {
  const { pods } = waiting.value
  const first = pods.slice(0, Math.max(1, props.rows - (props.held ? 0 : 2)))
  const chosen = pods.find((pod) => pod === props.chosen?.pod)
  return chosen && !first.includes(chosen) ? [chosen, ...first.slice(0, -1)] : first
})
const placed = computed(() => {
  const taken = Math.max(1, shown.value.length) + Number(waiting.value.count > shown.value.length)
  return props.decisions
    .filter(({ outcome }) => outcome === 'bound')
    .slice(0, Math.max(0, Math.min(6, props.rows - taken)))
})
function show({ id }: Decision): void {
  props.placement.choose(undefined)
  navigation.adjust({ path: [String(id)] })
}
function chooser(pod: string): (() => void) | undefined {
  if (props.placement.pods.includes(pod)) return () => props.placement.choose(pod)
  const decision = props.decisions.find((each) => each.pod === pod)
  return decision && (() => show(decision))
}
</script>

<template>
  <div class="pods" data-part="queue">
    <h2 class="heading"><i class="step">1</i>Queue <small>pods without a node now</small></h2>
    <DependencyFault component="api-server" />
    <QueueTray label="Waiting pods" :count="waiting.count" :shown="shown.length" :held="held" empty="No pod is waiting">
      <PodChip
        v-for="pod in shown"
        :key="pod"
        :pod="pod"
        mark="pending"
        :lit="pod === chosen?.pod"
        :data-anchor="pod === chosen?.pod ? 'source' : undefined"
        :on-choose="chooser(pod)"
        :draggable="placement.pods.includes(pod)"
        @dragstart="$event.dataTransfer!.setData(draggedPodType, pod)"
      />
    </QueueTray>
    <h2 v-if="placed.length > 0" class="heading placed">Placed last</h2>
    <PodChip
      v-for="each in placed"
      :key="each.id"
      :pod="each.pod"
      mark="completed"
      :lit="each === chosen"
      :data-anchor="each === chosen ? 'source' : undefined"
      @choose="show(each)"
    />
  </div>
</template>

<style scoped>
.pods {
  display: flex;
  flex-direction: column;
  gap: 4px;
  min-width: 0;
}
.placed {
  margin-top: 6px;
}
</style>
