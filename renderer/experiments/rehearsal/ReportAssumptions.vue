<script setup lang="ts">
import { targetResultText, type RehearsalReport } from '../../../preload/contract/rehearsal.ts'
import Panel from '../../shared/design/Panel.vue'
import { counted } from '../../../main/text/number.ts'
import { applicationText } from './assumptions.ts'

defineProps<{ report: RehearsalReport }>()
</script>

<template>
  <Panel title="Assumptions" note="The results hold only if these do" fill class="assumptions">
    <ul class="selectable" tabindex="0">
      <li v-for="(workload, at) in report.workloads" :key="at">
        {{ workload.kind }} <span class="fact">{{ workload.name }}</span> {{ applicationText(workload.assumptions) }}.
      </li>
      <li v-for="(target, at) in report.targets" :key="`target-${at}`">
        {{ target.kind }} <span class="fact">{{ target.name }}</span>{{ target.part && `, ${target.part}` }}:
        {{ targetResultText(target) }}
      </li>
      <li>
        An endpoint change reaches a proxy in {{ report.assumptions.propagationSeconds.min }} to
        {{ report.assumptions.propagationSeconds.max }} s.
      </li>
      <li>
        The cluster has {{ counted(report.cluster.nodes, 'worker') }} in {{ counted(report.cluster.zones, 'zone') }},
        each with {{ report.cluster.cpu }} CPUs and {{ report.cluster.memoryGiB }} GiB.
      </li>
      <li v-for="sentence in report.assumed" :key="sentence">{{ sentence }}</li>
      <li v-for="{ feature, instead } in report.notes" :key="feature">
        Not simulated: {{ feature }} <span class="second">({{ instead }})</span>
      </li>
    </ul>
  </Panel>
</template>

<style scoped>
.assumptions {
  flex: 1;
  min-height: 150px;
}
ul {
  display: grid;
  gap: var(--space-1);
  padding: var(--space-2) var(--space-3);
  outline-offset: -2px;
  overflow-wrap: anywhere;
}
</style>
