<script setup lang="ts">
import {
  AlertDialogAction,
  AlertDialogDescription,
  AlertDialogOverlay,
  AlertDialogPortal,
  AlertDialogRoot,
  AlertDialogTitle,
  AlertDialogTrigger,
  DialogClose,
  DialogContent,
} from 'reka-ui'
import { newConfirmed, type Confirmed } from '../stores/confirmation.ts'

/** The window's only confirmation. Without a `trigger` slot, it opens at once. `askFirst` opens it from code. */
defineProps<{
  title: string
  action: string
  /** How to get back what goes. Set for every action that destroys work. */
  wayBack?: string | undefined
  disabled?: boolean
}>()
const emit = defineEmits<{ confirm: [confirmed: Confirmed]; close: [] }>()

/** No button has the focus at first, so a second Enter neither confirms nor cancels. */
function focusDialog(event: Event): void {
  event.preventDefault()
  if (event.target instanceof HTMLElement) event.target.focus()
}
</script>

<template>
  <AlertDialogRoot :default-open="!$slots['trigger']" @update:open="(open) => open || emit('close')">
    <AlertDialogTrigger v-if="$slots['trigger']" as-child><slot name="trigger" /></AlertDialogTrigger>
    <AlertDialogPortal>
      <AlertDialogOverlay class="shade confirm-shade" />
      <!-- AlertDialogContent would focus Cancel. -->
      <DialogContent
        role="alertdialog"
        class="dialog confirm-dialog"
        @open-auto-focus="focusDialog"
        @pointer-down-outside.prevent
        @interact-outside.prevent
      >
        <AlertDialogTitle as="h1">{{ title }}</AlertDialogTitle>
        <AlertDialogDescription as="div" class="description">
          <slot />
          <p v-if="wayBack" class="second">{{ wayBack }}</p>
        </AlertDialogDescription>
        <div class="buttons">
          <DialogClose class="button">Cancel</DialogClose>
          <slot name="instead" />
          <AlertDialogAction
            class="button"
            :class="wayBack ? 'danger' : 'primary'"
            :disabled="disabled"
            @click.capture="emit('confirm', newConfirmed())"
          >
            {{ action }}
          </AlertDialogAction>
        </div>
      </DialogContent>
    </AlertDialogPortal>
  </AlertDialogRoot>
</template>

<style>
/* It may open over another dialog, so it is level with the dialogs, and the later one is on top. */
.shade.confirm-shade {
  z-index: 31;
}
.confirm-dialog {
  --top: 20vh;
  display: flex;
  flex-direction: column;
  gap: var(--space-3);
  width: min(500px, calc(100vw - 32px));
  padding: var(--space-5);
  outline: none !important;
  overflow-wrap: anywhere;
}
.confirm-dialog .description {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: var(--space-2);
  margin: -4px;
  padding: 4px;
  overflow: auto;
}
.confirm-dialog .buttons {
  display: flex;
  flex-wrap: wrap;
  justify-content: end;
  gap: var(--space-2);
}
</style>
