<script setup lang="ts">
import { TriangleAlert } from '@lucide/vue'
import StateMark from '../../shared/design/StateMark.vue'
import type { Finding } from './diagnosis.ts'

defineProps<{ finding: Finding }>()
</script>

<template>
  <span class="reason" :class="{ warning: finding.warning }">
    <TriangleAlert v-if="finding.warning" :size="13" role="img" aria-label="Warning" />
    <StateMark v-else mark="failed" :size="13" label="Error" />
    {{ finding.reason }}
  </span>
</template>

<style scoped>
.reason {
  display: inline-flex;
  flex: none;
  align-items: center;
  gap: 6px;
  color: var(--danger);
  font-size: var(--size-2);
  font-weight: 600;
}
.warning {
  color: var(--warning);
}
</style>
