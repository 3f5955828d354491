<script setup lang="ts">
import { CircleCheck, CircleX } from '@lucide/vue'
import { computed } from 'vue'
import type { TaskReview } from '../../../preload/contract/exam.ts'
import Debrief from '../lesson-text/Debrief.vue'
import LessonText from '../lesson-text/LessonText.vue'
import RemarkList from '../lesson-text/RemarkList.vue'
import StepExplanation from '../lesson-text/StepExplanation.vue'
import LessonButton from './LessonButton.vue'
import PointDialog from './PointDialog.vue'
import PointFound from './PointFound.vue'
import { minutesText, percentText, pointsText } from './text.ts'

const props = defineProps<{ examId: string; task: TaskReview }>()
const place = computed(() => ({ id: props.examId, number: props.task.number }))
/** Only the first note starts open, so that the list of points stays short. */
const firstWithNote = computed(() => props.task.checks.flatMap(({ steps = [] }) => steps).find(({ note }) => note))
</script>

<template>
  <div class="selectable">
    <h1 data-heading tabindex="-1">Task {{ task.number }}: {{ task.title }}</h1>
    <p class="second">
      {{ pointsText(task) }} points · Weight {{ percentText(task.weight) }} · {{ task.domain }} ·
      {{ task.opened ? `${minutesText(task.seconds * 1_000)} on ${task.host}` : 'Not opened' }}
    </p>
  </div>
  <div class="columns selectable">
    <div class="column">
      <section aria-label="Points">
        <h2>Points</h2>
        <ul>
          <li v-for="(point, index) in task.checks" :key="index" class="point">
            <CircleCheck v-if="point.passed" class="earned" :size="15" role="img" aria-label="Earned" />
            <CircleX v-else class="missed" :size="15" role="img" aria-label="Missed" />
            <div>
              <strong v-if="point.guard">Broken, costs a point: </strong>{{ point.text }}
              <p v-if="point.found" class="second"><PointFound :point="point" /></p>
              <PointDialog v-if="point.picture" :point="point" :picture="point.picture" />
              <div v-for="link in point.steps" :key="link.subject" class="teaching">
                <StepExplanation
                  v-if="link.note"
                  :explanation="{ subject: link.subject, title: link.title, text: link.note }"
                  :open="link === firstWithNote"
                />
                <p class="second">
                  Practise: <LessonButton :link="link" :from="place" /> ({{ link.lesson.title
                  }}{{ link.step && `, step ${link.step}` }})
                </p>
              </div>
              <p v-if="point.lesson && !point.steps?.length" class="second">
                Lesson: <LessonButton :link="point.lesson" :from="place" />
              </p>
            </div>
          </li>
        </ul>
        <p v-if="task.error" class="missed">{{ task.error }}</p>
        <p v-else-if="task.checks.length === 0" class="second">A task that was not opened earns no points.</p>
        <RemarkList :remarks="task.remarks" />
      </section>
      <section aria-label="Your commands">
        <h2>Your commands</h2>
        <p v-if="task.commands.length === 0" class="second">None.</p>
        <ul v-else class="code fact">
          <li v-for="({ host, command }, index) in task.commands" :key="index">
            <span class="host second">{{ host }}$ </span>{{ command }}
          </li>
        </ul>
      </section>
    </div>
    <div class="column">
      <section aria-label="Question">
        <h2>Question</h2>
        <LessonText :markdown="task.question" />
      </section>
      <section aria-label="Debrief"><Debrief :markdown="task.debrief" /></section>
      <section aria-label="Solution script">
        <h2>Solution script</h2>
        <pre class="code fact">{{ task.solution.replace(/^#!.*\n/, '').trim() }}</pre>
      </section>
    </div>
  </div>
</template>

<style scoped>
.columns,
.column {
  display: grid;
  align-content: start;
  gap: var(--space-3);
  min-width: 0;
}
@container review (min-width: 820px) {
  .columns {
    grid-template-columns: 1fr 1fr;
  }
}
section {
  min-width: 0;
  padding: var(--space-3) var(--space-4);
  border: 1px solid var(--hairline);
  border-radius: var(--radius-large);
  background: var(--depth-1);
  overflow-wrap: anywhere;
}
h2 {
  margin-bottom: 6px;
  font-size: var(--size-lead);
}
.point {
  display: flex;
  gap: var(--space-2);
  margin-top: var(--space-1);
}
.point > div {
  flex: 1;
  min-width: 0;
}
.teaching {
  margin-top: var(--space-1);
}
svg {
  flex: none;
  margin-top: 2px;
}
.earned {
  color: var(--added);
}
.missed {
  color: var(--danger);
}
.code {
  margin: 0;
  line-height: 1.5;
  white-space: pre-wrap;
}
.code li + li {
  margin-top: 3px;
}
.host {
  user-select: none;
}
</style>
