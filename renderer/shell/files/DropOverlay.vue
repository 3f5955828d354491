<script setup lang="ts">
import { FileInput } from '@lucide/vue'
import { examRefusal } from '../../../preload/contract/files.ts'

defineProps<{ inExam: boolean }>()
</script>

<template>
  <div class="drop-overlay">
    <div role="status">
      <FileInput :size="28" aria-hidden="true" />
      <p class="title">{{ inExam ? examRefusal : 'Drop to open' }}</p>
      <p v-if="!inExam" class="second">Manifests, charts and kustomizations open for review first.</p>
    </div>
  </div>
</template>

<style scoped>
.drop-overlay {
  position: fixed;
  z-index: 60;
  inset: 0;
  display: grid;
  place-items: center;
  outline: 2px dashed var(--accent);
  outline-offset: -12px;
  background: color-mix(in srgb, var(--depth-0) 70%, transparent);
  pointer-events: none;
}
[role='status'] {
  display: grid;
  justify-items: center;
  gap: var(--space-2);
  padding: var(--space-5) 32px;
  border: 1px solid var(--hairline-strong);
  border-radius: 12px;
  background: var(--depth-2);
  box-shadow: var(--shadow-float);
  text-align: center;
}
svg {
  color: var(--accent);
}
.title {
  font-size: var(--size-heading);
  font-weight: 600;
}
</style>
