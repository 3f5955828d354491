<script setup lang="ts">
import { computed } from 'vue'
import StateMark from '../../shared/design/StateMark.vue'
import { useComponents } from '../../shared/stores/components.ts'
import InstanceSwitch from './InstanceSwitch.vue'
import type { InstanceChoice } from './use-instance.ts'

/** Says in the title line where the shown instance runs, and how it is. The mark alone says that all is well. */
const props = defineProps<{ instance: InstanceChoice; isStandby: boolean | undefined }>()
const components = useComponents()
const chosen = computed(() => props.instance.chosen)
const isHealthy = computed(() => chosen.value?.state === 'running')
const summary = computed(() => (props.isStandby ? 'standby' : chosen.value?.summary))
const isUsual = computed(() => summary.value === 'running')
</script>

<template>
  <span class="states second">
    <span v-if="!components.isRecorded" class="state" title="Health is recorded while a window shows the lab.">
      <StateMark mark="unknown" :size="10" /><span class="summary">health not recorded at this time</span>
    </span>
    <span v-else-if="chosen && (isHealthy || !instance.isAll)" class="state" :title="summary">
      <StateMark :mark="isHealthy ? 'running' : 'failed'" :size="10" :label="summary" />
      <span v-if="!isUsual" class="summary" aria-hidden="true">{{ summary }}</span>
    </span>
    <template v-if="chosen && instance.all.length > 1"
      >{{ chosen.name === chosen.machine ? 'on' : 'in' }} <InstanceSwitch :instance="instance"
    /></template>
    <span v-else-if="chosen?.machine" class="machine" :title="chosen.machine"
      >on <span class="fact">{{ chosen.machine }}</span></span
    >
  </span>
</template>

<style scoped>
.states,
.state {
  display: flex;
  flex: none;
  align-items: center;
  gap: 5px;
  white-space: nowrap;
}
.machine {
  max-width: 26cqw;
  overflow: hidden;
  text-overflow: ellipsis;
}
/* The tabs need the room. The panel of a failure, or of a standby, says the same under the title line. */
@container main (max-width: 860px) {
  .summary {
    display: none;
  }
}
</style>
