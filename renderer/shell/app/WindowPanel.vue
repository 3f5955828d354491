<script setup lang="ts">
import { computed, defineAsyncComponent, nextTick, useTemplateRef, watch } from 'vue'
import { useReplay } from '../../shared/stores/replay.ts'
import { useTraffic } from '../../experiments/traffic/store.ts'
import ResumeOffer from '../../learning/exam/ResumeOffer.vue'
import ContinueOffer from '../../learning/lessons/ContinueOffer.vue'
import Welcome from '../../learning/lessons/Welcome.vue'
import { isOffered } from '../../shared/bridge/availability.ts'
import { useAfterPaint } from '../../shared/design/after-paint.ts'
import { panelSlot } from '../../shared/design/panel-slot.ts'
import Splitter from '../../shared/design/Splitter.vue'
import { lazyView } from '../../shared/design/view-content.ts'
import { useBranches } from '../../shared/stores/branches.ts'
import { useCards } from '../../shared/stores/cards.ts'
import { useDebugger } from '../../shared/stores/debugger.ts'
import { useExercise } from '../../shared/stores/exercise.ts'
import { useFieldReference } from '../../shared/stores/field-reference.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useLesson } from '../../shared/stores/lessons.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { usePanel } from '../../shared/stores/panel.ts'
import { useSettings } from '../../shared/stores/settings.ts'
import { suggestionsEntry } from '../labs/example.ts'
import { useLately } from '../lately/store.ts'
import PanelHistory from './PanelHistory.vue'

const BreakpointPanel = defineAsyncComponent(() => import('../../dashboards/debugger/BreakpointPanel.vue'))
const ExamplePanel = defineAsyncComponent(() => import('../../learning/example/ExamplePanel.vue'))
const ExercisePanel = defineAsyncComponent(() => import('../../learning/exercises/ExercisePanel.vue'))
const FieldReference = defineAsyncComponent(() => import('../../objects/field-reference/FieldReference.vue'))
const Inspector = lazyView(() => import('../../objects/inspector/Inspector.vue'))
const LatelyPanel = defineAsyncComponent(() => import('../lately/LatelyPanel.vue'))
const ManualPanel = defineAsyncComponent(() => import('../help/ManualPanel.vue'))
const ReplayPanel = defineAsyncComponent(() => import('../../experiments/rehearsal/ReplayPanel.vue'))
const TrafficPanel = defineAsyncComponent(() => import('../../experiments/traffic/TrafficPanel.vue'))

/** The panel beside the picture. It shows one thing, and takes no room while nothing is open. */
defineProps<{ isViewShown: boolean }>()
const branches = useBranches()
const cards = useCards()
const debug = useDebugger()
const exercise = useExercise()
const fieldReference = useFieldReference()
const lab = useLab()
const lately = useLately()
const lesson = useLesson()
const navigation = useNavigation()
const panel = usePanel()
const replay = useReplay()
const settings = useSettings()
const traffic = useTraffic()
const isOwnLab = computed(
  () =>
    lab.state && isOffered('lab.switch') && lesson.state === null && !cards.round && !replay.exists && !branches.branch,
)
const isInspectorDue = useAfterPaint(() => navigation.selection !== undefined)
const setSlot = (element: unknown): void => void (panelSlot.value = element instanceof Element ? element : undefined)

const hit = computed(() => debug.state.hit)
watch(
  () => hit.value?.id,
  (id) =>
    id === undefined
      ? panel.remove('breakpoint')
      : panel.show({ part: 'breakpoint', title: 'Breakpoint', stays: true }),
  { immediate: true },
)

watch(
  () => lab.state?.example,
  (isExample) => (isExample ? panel.offer(suggestionsEntry) : panel.remove('example')),
  { immediate: true },
)

// An element that is hidden or removed drops the focus, so it passes to what takes its place.
const parts = useTemplateRef('parts')
watch([() => panel.shown, () => panel.previous], async () => {
  if (!parts.value?.contains(document.activeElement)) return
  const focused = document.activeElement!
  await nextTick()
  const isLost = [focused, document.body].includes(document.activeElement!) && !focused.checkVisibility()
  if (isLost || document.activeElement?.matches('main'))
    [...(parts.value?.querySelectorAll<HTMLElement>('.panel-part[tabindex]') ?? [])]
      .find((each) => each.checkVisibility())
      ?.focus()
})
</script>

<template>
  <div class="window-panel" :style="{ '--width': `${settings.inspectorWidth}px` }">
    <Splitter v-model="settings.inspectorWidth" label="Width of the panel" side="right" :min="300" :max="720" />
    <div ref="parts" class="parts">
      <PanelHistory />
      <Welcome v-if="lesson.showWelcome && isOffered('lesson.open') && !replay.exists" class="offer" />
      <ContinueOffer class="offer" />
      <ResumeOffer v-if="isOwnLab" class="offer" />
      <ReplayPanel v-if="replay.exists" />
      <BreakpointPanel v-if="hit" v-show="panel.shown === 'breakpoint'" :hit="hit" />
      <ExercisePanel v-if="exercise.state" v-show="panel.shown === 'exercise'" :state="exercise.state" />
      <ExamplePanel v-if="lab.state?.example" />
      <div :ref="setSlot" class="slot" />
      <FieldReference v-if="fieldReference.isOpen" v-show="panel.shown === 'fields'" />
      <LatelyPanel v-if="lately.isOpen" v-show="lately.isShown" />
      <ManualPanel v-if="panel.shown === 'manual'" />
      <TrafficPanel v-if="traffic.isShown" />
      <aside
        v-if="navigation.selection"
        v-show="isViewShown && panel.shown === 'inspector'"
        class="panel-part"
        tabindex="-1"
        aria-label="Inspector"
      >
        <Inspector v-if="isInspectorDue" />
      </aside>
    </div>
  </div>
</template>

<style scoped>
.window-panel {
  position: relative;
  width: var(--width);
  min-height: 0;
  background: var(--depth-1);
}
.window-panel:not(:has(.panel-part:not([style*='display: none']))) {
  display: none;
}
.parts {
  display: flex;
  flex-direction: column;
  height: 100%;
  overflow: hidden auto;
}
.slot {
  display: contents;
}
/* An offer waits while the user works in the panel. */
.parts:has(.panel-part:not(.offer)) :deep(.offer) {
  display: none;
}
aside {
  flex: 1 1 0;
  min-height: 0;
  outline: none !important;
}
</style>
