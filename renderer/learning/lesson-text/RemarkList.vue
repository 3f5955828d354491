<script setup lang="ts">
import { Info } from '@lucide/vue'
import type { Remark } from '../../../preload/contract/remark.ts'

defineProps<{ remarks?: readonly Remark[] }>()
</script>

<template>
  <ul v-if="remarks?.length" aria-label="Remarks">
    <li v-for="{ text, undo } in remarks" :key="undo" class="second selectable">
      <Info :size="15" role="img" aria-label="Remark" />
      <div>
        {{ text }} This does not count against you. To undo it, run:
        <code class="fact">{{ undo }}</code>
      </div>
    </li>
  </ul>
</template>

<style scoped>
li {
  display: flex;
  gap: var(--space-2);
  margin-top: var(--space-1);
}
svg {
  flex: none;
  margin-top: 2px;
}
code {
  display: block;
}
</style>
