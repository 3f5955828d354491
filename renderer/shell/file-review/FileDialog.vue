<script setup lang="ts">
import { DialogContent, DialogOverlay, DialogPortal, DialogRoot } from 'reka-ui'
import { onBeforeUnmount, watch } from 'vue'
import type { OpenedFile } from '../../../preload/contract/files.ts'
import { call } from '../../shared/bridge/bridge.ts'
import { overlay } from '../../shared/stores/overlay.ts'
import { reportFailure } from '../../shared/stores/report-failure.ts'
import { useTerminals } from '../../shared/stores/terminals.ts'
import ClassTable from './ClassTable.vue'
import KindLab from './KindLab.vue'
import LabImport from './LabImport.vue'
import LessonOffer from './LessonOffer.vue'
import ManifestReview from './ManifestReview.vue'
import ProgressRestore from './ProgressRestore.vue'
import UnreadFile from './UnreadFile.vue'

const props = defineProps<{ file: OpenedFile }>()
const notClosed = reportFailure('The file was not closed')
const close = (): void => void call('files.close', { id: props.file.id }).catch(notClosed)

// A dialog that is open stays underneath, with what the user typed. One that they open later replaces this one.
if (!overlay.value || overlay.value === 'palette') overlay.value = 'file'
watch(overlay, (next) => {
  if (next === undefined) overlay.value = 'file'
  else if (next !== 'file') close()
})
onBeforeUnmount(() => overlay.value === 'file' && (overlay.value = undefined))

/** A file can arrive while the user is typing, so no button takes the focus: Enter must not apply it. */
function focusDialog(event: Event): void {
  event.preventDefault()
  ;(event.target as HTMLElement).focus()
}

const terminals = useTerminals()
const { focusRequests } = terminals
/** The terminal could not take the focus while the dialog had it. */
function returnFocus(event: Event): void {
  if (terminals.focusRequests === focusRequests) return
  event.preventDefault()
  terminals.focus()
}
</script>

<template>
  <DialogRoot :key="file.id" open @update:open="close">
    <DialogPortal>
      <DialogOverlay class="shade file-shade" />
      <DialogContent
        class="dialog file-dialog"
        @open-auto-focus="focusDialog"
        @close-auto-focus="returnFocus"
        @interact-outside.prevent
      >
        <ManifestReview v-if="file.type === 'manifests'" :file="file" />
        <LabImport v-else-if="file.type === 'lab'" :file="file" />
        <KindLab v-else-if="file.type === 'kind'" :file="file" />
        <LessonOffer v-else-if="file.type === 'lesson' || file.type === 'course'" :file="file" />
        <ClassTable v-else-if="file.type === 'results'" :file="file" />
        <ProgressRestore v-else-if="file.type === 'progress'" :file="file" />
        <UnreadFile v-else :file="file" />
      </DialogContent>
    </DialogPortal>
  </DialogRoot>
</template>

<style>
/* Above a dialog that was already open. */
.file-shade {
  z-index: 32;
}
.file-dialog {
  z-index: 33;
  --top: 12vh;
  display: flex;
  flex-direction: column;
  gap: var(--space-4);
  width: min(620px, calc(100vw - 32px));
  padding: var(--space-5);
  font-size: 14px;
  overflow-wrap: anywhere;
}
.file-dialog:has(.manifest-picture) {
  --top: 4vh;
  width: min(1320px, calc(100vw - 32px));
}
.file-dialog:has(.class-table) {
  --top: 6vh;
  width: min(1040px, calc(100vw - 32px));
}
.file-dialog:focus-visible {
  border-radius: 12px;
  outline: none;
}
.file-dialog :is(.button, .field) {
  min-height: 30px;
  font-size: var(--size-text);
}
.file-dialog .button {
  padding: 0 14px;
}
.file-dialog .button.primary:disabled {
  opacity: 0.5;
}
.file-dialog .fact {
  font-size: var(--size-text);
}
</style>
