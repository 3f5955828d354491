<script setup lang="ts">
import { CircleCheck, CircleDashed, CircleX, Flag } from '@lucide/vue'
import { passMark, type ExamReview } from '../../../preload/contract/exam.ts'
import LessonButton from './LessonButton.vue'
import { minutesText, momentText, percentText, pointsText } from './text.ts'

defineProps<{ review: ExamReview }>()
const emit = defineEmits<{ open: [number: number]; plan: [] }>()
</script>

<template>
  <header>
    <div class="selectable">
      <h1 data-heading tabindex="-1">{{ review.percent }}%: {{ review.passed ? 'passed' : 'not passed' }}</h1>
      <p class="second">
        {{ review.title }} · {{ momentText(review.finishedAt) }} · {{ minutesText(review.seconds * 1_000) }} used · The
        pass mark is {{ passMark }}%
      </p>
    </div>
    <button class="button primary" @click="emit('plan')">Go to your plan</button>
  </header>
  <table class="domains" aria-label="Score by domain">
    <thead>
      <tr>
        <th>Domain</th>
        <th class="number">Tasks</th>
        <th class="number">Score</th>
      </tr>
    </thead>
    <tbody>
      <tr v-for="domain in review.domains" :key="domain.title">
        <td>{{ domain.title }}</td>
        <td class="number">{{ domain.tasks.length }}</td>
        <td class="number score">
          <span class="bar" aria-hidden="true"><i :style="{ width: `${domain.percent}%` }" /></span>
          <span class="percent">{{ Math.round(domain.percent) }}%</span>
        </td>
      </tr>
    </tbody>
  </table>
  <table aria-label="Score by task">
    <thead>
      <tr>
        <th>Task</th>
        <th>Domain</th>
        <th class="number">Weight</th>
        <th class="number">Time</th>
        <th class="number">Points</th>
      </tr>
    </thead>
    <tbody>
      <tr v-for="task in review.tasks" :key="task.number">
        <td>
          <div class="task">
            <CircleCheck v-if="task.percent === 100" class="full" :size="15" role="img" aria-label="Solved" />
            <CircleDashed v-else-if="task.points > 0" class="part" :size="15" role="img" aria-label="Partly solved" />
            <CircleX v-else class="none" :size="15" role="img" aria-label="Not solved" />
            <button :data-task="task.number" @click="emit('open', task.number)">
              {{ task.number }}. {{ task.title }}
            </button>
            <Flag v-if="task.flagged" class="second" :size="13" role="img" aria-label="Flagged" />
          </div>
          <p v-if="task.opened && task.lessons.length > 0" class="lessons second">
            {{ task.lessons.length > 1 ? 'Lessons:' : 'Lesson:' }}
            <LessonButton v-for="lesson in task.lessons" :key="lesson.id" :link="lesson" :from="{ id: review.id }" />
          </p>
        </td>
        <td class="second">{{ task.domain }}</td>
        <td class="number">{{ percentText(task.weight) }}</td>
        <td class="number">{{ task.opened ? minutesText(task.seconds * 1_000) : 'Not opened' }}</td>
        <td class="number">{{ pointsText(task) }}</td>
      </tr>
    </tbody>
  </table>
  <section v-if="review.notes" aria-label="Your notes">
    <h2>Your notes</h2>
    <pre class="fact selectable">{{ review.notes }}</pre>
  </section>
</template>

<style scoped>
header {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  justify-content: space-between;
  gap: var(--space-2);
}
.primary {
  min-height: 32px;
}
.lessons {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 0 var(--space-2);
  padding-left: 23px;
}
h1 {
  font-size: var(--size-figure);
}
table {
  width: 100%;
  border-collapse: collapse;
}
.domains {
  max-width: 680px;
}
th {
  color: var(--text-second);
  font-weight: 400;
  text-align: left;
}
th,
td {
  padding: 5px var(--space-3) 5px 0;
  border-bottom: 1px solid var(--hairline);
}
.number {
  text-align: right;
  white-space: nowrap;
}
.score {
  width: 220px;
}
.bar {
  display: inline-block;
  width: 140px;
  height: 6px;
  border-radius: 3px;
  background: var(--hairline-strong);
  overflow: hidden;
}
.bar i {
  display: block;
  height: 100%;
  background: var(--accent);
}
.percent {
  display: inline-block;
  width: 48px;
}
.task {
  display: flex;
  align-items: center;
  gap: var(--space-2);
}
.task button {
  color: var(--accent-text);
  cursor: pointer;
}
.task button:hover {
  text-decoration: underline;
}
svg {
  flex: none;
}
.full {
  color: var(--added);
}
.part {
  color: var(--warning);
}
.none {
  color: var(--danger);
}
pre {
  margin: var(--space-1) 0 0;
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
</style>
