<script setup lang="ts">
import type { QuizOutcome } from '../../../preload/contract/quiz.ts'
import { useLesson } from '../../shared/stores/lessons.ts'
import { reportFailure } from '../../shared/stores/report-failure.ts'
import { openLink } from '../../shared/bridge/open-link.ts'

const props = defineProps<{ outcome: QuizOutcome }>()
const lesson = useLesson()
const openSource = () => openLink(props.outcome.source).catch(reportFailure('The page did not open'))
</script>

<template>
  <p class="second">
    <button @click="lesson.open(outcome.lesson.id)">Lesson: {{ outcome.lesson.title }}</button>
    <a :href="outcome.source" :title="outcome.source" @click.prevent="openSource">Read on kubernetes.io</a>
  </p>
</template>

<style scoped>
p {
  display: flex;
  flex-wrap: wrap;
  gap: 0 var(--space-4);
  font-size: var(--size-text);
}
a,
button {
  padding-block: 3px;
  color: inherit;
  text-align: left;
  text-decoration: underline dotted;
  text-underline-offset: 3px;
}
:is(a, button):hover {
  color: var(--text);
}
</style>
