<script setup lang="ts">
import { X } from '@lucide/vue'
import { DialogClose, DialogContent, DialogOverlay, DialogPortal, DialogRoot, DialogTitle } from 'reka-ui'

/** A picture of the manual at its full size, or as large as the window allows. */
defineProps<{ url: string; description: string }>()
const emit = defineEmits<{ close: [] }>()
</script>

<template>
  <DialogRoot open @update:open="emit('close')">
    <DialogPortal>
      <DialogOverlay class="shade" />
      <DialogContent class="dialog picture-dialog" :aria-describedby="undefined">
        <header>
          <DialogTitle as="h1">{{ description }}</DialogTitle>
          <DialogClose class="icon-button" aria-label="Close"><X :size="16" /></DialogClose>
        </header>
        <img :src="url" :alt="description" @click="emit('close')" />
      </DialogContent>
    </DialogPortal>
  </DialogRoot>
</template>

<style>
.dialog.picture-dialog {
  top: 50%;
  width: max-content;
  max-height: 100vh;
  padding: var(--space-2);
  transform: translate(-50%, -50%);
}
.picture-dialog header {
  display: flex;
  align-items: center;
  gap: var(--space-2);
  /* The picture alone decides the width. */
  contain: inline-size;
  padding: 0 0 var(--space-2) var(--space-2);
}
.picture-dialog h1 {
  flex: 1;
  font-size: var(--size-text);
}
.picture-dialog img {
  display: block;
  max-width: calc(100vw - 48px);
  max-height: calc(100vh - 88px);
  border-radius: var(--radius);
  cursor: zoom-out;
}
</style>
