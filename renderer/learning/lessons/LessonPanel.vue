<script setup lang="ts">
import { ChevronLeft, FastForward, RotateCcw, Undo2, X } from '@lucide/vue'
import { computed, ref, useTemplateRef, watch } from 'vue'
import type { LessonState } from '../../../preload/contract/lessons.ts'
import { soughtAt } from '../../shared/bridge/past.ts'
import Splitter from '../../shared/design/Splitter.vue'
import { useBranches } from '../../shared/stores/branches.ts'
import { useCommands } from '../../shared/stores/commands.ts'
import { useTraffic } from '../../experiments/traffic/store.ts'
import Debrief from '../lesson-text/Debrief.vue'
import { useBackToReview } from './back-to-review.ts'
import { useFittingWidth } from './fitting-width.ts'
import IncidentScore from './IncidentScore.vue'
import { useLessonLayout } from './layout.ts'
import LessonFinish from './LessonFinish.vue'
import LessonText from '../lesson-text/LessonText.vue'
import MoreBelow from './MoreBelow.vue'
import { needsUndo } from './needs-undo.ts'
import PageFile from './PageFile.vue'
import PictureControls from './PictureControls.vue'
import { splitTask } from './split-task.ts'
import StepChecks from './StepChecks.vue'
import StepExplanation from '../lesson-text/StepExplanation.vue'
import StepHelp from './StepHelp.vue'
import StepPrediction from './StepPrediction.vue'
import { useLesson } from '../../shared/stores/lessons.ts'

const props = defineProps<{ state: LessonState }>()
const lesson = useLesson()
const branches = useBranches()
const commands = useCommands()
const traffic = useTraffic()
const backToReview = useBackToReview()
const page = computed(() => props.state.page)
const ready = computed(() => props.state.phase === 'ready')
const isLast = computed(() => props.state.pageIndex === props.state.pageCount - 1)
const done = computed(() => page.value.check === 'none' || page.value.result?.passed)
const isBriefing = computed(() => props.state.incident !== undefined && page.value.check === 'none' && !isLast.value)
const text = computed(() =>
  isLast.value || page.value.prediction ? { introduction: page.value.text, task: '' } : splitTask(page.value.text),
)
/** Hints and checks would give the answer away. */
const awaitsChoice = computed(
  () => page.value.prediction !== undefined && page.value.prediction.experiment === undefined,
)
const isSpent = computed(() => ready.value && page.value.startOver === 'needed')
const openedFor = computed(() => page.value.explanations?.find(({ subject }) => subject === props.state.subject))
const help = computed(() => ({
  explanations: page.value.explanations?.filter((each) => each !== openedFor.value),
  hints: page.value.hints,
  solution: props.state.kind === 'tour' ? undefined : page.value.solution,
  canStartOver: page.value.startOver === 'possible',
  inert: !ready.value,
}))
/** What the page's checks have found so far, which may have told the learner to delete something. */
const findings = ref(new Set<string>())
watch(
  [() => props.state.pageIndex, () => page.value.result],
  ([index, result], [indexBefore]) => {
    if (index !== indexBefore) findings.value.clear()
    for (const { found } of result?.checks ?? []) if (found) findings.value.add(found)
  },
  { immediate: true },
)
const suggestsUndo = computed(() => {
  const advice = [page.value.solution ?? '', ...findings.value]
  return !isSpent.value && needsUndo(page.value.result?.checks ?? [], commands.all, advice)
})
const skipping = ref(false)
const fittingWidth = useFittingWidth(useTemplateRef('root'), () => props.state)
const { width, isDebrief } = useLessonLayout(
  () => props.state,
  () => fittingWidth.value,
)

async function skipMinute(): Promise<void> {
  skipping.value = true
  await lesson.skipTime(60)
  skipping.value = false
}
</script>

