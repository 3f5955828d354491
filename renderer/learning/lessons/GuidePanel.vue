<script setup lang="ts">
import { RotateCcw } from '@lucide/vue'
import { computed } from 'vue'
import { guideId, type LessonState } from '../../../preload/contract/lessons.ts'
import { numberedPaths } from '../../map/canvas/paths.ts'
import PathList from '../../map/cluster-map/PathList.vue'
import Splitter from '../../shared/design/Splitter.vue'
import { useLesson } from '../../shared/stores/lessons.ts'
import { useQuiz } from '../../shared/stores/quiz.ts'
import { useSettings } from '../../shared/stores/settings.ts'
import { call } from '../../shared/bridge/bridge.ts'
import { reportFailure } from '../../shared/stores/report-failure.ts'
import LessonText from '../lesson-text/LessonText.vue'
import { useLessonLayout } from './layout.ts'
import LessonFinish from './LessonFinish.vue'
import LookCloser from './LookCloser.vue'
import MoreBelow from './MoreBelow.vue'
import PageFile from './PageFile.vue'
import { usePlayedStories } from './play-stories.ts'

/** The pages of a lesson whose `presentation` is `guide`. Its steps are optional, so it shows no checks, and few of a lesson's controls. */
const props = defineProps<{ state: LessonState }>()
const lesson = useLesson()
const quiz = useQuiz()
const settings = useSettings()
const page = computed(() => props.state.page)
const ready = computed(() => props.state.phase === 'ready')
const isLast = computed(() => props.state.pageIndex === props.state.pageCount - 1)
const texts = computed(() => page.value.text.split('{{paths}}'))
const progress = computed(() => (isLast.value ? '' : ` · ${props.state.pageIndex + 1} of ${props.state.pageCount - 1}`))
const aside = computed(() => {
  if (props.state.phase === 'starting') return 'Starting the guide’s cluster…'
  return props.state.phase === 'preparing' ? 'Preparing this page…' : page.value.setup?.output
})
const { width } = useLessonLayout(() => props.state)
usePlayedStories()
settings.openTerminalTemporarily()
settings.closeTrafficTemporarily()

async function checkYourself(): Promise<void> {
  if (await quiz.start('guide')) await lesson.close()
}

async function explore(): Promise<void> {
  const { id, pageIndex } = props.state
  await lesson.close()
  // Otherwise the next launch would offer to continue a guide that was never begun.
  if (pageIndex === 0) await call('lesson.discard', { id }).catch(reportFailure('The guide was not discarded'))
}
</script>

<template>
  <aside class="lesson" :style="{ width: `${width}px` }" aria-label="Lesson" data-instructions>
    <Splitter v-model="width" label="Width of the lesson" side="right" :min="320" :max="720" />
    <header>
      <p class="second" role="status">{{ state.title }}{{ progress }}</p>
      <button
        v-if="state.pageIndex > 0 || state.error"
        class="icon-button"
        aria-label="Restart the guide"
        title="Restart the guide in a new cluster"
        @click="lesson.restart()"
      >
        <RotateCcw :size="15" />
      </button>
    </header>
    <div :key="state.pageIndex" class="body" tabindex="0">
      <h2>{{ page.title }}</h2>
      <p v-if="state.error ?? page.setup?.error" class="error selectable" role="alert">
        {{ state.error ?? `Setup is incomplete: ${page.setup?.error}` }}
      </p>
      <p v-for="note in state.notes" :key="note" class="second" role="note">{{ note }}</p>
      <LessonText :markdown="texts[0]!" :inert="!ready" />
      <template v-if="texts[1]">
        <PathList :ids="numberedPaths" has-briefs />
        <LessonText :markdown="texts[1]" :inert="!ready" />
      </template>
      <PageFile v-if="ready && page.open" :path="page.open" has-view />
      <p v-if="aside" class="second aside" role="status">{{ aside }}</p>
      <div v-if="isLast" class="finish">
        <LessonFinish :state="state">
          <button v-if="state.id === guideId" class="button" @click="checkYourself">
            Check yourself: five questions
          </button>
        </LessonFinish>
      </div>
      <MoreBelow />
    </div>
    <LookCloser />
    <footer>
      <button class="button leave" title="Leave the guide for your own lab" @click="explore">Explore freely</button>
      <button
        v-if="state.pageIndex > 0"
        class="button"
        :aria-disabled="!ready"
        data-repeats
        @click="ready && lesson.goTo(state.pageIndex - 1)"
      >
        Back
      </button>
      <button
        v-if="!isLast"
        class="button primary"
        :aria-disabled="!ready"
        data-repeats
        @click="ready && lesson.goTo(state.pageIndex + 1)"
      >
        Next
      </button>
    </footer>
  </aside>
</template>

<style scoped>
.lesson {
  position: relative;
  display: flex;
  flex-direction: column;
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
h2 {
  font-size: 22px;
  line-height: 1.2;
  letter-spacing: -0.01em;
}
.body {
  display: flex;
  flex: 1;
  flex-direction: column;
  gap: var(--space-3);
  padding: var(--space-1) 20px var(--space-2);
  overflow: auto;
  font-size: var(--size-lead);
  outline-offset: -2px;
}
.body :deep(.text) {
  line-height: 1.45;
}
.body > ul {
  font-size: 14px;
}
.aside {
  font-size: var(--size-text);
}
.error {
  color: var(--danger);
  white-space: pre-line;
}
.finish {
  display: grid;
  gap: var(--space-2);
}
footer {
  display: flex;
  gap: var(--space-2);
  padding: var(--space-3) 20px var(--space-4);
}
footer .button {
  min-height: 32px;
  padding-inline: var(--space-4);
  font-size: 14px;
}
[aria-disabled='true'] {
  opacity: 0.5;
}
footer .leave {
  margin: 0 auto 0 calc(-1 * var(--space-2));
  padding-inline: var(--space-2);
  border-color: transparent;
  background: none;
  color: var(--text-second);
}
</style>
