<script setup lang="ts">
import { computed } from 'vue'
import { notSimulatedInPod } from '../../../main/api/machinery/settings/pod-settings.ts'
import type { ApiObject } from '../../../main/explain/objects/object.ts'

const props = defineProps<{ pod: ApiObject }>()
const settings = computed(() => notSimulatedInPod(props.pod.spec as Parameters<typeof notSimulatedInPod>[0]))
</script>

<template>
  <section v-if="settings.length > 0" aria-label="Not simulated">
    <p class="warning">Not simulated: these security fields have no effect</p>
    <p v-for="setting in settings" :key="setting" class="fact selectable">{{ setting }}</p>
  </section>
</template>

<style scoped>
.warning {
  color: var(--warning);
}
.fact {
  overflow-wrap: anywhere;
}
</style>
