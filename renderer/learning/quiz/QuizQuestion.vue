<script setup lang="ts">
import { Circle, CircleCheck, CircleX, Play } from '@lucide/vue'
import { computed, onMounted, useTemplateRef, watch } from 'vue'
import type { QuizRound } from '../../../preload/contract/quiz.ts'
import { unmarked, type Prose } from '../../../main/text/marked-text.ts'
import { useQuiz } from '../../shared/stores/quiz.ts'
import CardText from '../cards/CardText.vue'
import { inDays } from '../cards/text.ts'
import FurtherReading from './FurtherReading.vue'

const props = defineProps<{ round: QuizRound }>()
const quiz = useQuiz()
const heading = useTemplateRef('heading')
const list = useTemplateRef('list')
const showButton = useTemplateRef('showButton')
const asked = computed(() => props.round.asked.at(-1)!)
const outcome = computed(() => asked.value.outcome)
const marks = { open: Circle, right: CircleCheck, wrong: CircleX }

function markOf(choice: Prose): keyof typeof marks {
  if (choice === outcome.value?.answer) return 'right'
  return choice === outcome.value?.choice ? 'wrong' : 'open'
}

function moveFocus(by: 1 | -1): void {
  const buttons = [...(list.value?.querySelectorAll('button') ?? [])]
  const at = buttons.findIndex((button) => button === document.activeElement)
  buttons.at(at < 0 ? Math.min(by, 0) : (at + by) % buttons.length)?.focus()
}

// No choice has the focus at first, so that a second Enter answers nothing.
onMounted(() => (outcome.value ? showButton : heading).value?.focus())
watch(outcome, (_, before) => before || showButton.value?.focus(), { flush: 'post' })
</script>

<template>
  <section class="question" aria-label="Question">
    <p class="second">Question {{ round.asked.length }} of {{ round.length }}</p>
    <div class="asking" @keydown.down.prevent.stop="moveFocus(1)" @keydown.up.prevent.stop="moveFocus(-1)">
      <h2 ref="heading" tabindex="-1"><CardText :text="asked.question" /></h2>
      <div ref="list" class="choices" role="group" aria-label="Choices">
        <!-- A disabled button would lose the keyboard's focus. -->
        <button
          v-for="choice in asked.choices"
          :key="unmarked(choice)"
          :class="markOf(choice)"
          :aria-pressed="choice === outcome?.choice"
          :aria-disabled="outcome !== undefined"
          @click="outcome || quiz.answer(choice)"
        >
          <component :is="marks[markOf(choice)]" :size="17" aria-hidden="true" />
          <CardText :text="choice" />
          <span v-if="markOf(choice) === 'right'" class="visually-hidden">(the right answer)</span>
        </button>
      </div>
    </div>
    <div class="outcome" role="status">
      <template v-if="outcome">
        <p v-if="outcome.correction"><strong>Not quite.</strong> <CardText :text="outcome.correction" /></p>
        <p><strong v-if="!outcome.correction">Right. </strong><CardText :text="outcome.explanation" /></p>
      </template>
    </div>
    <FurtherReading v-if="outcome" :outcome="outcome" />
    <footer>
      <template v-if="outcome">
        <button ref="showButton" class="button primary" @click="quiz.show(asked.id)">
          <Play :size="13" aria-hidden="true" />Show me
        </button>
        <button class="button" @click="quiz.next()">
          {{ round.asked.length < round.length ? 'Next question' : 'Finish' }}
        </button>
        <span class="second">{{
          outcome.dueInDays ? `Comes back ${inDays(outcome.dueInDays)}` : 'The result was not saved'
        }}</span>
      </template>
      <button class="text-button" @click="quiz.close()">End the round</button>
    </footer>
  </section>
</template>

<style scoped>
.question,
.asking,
.choices,
.outcome {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: var(--space-2);
}
.question {
  max-width: 720px;
}
.asking {
  gap: var(--space-4);
}
h2 {
  font-size: 17px;
  line-height: 1.4;
}
h2:focus-visible {
  outline: none;
}
.choices button {
  position: relative;
  display: flex;
  align-items: center;
  gap: var(--space-3);
  padding: 11px var(--space-3);
  border: 1px solid var(--hairline-strong);
  border-radius: var(--radius-large);
  background: var(--depth-1);
  font-size: var(--size-lead);
  text-align: left;
}
.choices button > :deep(.selectable) {
  cursor: inherit;
  user-select: none;
}
.choices svg {
  flex: none;
  color: var(--tone, var(--text-second));
}
.choices [aria-disabled='false']:hover {
  background: var(--depth-hover);
}
.choices [aria-disabled='true'] {
  border-color: var(--tone, var(--hairline));
  cursor: default;
}
.choices .open[aria-disabled='true'] {
  color: var(--text-second);
}
.right {
  --tone: var(--added);
}
.wrong {
  --tone: var(--warning);
}
.outcome {
  font-size: var(--size-lead);
  line-height: 1.45;
}
.outcome:has(p) {
  margin-top: var(--space-2);
}
strong {
  font-weight: 600;
}
footer {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: var(--space-2) var(--space-3);
}
footer .button {
  min-height: 32px;
}
footer .text-button {
  margin-left: auto;
}
</style>
