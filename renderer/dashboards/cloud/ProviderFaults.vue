<script setup lang="ts">
import { computed } from 'vue'
import type { CloudView } from '../../../preload/contract/topics/cloud.ts'
import { call } from '../../shared/bridge/bridge.ts'
import { reportFailure } from '../../shared/stores/report-failure.ts'

/** Injects latency and errors into the provider's API. */
const props = defineProps<{ faults: CloudView['trouble'] }>()
const notInjected = reportFailure('The fault was not injected')
const choices = [
  { title: 'End the fault', latencyMs: 0, errorRate: 0 },
  { title: '5 s latency', latencyMs: 5_000, errorRate: 0 },
  { title: '30 % errors', latencyMs: 0, errorRate: 0.3 },
  { title: 'Latency and errors', latencyMs: 5_000, errorRate: 0.3 },
  { title: 'Outage', latencyMs: 0, errorRate: 1 },
]
const chosen = computed({
  get: () =>
    choices.findIndex(
      ({ latencyMs, errorRate }) => latencyMs === props.faults.latencyMs && errorRate === props.faults.errorRate,
    ),
  set: (index) => {
    const { latencyMs, errorRate } = choices[index]!
    call('faults.cloudTrouble', { latencyMs, errorRate }).catch(notInjected)
  },
})
</script>

<template>
  <select v-model="chosen" class="field" aria-label="Inject a provider fault" title="Inject a provider fault">
    <option v-for="({ title }, index) in choices" :key="title" :value="index">
      {{ index === 0 && chosen === 0 ? 'Inject a fault…' : title }}
    </option>
    <option v-if="chosen < 0" :value="-1" disabled>Other fault</option>
  </select>
</template>
