<script setup lang="ts">
import { RotateCw } from '@lucide/vue'
import { counted } from '../../../main/text/number.ts'

/** How often the kubelet has restarted a container, or the containers of a pod. */
defineProps<{ count: number; isBrief: boolean }>()
</script>

<template>
  <span class="restarts" :title="counted(count, 'restart')">
    <RotateCw :size="12" aria-hidden="true" />{{ isBrief ? count : counted(count, 'restart') }}
  </span>
</template>

<style scoped>
.restarts {
  display: flex;
  flex: none;
  align-items: center;
  gap: 3px;
  margin-left: auto;
  color: var(--text);
}
</style>
