<script setup lang="ts">
import { countText } from '../../../main/text/number.ts'
import MeterBar from '../picture/MeterBar.vue'
import './slots.css'
import { doneText, type Workload } from './workloads.ts'
import WorkloadSlots from './WorkloadSlots.vue'

/** Where a controller's work has led: the desired slots, above the pods as they stand. */
defineProps<{ workload: Workload; created: readonly string[]; slotsMax: number }>()
</script>

<template>
  <div
    class="replica-slots"
    role="group"
    :aria-label="`${workload.object.kind} ${workload.object.metadata.namespace}/${workload.object.metadata.name}`"
  >
    <span class="second">Desired</span><b class="fact desired">{{ countText(workload.desired) }}</b>
    <MeterBar
      v-if="Math.max(workload.desired, workload.pods.length) > slotsMax"
      label="Desired"
      :used="workload.desired"
      :total="Math.max(workload.desired, workload.pods.length)"
    />
    <span v-else class="row"><i v-for="n in workload.desired" :key="n" /></span>
    <span class="second">Actual</span><b class="fact actual">{{ countText(workload.pods.length) }}</b>
    <WorkloadSlots :workload="workload" :max="slotsMax" :created="created" />
    <b class="verdict done">{{ doneText(workload) }}</b>
  </div>
</template>
