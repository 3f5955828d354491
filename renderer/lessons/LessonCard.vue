<script setup lang="ts">
import { CircleCheck } from '@lucide/vue'

defineProps<{ title: string; description: string; completed: boolean }>()
</script>

<template>
  <button class="card">
    <strong>
      {{ title }}
      <CircleCheck v-if="completed" :size="16" role="img" aria-label="Completed" />
    </strong>
    <span class="second">{{ description }}</span>
    <slot />
  </button>
</template>

<style>
.lesson-cards {
  display: grid;
  grid-template-columns: repeat(auto-fill, minmax(250px, 1fr));
  gap: var(--space-2);
}
</style>

<style scoped>
.card {
  display: flex;
  flex-direction: column;
  gap: var(--space-1);
  width: 100%;
  height: 100%;
  padding: var(--space-3);
  border: 1px solid var(--hairline);
  border-radius: var(--radius-large);
  background: var(--depth-1);
  overflow-wrap: anywhere;
}
.card:hover {
  background: var(--depth-hover);
}
.card:disabled {
  border-color: var(--accent);
  background: var(--depth-chosen);
}
strong {
  display: flex;
  justify-content: space-between;
  gap: var(--space-2);
  font-weight: 600;
}
svg {
  flex: none;
  color: var(--added);
}
</style>
