<script setup lang="ts">
import { computed, shallowRef } from 'vue'
import type { LessonState, LessonSummary } from '../../preload/contract/lessons.ts'
import { useNavigation } from '../app/navigation.ts'
import { useToasts } from '../app/toasts.ts'
import { call } from '../bridge/bridge.ts'
import { useLesson } from './store.ts'

const props = defineProps<{ state: LessonState }>()
const lesson = useLesson()
const navigation = useNavigation()
const toasts = useToasts()
const next = shallowRef<LessonSummary>()
const nextInCourse = computed(() =>
  lesson.course?.items.find((_, index, all) => all[index - 1]?.folder === props.state.id),
)
call('lesson.list', null).then(
  ({ lessons }) => (next.value = lessons.find((_, index) => lessons[index - 1]?.id === props.state.id)),
  (error: unknown) => toasts.failure('The lessons were not listed', error),
)
</script>

<template>
  <p>
    <strong>{{
      state.completed ? 'Lesson complete.' : 'You skipped a step. Restart the lesson to complete it.'
    }}</strong>
  </p>
  <button v-if="next" class="button primary" @click="lesson.open(next.id)">
    <span class="clip">Next: {{ next.title }}</span>
  </button>
  <button
    v-if="nextInCourse && !nextInCourse.isCourse"
    class="button primary"
    @click="lesson.openCourseItem(nextInCourse)"
  >
    <span class="clip">Next: {{ nextInCourse.title }}</span>
  </button>
  <button v-if="state.id.startsWith('drills/')" class="button primary" @click="lesson.openDrill()">
    Another drill
  </button>
  <button class="button" @click="navigation.go('lessons')">All lessons</button>
</template>
