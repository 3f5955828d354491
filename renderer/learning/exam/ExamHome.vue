<script setup lang="ts">
import { ref } from 'vue'
import { examLengths, passMark, type ExamLevel, type ExamOptions } from '../../../preload/contract/exam.ts'
import { curricula, type CandidatePlan } from '../../../preload/contract/study.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { randomSeed } from '../../shared/stores/seed.ts'
import ConfirmDialog from '../../shared/components/ConfirmDialog.vue'
import { waysBack, type Confirmed } from '../../shared/stores/confirmation.ts'
import ExamReview from './ExamReview.vue'
import { useExam } from './store.ts'
import { harmRule, minutesText, momentText, unfinishedText } from './text.ts'
import { useExamList } from './use-exam-list.ts'

/** Starts and resumes exams, and reopens past results. */
const props = defineProps<{ reviewed?: string; candidate?: CandidatePlan }>()
const exam = useExam()
const navigation = useNavigation()
const { list, refresh } = useExamList()
const curriculum = ref<ExamOptions['curriculum']>(props.candidate?.curriculum ?? 'cka')
const length = ref<ExamOptions['length']>(
  props.candidate?.nextMock?.inDays === 0 ? props.candidate.nextMock.length : 'short',
)
const level = ref<ExamLevel>('standard')
const seed = ref<number | ''>('')

const start = () =>
  exam.start({
    curriculum: curriculum.value,
    length: length.value,
    level: level.value,
    seed: seed.value || randomSeed(),
    preferUnseen: !seed.value,
  })
const discard = (id: string, confirmed: Confirmed) => exam.discard(id, confirmed).then(refresh)
</script>

<template>
  <div v-if="reviewed" class="past">
    <a href="#/lessons/exam">← All results</a>
    <ExamReview :id="reviewed" :task-number="Number(navigation.place.path[2]) || undefined" />
  </div>
  <div v-else class="home">
    <p>
      You see only the tasks and a terminal. Do them in any order, and flag those to return to. Everything is graded at
      the end, with partial credit; the pass mark is {{ passMark }}%.
    </p>
    <p>{{ harmRule }}</p>
    <form @submit.prevent="start">
      <label>
        <span class="label">Curriculum</span>
        <select v-model="curriculum" class="field">
          <option v-for="(name, id) in curricula" :key="id" :value="id">{{ name }}</option>
        </select>
      </label>
      <label>
        <span class="label">Length</span>
        <select v-model="length" class="field">
          <option v-for="({ tasks, minutes }, name) in examLengths" :key="name" :value="name">
            {{ tasks }} tasks, {{ minutes }} minutes
          </option>
        </select>
      </label>
      <label>
        <span class="label">Level</span>
        <select v-model="level" class="field">
          <option value="standard">Standard</option>
          <option value="hard">Hard</option>
        </select>
      </label>
      <label>
        <span class="label">Seed</span>
        <input v-model="seed" class="field" type="number" min="1" max="999999" placeholder="Optional" />
      </label>
      <button class="button primary">Start the exam</button>
    </form>
    <p class="second">
      A Standard task has about four scored points, and a Hard one about six. Neither level was calibrated against the
      real exam. Without a seed you get the tasks that you have seen least; a seed gives everyone the same exam.
    </p>
    <p v-for="warning in list?.warnings" :key="warning" class="warning selectable" role="alert">{{ warning }}</p>
    <section v-if="list?.unfinished.length" aria-label="Unfinished exams">
      <h2>Unfinished</h2>
      <ul>
        <li v-for="each in list.unfinished" :key="each.id">
          <p>
            {{ each.title }} <span class="second detail">{{ unfinishedText(each) }}</span>
          </p>
          <button class="button" :aria-label="`Resume ${each.title}`" @click="exam.resume(each.id)">Resume</button>
          <ConfirmDialog
            title="Delete this exam?"
            action="Delete"
            :way-back="waysBack.trash"
            @confirm="discard(each.id, $event)"
          >
            <template #trigger><button class="button" :aria-label="`Delete ${each.title}`">Delete</button></template>
            <p>{{ each.title }} is deleted with your work and notes, and is not graded.</p>
          </ConfirmDialog>
        </li>
      </ul>
    </section>
    <section v-if="list?.results.length" aria-label="Past results">
      <h2>Past results</h2>
      <ul>
        <li v-for="each in list.results" :key="each.id">
          <p>
            {{ each.title }}
            <span class="second detail">
              {{ momentText(each.finishedAt) }}, {{ minutesText(each.seconds * 1_000) }} used
            </span>
          </p>
          <strong :class="{ passed: each.passed }"
            >{{ each.percent }}%: {{ each.passed ? 'passed' : 'not passed' }}</strong
          >
          <button
            class="button"
            :aria-label="`Review ${each.title}`"
            @click="navigation.go('lessons', 'exam', each.id)"
          >
            Review
          </button>
        </li>
      </ul>
    </section>
  </div>
</template>

<style scoped>
.home,
.past {
  display: grid;
  gap: var(--space-4);
  max-width: 720px;
}
.past {
  gap: var(--space-3);
  max-width: 1200px;
}
.past > a {
  justify-self: start;
}
form {
  display: flex;
  flex-wrap: wrap;
  align-items: end;
  gap: var(--space-2);
}
label {
  display: grid;
  gap: var(--space-1);
}
input {
  width: 110px;
}
li {
  display: flex;
  align-items: center;
  gap: var(--space-2);
  padding: 6px 0;
  border-bottom: 1px solid var(--hairline);
}
li p {
  flex: 1;
}
.detail {
  display: block;
}
.passed {
  color: var(--added);
}
.warning {
  color: var(--danger);
}
</style>
