<script setup lang="ts">
import { ref } from 'vue'
import ConfirmDialog from '../../shared/components/ConfirmDialog.vue'
import { progressRevision } from '../../shared/stores/progress-revision.ts'
import { useToasts } from '../../shared/stores/toasts.ts'
import { waysBack, type Confirmed } from '../../shared/stores/confirmation.ts'
import { chooseAndOpen } from '../../shell/files/open.ts'
import { saveProgress } from '../../shell/files/save-progress.ts'

const toasts = useToasts()
const savedAs = ref<string>()

async function saveFirst(): Promise<void> {
  savedAs.value = (await saveProgress()) ?? savedAs.value
}

async function reset(confirmed: Confirmed): Promise<void> {
  try {
    await confirmed.call('progress.reset', null)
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
    <ConfirmDialog
      title="Reset your progress?"
      action="Reset"
      :way-back="waysBack.trash"
      @confirm="reset"
      @close="savedAs = undefined"
    >
      <template #trigger><button class="button">Reset progress…</button></template>
      <p>This deletes your results in lessons, cards, questions and exams, and your exam date.</p>
      <p class="second">Your labs, courses, and unfinished lessons and exams stay.</p>
      <p><button class="button" @click="saveFirst">Save progress first…</button></p>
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
