<script setup lang="ts">
import { computed } from 'vue'
import type { Decision } from '../../../preload/contract/topics/scheduler.ts'
import MoreItems from '../../shared/design/MoreItems.vue'
import { counted, countText } from '../../../main/text/number.ts'
import NodeName from '../picture/NodeName.vue'
import { nodeRows, type NodeRow } from './node-rows.ts'

/** The nodes of a decision for which the picture has no room. */
const props = defineProps<{ decision: Decision; shown: readonly NodeRow[] }>()
const rows = computed(() =>
  nodeRows(props.decision, Infinity).filter(({ node }) => !props.shown.some((each) => each.node === node)),
)
const unlisted = computed(() => props.decision.more.rejected + props.decision.more.scored)
const unexamined = computed(() => props.decision.nodeCount - props.decision.evaluated)
</script>

<template>
  <span>
    <MoreItems :count="decision.nodeCount - shown.length" label="Other nodes">
      <span v-for="{ node, score, rejection } in rows" :key="node" class="row">
        <NodeName :name="node" />{{ score ? `fits, score ${Math.round(score.total)}` : rejection?.title }}
      </span>
      <span v-if="unlisted > 0" class="second"
        >The results for {{ counted(unlisted, 'other node') }} were not kept.</span
      >
      <span v-if="unexamined > 0" class="second">It did not examine {{ counted(unexamined, 'node') }}.</span>
    </MoreItems>
    ({{ countText(decision.evaluated) }} examined, {{ countText(decision.feasible) }} fit)
  </span>
</template>

<style scoped>
.row {
  display: flex;
  align-items: center;
  gap: var(--space-2);
}
</style>
