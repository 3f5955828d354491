<script setup lang="ts">
import { computed } from 'vue'
import { diffLines } from './diff-lines.ts'
import DiffLines from './DiffLines.vue'

/** Says that a file changed during an edit, and lets the user take either side. `theirs` is null for a deleted file. */
const props = defineProps<{ base: string; theirs: string | null }>()
defineEmits<{ keepMine: []; takeTheirs: [] }>()
const lines = computed(() => diffLines(props.base, props.theirs ?? ''))
</script>

<template>
  <section class="conflict" aria-label="Changed file">
    <div class="question">
      <p v-if="theirs === null" role="alert">This file was deleted during your edit.</p>
      <p v-else role="alert">This file changed during your edit. Saving your version would undo this change:</p>
      <button class="button" @click="$emit('takeTheirs')">
        {{ theirs === null ? 'Leave it deleted…' : 'Use the file’s version…' }}
      </button>
      <button class="button" @click="$emit('keepMine')">Save my version</button>
    </div>
    <div v-if="theirs !== null" class="difference selectable" role="group" aria-label="The file’s change" tabindex="0">
      <DiffLines :lines="lines" />
    </div>
  </section>
</template>

<style scoped>
.conflict {
  display: flex;
  flex: none;
  flex-direction: column;
  max-height: 45%;
  border-bottom: 1px solid var(--hairline);
  background: var(--depth-2);
}
.question {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 6px;
  padding: 6px var(--space-4);
}
p {
  flex: 1 1 260px;
  color: var(--warning);
}
.difference {
  overflow: auto;
}
</style>
