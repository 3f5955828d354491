<script setup lang="ts">
import { ChevronLeft, ChevronRight } from '@lucide/vue'

/** Two arrows around a position, such as `2 of 5`. `noun` is what they step through. The slot may draw the position. */
defineProps<{ position: string; noun: string; isAtStart?: boolean }>()
defineEmits<{ previous: []; next: [] }>()
</script>

<template>
  <span class="arrows">
    <button
      class="icon-button"
      :aria-label="`Previous ${noun}`"
      :title="`Previous ${noun}`"
      :aria-disabled="isAtStart"
      data-repeats
      @click="$emit('previous')"
    >
      <ChevronLeft :size="16" />
    </button>
    <slot
      ><span class="second">{{ position }}</span></slot
    >
    <button
      class="icon-button"
      :aria-label="`Next ${noun}`"
      :title="`Next ${noun}`"
      data-repeats
      @click="$emit('next')"
    >
      <ChevronRight :size="16" />
    </button>
  </span>
</template>

<style scoped>
.arrows {
  display: flex;
  align-items: center;
  font-variant-numeric: tabular-nums;
}
[aria-disabled='true'] {
  color: var(--text-third);
}
</style>
