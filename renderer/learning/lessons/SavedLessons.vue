<script setup lang="ts">
import { savedLessonsMax, type SavedLesson } from '../../../preload/contract/study.ts'
import DiscardButton from './DiscardButton.vue'
import { useStudyPlan } from './plan.ts'
import { useLesson } from '../../shared/stores/lessons.ts'

defineProps<{ saved: readonly SavedLesson[] }>()
const lesson = useLesson()
const study = useStudyPlan()
const when = (time: number): string => new Date(time).toLocaleString([], { dateStyle: 'medium', timeStyle: 'short' })
</script>

<template>
  <section aria-label="Unfinished lessons">
    <p class="second">
      Up to {{ savedLessonsMax }} unfinished lessons keep their step, objects and node files. Containers restart when
      you continue. An incident continues without a score.
    </p>
    <p v-if="saved.length === 0">No lesson is unfinished.</p>
    <ul v-else class="lesson-rows">
      <li v-for="each in saved" :key="each.id">
        <p>
          <strong>{{ each.title }}</strong>
          <span class="second">{{ each.label }} · {{ when(each.savedAt) }}</span>
        </p>
        <button class="button" :aria-label="`Continue ${each.title}`" @click="lesson.resume(each.id)">Continue</button>
        <DiscardButton :saved="each" @discarded="study.refresh()" />
      </li>
    </ul>
  </section>
</template>

<style scoped>
section {
  display: grid;
  gap: var(--space-3);
}
li {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: var(--space-2);
  padding: var(--space-2) var(--space-3);
}
li p {
  display: grid;
  flex: 1 1 200px;
  overflow-wrap: anywhere;
}
strong {
  font-weight: 600;
}
</style>
