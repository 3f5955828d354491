<script setup lang="ts">
import { DialogClose, DialogDescription, DialogTitle } from 'reka-ui'

const { closeLabel = 'Cancel' } = defineProps<{ title: string; error?: string; closeLabel?: string }>()
</script>

<template>
  <header>
    <DialogTitle as="h1">{{ title }}</DialogTitle>
    <DialogDescription as="div" class="second"><slot name="description" /></DialogDescription>
  </header>
  <slot />
  <p v-if="error" class="error selectable" role="alert" tabindex="0">{{ error }}</p>
  <footer>
    <div class="status" role="status"><slot name="status" /></div>
    <DialogClose class="button">{{ closeLabel }}</DialogClose>
    <slot name="actions" />
  </footer>
</template>

<style scoped>
header {
  display: grid;
  gap: var(--space-2);
}
.error {
  flex: none;
  max-height: 130px;
  color: var(--danger);
  white-space: pre-wrap;
  overflow: auto;
}
footer {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  justify-content: end;
  gap: var(--space-2);
}
.status {
  flex: 1 1 160px;
  color: var(--text-second);
  font-size: var(--size-text);
}
</style>
