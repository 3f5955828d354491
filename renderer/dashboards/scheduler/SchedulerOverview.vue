<script setup lang="ts">
import { computed } from 'vue'
import type { Pod } from '../../../main/api/generated/types.ts'
import { useCluster } from '../../shared/stores/cluster.ts'
import TrendLine from '../now/TrendLine.vue'
import { fitting } from '../picture/use-size.ts'
import LastPlacements from './LastPlacements.vue'
import { waitReasons } from './standing.ts'
import StandingNodes from './StandingNodes.vue'
import type { LastMinute } from './use-last-minute.ts'
import WaitingPod from './WaitingPod.vue'

/** The scheduler's present: the queue, which is the slot, the nodes' room, and what it placed lately. */
const props = defineProps<{
  /** Without it, only the queue and the nodes are drawn. */
  minute: LastMinute | undefined
  waiting: readonly Pod[]
  /** The waiting pod whose reason shows. */
  stuck: Pod | undefined
  width: number
  height: number
}>()
defineSlots<{ default(props: { rows: number }): unknown }>()
const cluster = useCluster()
const [chipPx, nodePx, trendPx] = [28, 46, 116]
const isStacked = computed(() => props.width < (props.minute ? 830 : 730))
/** With a waiting pod in the first column, the placements get one of their own if it fits. */
const hasThird = computed(() => props.minute !== undefined && props.stuck !== undefined && props.width >= 1_150)
const sideWidth = computed(() =>
  props.minute && !hasThird.value ? Math.min(400, Math.max(300, props.width * 0.3)) : 240,
)
const nodesWidth = computed(() =>
  isStacked.value ? props.width - 24 : props.width - sideWidth.value - 60 - (hasThird.value ? 356 : 0),
)
const hasTrend = computed(() => props.height >= 44 + nodePx * Math.min(4, cluster.nodes.length) + trendPx)
const nodesHeight = computed(() => props.height - (props.minute && hasTrend.value ? trendPx : 0))
const cardPx = computed(() => (props.stuck ? 150 + 22 * waitReasons(props.stuck).length : 0))
const queueRows = computed(() =>
  fitting(props.height - cardPx.value - (props.minute && !hasThird.value ? 240 : 84), chipPx),
)
const placementRows = computed(() => {
  if (hasThird.value) return fitting(props.height - 96, chipPx)
  const queuePx = chipPx * Math.min(queueRows.value, Math.max(0, props.waiting.length - 1))
  return isStacked.value ? 2 : fitting(props.height - 156 - cardPx.value - queuePx, chipPx)
})
</script>

<template>
  <div
    class="overview"
    :style="isStacked ? {} : { gridTemplateColumns: `${sideWidth}px minmax(0, 1fr)${hasThird ? ' 320px' : ''}` }"
  >
    <div class="column">
      <slot :rows="2 + queueRows" />
      <WaitingPod v-if="stuck" class="waiting" :pod="stuck" :waiting="waiting" />
      <LastPlacements v-if="minute && !hasThird" :minute="minute" :rows="placementRows" />
    </div>
    <div class="column">
      <StandingNodes
        class="nodes"
        :max="Math.min(12, Math.max(4, fitting(nodesHeight - 64, nodePx)))"
        :width="nodesWidth"
        :height="nodesHeight"
        :has-wires="!isStacked"
        :placed="minute?.figures?.byNode"
      />

      <TrendLine v-if="minute?.view && hasTrend" :view="minute.view" heading="Pods placed a minute" counts-minutes />
    </div>
    <LastPlacements v-if="hasThird" :minute="minute!" :rows="placementRows" />
  </div>
</template>

<style scoped>
.overview {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: var(--space-3) 36px;
}
.column {
  display: flex;
  flex-direction: column;
  gap: var(--space-3);
}
.column > * {
  flex: none;
}
.column > .nodes {
  flex: 3 0 auto;
}
.column > .trend {
  flex: 1 0 104px;
}
.picture .overview .column > .waiting {
  align-self: stretch;
}
</style>
