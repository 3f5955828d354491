<script setup lang="ts">
import type { ReviewPlace, SubjectLink } from '../../../preload/contract/exam.ts'
import type { LessonLink } from '../../../preload/contract/lesson-summary.ts'
import { planPath } from '../../../preload/contract/study.ts'
import { useLesson } from '../../shared/stores/lessons.ts'

/** Opens the step or the lesson for a lost point. */
defineProps<{ link: LessonLink | SubjectLink; from: ReviewPlace }>()
const lessons = useLesson()
</script>

<template>
  <button v-if="'subject' in link" title="Open this step" @click="lessons.openSubject(link.subject, from)">
    {{ link.title }}
  </button>
  <button v-else title="Open this lesson" @click="lessons.open(link.id, planPath, from)">{{ link.title }}</button>
</template>

<style scoped>
button {
  min-height: 24px;
  color: var(--text);
  text-align: left;
  text-decoration: underline dotted;
  text-underline-offset: 3px;
}
button:hover {
  text-decoration-style: solid;
}
</style>
