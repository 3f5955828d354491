<script setup lang="ts">
import { computed, nextTick, ref, useTemplateRef, watch } from 'vue'
import { curricula, type Curriculum, type Goal, type StudyPlan } from '../../../preload/contract/study.ts'
import { call } from '../../shared/bridge/bridge.ts'
import { useCards } from '../../shared/stores/cards.ts'
import CurriculumChoice from './CurriculumChoice.vue'
import DomainLevels from './DomainLevels.vue'
import NextCard from './NextCard.vue'
import { scheduleText } from './plan-text.ts'
import { useStudyPlan } from './plan.ts'

const props = defineProps<{ plan: StudyPlan; heading: string }>()
const study = useStudyPlan()
const cards = useCards()
const title = useTemplateRef('title')
const candidate = computed(() => props.plan.candidate)
const domains = computed(() => (candidate.value ? props.plan.progress[candidate.value.curriculum] : []))
const date = ref('')
const error = ref('')
const today = computed(() => {
  const { next } = props.plan
  return [next, ...(candidate.value?.today ?? []).filter(({ title }) => title !== next.title)]
})

watch(
  () => candidate.value?.curriculum,
  () => (date.value = candidate.value?.date ?? ''),
  { immediate: true },
)

async function save(goal: Goal): Promise<void> {
  try {
    await call('lesson.setGoal', goal)
    error.value = ''
  } catch (failure) {
    error.value = `The plan did not change: ${(failure as Error).message}.`
  }
  await study.refresh()
}

async function choose(curriculum: Curriculum): Promise<void> {
  await save({ curriculum })
  await nextTick()
  title.value?.focus()
}

const onCurriculum = ({ target }: Event) => save({ curriculum: (target as HTMLSelectElement).value as Curriculum })

function onDate(curriculum: Curriculum, { target }: Event): void {
  // The field reports each digit of a year that is being typed.
  if ((target as HTMLInputElement).validity.badInput || date.value.startsWith('0')) return
  void save({ curriculum, date: date.value || null })
}
</script>

<template>
  <header>
    <h1 ref="title" tabindex="-1">{{ candidate ? 'Today' : heading }}</h1>
    <template v-if="candidate">
      <select class="field" aria-label="Your exam" :value="candidate.curriculum" @change="onCurriculum">
        <option v-for="(name, id) in curricula" :key="id" :value="id">{{ name }}</option>
      </select>
      <label>
        <span class="second">Exam date</span>
        <input
          v-model="date"
          class="field"
          type="date"
          max="9999-12-31"
          @change="onDate(candidate.curriculum, $event)"
        />
      </label>
      <p class="second" role="status">{{ scheduleText(candidate) }}</p>
    </template>
    <p v-if="error" class="error selectable" role="alert">{{ error }}</p>
  </header>
  <template v-if="!candidate">
    <NextCard :next="plan.next" is-first role="region" aria-label="Recommended next" />
    <p class="second">
      To prepare for an exam, choose it here. A short placement test then finds your level, and you get a plan for each
      day.
    </p>
    <CurriculumChoice @choose="choose" />
  </template>
  <template v-else>
    <ul aria-label="Today">
      <li v-for="(next, index) in today" :key="next.title">
        <NextCard :next="next" :is-first="index === 0" />
      </li>
    </ul>
    <p v-if="candidate.today.length === 0">Every competency is solid.</p>
    <DomainLevels v-if="domains.some(({ level }) => level)" :domains="domains">
      <button
        v-if="domains.every(({ level }) => level)"
        class="text-button"
        @click="cards.start('placement', candidate.curriculum)"
      >
        Take the placement test
      </button>
    </DomainLevels>
  </template>
</template>

<style scoped>
header,
label {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: var(--space-1) var(--space-2);
}
h1 {
  margin-right: auto;
}
label {
  margin-left: var(--space-2);
}
header p {
  width: 100%;
}
.error {
  color: var(--danger);
  overflow-wrap: anywhere;
}
ul {
  display: grid;
  gap: var(--space-2);
}
</style>
