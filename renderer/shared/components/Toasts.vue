<script setup lang="ts">
import { useToasts } from '../stores/toasts.ts'
import { undoNotice } from '../stores/undo.ts'
import ToastItem from './ToastItem.vue'

const toasts = useToasts()

function undo(): void {
  const notice = undoNotice.value
  undoNotice.value = undefined
  notice?.undo?.()
}
</script>

<template>
  <ul class="toasts" aria-live="polite" aria-label="Messages">
    <ToastItem v-for="toast in toasts.toasts" :key="toast.id" :toast="toast" @dismiss="toasts.dismiss(toast.id)" />
    <ToastItem v-if="undoNotice" :toast="{ ...undoNotice, id: 0, tone: 'note' }" @dismiss="undoNotice = undefined">
      <button v-if="undoNotice.undo" class="button undo" @click="undo">Undo</button>
    </ToastItem>
  </ul>
</template>

<style scoped>
.toasts {
  position: absolute;
  z-index: 40;
  right: var(--space-3);
  bottom: var(--space-3);
  display: grid;
  justify-items: end;
  gap: var(--space-2);
  width: min(400px, 100% - 24px);
  pointer-events: none;
}
.undo {
  margin-top: var(--space-2);
}
</style>
