<script setup lang="ts">
import { X } from '@lucide/vue'
import { ref, useTemplateRef, watch } from 'vue'
import type { ExerciseState, MakingStep } from '../../../preload/contract/exercise.ts'
import { call } from '../../shared/bridge/bridge.ts'
import StateMark from '../../shared/design/StateMark.vue'
import { useExercise } from '../../shared/stores/exercise.ts'
import { reportFailure } from '../../shared/stores/report-failure.ts'
import ExerciseForm from './ExerciseForm.vue'
import OmissionList from './OmissionList.vue'

const props = defineProps<{ state: ExerciseState }>()
const exercise = useExercise()
const steps: Readonly<Record<MakingStep, string>> = {
  start: 'Set up the start in a new cluster',
  repair: 'Repair it, and see what begins to work',
  test: 'Test that the start fails and the solution passes',
}
const root = useTemplateRef('root')
const isSaved = ref(false)
watch(
  () => props.state.phase,
  () => {
    isSaved.value = false
    // The button that has the focus is about to go.
    if (root.value?.contains(document.activeElement)) root.value.focus()
  },
)
watch(
  [() => exercise.wantsFocus, root],
  ([isWanted, element]) => {
    if (!isWanted || !element) return
    exercise.wantsFocus = false
    // A menu or the palette first returns the focus to where it was.
    setTimeout(() => element.focus())
  },
  { flush: 'post' },
)

const propose = () => call('exercise.propose', null).catch(reportFailure('No checks were proposed'))
const resume = () => call('exercise.resume', null).catch(reportFailure('The repair did not resume'))
</script>

<template>
  <section ref="root" class="panel-part exercise" tabindex="-1" aria-label="Make an exercise">
    <header>
      <h2>Make an exercise</h2>
      <button class="icon-button" aria-label="Close the exercise" title="Close" @click="exercise.discard(isSaved)">
        <X :size="16" />
      </button>
    </header>
    <ExerciseForm v-if="state.phase === 'ready'" :proposal="state.proposal" @back="resume" @saved="isSaved = true" />
    <template v-else-if="state.phase === 'repairing'">
      <div class="content" tabindex="0">
        <p><b>The start is marked.</b> Your students will get the lab as it was at that moment.</p>
        <p>Now repair it, in any way. Orrery will propose checks from what begins to work.</p>
        <template v-if="state.failure">
          <p class="failure selectable" role="alert">{{ state.failure.message }}</p>
          <OmissionList :omissions="state.failure.omissions" />
        </template>
        <section v-if="state.commands.length > 0" aria-label="Your commands">
          <h3>Your commands</h3>
          <pre class="fact selectable">{{ state.commands.join('\n') }}</pre>
        </section>
        <p v-if="state.commands.length > 0 || !state.failure" class="second">
          Not broken yet? Break it first, and mark the start again.
        </p>
      </div>
      <footer>
        <button class="button" @click="exercise.markStart()">Mark the start again</button>
        <button class="button primary" @click="propose">It is repaired</button>
      </footer>
    </template>
    <template v-else>
      <div class="content">
        <ul role="status">
          <li v-for="(text, step, index) in steps" :key="step" :class="{ second: step !== state.step }">
            <StateMark
              :mark="
                step === state.step
                  ? 'pending'
                  : index < Object.keys(steps).indexOf(state.step)
                    ? 'completed'
                    : 'unknown'
              "
            />{{ text }}
          </li>
        </ul>
        <p class="second">This does not change your lab.</p>
      </div>
      <footer><button class="button" @click="resume">Cancel</button></footer>
    </template>
  </section>
</template>

<style>
.exercise.panel-part {
  display: flex;
  flex: 1 1 0;
  flex-direction: column;
  min-height: 0;
  outline: none;
  overflow-wrap: anywhere;
}
.exercise :is(header, footer) {
  display: flex;
  flex: none;
  align-items: center;
  justify-content: space-between;
  gap: var(--space-2);
  padding: var(--space-2) var(--space-4);
}
.exercise h2 {
  font-size: var(--size-lead);
}
.exercise h3 {
  font-size: var(--size-text);
  font-weight: 600;
}
.exercise footer {
  flex-wrap: wrap;
  padding-block: var(--space-3);
  border-top: 1px solid var(--hairline);
}
.exercise .content {
  display: grid;
  flex: 1;
  grid-template-columns: minmax(0, 1fr);
  align-content: start;
  gap: var(--space-3);
  min-height: 0;
  padding: var(--space-1) var(--space-4) var(--space-4);
  outline-offset: -2px;
  overflow: hidden auto;
}
.exercise .content :is(section, ul) {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: var(--space-1);
}
.exercise [role='status'] li {
  display: flex;
  align-items: center;
  gap: var(--space-2);
}
.exercise pre {
  margin: 0;
  padding: 4px var(--space-2);
  border: 1px solid var(--hairline);
  border-radius: var(--radius);
  background: var(--depth-0);
  white-space: pre-wrap;
}
.exercise .failure {
  color: var(--danger);
  white-space: pre-wrap;
}
</style>
