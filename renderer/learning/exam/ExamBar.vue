<script setup lang="ts">
import { ExternalLink } from '@lucide/vue'
import { computed } from 'vue'
import type { ExamSession } from '../../../preload/contract/exam.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { reportFailure } from '../../shared/stores/report-failure.ts'
import MenuButton from '../../shell/menu/MenuButton.vue'
import ConfirmDialog from '../../shared/components/ConfirmDialog.vue'
import { openLink } from '../../shared/bridge/open-link.ts'
import ExamClock from './ExamClock.vue'
import { useExam } from './store.ts'
import { taskNumbers } from './text.ts'

const props = defineProps<{ session: ExamSession }>()
const exam = useExam()
const lab = useLab()
const flagged = computed(() => props.session.tasks.filter((task) => task.flagged))
const unopened = computed(() => props.session.tasks.filter((task) => !task.opened))
const notOpened = reportFailure('The browser did not open')
const openDocumentation = () => openLink('https://kubernetes.io/docs/').catch(notOpened)
</script>

<template>
  <header class="bar">
    <MenuButton />
    <template v-if="session.phase === 'finished'">
      <p class="title clip">{{ session.title }}</p>
      <button class="button" @click="exam.close()">Return to your lab</button>
    </template>
    <template v-else>
      <h1 class="title clip">{{ session.title }}</h1>
      <template v-if="session.phase !== 'grading'">
        <ExamClock :session="session" class="clock" />
        <button class="button" title="Opens kubernetes.io in your browser" @click="openDocumentation">
          Documentation<ExternalLink :size="12" aria-hidden="true" />
        </button>
        <ConfirmDialog title="Leave the exam for now?" action="Leave" @confirm="exam.close()">
          <template #trigger><button class="button" :disabled="!lab.connected">Leave for now</button></template>
          <p>The clock stops, and your work and notes are kept. Running commands and open editors are closed.</p>
        </ConfirmDialog>
        <ConfirmDialog title="End the exam?" action="End and grade" @confirm="exam.finish()">
          <template #trigger><button class="button" :disabled="!lab.connected">End exam</button></template>
          <p v-if="flagged.length > 0"><strong>Flagged:</strong> {{ taskNumbers(flagged) }}.</p>
          <p v-if="unopened.length > 0"><strong>Not opened:</strong> {{ taskNumbers(unopened) }}.</p>
          <p>Every task is graded as it stands. You cannot return to it.</p>
        </ConfirmDialog>
      </template>
    </template>
  </header>
</template>

<style scoped>
.bar {
  display: flex;
  flex: none;
  align-items: center;
  gap: var(--space-2);
  height: var(--bar-height);
  padding: 0 var(--space-3) 0 10px;
  border-bottom: 1px solid var(--hairline);
  background: var(--depth-1);
}
.title {
  flex: 1;
  font-size: var(--size-lead);
  font-weight: 600;
}
.clock {
  margin-right: var(--space-3);
}
</style>
