<script setup lang="ts">
import { CircleCheck, CircleX } from '@lucide/vue'
import { computed, onMounted, useTemplateRef } from 'vue'
import { prose, unmarked } from '../../../main/text/marked-text.ts'
import { quizLength, type QuizRound } from '../../../preload/contract/quiz.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { useQuiz } from '../../shared/stores/quiz.ts'
import CardText from '../cards/CardText.vue'

const props = defineProps<{ round: QuizRound }>()
const quiz = useQuiz()
const navigation = useNavigation()
const heading = useTemplateRef('heading')
const missed = computed(() => props.round.asked.filter(({ outcome }) => outcome?.correction).length)
const isComingBack = computed(() => props.round.asked.some(({ outcome }) => outcome?.correction && outcome.dueInDays))
const hasMore = computed(() => (quiz.state?.total ?? 0) > quizLength)
onMounted(() => heading.value?.focus())

async function goOn(): Promise<void> {
  await quiz.close()
  navigation.go('lessons', 'understand')
}
</script>

<template>
  <section class="summary" aria-label="This round">
    <h2 ref="heading" tabindex="-1">
      {{ round.length - missed }} of {{ round.length }} right.
      <span v-if="isComingBack" class="second">What you missed comes back tomorrow.</span>
    </h2>
    <ul>
      <li v-for="{ id, question, outcome } in round.asked" :key="id">
        <CircleX v-if="outcome?.correction" class="missed" :size="17" role="img" aria-label="Missed" />
        <CircleCheck v-else class="right" :size="17" role="img" aria-label="Right" />
        <div>
          <CardText class="second" :text="question" />
          <CardText :text="prose`Answer: ${outcome?.answer}`" />
        </div>
        <button class="button" :aria-label="`Show me: ${unmarked(question)}`" @click="quiz.show(id)">Show me</button>
      </li>
    </ul>
    <footer>
      <button class="button primary" @click="goOn">Go on with the lessons</button>
      <button v-if="hasMore" class="button" @click="quiz.start()">Five more</button>
      <button class="button" @click="quiz.close()">All subjects</button>
    </footer>
  </section>
</template>

<style scoped>
.summary {
  display: grid;
  gap: var(--space-3);
}
h2 {
  font-size: 17px;
}
h2:focus-visible {
  outline: none;
}
h2 span {
  font-weight: 400;
}
li {
  display: flex;
  align-items: center;
  gap: var(--space-3);
  padding: var(--space-2) 0;
  border-top: 1px solid var(--hairline);
}
li > div {
  display: grid;
  flex: 1;
  gap: 2px;
}
li > :is(svg, button) {
  flex: none;
}
.right {
  color: var(--added);
}
.missed {
  color: var(--warning);
}
footer {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-2);
}
footer .button {
  min-height: 32px;
}
</style>
