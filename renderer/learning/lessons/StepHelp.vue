<script setup lang="ts">
import { computed, ref, useTemplateRef, watch } from 'vue'
import type { Explanation } from '../../../preload/contract/lessons.ts'
import LessonText from '../lesson-text/LessonText.vue'
import { useLesson } from '../../shared/stores/lessons.ts'
import StepExplanation from '../lesson-text/StepExplanation.vue'

const props = defineProps<{
  hints: readonly string[]
  explanations?: readonly Explanation[]
  solution?: string
  canStartOver?: boolean
}>()
const lesson = useLesson()
const hintsShown = computed(() => lesson.state?.page.hintsShown ?? 0)
const solutionShown = ref(false)
/** Even their titles can give a repair away. */
const explanationsShown = ref(false)
const root = useTemplateRef('root')
const fence = '`'.repeat(8)
const solutionText = computed(() => `${fence}\n${props.solution?.replace(/^#!.*\n/, '').trim()}\n${fence}`)
watch([hintsShown, solutionShown], () => requestAnimationFrame(() => root.value?.scrollIntoView({ block: 'end' })))
watch(explanationsShown, () => requestAnimationFrame(() => root.value?.scrollIntoView({ block: 'start' })))

function toggleSolution(): void {
  solutionShown.value = !solutionShown.value
  if (solutionShown.value) void lesson.reveal('solution')
}
</script>

<template>
  <div ref="root" class="help">
    <div v-if="explanationsShown">
      <StepExplanation
        v-for="each in explanations"
        :key="each.subject"
        :explanation="each"
        :open="explanations?.length === 1"
      />
    </div>
    <div v-for="(hint, index) in hints.slice(0, hintsShown)" :key="index" class="note">
      <p class="label">Hint {{ index + 1 }} of {{ hints.length }}</p>
      <LessonText :markdown="hint" />
    </div>
    <div v-if="solutionShown" class="note">
      <p class="label">One solution</p>
      <LessonText :markdown="solutionText" />
    </div>
    <div class="buttons">
      <button
        v-if="explanations?.length"
        class="button"
        title="How this works, and what exams ask about it"
        :aria-expanded="explanationsShown"
        @click="explanationsShown = !explanationsShown"
      >
        Explain
      </button>
      <button v-if="hintsShown < hints.length" class="button" @click="lesson.reveal('hint')">
        {{ hintsShown ? 'Next hint' : 'Show a hint' }}
      </button>
      <button v-if="solution" class="button" @click="toggleSolution">
        {{ solutionShown ? 'Hide the solution' : 'Show the solution' }}
      </button>
      <button v-if="canStartOver" class="button" title="Set this step up again" @click="lesson.startOver()">
        Start over
      </button>
    </div>
  </div>
</template>

<style scoped>
.help {
  display: grid;
  gap: var(--space-3);
  scroll-margin: var(--space-3);
}
.note {
  padding-left: 10px;
  border-left: 2px solid var(--accent);
}
.buttons {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-2);
}
</style>
