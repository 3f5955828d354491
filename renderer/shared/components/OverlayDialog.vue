<script setup lang="ts">
import { X } from '@lucide/vue'
import {
  DialogClose,
  DialogContent,
  DialogDescription,
  DialogOverlay,
  DialogPortal,
  DialogRoot,
  DialogTitle,
} from 'reka-ui'
import { overlay } from '../stores/overlay.ts'

defineProps<{ title: string; error: string }>()
</script>

<template>
  <DialogRoot open @update:open="overlay = undefined">
    <DialogPortal>
      <DialogOverlay class="shade" />
      <DialogContent class="dialog overlay-dialog">
        <DialogTitle as="h1">{{ title }}</DialogTitle>
        <DialogDescription class="second"><slot name="description" /></DialogDescription>
        <slot />
        <p v-if="error" class="error selectable" role="alert">{{ error }}</p>
        <DialogClose class="icon-button close" aria-label="Close"><X :size="16" /></DialogClose>
      </DialogContent>
    </DialogPortal>
  </DialogRoot>
</template>

<style>
.overlay-dialog {
  display: flex;
  flex-direction: column;
  gap: var(--space-3);
  width: min(660px, calc(100vw - 32px));
  padding: var(--space-5);
  overflow-wrap: anywhere;
}
.overlay-dialog .close {
  position: absolute;
  top: var(--space-3);
  right: var(--space-3);
}
.overlay-dialog .error {
  color: var(--danger);
}
.overlay-dialog .row {
  display: flex;
  align-items: end;
  justify-content: end;
  gap: var(--space-2);
}
.overlay-dialog label {
  display: grid;
  flex: 1;
  gap: var(--space-1);
}
</style>
