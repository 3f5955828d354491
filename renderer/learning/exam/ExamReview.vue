<script setup lang="ts">
import { computed, nextTick, ref, shallowRef, useTemplateRef, watch } from 'vue'
import type { ExamReview } from '../../../preload/contract/exam.ts'
import { planPath } from '../../../preload/contract/study.ts'
import { call } from '../../shared/bridge/bridge.ts'
import EmptyState from '../../shared/design/EmptyState.vue'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { reportFailure } from '../../shared/stores/report-failure.ts'
import ReviewSummary from './ReviewSummary.vue'
import ReviewTask from './ReviewTask.vue'
import { useExam } from './store.ts'

/** A finished exam: its score, or one of its tasks. */
const props = defineProps<{ id: string; taskNumber?: number }>()
const exam = useExam()
const navigation = useNavigation()
const root = useTemplateRef('root')
const review = shallowRef<ExamReview>()
const error = ref('')
const number = ref<number>()
const task = computed(() => review.value?.tasks.find((each) => each.number === number.value))

async function load(): Promise<void> {
  error.value = ''
  try {
    review.value = await call('exam.review', { id: props.id })
    await show(review.value.tasks.find(({ number }) => number === props.taskNumber)?.number)
  } catch (failure) {
    error.value = (failure as Error).message
  }
}
watch([() => props.id, () => props.taskNumber], load, { immediate: true })

/** The window may be remounted when the exam closes, so the route changes first. */
async function showPlan({ curriculum }: ExamReview): Promise<void> {
  await call('lesson.setGoal', { curriculum }).catch(reportFailure('Your choice of exam was not saved'))
  navigation.go('lessons', planPath)
  if (exam.session) await exam.close()
}

/** Moves the focus too: to the new heading, or back to the task's row. */
async function show(next: number | undefined): Promise<void> {
  const target = next === undefined && number.value ? `[data-task="${number.value}"]` : '[data-heading]'
  number.value = next
  await nextTick()
  root.value?.querySelector<HTMLElement>(target)?.focus()
}
</script>

<template>
  <div ref="root" class="review">
    <EmptyState v-if="error" title="The result could not be read">
      <span class="selectable">{{ error }}</span>
      <template #actions><button class="button" @click="load">Try again</button></template>
    </EmptyState>
    <template v-else-if="review && task">
      <div class="actions">
        <button class="button" @click="show(undefined)">All tasks</button>
        <button class="button" :disabled="task.number === 1" data-repeats @click="show(task.number - 1)">
          Previous
        </button>
        <button
          class="button"
          :disabled="task.number === review.tasks.length"
          data-repeats
          @click="show(task.number + 1)"
        >
          Next
        </button>
        <button class="button primary" @click="exam.retry(id, task.number)">Retry this one</button>
      </div>
      <ReviewTask :key="task.number" :exam-id="id" :task="task" />
    </template>
    <ReviewSummary v-else-if="review" :review="review" @open="show" @plan="showPlan(review)" />
  </div>
</template>

<style scoped>
.review {
  display: grid;
  gap: var(--space-4);
  container: review / inline-size;
}
.review :deep([data-heading]) {
  outline: none;
  scroll-margin-top: 200px;
}
.actions {
  display: flex;
  gap: var(--space-2);
}
.primary {
  margin-left: auto;
}
</style>
