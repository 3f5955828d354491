<script setup lang="ts">
import { ChevronRight } from '@lucide/vue'

/** One line of the Overview that leads closer. It unfolds in place if it has `aria-expanded`. */
</script>

<template>
  <button class="entry second"><ChevronRight :size="14" aria-hidden="true" /><slot /></button>
</template>

<style scoped>
.entry {
  display: flex;
  align-items: center;
  gap: 3px;
  min-height: 25px;
  margin-left: -4px;
}
.entry:hover {
  color: var(--text);
}
svg {
  flex: none;
}
.entry[aria-expanded='true'] svg {
  rotate: 90deg;
}
</style>
