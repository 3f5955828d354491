<script setup lang="ts">
import { computed, ref } from 'vue'
import { foundationsPath, requiredLessonsOn, type StudyPath } from '../../../preload/contract/study.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import CurriculumChoice from './CurriculumChoice.vue'
import { duration, tally } from './format.ts'
import LessonRow from './LessonRow.vue'
import OpenFolder from './OpenFolder.vue'
import PathCoverage from './PathCoverage.vue'
import { useStudyPlan } from './plan.ts'
import { useLesson } from '../../shared/stores/lessons.ts'
import { hostHas } from '../../shared/bridge/host.ts'

const props = defineProps<{ path: StudyPath }>()
const lesson = useLesson()
const study = useStudyPlan()
const navigation = useNavigation()
const locating = ref(false)
const lessons = computed(() => requiredLessonsOn(props.path))
const left = computed(() => lessons.value.filter(({ completed }) => !completed))
const minutesLeft = computed(() => left.value.reduce((sum, { minutes = 0 }) => sum + minutes, 0))
const upNext = computed(() => left.value.find(({ error, id }) => !error && id !== lesson.state?.id))
const verb = computed(() => {
  if (study.plan?.saved.some(({ id }) => id === upNext.value?.id)) return 'Continue'
  return left.value.length === lessons.value.length ? 'Start' : 'Next'
})

async function remove(): Promise<void> {
  await lesson.removeCourse(props.path.id)
  navigation.go('lessons', 'practise')
}
</script>

<template>
  <section class="path" :aria-label="`Path ${path.title}`">
    <header>
      <div class="about">
        <p v-if="path.description">{{ path.description }}</p>
        <p v-if="path.error" class="error selectable" role="alert">This course cannot be read: {{ path.error }}</p>
        <p v-else-if="lessons.length === 0" class="second">This course lists no lessons.</p>
        <p v-else class="done second">
          <progress :value="lessons.length - left.length" :max="lessons.length" aria-label="Lessons completed" />
          {{ lessons.length - left.length }} of {{ lessons.length }} completed{{
            minutesLeft > 0 ? ` · about ${duration(minutesLeft)} to go` : ''
          }}
        </p>
        <p v-if="path.isCourse && !path.error && hostHas('hostFiles')" class="fact third selectable">{{ path.id }}</p>
      </div>
      <button v-if="upNext" class="button primary" @click="lesson.openListed(upNext, path.id)">
        <span class="clip">{{ verb }}: {{ upNext.title }}</span>
      </button>
      <button v-else-if="path.exam" class="button primary" @click="navigation.go('lessons', 'exam')">
        Take a mock exam
      </button>
      <button
        v-if="path.error && hostHas('hostFiles')"
        class="button"
        :aria-expanded="locating"
        @click="locating = !locating"
      >
        Locate the folder
      </button>
      <button v-if="path.isCourse" class="button" title="Its files and your progress stay" @click="remove">
        Remove from the list
      </button>
    </header>
    <template v-if="path.id === foundationsPath && left.length === 0">
      <p><strong>Choose your next path.</strong> Each prepares for an exam, and is useful without taking it.</p>
      <CurriculumChoice @choose="navigation.go('lessons', $event)" />
    </template>
    <OpenFolder v-if="locating && path.error" :moved-from="path.id" />
    <PathCoverage v-if="path.coverage" :coverage="path.coverage" :path="path.id" />
    <section v-for="(section, index) in path.sections" :key="index" class="section">
      <h2 v-if="section.title">
        {{ section.title }} <span class="third">{{ section.optional ? 'Optional' : tally(section.lessons) }}</span>
      </h2>
      <ul class="lesson-rows">
        <li v-for="(each, at) in section.lessons" :key="at">
          <LessonRow :summary="each" :number="lessons.indexOf(each) + 1" :path="path.id" />
        </li>
      </ul>
    </section>
  </section>
</template>

<style scoped>
.path {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: var(--space-3);
}
header {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: var(--space-2);
}
.about {
  display: grid;
  flex: 1 1 340px;
  gap: var(--space-1);
  overflow-wrap: anywhere;
}
.primary {
  max-width: min(100%, 340px);
}
.done {
  display: flex;
  align-items: center;
  gap: var(--space-2);
}
progress {
  flex: 0 1 160px;
  height: 6px;
  border-radius: 3px;
  appearance: none;
  overflow: hidden;
}
progress::-webkit-progress-bar {
  background: var(--hairline-strong);
}
progress::-webkit-progress-value {
  background: var(--added);
}
progress::-moz-progress-bar {
  background: var(--added);
}
.section {
  display: grid;
  gap: 6px;
}
h2 {
  overflow-wrap: anywhere;
}
h2 span {
  margin-left: var(--space-1);
  font-weight: 400;
}
.error {
  color: var(--danger);
}
</style>