<template>
  <aside ref="root" class="lesson" :style="{ width: `${width}px` }" aria-label="Lesson" data-instructions>
    <Splitter v-model="width" label="Width of the lesson" side="right" :min="320" :max="720" />
    <header>
      <div class="title">
        <h2>{{ state.title }}</h2>
        <p class="label" role="status">
          {{ ready || state.phase === 'failed' ? page.label : 'Setting up the cluster…' }}
        </p>
        <p v-if="soughtAt !== undefined" class="label" role="note">The lesson checks the present.</p>
      </div>
      <button
        class="button"
        :class="{ primary: suggestsUndo }"
        title="Undo: go back to before one of your commands"
        :disabled="state.phase === 'starting' || branches.replay !== undefined"
        @click="branches.askToGoBack()"
      >
        <Undo2 :size="13" aria-hidden="true" />Go back…
      </button>
      <button class="icon-button" aria-label="Restart the lesson" title="Restart the lesson" @click="lesson.restart()">
        <RotateCcw :size="15" />
      </button>
      <button class="icon-button" aria-label="Leave the lesson" title="Return to your lab" @click="lesson.leave()">
        <X :size="16" />
      </button>
    </header>
    <button v-if="state.review && !isLast" class="review" @click="backToReview(state)">
      <ChevronLeft :size="14" aria-hidden="true" />Back to the exam’s review
    </button>
    <IncidentScore v-if="state.incident" :incident="state.incident" :best="state.bestScore" :briefing="isBriefing" />
    <div :key="`page ${state.pageIndex}`" class="body" :class="{ introduction: text.task }" tabindex="0">
      <pre v-if="state.error" class="error selectable" role="alert">{{ state.error }}</pre>
      <pre v-if="page.setup?.error" class="error selectable" role="alert">
Setup is incomplete: {{ page.setup.error }}</pre>
      <p v-for="note in state.notes" :key="note" class="note" role="note">{{ note }}</p>
      <StepExplanation v-if="openedFor" :explanation="openedFor" open :inert="!ready" />
      <h3 v-if="page.title">{{ page.title }}</h3>
      <PageFile v-if="ready && page.open" :path="page.open" :has-view="Boolean(page.view ?? page.inspect)" />
      <Debrief v-if="isDebrief" :markdown="page.text" :inert="!ready" />
      <LessonText v-else :markdown="text.introduction" :inert="!ready" />
      <StepPrediction v-if="page.prediction" :prediction="page.prediction" :inert="!ready" />
      <details v-if="page.setup?.output">
        <summary class="second">Setup output</summary>
        <pre class="selectable">{{ page.setup.output }}</pre>
      </details>
      <StepHelp v-if="!isLast && !text.task && !awaitsChoice" v-bind="help" />
      <MoreBelow />
    </div>
    <section v-if="text.task" :key="`task ${state.pageIndex}`" class="body task" aria-label="Your turn" tabindex="0">
      <LessonText :markdown="text.task" :inert="!ready" />
      <StepHelp v-bind="help" />
      <MoreBelow />
    </section>
    <PictureControls :state="state" />
    <div v-if="isLast" class="finish"><LessonFinish :state="state" /></div>
    <StepChecks
      v-if="ready && page.check !== 'none' && !awaitsChoice"
      :key="`checks ${state.pageIndex}`"
      :page="page"
    />
    <div v-if="isSpent" class="row confirm" role="alert">
      <p>This experiment is used up.</p>
      <button class="button primary" @click="lesson.startOver()">Start over</button>
    </div>
    <p v-if="suggestsUndo" class="confirm">If that was a mistake, <b>Go back…</b> at the top undoes it.</p>
    <footer class="row">
      <button
        v-if="state.pageIndex > (state.firstPageIndex ?? 0)"
        class="button previous"
        aria-label="Previous"
        title="Previous page"
        :disabled="!ready"
        data-repeats
        @click="lesson.goTo(state.pageIndex - 1)"
      >
        <ChevronLeft :size="14" aria-hidden="true" />{{ isLast ? 'Previous' : '' }}
      </button>
      <button
        v-if="!isDebrief"
        class="button quiet"
        :disabled="!ready || skipping"
        title="Run the cluster's clock ahead"
        data-repeats
        @click="skipMinute"
      >
        <FastForward :size="13" aria-hidden="true" />Skip 1 minute
      </button>
      <button v-if="!isLast && !done" class="button quiet" :disabled="!ready" @click="lesson.goTo(state.pageIndex + 1)">
        Skip this step
      </button>
      <!-- It keeps its place while it waits, so that an early or a second click skips nothing. -->
      <button
        v-if="!isLast"
        class="button continue"
        data-repeats
        :class="{ primary: ready && done }"
        :disabled="!ready || !done"
        :title="done ? undefined : 'The step has not passed yet'"
        @click="lesson.goTo(state.pageIndex + 1)"
      >
        {{ isBriefing && !traffic.score ? 'Start the incident' : 'Continue' }}
      </button>
    </footer>
  </aside>
