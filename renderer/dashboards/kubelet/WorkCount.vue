<script setup lang="ts">
import { capitalized } from '../../../preload/contract/letter-case.ts'
import CountButton from '../now/CountButton.vue'
import { actionText, describeWork, type Action, type Work } from './kubelet-figures.ts'

/** One count of a kubelet's last minute. `of` names the pod or node. Probes that pass are heartbeats, and so grey. */
defineProps<{ work: Work; action: Action; of: string; hasNoun: boolean }>()
</script>

<template>
  <CountButton
    :class="work[action].failed > 0 || action === 'restart' ? 'error' : { second: action === 'probe' }"
    :data-action="action"
    :group="work[action]"
    :label="`${capitalized(action)}s of ${of}`"
    :describe="describeWork"
    :text="actionText(work[action], hasNoun ? action : undefined)"
  />
</template>

<style scoped>
.count :deep(> button) {
  min-width: 24px;
  min-height: 24px;
  text-align: right;
}
</style>
