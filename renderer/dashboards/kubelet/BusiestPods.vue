<script setup lang="ts">
import { computed } from 'vue'
import type { NodeUse } from '../../../preload/contract/topics/node-work.ts'
import { memoryText } from '../../shared/format/resources.ts'
import { millicoresText } from '../node/use-figures.ts'
import { useSteadyOrder } from '../now/steady-order.ts'
import PodChip from '../picture/PodChip.vue'
import { podUses } from './kubelet-figures.ts'

/** The pods that use most of a node's CPU. */
const props = defineProps<{ use: NodeUse; limit: number; hasMemory: boolean }>()
const ordered = useSteadyOrder(() => podUses(props.use).map((pod) => ({ ...pod, count: pod.cpuMillis })))
const shown = computed(() => ordered.value.slice(0, props.limit))
</script>

<template>
  <div class="busiest" :class="{ wide: hasMemory }" data-part="busiest">
    <span class="first third">Busiest pods</span><span class="third">CPU</span
    ><span v-if="hasMemory" class="third">Memory</span>
    <template v-for="{ key, cpuMillis, memoryBytes } in shown" :key="key">
      <PodChip class="first" :pod="key" />
      <span>{{ millicoresText(cpuMillis) }}</span>
      <span v-if="hasMemory" class="second">{{ memoryText(memoryBytes) }}</span>
    </template>
  </div>
</template>

<style scoped>
.busiest {
  display: grid;
  grid-template: 20px / minmax(0, 1fr) 44px;
  grid-auto-rows: 27px;
  place-items: center end;
  column-gap: 3px;
  font-variant-numeric: tabular-nums;
}
.wide {
  grid-template-columns: minmax(0, 1fr) 44px 58px;
}
.first {
  justify-self: start;
}
</style>
