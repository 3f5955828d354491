<script setup lang="ts">
import { TriangleAlert } from '@lucide/vue'
import StateMark from '../../shared/design/StateMark.vue'
import type { Finding } from '../../../main/explain/diagnosis/diagnosis.ts'

/** `isVictim`: the label is for an object that suffers from the finding, and is not its culprit. */
defineProps<{ finding: Finding; isVictim?: boolean | undefined }>()
</script>

<template>
  <span class="reason" :class="{ warning: finding.warning, victim: isVictim }">
    <StateMark v-if="isVictim" mark="pending" :size="13" label="Affected" />
    <TriangleAlert v-else-if="finding.warning" :size="13" role="img" aria-label="Warning" />
    <StateMark v-else mark="failed" :size="13" label="Error" />
    {{ isVictim ? 'Affected by:' : '' }} {{ finding.reason }}
  </span>
</template>

<style scoped>
.reason {
  display: inline-flex;
  flex: none;
  align-items: center;
  gap: 6px;
  color: var(--danger);
  font-weight: 600;
}
.warning {
  color: var(--warning);
}

.victim {
  color: var(--text-second);
}
</style>
