<script setup lang="ts">
import { ChevronDown, ChevronRight } from '@lucide/vue'
import { nextTick, useTemplateRef } from 'vue'
import { notesMax } from '../../../preload/contract/exam.ts'
import { countText } from '../../../main/text/number.ts'
import { notepadOpen, notesError, saveNotes } from './notes.ts'

const text = defineModel<string>({ required: true })
const field = useTemplateRef('field')

async function toggle(): Promise<void> {
  notepadOpen.value = !notepadOpen.value
  await nextTick()
  field.value?.focus()
}
</script>

<template>
  <div class="notepad">
    <button :aria-expanded="notepadOpen" @click="toggle">
      <component :is="notepadOpen ? ChevronDown : ChevronRight" :size="14" aria-hidden="true" />Notepad
    </button>
    <textarea
      v-if="notepadOpen"
      ref="field"
      v-model="text"
      class="field fact"
      aria-label="Notes"
      placeholder="One notepad for the whole exam"
      rows="7"
      spellcheck="false"
      @blur="saveNotes"
    />
    <p v-if="text.length > notesMax" role="alert">
      Not saved: the notepad holds {{ countText(notesMax) }} characters, and this is
      {{ countText(text.length - notesMax) }} more.
    </p>
    <p v-else-if="notesError" role="alert">Not saved: {{ notesError }}</p>
  </div>
</template>

<style scoped>
.notepad {
  display: grid;
  border-top: 1px solid var(--hairline);
}
button {
  display: flex;
  align-items: center;
  gap: var(--space-1);
  padding: var(--space-2) var(--space-3);
  outline-offset: -2px;
}
button:hover {
  background: var(--depth-hover);
}
textarea,
p {
  margin: 0 var(--space-4) var(--space-3);
}
textarea {
  max-height: 40vh;
  padding: 6px var(--space-2);
  resize: vertical;
}
p {
  color: var(--danger);
}
</style>
