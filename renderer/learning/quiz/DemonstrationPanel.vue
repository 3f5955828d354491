<script setup lang="ts">
import { CircleCheck, RotateCcw } from '@lucide/vue'
import { computed, useTemplateRef, watch } from 'vue'
import type { LessonState } from '../../../preload/contract/lessons.ts'
import { quizRoute, type Demonstration } from '../../../preload/contract/quiz.ts'
import { useLesson } from '../../shared/stores/lessons.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { useQuiz } from '../../shared/stores/quiz.ts'
import { useSettings } from '../../shared/stores/settings.ts'
import { useTerminals } from '../../shared/stores/terminals.ts'
import { call } from '../../shared/bridge/bridge.ts'
import { reportFailure } from '../../shared/stores/report-failure.ts'
import CardText from '../cards/CardText.vue'
import { useDemonstration } from './demonstrate.ts'
import FurtherReading from './FurtherReading.vue'

/** "Show me": a question and its answer, beside the cluster that proves it. */
const props = defineProps<{ state: LessonState }>()
const lesson = useLesson()
const navigation = useNavigation()
const quiz = useQuiz()
const settings = useSettings()
const terminals = useTerminals()
const mainButton = useTemplateRef('mainButton')
const shown = computed(() => (quiz.state?.shown?.id === props.state.id ? quiz.state.shown : undefined))
const round = computed(() => quiz.state?.round)
const isOpen = computed(() => round.value?.isFinished === false && round.value.asked.at(-1)?.id === props.state.id)
const hasNext = computed(() => isOpen.value && round.value!.asked.length < round.value!.length)
const error = computed(() => props.state.error ?? props.state.page.setup?.error)
const steps = computed(() => (error.value ? undefined : shown.value?.outcome?.demonstration))
const isRunning = useDemonstration(
  () => props.state,
  () => steps.value,
)
const pictureTexts: Record<Demonstration['picture'], string> = {
  story: 'The picture has a row for each object. Time runs from left to right, and each number is a step of the story.',
  cluster: 'The map shows the cluster afterwards.',
  'api-server': 'The picture shows how far the request got in the API server.',
}
const status = computed(() => {
  if (!steps.value) return ''
  if (props.state.phase === 'starting') return 'Setting up a cluster for this question…'
  if (isRunning.value) return 'Running it in the terminal…'
  const { wait, look, picture } = steps.value
  const skipped = wait < 120 ? `${wait} seconds` : `about ${Math.round(wait / 60)} minutes`
  return `${pictureTexts[picture]} The terminal shows the result${look ? `, ${skipped} later` : ''}.`
})

void quiz.refresh()
navigation.clear()
navigation.go('map')
settings.openTerminalTemporarily()
settings.closeTrafficTemporarily()
// Enter then goes on. Typed text still reaches the terminal.
watch(isRunning, () => setTimeout(() => terminals.isMidLine || mainButton.value?.focus()))

/** The window is mounted again when the lesson closes, so the route changes first. */
async function goOn(): Promise<void> {
  if (isOpen.value && round.value?.asked.at(-1)?.outcome) await quiz.next()
  navigation.go('lessons', quizRoute)
  await lesson.close()
}

const showAgain = () => call('lesson.restart', null).catch(reportFailure('It was not shown again'))
</script>

<template>
  <aside class="demonstration" aria-label="Show me">
    <header>
      <p class="second">Show me</p>
      <button class="icon-button" aria-label="Show it again" title="Show it again" @click="showAgain">
        <RotateCcw :size="15" />
      </button>
    </header>
    <div class="body" tabindex="0">
      <template v-if="shown?.outcome">
        <h2><CardText :text="shown.question" /></h2>
        <p class="answer">
          <CircleCheck :size="17" role="img" aria-label="Answer" /><CardText :text="shown.outcome.answer" />
        </p>
        <p><CardText :text="shown.outcome.explanation" /></p>
        <FurtherReading :outcome="shown.outcome" />
      </template>
      <p v-if="error" class="error selectable" role="alert">{{ error }}</p>
      <p class="second status" role="status">{{ status }}</p>
    </div>
    <footer>
      <button ref="mainButton" class="button primary" @click="goOn">
        {{ hasNext ? 'Next question' : isOpen ? 'Finish' : 'Back to the questions' }}
      </button>
    </footer>
  </aside>
</template>

<style scoped>
.demonstration {
  display: flex;
  flex-direction: column;
  width: 320px;
  border-left: 1px solid var(--hairline);
  background: var(--depth-1);
}
header {
  display: flex;
  flex: none;
  align-items: center;
  justify-content: space-between;
  height: 40px;
  padding: var(--space-2) var(--space-3) 0 20px;
}
.body {
  display: flex;
  flex: 1;
  flex-direction: column;
  gap: var(--space-3);
  padding: var(--space-1) 20px var(--space-2);
  overflow: auto;
  font-size: var(--size-lead);
  line-height: 1.45;
  outline-offset: -2px;
}
h2 {
  font-size: 17px;
  line-height: 1.35;
}
.answer {
  display: flex;
  gap: var(--space-2);
  font-weight: 600;
}
.answer svg {
  flex: none;
  margin-top: 2px;
  color: var(--added);
}
.status {
  margin-top: auto;
  font-size: var(--size-text);
}
.error {
  color: var(--danger);
  white-space: pre-line;
}
footer {
  display: flex;
  justify-content: flex-end;
  padding: var(--space-3) 20px var(--space-4);
}
footer .button {
  min-height: 32px;
  padding-inline: var(--space-4);
  font-size: 14px;
}
</style>
