<script setup lang="ts">
import { Eye } from '@lucide/vue'
import { computed, onUnmounted, ref, watch } from 'vue'
import { commandStepKey } from '../../../preload/contract/story.ts'
import type { LessonState, SummaryPicture } from '../../../preload/contract/lessons.ts'
import { isPast } from '../../shared/bridge/past.ts'
import { useCommands } from '../../shared/stores/commands.ts'
import { usePlayer } from '../../shared/stores/player.ts'
import { useLeftDocument } from '../../shared/stores/left-document.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { useTime } from '../../shared/stores/time.ts'
import { useTimeline } from '../../shell/timeline/store.ts'
import { timeBeforeWork } from './before-work.ts'
import { explainView, startingPlace, storyView, useExplained, useStoryPictures } from './explained.ts'
import { useHighlight } from './highlight.ts'
import { useInspected } from './inspected.ts'
import { useReturnFromStory } from './return-from-story.ts'
import { useShownParts } from './shown-parts.ts'

/** Shows a page's picture, offers the way back to it, and in a summary compares it with the step's start. */
const props = defineProps<{ state: LessonState }>()
const commands = useCommands()
const leftDocument = useLeftDocument()
const player = usePlayer()
const navigation = useNavigation()
const time = useTime()
const timeline = useTimeline()

const step = ref(0)
const pictures = computed(() => props.state.page.pictures ?? [])
const picture = computed((): SummaryPicture => {
  const isSetUp = props.state.phase === 'ready'
  return isSetUp ? (pictures.value[step.value] ?? props.state.page) : {}
})
const inspected = useInspected(
  () => picture.value,
  () => `${props.state.pageIndex} ${step.value} ${props.state.phase}`,
)
useExplained(() => picture.value.view === explainView)
useStoryPictures(() => picture.value.view === storyView)
useHighlight(() => picture.value)

const isAway = computed(() => {
  const { inspect, view = 'map' } = picture.value
  if (inspect) return inspected.isAway.value
  // Most pages have the map, and leaving it is part of the work.
  return (
    view !== 'map' &&
    view !== storyView &&
    (navigation.filled !== undefined || navigation.place.view !== startingPlace(view).view)
  )
})
useShownParts(() => (isAway.value ? undefined : picture.value.parts))
function show(): void {
  const { inspect, view } = picture.value
  if (inspect) inspected.show()
  else if (view === explainView && commands.latest) player.open(commands.latest.id, commandStepKey, 'cluster')
  else navigation.open(startingPlace(view))
}
const isShown = computed(() => {
  const { inspect, view = 'map' } = picture.value
  if (inspect) return inspected.isShown.value
  const own = startingPlace(view)
  // The plain map needs no way back, and nor does a page whose picture is a story.
  if (own.view === 'map' && own.path.length === 0) return false
  return !isAway.value && (own.view !== 'map' || own.path[0] === navigation.place.path[0])
})
useReturnFromStory(
  () => isShown.value,
  () => props.state.pageIndex,
  show,
)
/** A learner who worked in the Editor has not seen the picture change. */
function showAfterEditor(): void {
  if ((picture.value.inspect ?? picture.value.view) === undefined) return
  show()
  navigation.keepFocus()
}
watch(
  () => props.state.page.result?.passed,
  (passed) => passed && navigation.place.view === 'editor' && showAfterEditor(),
)
watch(
  () => leftDocument.current,
  (left) => left && showAfterEditor(),
)

const beforeLabel = computed(() => (props.state.kind === 'repair' ? 'Before the repair' : 'At the start'))
const comparesTimes = computed(
  () => props.state.phase === 'ready' && pictures.value.length > 0 && picture.value.view !== explainView,
)
const isRecorded = computed(() => (picture.value.setUpAt ?? -Infinity) >= timeline.from)
let hasGoneBack = false
function showBefore(): void {
  const { setUpAt } = picture.value
  if (setUpAt === undefined) return
  const actedAt = [...commands.all.map(({ startedAt }) => startedAt), ...timeline.marks.map((mark) => mark.time)]
  timeline.seek(timeBeforeWork(setUpAt, actedAt, time.present))
  hasGoneBack = true
  show()
}
function showNow(): void {
  timeline.seek(undefined)
  show()
}
function choose(index: number): void {
  step.value = index
  if (isPast.value && isRecorded.value) showBefore()
  else showNow()
}
function leavePage(): void {
  step.value = 0
  if (hasGoneBack) timeline.seek(undefined)
  hasGoneBack = false
}
watch(() => props.state.pageIndex, leavePage)
onUnmounted(leavePage)
</script>

<template>
  <section v-if="comparesTimes || isAway || picture.caption" class="picture-controls" aria-label="Picture">
    <div v-if="pictures.length > 1" class="buttons">
      <button
        v-for="index in pictures.keys()"
        :key="index"
        class="button"
        :aria-pressed="index === step"
        @click="choose(index)"
      >
        Step {{ index + 1 }}
      </button>
    </div>
    <p v-if="picture.caption" class="selectable">{{ picture.caption }}</p>
    <div v-if="comparesTimes && isRecorded" class="buttons">
      <span class="second">Picture</span>
      <button class="button" :aria-pressed="isPast && !isAway" @click="showBefore">{{ beforeLabel }}</button>
      <button class="button" :aria-pressed="!isPast && !isAway" @click="showNow">Now</button>
    </div>
    <template v-else>
      <p v-if="comparesTimes" class="second">The timeline no longer reaches the start of this step.</p>
      <button v-if="isAway" class="button" @click="show"><Eye :size="13" aria-hidden="true" />Show the picture</button>
    </template>
  </section>
</template>

<style scoped>
.picture-controls {
  display: grid;
  justify-items: start;
  gap: var(--space-2);
  padding: var(--space-2) var(--space-4);
  border-top: 1px solid var(--hairline);
  background: var(--depth-2);
  overflow-wrap: anywhere;
}
.buttons {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: var(--space-2);
}
.button[aria-pressed='true'] {
  border-color: var(--accent);
  background: var(--depth-chosen);
}
</style>
