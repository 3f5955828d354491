<script setup lang="ts">
import { computed, ref, shallowRef, watch } from 'vue'
import type { LessonCalls } from '../../preload/contract/lessons.ts'
import { useLab } from '../app/lab.ts'
import { useNavigation } from '../app/navigation.ts'
import { call } from '../bridge/bridge.ts'
import Dashboard from '../design/Dashboard.vue'
import CourseList from './CourseList.vue'
import LessonCard from './LessonCard.vue'
import OpenFolder from './OpenFolder.vue'
import Practice from './Practice.vue'
import { useLesson } from './store.ts'

const kinds = { tour: 'Tour', task: 'Tasks', repair: 'Repairs', drill: 'Drills', exam: 'Mock exam' }
const lab = useLab()
const lesson = useLesson()
const navigation = useNavigation()
const list = shallowRef<LessonCalls['lesson.list']['result']>()
const search = ref('')
const choosingFolder = ref(false)

watch(
  [() => lab.connected, () => lesson.state?.completed],
  async ([connected]) => {
    if (!connected) return
    list.value = await call('lesson.list', null).catch((error: Error) => ({ lessons: [], warnings: [error.message] }))
  },
  { immediate: true },
)

const tab = computed(() => (search.value.trim() ? undefined : (navigation.place.path[0] ?? 'tour')))
const shown = computed(() => {
  const words = search.value.toLowerCase().split(' ')
  return list.value?.lessons.filter(({ kind, title, description, topics }) => {
    const text = [title, description, ...topics].join(' ').toLowerCase()
    return tab.value ? kind === tab.value : words.every((word) => text.includes(word))
  })
})

function tally(kind: string): string {
  const lessons = list.value?.lessons.filter((each) => each.kind === kind)
  return lessons?.length ? `${lessons.filter(({ completed }) => completed).length}/${lessons.length}` : ''
}

function showTab(name: string): void {
  search.value = ''
  navigation.go('lessons', name)
}
</script>

<template>
  <Dashboard title="Lessons" sentence="Each lesson has its own cluster. Your lab stays as it is.">
    <template #tools>
      <input v-model="search" class="field" type="search" aria-label="Search lessons" placeholder="Title or topic" />
      <button class="button" :aria-expanded="choosingFolder" @click="choosingFolder = !choosingFolder">
        Open a lesson folder
      </button>
    </template>
    <OpenFolder v-if="choosingFolder" />
    <p v-for="warning in list?.warnings" :key="warning" class="warning selectable" role="alert">{{ warning }}</p>
    <CourseList v-if="lesson.course" :course="lesson.course" :search="search" />
    <template v-else>
      <div class="tabs" role="group" aria-label="Kind of lesson">
        <button
          v-for="(title, kind) in kinds"
          :key="kind"
          class="button"
          :aria-pressed="tab === kind"
          @click="showTab(kind)"
        >
          {{ title }} <span v-if="tally(kind)" class="second">{{ tally(kind) }}</span>
        </button>
      </div>
      <Practice v-if="tab === 'drill' || tab === 'exam'" :mode="tab" :last-exam="list?.lastExam" />
      <p v-else-if="shown?.length === 0" class="second">No lessons match.</p>
      <ul class="lesson-cards">
        <li v-for="(each, index) in shown" :key="each.id">
          <LessonCard
            :title="`${tab === 'tour' ? `${index + 1}. ` : ''}${each.title}`"
            :description="each.description"
            :completed="each.completed"
            :disabled="each.id === lesson.state?.id"
            @click="lesson.open(each.id)"
          >
            <span v-if="each.topics.length > 0" class="label">{{ each.topics.join(' · ') }}</span>
            <span v-if="each.passedSteps && !each.completed" class="label"
              >Best attempt: {{ each.passedSteps }} of {{ each.checkedSteps }} steps</span
            >
          </LessonCard>
        </li>
      </ul>
    </template>
  </Dashboard>
</template>

<style scoped>
.warning {
  color: var(--danger);
}
.tabs {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-2);
}
[aria-pressed='true'] {
  border-color: var(--accent);
  background: var(--depth-chosen);
}
</style>
