<script setup lang="ts">
import { ref } from 'vue'
import { call } from '../../shared/bridge/bridge.ts'
import ConfirmDialog from '../../shared/components/ConfirmDialog.vue'
import { progressRevision } from '../../shared/stores/progress-revision.ts'
import { useToasts } from '../../shared/stores/toasts.ts'
import { chooseAndOpen } from '../../shell/files/open.ts'
import { saveProgress } from '../../shell/files/save-progress.ts'

const toasts = useToasts()
const savedAs = ref<string>()

async function saveFirst(): Promise<void> {
  savedAs.value = (await saveProgress()) ?? savedAs.value
}

async function reset(): Promise<void> {
  try {
    await call('progress.reset', null)
    toasts.note('Your progress was reset')
  } catch (error) {
    toasts.failure('Your progress was not reset', error)
  }
  progressRevision.value++
}
</script>

<template>
  <div class="progress-actions">
    <p class="second">Keep a copy, or move to another computer or browser.</p>
    <button class="button" @click="saveProgress">Save progress…</button>
    <button class="button" @click="chooseAndOpen('file')">Restore progress…</button>
    <ConfirmDialog title="Reset your progress?" action="Reset" danger @confirm="reset" @close="savedAs = undefined">
      <template #trigger><button class="button">Reset progress…</button></template>
      <p>
        This deletes your results in lessons, cards, questions and exams, and your exam date. Only a saved file can
        bring them back.
      </p>
      <p class="second">Your labs, courses, and unfinished lessons and exams stay.</p>
      <p><button class="button primary" @click="saveFirst">Save progress first…</button></p>
      <p class="saved second" role="status">{{ savedAs && `Saved as ${savedAs}` }}</p>
    </ConfirmDialog>
  </div>
</template>

<style scoped>
.progress-actions {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: var(--space-2);
}
.progress-actions > p {
  margin-right: auto;
}
.saved {
  overflow-wrap: anywhere;
}
</style>
