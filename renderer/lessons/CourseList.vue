<script setup lang="ts">
import { ArrowLeft } from '@lucide/vue'
import { computed } from 'vue'
import type { Course } from '../../preload/contract/lessons.ts'
import LessonCard from './LessonCard.vue'
import { useLesson } from './store.ts'

const props = defineProps<{ course: Course; search: string }>()
const lesson = useLesson()
const items = computed(() => {
  const words = props.search.toLowerCase().split(' ')
  return props.course.items
    .map((item, index) => ({ ...item, title: `${index + 1}. ${item.title}` }))
    .filter(({ title, description }) => words.every((word) => `${title} ${description}`.toLowerCase().includes(word)))
})
</script>

<template>
  <header>
    <button class="button" @click="lesson.leaveCourse()"><ArrowLeft :size="13" aria-hidden="true" />Back</button>
    <h2>{{ course.title }}</h2>
    <p class="second">{{ course.description }}</p>
  </header>
  <p v-if="items.length === 0" class="second">No lessons match.</p>
  <ul class="lesson-cards">
    <li v-for="item in items" :key="item.title">
      <LessonCard
        :title="item.title"
        :description="item.description"
        :completed="item.completed"
        :disabled="item.folder === lesson.state?.id"
        @click="lesson.openCourseItem(item)"
      >
        <span v-if="item.error" class="error">{{ item.error.replace(/^.*?(index|structure)\.json: /, '') }}</span>
        <span v-else-if="item.isCourse" class="label">Course</span>
      </LessonCard>
    </li>
  </ul>
</template>

<style scoped>
header {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: var(--space-3);
}
.error {
  color: var(--danger);
}
</style>
