<script setup lang="ts">
import { computed } from 'vue'
import { keyOf } from '../../../main/api/machinery/object.ts'
import type { Decision, QueuesView } from '../../../preload/contract/topics/scheduler.ts'
import { useCluster } from '../../shared/stores/cluster.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import DependencyFault from '../picture/DependencyFault.vue'
import PodChip from '../picture/PodChip.vue'
import QueueTray from '../picture/QueueTray.vue'

/** The pods that wait for the scheduler, and those that it placed last. Without `queues`, the API says which wait. */
const props = defineProps<{
  queues: QueuesView | undefined
  decisions: readonly Decision[]
  chosen: Decision | undefined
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
const shown = computed(() =>
  waiting.value.pods
    .toSorted((a, b) => Number(b === props.chosen?.pod) - Number(a === props.chosen?.pod))
    .slice(0, Math.max(1, props.rows - 2)),
)
const placed = computed(() => {
  const taken = Math.max(1, shown.value.length) + Number(waiting.value.count > shown.value.length)
  return props.decisions
    .filter(({ outcome }) => outcome === 'bound')
    .slice(0, Math.max(0, Math.min(6, props.rows - taken)))
})
function chooser(pod: string): (() => void) | undefined {
  const decision = props.decisions.find((each) => each.pod === pod)
  return decision && (() => navigation.adjust({ path: [String(decision.id)] }))
}
</script>

<template>
  <div class="pods" data-part="queue">
    <h2 class="heading"><i class="step">1</i>Queue <small>pods without a node</small></h2>
    <DependencyFault component="api-server" />
    <QueueTray label="Waiting pods" :count="waiting.count" :shown="shown.length" empty="No pod is waiting">
      <PodChip
        v-for="pod in shown"
        :key="pod"
        :pod="pod"
        mark="pending"
        :lit="pod === chosen?.pod"
        :data-anchor="pod === chosen?.pod ? 'source' : undefined"
        :on-choose="chooser(pod)"
      />
    </QueueTray>
    <h2 v-if="placed.length > 0" class="heading placed">Placed last</h2>
    <PodChip
      v-for="each in placed"
      :key="each.id"
      :pod="each.pod"
      mark="completed"
      :lit="each.id === chosen?.id"
      :data-anchor="each.id === chosen?.id ? 'source' : undefined"
      @choose="navigation.adjust({ path: [String(each.id)] })"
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
