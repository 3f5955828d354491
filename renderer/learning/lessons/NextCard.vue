<script setup lang="ts">
import { computed } from 'vue'
import { foundationsPath, type Recommendation } from '../../../preload/contract/study.ts'
import { useCards } from '../../shared/stores/cards.ts'
import { useLesson } from '../../shared/stores/lessons.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { useQuiz } from '../../shared/stores/quiz.ts'
import { duration } from './format.ts'
import { useStudyPlan } from './plan.ts'

/** A recommendation. The first of a page has its main action. */
const props = defineProps<{ next: Recommendation; isFirst?: boolean }>()
const lesson = useLesson()
const cards = useCards()
const quiz = useQuiz()
const study = useStudyPlan()
const navigation = useNavigation()
const action = computed((): { verb: string; run: () => unknown } => {
  const { activity } = props.next
  if (activity.kind === 'cards') {
    const { kind, only, domains } = activity.round
    return { verb: 'Start', run: () => cards.start(kind, only, domains) }
  }
  if (activity.kind === 'quiz') return { verb: 'Start', run: () => quiz.start('due') }
  if (activity.kind === 'choose-path') return { verb: 'Choose', run: () => navigation.go('lessons', foundationsPath) }
  if (activity.kind === 'drill') return { verb: 'Start', run: () => lesson.openDrill() }
  if (activity.kind !== 'lesson') return { verb: 'Set up', run: () => navigation.go('lessons', 'exam') }
  // Opening the open lesson would restart it.
  if (activity.id === lesson.state?.id) return { verb: 'Continue', run: () => navigation.go('map') }
  const isSaved = study.plan?.saved.some(({ id }) => id === activity.id)
  return { verb: isSaved ? 'Continue' : 'Start', run: () => lesson.open(activity.id, activity.path) }
})
</script>

<template>
  <div class="next" :class="{ first: isFirst }">
    <p>
      <span>
        <strong>{{ next.title }}</strong>
        <span v-if="next.minutes" class="minutes third">{{ duration(next.minutes) }}</span>
      </span>
      <span class="second">{{ next.reason }}</span>
    </p>
    <button
      class="button"
      :class="{ primary: isFirst }"
      :aria-label="`${action.verb}: ${next.title}`"
      @click="action.run"
    >
      {{ action.verb }}
    </button>
  </div>
</template>

<style scoped>
.next {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: var(--space-2) var(--space-5);
  padding: 10px 20px;
  border: 1px solid var(--hairline);
  border-radius: var(--radius-large);
  background: var(--depth-1);
}
.first {
  padding-block: var(--space-4);
  border-color: var(--accent-quiet);
}
p {
  display: grid;
  flex: 1 1 240px;
  gap: 2px;
  overflow-wrap: anywhere;
}
strong {
  margin-right: var(--space-3);
  font-size: var(--size-lead);
  font-weight: 600;
}
.first strong {
  font-size: 17px;
}
.minutes {
  white-space: nowrap;
}
.button {
  min-width: 88px;
  min-height: 32px;
}
</style>
