<script setup lang="ts">
import { FastForward, Flag, RotateCcw } from '@lucide/vue'
import { computed, ref } from 'vue'
import type { ExamSession } from '../../../preload/contract/exam.ts'
import LessonText from '../lesson-text/LessonText.vue'
import ConfirmDialog from '../../shared/components/ConfirmDialog.vue'
import { waysBack } from '../../shared/stores/confirmation.ts'
import { useExam } from './store.ts'
import { harmRule, percentText } from './text.ts'

const props = defineProps<{ session: ExamSession }>()
const emit = defineEmits<{ open: [number: number] }>()
const exam = useExam()
const task = computed(() => props.session.tasks[props.session.taskNumber - 1]!)
const skipping = ref(false)

async function skipMinute(): Promise<void> {
  if (skipping.value) return
  skipping.value = true
  await exam.skipMinute()
  skipping.value = false
}
</script>

<template>
  <div class="heading">
    <h2>
      Task {{ task.number }} of {{ session.tasks.length }}
      <span class="second">Weight {{ percentText(task.weight) }}</span>
    </h2>
    <button class="button flag" :aria-pressed="task.flagged" @click="exam.flag(task.number, !task.flagged)">
      <Flag :size="13" aria-hidden="true" />Flag
    </button>
  </div>
  <div :key="task.number" class="question" role="region" aria-label="Question" tabindex="0">
    <LessonText class="host" :markdown="`Do this task on its host: \`ssh ${task.host}\`{{copy}}`" />
    <LessonText :markdown="session.question" />
    <p v-if="task.number === 1" class="second rule">{{ harmRule }}</p>
  </div>
  <slot />
  <div class="actions">
    <ConfirmDialog
      :title="`Reset task ${task.number}?`"
      action="Reset"
      :way-back="waysBack.trash"
      @confirm="exam.resetTask"
    >
      <template #trigger>
        <button
          class="icon-button"
          aria-label="Reset the task"
          title="Reset the task"
          :disabled="session.phase === 'preparing'"
        >
          <RotateCcw :size="15" />
        </button>
      </template>
      <p>Your work on this task is deleted, and its cluster is set up again.</p>
    </ConfirmDialog>
    <button
      class="button skip"
      title="Run the cluster's clock ahead. It costs no exam time."
      :disabled="!exam.taskReady"
      :aria-busy="skipping"
      data-repeats
      @click="skipMinute"
    >
      <FastForward :size="13" aria-hidden="true" />{{ skipping ? 'Skipping…' : 'Skip 1 minute' }}
    </button>
    <button class="button" :disabled="task.number === 1" data-repeats @click="emit('open', task.number - 1)">
      Previous
    </button>
    <button
      class="button"
      :disabled="task.number === session.tasks.length"
      data-repeats
      @click="emit('open', task.number + 1)"
    >
      Next
    </button>
  </div>
</template>

<style scoped>
.heading,
.actions {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: var(--space-2);
  padding: var(--space-2) var(--space-4);
}
h2 {
  flex: 1;
  font-size: var(--size-lead);
}
h2 span {
  margin-left: var(--space-2);
  font-size: var(--size-text);
  font-weight: 400;
}
.flag[aria-pressed='true'] {
  border-color: var(--accent);
  background: var(--depth-chosen);
  color: var(--accent-text);
}
.flag[aria-pressed='true'] svg {
  fill: currentcolor;
}
.question {
  flex: 1;
  padding: 0 var(--space-4) var(--space-3);
  overflow: auto;
  outline-offset: -2px;
}
.question :deep(li + li) {
  margin-top: 6px;
}
.host {
  margin: 2px 0 var(--space-3);
  padding: var(--space-2) var(--space-3);
  border-radius: var(--radius);
  background: var(--depth-chosen);
}
.actions {
  padding-left: var(--space-2);
  border-top: 1px solid var(--hairline);
}
.skip {
  margin-right: auto;
}
.rule {
  margin-top: var(--space-3);
}
</style>
