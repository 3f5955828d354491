<script setup lang="ts">
import { computed, shallowRef } from 'vue'
import type { LessonState } from '../../../preload/contract/lessons.ts'
import { foundationsPath, planPath, type NextLesson } from '../../../preload/contract/study.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { reportFailure } from '../../shared/stores/report-failure.ts'
import { call } from '../../shared/bridge/bridge.ts'
import { useLesson } from '../../shared/stores/lessons.ts'
import { useBackToReview } from './back-to-review.ts'
import ExportResults from './ExportResults.vue'

const props = defineProps<{ state: LessonState }>()
const lesson = useLesson()
const navigation = useNavigation()
const backToReview = useBackToReview()
const next = shallowRef<NextLesson | null>(null)
/** A teacher has handed it out, since its id is a folder. */
const isHandedOut = computed(() => /^([a-z]:)?[\\/]/i.test(props.state.id))
const isPlanned = computed(() => next.value?.path.id === planPath)
const endsPath = computed(() => props.state.completed && next.value && !next.value.lesson && !isPlanned.value)
call('lesson.next', null).then(
  (answer) => (next.value = answer),
  reportFailure('The next lesson was not found', 'invalid'),
)
</script>

<template>
  <p>
    <strong>{{
      state.completed ? 'Lesson complete.' : 'You skipped a step. Go back to it, or restart the lesson.'
    }}</strong>
    <template v-if="state.predictions">
      Right predictions: {{ state.predictions.right }} of {{ state.predictions.made }}.</template
    >
    <template v-if="endsPath"> That completes {{ next?.path.title }}.</template>
  </p>
  <slot />
  <button
    v-for="each in next?.related"
    :key="each.id"
    class="button"
    :title="each.description"
    @click="lesson.openListed(each)"
  >
    <span class="clip">Go deeper: {{ each.title }}</span>
  </button>
  <button v-if="state.review" class="button primary" @click="backToReview(state)">Back to the exam’s review</button>
  <button
    v-else-if="next?.lesson"
    class="button primary"
    :title="`On the path ${next.path.title}`"
    @click="lesson.openListed(next.lesson, next.path.id)"
  >
    <span class="clip">Next: {{ next.lesson.title }}</span>
  </button>
  <button
    v-else-if="next?.path.id === foundationsPath"
    class="button primary"
    @click="navigation.go('lessons', foundationsPath)"
  >
    Choose your next path
  </button>
  <button v-else-if="isPlanned || next?.path.exam" class="button primary" @click="navigation.go('lessons', planPath)">
    Go to your plan
  </button>
  <button v-else-if="next && !next.path.isCourse" class="button primary" @click="navigation.go('lessons', 'practise')">
    Go on to practise
  </button>
  <button v-if="state.id.startsWith('drills/')" class="button primary" @click="lesson.openDrill()">
    Another drill
  </button>
  <ExportResults v-if="isHandedOut" />
  <button v-if="!isPlanned" class="button" @click="navigation.go('lessons', ...(next ? [next.path.id] : []))">
    All lessons
  </button>
</template>
