<script setup lang="ts">
import { Circle, CircleAlert, CircleCheck, CircleDot } from '@lucide/vue'
import { computed } from 'vue'
import type { LessonSummary } from '../../../preload/contract/lesson-summary.ts'
import { questionsPath } from '../../../preload/contract/study.ts'
import { duration } from './format.ts'
import { useStudyPlan } from './plan.ts'
import { useLesson } from '../../shared/stores/lessons.ts'

/** Opening the lesson makes `path` the learner's study path. */
const props = defineProps<{ summary: LessonSummary; number?: number; path?: string }>()
const lesson = useLesson()
const study = useStudyPlan()
/** A question's description is its answer. */
const isSpoiler = computed(() => props.summary.id.startsWith(`${questionsPath}/`) && !props.summary.completed)
const isOpen = computed(() => lesson.state?.id === props.summary.id)
const saved = computed(() => study.plan?.saved.find(({ id }) => id === props.summary.id))
const prerequisites = computed(() => props.summary.prerequisites.flatMap((id) => study.byId.get(id) ?? []))
const status = computed(() => {
  const { completed, passedSteps, checkedSteps, bestScore } = props.summary
  if (isOpen.value) return 'Open now'
  if (props.summary.unavailable) return props.summary.unavailable
  if (saved.value) return `Continue at ${saved.value.label}`
  if (bestScore) return `Best: ${bestScore.lost} ${bestScore.lost === 1 ? 'request' : 'requests'} lost`
  return passedSteps > 0 && !completed ? `Best attempt: ${passedSteps} of ${checkedSteps} steps` : ''
})
</script>

<template>
  <button class="row" :disabled="isOpen || !!summary.unavailable" @click="lesson.openListed(summary, path)">
    <span class="words">
      <span>
        <strong>{{ number ? `${number}. ` : '' }}{{ summary.title }}</strong>
        <span v-if="status" class="status">{{ status }}</span>
      </span>
      <span v-if="summary.error" class="error">{{ summary.error.replace(/^.*?(index|structure)\.json: /, '') }}</span>
      <span v-else-if="summary.description && !isSpoiler" class="second">{{ summary.description }}</span>
      <span v-if="prerequisites.length > 0 && !summary.completed" class="label">
        Prerequisites:
        {{ prerequisites.map(({ title, completed }) => (completed ? `${title} ✓` : title)).join(' · ') }}
      </span>
    </span>
    <span class="facts second">
      <span class="kind">{{ summary.kind }}</span>
      <span class="level">{{ summary.level }}</span>
      <span class="minutes">{{ summary.minutes && duration(summary.minutes) }}</span>
    </span>
    <CircleAlert v-if="summary.error" class="error" :size="16" aria-hidden="true" />
    <CircleCheck v-else-if="summary.completed" class="completed" :size="16" role="img" aria-label="Completed" />
    <CircleDot v-else-if="isOpen || saved" class="started" :size="16" aria-hidden="true" />
    <Circle v-else class="third" :size="16" aria-hidden="true" />
  </button>
</template>

<style>
.lesson-rows {
  border: 1px solid var(--hairline);
  border-radius: var(--radius-large);
  background: var(--depth-1);
  overflow: clip;
}
.lesson-rows > li + li {
  border-top: 1px solid var(--hairline);
}
</style>

<style scoped>
.row {
  display: flex;
  gap: var(--space-3);
  width: 100%;
  padding: var(--space-2) var(--space-3);
  outline-offset: -2px;
  overflow-wrap: anywhere;
}
.row:hover {
  background: var(--depth-hover);
}
.row:disabled {
  background: var(--depth-chosen);
}
svg {
  flex: none;
  order: -1;
  margin-top: 2px;
}
.words {
  display: grid;
  flex: 1;
}
strong {
  margin-right: var(--space-2);
  font-weight: 600;
}
.status,
.started {
  color: var(--accent-text);
}
.completed {
  color: var(--added);
}
.error {
  color: var(--danger);
}
.facts {
  display: grid;
  grid-template-columns: 60px 84px 52px;
  white-space: nowrap;
}
.kind,
.level {
  text-transform: capitalize;
}
.minutes {
  text-align: right;
}
@container main (max-width: 620px) {
  .facts {
    grid-template-columns: auto;
    align-content: start;
    text-align: right;
  }
}
</style>
