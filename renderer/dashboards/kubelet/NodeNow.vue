<script setup lang="ts">
import { computed } from 'vue'
import type { TallyView } from '../../../preload/contract/tally.ts'
import type { KubeletLabel } from '../../../preload/contract/topics/node-work.ts'
import { useLatest } from '../../shared/bridge/stream.ts'
import { useCluster } from '../../shared/stores/cluster.ts'
import TrendLine from '../now/TrendLine.vue'
import { loadOf, roomOf } from './kubelet-figures.ts'
import LoadMeters from './LoadMeters.vue'

/** One node's use against requests, and the trend of its probes. */
const props = defineProps<{ machine: string; tally: TallyView<KubeletLabel> }>()
const cluster = useCluster()
const { value: use } = useLatest('observe.use', () => ({ machine: props.machine }))
const room = computed(() => {
  const node = cluster.nodes.find(({ metadata }) => metadata.name === props.machine)
  return node && roomOf(node, cluster.podsByNode.get(props.machine) ?? [])
})
</script>

<template>
  <div class="node-now">
    <LoadMeters v-if="room" :load="loadOf(room, use?.nodes[0])" :is-brief="false" />
    <TrendLine :view="tally" heading="Probes a minute" counts-minutes />
  </div>
</template>

<style scoped>
.node-now {
  display: grid;
  flex: none;
  grid-template-columns: minmax(0, 6fr) minmax(0, 5fr);
  gap: 4cqw;
  height: 124px;
  padding-top: 5px;
  border-top: 1px solid var(--hairline);
}
</style>
