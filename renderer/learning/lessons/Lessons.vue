<script setup lang="ts">
import { computed, nextTick, ref, useTemplateRef, watch } from 'vue'
import { quizRoute } from '../../../preload/contract/quiz.ts'
import { planPath, type LearnPart } from '../../../preload/contract/study.ts'
import EmptyState from '../../shared/design/EmptyState.vue'
import { useAppCommands } from '../../shared/stores/app-commands.ts'
import { useCards } from '../../shared/stores/cards.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useLesson } from '../../shared/stores/lessons.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { progressRevision } from '../../shared/stores/progress-revision.ts'
import { useQuiz } from '../../shared/stores/quiz.ts'
import { hostHas } from '../../shared/bridge/host.ts'
import CardsHome from '../cards/CardsHome.vue'
import { useCardOverview } from '../cards/overview.ts'
import ExamHome from '../exam/ExamHome.vue'
import QuizHome from '../quiz/QuizHome.vue'
import CompetencyProgress from './CompetencyProgress.vue'
import Drills from './Drills.vue'
import ExamPlan from './ExamPlan.vue'
import NextCard from './NextCard.vue'
import OpenFolder from './OpenFolder.vue'
import PageList from './PageList.vue'
import { pagesOf, parts } from './pages.ts'
import PathView from './PathView.vue'
import { useStudyPlan } from './plan.ts'
import ProgressActions from './ProgressActions.vue'
import SavedLessons from './SavedLessons.vue'

const lab = useLab()
const lesson = useLesson()
const study = useStudyPlan()
const cards = useCards()
const standing = useCardOverview()
const quiz = useQuiz()
const navigation = useNavigation()
const commands = useAppCommands()
const classCommands = {
  'file.open': 'Open an exercise’s file',
  'lab.exercise': 'Make an exercise from this lab',
  'file.openResults': 'Open a class’s results',
} as const
const body = useTemplateRef('body')
const choosingFolder = ref(false)

const route = computed(() => navigation.place.path[0])
const pages = computed(() => (study.plan ? pagesOf(study.plan, standing.overview, quiz.state) : []))
const page = computed(() => pages.value.find(({ id }) => id === route.value))
const part = computed(() => {
  const named = (id?: string) => parts.find((each) => each.id === id)
  return named(route.value) ?? named(page.value?.part ?? study.plan?.part)
})
const path = computed(() => study.plan?.paths.find(({ id }) => id === route.value))
const reviewedExam = computed(() => (route.value === 'exam' ? navigation.place.path[1] : undefined))

// Also refreshes on another page, because a course's folder may have changed.
watch(
  [() => lab.connected, () => lesson.state?.completed, () => cards.round?.results.length, route, progressRevision],
  ([connected]) => connected && void Promise.all([study.refresh(), standing.refresh(), quiz.refresh()]),
  { immediate: true },
)

// The row that opened a page is gone, so its heading takes the focus.
watch(route, async () => {
  const hadFocus = body.value?.contains(document.activeElement)
  choosingFolder.value = false
  await nextTick()
  body.value?.scrollTo({ top: 0 })
  if (hadFocus && !body.value?.contains(document.activeElement)) body.value?.querySelector('h1')?.focus()
})

function chooseFolder(): void {
  if (hostHas('hostFiles')) choosingFolder.value = !choosingFolder.value
  else commands.run('file.openFolder')
}

const show = (id: LearnPart): void => navigation.go('lessons', id)
</script>

<template>
  <div class="learn">
    <nav aria-label="Parts of Learn">
      <button v-for="{ id, title } in parts" :key="id" :aria-current="id === part?.id" @click="show(id)">
        {{ title }}
      </button>
    </nav>
    <div ref="body" class="body">
      <p
        v-for="warning in new Set([...study.warnings, ...standing.warnings, ...(quiz.failure ? [quiz.failure] : [])])"
        :key="warning"
        class="warning selectable"
        role="alert"
      >
        {{ warning }}
      </p>
      <template v-if="study.plan && part && page">
        <h1 v-if="!reviewedExam" tabindex="-1">
          <a :href="`#/lessons/${part.id}`">{{ part.title }}</a> <span class="third" aria-hidden="true">›</span>
          {{ page.title }}
        </h1>
        <PathView v-if="path" :key="path.id" :path="path" />
        <ExamHome v-else-if="route === 'exam'" :reviewed="reviewedExam" :candidate="study.plan.candidate" />
        <template v-else-if="route === 'progress'">
          <ProgressActions />
          <CompetencyProgress :plan="study.plan" />
        </template>
        <SavedLessons v-else-if="route === 'unfinished'" :saved="study.plan.saved" />
        <Drills v-else-if="route === 'drill'" />
        <QuizHome v-else-if="route === quizRoute && quiz.state" :state="quiz.state" />
        <CardsHome v-else-if="route === 'cards' && standing.overview" :overview="standing.overview" />
      </template>
      <template v-else-if="study.plan && part">
        <ExamPlan v-if="part.id === planPath" :plan="study.plan" :heading="part.heading" />
        <template v-else>
          <h1 tabindex="-1">{{ part.heading }}</h1>
          <NextCard :next="study.plan.next" is-first role="region" aria-label="Recommended next" />
        </template>
        <PageList :pages="pages.filter((each) => each.part === part?.id && !each.isEmpty)" />
        <template v-if="part.id === 'practise'">
          <button class="text-button" :aria-expanded="choosingFolder" @click="chooseFolder">
            Open a lesson folder
          </button>
          <OpenFolder v-if="choosingFolder" />
          <div class="for-classes">
            <template v-for="(title, id) in classCommands" :key="id">
              <span v-if="commands.whyMissing(id)" class="second">{{ commands.whyMissing(id) }}</span>
              <button v-else class="text-button" @click="commands.run(id)">{{ title }}</button>
            </template>
          </div>
        </template>
      </template>
      <EmptyState v-else-if="study.warnings.length === 0" title="Loading the lessons" busy />
    </div>
  </div>
</template>

<style>
.learn .text-button {
  justify-self: start;
  min-height: 24px;
  color: var(--text-second);
  text-decoration: underline dotted;
  text-underline-offset: 3px;
}
.learn .text-button:hover {
  color: var(--text);
}
</style>

<style scoped>
.learn {
  --gutter: max(var(--space-4), 50cqw - 440px);
  display: flex;
  flex-direction: column;
  height: 100%;
}
nav {
  display: flex;
  flex: none;
  gap: var(--space-5);
  margin: var(--space-2) var(--gutter) 0;
  border-bottom: 1px solid var(--hairline);
}
nav button {
  height: 40px;
  color: var(--text-second);
  font-size: var(--size-lead);
}
nav button:hover {
  color: var(--text);
}
nav [aria-current='true'] {
  box-shadow: 0 2px 0 -0.5px var(--accent);
  color: var(--text);
  font-weight: 600;
}
.body {
  display: grid;
  flex: 1;
  grid-template-columns: minmax(0, 1fr);
  grid-auto-rows: max-content;
  gap: var(--space-4);
  min-height: 0;
  padding: 20px var(--gutter) var(--space-5);
  overflow: auto;
}
.body :deep(h1) {
  outline: none;
  overflow-wrap: anywhere;
}
h1 a {
  color: var(--text-second);
  font-weight: 400;
}
.for-classes {
  align-items: baseline;
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-1) var(--space-5);
}
.warning {
  color: var(--danger);
  overflow-wrap: anywhere;
}
</style>
