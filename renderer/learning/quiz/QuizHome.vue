<script setup lang="ts">
import { quizGroups, quizLength, type QuizState } from '../../../preload/contract/quiz.ts'
import { foundationsPath } from '../../../preload/contract/study.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { useQuiz } from '../../shared/stores/quiz.ts'
import GroupTiles from '../cards/GroupTiles.vue'
import KcnaCoverage from './KcnaCoverage.vue'
import QuizQuestion from './QuizQuestion.vue'
import QuizSummary from './QuizSummary.vue'

defineProps<{ state: QuizState }>()
const quiz = useQuiz()
const navigation = useNavigation()
</script>

<template>
  <QuizSummary v-if="state.round?.isFinished" :round="state.round" />
  <QuizQuestion v-else-if="state.round" :key="state.round.asked.at(-1)!.id" :round="state.round" />
  <section v-else class="quiz" aria-label="Check yourself">
    <header>
      <div class="about">
        <p>Say what a cluster will do, and then watch it happen. Missed questions come back the next day.</p>
        <p v-if="state.total === 0" class="second">
          A question opens once a lesson has shown its subject. The first five follow “How Kubernetes works”.
        </p>
        <p v-else class="second">
          You know {{ state.known }} of {{ state.total }}.
          <template v-if="state.waiting > 0">Further lessons open {{ state.waiting }} more.</template>
        </p>
      </div>
      <button v-if="state.total === 0" class="button primary" @click="navigation.go('lessons', foundationsPath)">
        Go to Foundations
      </button>
      <button v-else class="button primary" @click="quiz.start()">
        {{ state.total < quizLength ? 'Start' : 'Five questions' }}
      </button>
      <button class="button" :disabled="state.due === 0" @click="quiz.start('due')">
        What is due <span class="second">{{ state.due }}</span>
      </button>
    </header>
    <GroupTiles
      aria-label="Questions on one subject"
      :groups="state.groups"
      :titles="quizGroups"
      hint="Ask only these questions"
      @choose="quiz.start"
    />
    <KcnaCoverage :domains="state.kcna" />
  </section>
</template>

<style scoped>
.quiz {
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
}
</style>