</template>

<style scoped>
.lesson {
  position: relative;
  display: flex;
  flex: none;
  flex-direction: column;
  background: var(--depth-1);
}
header {
  display: flex;
  align-items: center;
  padding: var(--space-1) var(--space-2) var(--space-1) var(--space-4);
  border-bottom: 1px solid var(--hairline);
}
.title {
  padding-right: var(--space-2);
}
.title,
.row p {
  flex: 1;
  overflow-wrap: anywhere;
}
.review {
  display: flex;
  flex: none;
  align-items: center;
  gap: 2px;
  min-height: 26px;
  padding-inline: var(--space-3);
  border-bottom: 1px solid var(--hairline);
  color: var(--accent-text);
  outline-offset: -2px;
  cursor: pointer;
}
.review:hover {
  text-decoration: underline;
}
h3 {
  font-size: var(--size-lead);
  font-weight: 600;
}
.body {
  --column-gap: var(--space-2);
  display: flex;
  flex: auto;
  flex-direction: column;
  gap: var(--column-gap);
  padding: var(--column-gap) var(--space-4);
  overflow: auto;
  /* Clear of the More strip. */
  scroll-padding-bottom: 28px;
  outline-offset: -2px;
}
.body :deep(.text) {
  --paragraph-gap: 7px;
  --command-padding: 5px;
  line-height: 1.45;
}
.introduction {
  flex: 0 1 auto;
}
/* The explanation scrolls, so that the task stays in view above its checks. */
.task {
  flex: 1 0 auto;
  max-height: 42%;
  margin-bottom: auto;
  border-top: 1px solid var(--hairline-strong);
}
/* It also takes the room that the explanation leaves. */
@supports (flex-basis: calc-size(auto, size)) {
  .task {
    flex-basis: calc-size(max-content, min(size, 42%));
    min-height: 0;
    max-height: none;
  }
}
.previous {
  gap: 2px;
  padding-inline: 6px;
}
.quiet {
  gap: var(--space-1);
  padding-inline: var(--space-1);
  border-color: transparent;
  background: none;
}
.quiet:not(:disabled) {
  color: var(--text-second);
}
.continue {
  margin-left: auto;
}
pre {
  margin: 0;
  font: var(--size-text) / 1.5 var(--face-facts);
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
.error {
  flex: none;
  max-height: 200px;
  padding: var(--space-2);
  border-radius: var(--radius);
  background: var(--danger-quiet);
  overflow: auto;
}
.note {
  padding: var(--space-2);
  border-radius: var(--radius);
  background: var(--depth-chosen);
}
.finish {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: var(--space-2);
  padding: var(--space-3) var(--space-4);
  border-top: 1px solid var(--hairline);
}
.finish > :deep(p) {
  width: 100%;
}
.finish > :deep(.button) {
  max-width: 100%;
}
footer.row {
  gap: var(--space-1);
  padding: 6px var(--space-3);
  border-top: 1px solid var(--hairline);
}
.row {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: var(--space-2);
}
.confirm {
  padding: var(--space-2) var(--space-4);
  background: var(--depth-chosen);
}
</style>
