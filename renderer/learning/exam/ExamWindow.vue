<script setup lang="ts">
import { watchEffect } from 'vue'
import type { ExamSession } from '../../../preload/contract/exam.ts'
import { useLab } from '../../shared/stores/lab.ts'
import Toasts from '../../shared/components/Toasts.vue'
import EmptyState from '../../shared/design/EmptyState.vue'
import { useCommandTable } from '../../shell/menu/use-command-table.ts'
import ExamBar from './ExamBar.vue'
import ExamDesk from './ExamDesk.vue'
import ExamReview from './ExamReview.vue'
import { useExam } from './store.ts'

const props = defineProps<{ session: ExamSession }>()
const exam = useExam()
const lab = useLab()
useCommandTable()
watchEffect(() => (document.title = `${props.session.title} · Orrery`))
</script>

<template>
  <div class="exam">
    <ExamBar :session="session" />
    <main v-if="session.phase === 'finished'" aria-label="Review">
      <p v-if="session.error" class="error selectable" role="alert">{{ session.error }}</p>
      <ExamReview :id="session.id" />
    </main>
    <main v-else-if="session.phase === 'grading'" aria-label="Grading">
      <EmptyState v-if="!lab.connected" title="The lab cannot be reached" busy>
        Your work is saved. If Orrery has stopped, start it again and choose Resume the exam.
      </EmptyState>
      <EmptyState v-else-if="session.error" title="The exam has no result yet">
        <span class="selectable">{{ session.error }}</span>
        <template #actions>
          <button class="button primary" @click="exam.finish()">Try again</button>
          <button class="button" @click="exam.close()">Leave for now</button>
        </template>
      </EmptyState>
      <EmptyState v-else :title="session.remainingMs > 0 ? 'Grading the exam' : 'Time is up. Grading the exam'" busy>
        {{ session.graded }} of {{ session.tasks.length }} tasks graded
      </EmptyState>
    </main>
    <ExamDesk v-else :session="session" />
    <Toasts />
  </div>
</template>

<style scoped>
.exam {
  display: flex;
  flex-direction: column;
  height: 100%;
}
.exam > main {
  flex: 1;
  padding: var(--space-5) max(var(--space-5), 50% - 600px);
  overflow: auto;
}
.error {
  margin-bottom: var(--space-3);
  color: var(--danger);
}
</style>
