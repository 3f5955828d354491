<script setup lang="ts">
import { computed } from 'vue'
import StateMark from '../../shared/design/StateMark.vue'
import { useSettings } from '../../shared/stores/settings.ts'
import { useTraffic } from './store.ts'

/** The top bar's reminder that the lab has traffic. It opens and closes the results. */
const traffic = useTraffic()
const settings = useSettings()
const mark = computed(() => {
  if (traffic.runs.every(({ run }) => run.stoppedAt !== undefined)) return 'completed'
  return traffic.flows.some(({ failed }) => failed > 0) ? 'failed' : 'running'
})
const titles = {
  completed: 'The traffic has stopped',
  failed: 'Requests are failing',
  running: 'Requests are being sent',
}
</script>

<template>
  <button
    class="status-button"
    :aria-expanded="settings.trafficOpen"
    :title="titles[mark]"
    @click="settings.trafficOpen = !settings.trafficOpen"
  >
    <StateMark :mark="mark" />Traffic
  </button>
</template>
