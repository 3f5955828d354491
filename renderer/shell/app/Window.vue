<script setup lang="ts">
import { computed, defineAsyncComponent, ref, useTemplateRef, watchEffect } from 'vue'
import { useDiscovery } from '../../shared/api/discovery.ts'
import { isOffered } from '../../shared/bridge/availability.ts'
import { isPast } from '../../shared/bridge/past.ts'
import Toasts from '../../shared/components/Toasts.vue'
import EmptyState from '../../shared/design/EmptyState.vue'
import { provideCommands, useAppCommands } from '../../shared/stores/app-commands.ts'
import { useCards } from '../../shared/stores/cards.ts'
import { useComponents } from '../../shared/stores/components.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useLesson } from '../../shared/stores/lessons.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { overlay } from '../../shared/stores/overlay.ts'
import { isPresenting, presentationScale } from '../../shared/stores/presenting.ts'
import { useSettings } from '../../shared/stores/settings.ts'
import DownloadPrompt from '../downloads/DownloadPrompt.vue'
import { useCommandTable } from '../menu/use-command-table.ts'
import { useTyping } from '../terminal/typing.ts'
import ConnectionNotice from './ConnectionNotice.vue'
import { useKeepFocus } from './keep-focus.ts'
import PictureCaptions from './PictureCaptions.vue'
import PresentNotice from './PresentNotice.vue'
import Sidebar from './Sidebar.vue'
import TerminalDock from './TerminalDock.vue'
import TopBar from './TopBar.vue'
import { useArrangement } from './use-arrangement.ts'
import { availableViews, views } from './views.ts'
import { windowCommands } from './window-commands.ts'
import WindowDialogs from './WindowDialogs.vue'
import WindowPanel from './WindowPanel.vue'

const GuidePanel = defineAsyncComponent(() => import('../../learning/lessons/GuidePanel.vue'))
const LessonPanel = defineAsyncComponent(() => import('../../learning/lessons/LessonPanel.vue'))
const DemonstrationPanel = defineAsyncComponent(() => import('../../learning/quiz/DemonstrationPanel.vue'))
const CardPanel = defineAsyncComponent(() => import('../../learning/cards/CardPanel.vue'))

const navigation = useNavigation()
const settings = useSettings()
const components = useComponents()
const commands = useAppCommands()
const lab = useLab()
const lesson = useLesson()
const cards = useCards()
useDiscovery()
const root = useTemplateRef('root')
useKeepFocus(() => root.value)
useCommandTable()
provideCommands(windowCommands())
const { hasTerminal, terminalPlace, terminalWidth, isFilled, isGuided, isSnug } = useArrangement(useTemplateRef('room'))
useTyping(() => {
  if (!isOffered('terminal.open') || lab.port === 'closed') return 'none'
  if (!lab.state || lesson.state === undefined || lesson.isClosing) return 'unknown'
  if (!lesson.terminalAllowed) return 'none'
  return settings.terminalOpen ? 'shown' : 'hidden'
})
const view = computed(() => availableViews().find((candidate) => candidate.name === navigation.place.view) ?? views[0]!)
watchEffect(
  () => (document.title = `${view.value.title} · ${lab.remote ? `${lab.remote.context} (real cluster) · ` : ''}Orrery`),
)
// `orrery connect` opens this URL. If it stayed, the dialog would open again once connected.
if (location.hash === '#/connect') {
  location.replace('#/map')
  overlay.value = 'connect'
}
/** Background work waits this long after a lab or lesson has started, so that it does not compete with the first view. */
const backgroundAfterMs = 1_200
const isSettled = ref(false)
watchEffect((onCleanup) => {
  if (lab.isStarting || lesson.isStarting || isSettled.value) return
  const timer = setTimeout(() => {
    isSettled.value = true
    // The user types as soon as the palette or the menu opens.
    void import('./CommandPalette.vue')
    void import('../menu/AppMenu.vue')
  }, backgroundAfterMs)
  onCleanup(() => clearTimeout(timer))
})
</script>

<template>
  <div
    ref="root"
    class="window"
    :class="{ real: lab.remote, writable: lab.remote?.writable, presenting: isPresenting }"
  >
    <a class="skip" href="#main" @click.prevent="($refs['main'] as HTMLElement).focus()">Skip to the main view</a>
    <TopBar v-show="!isPresenting" translate="no" />
    <div class="below" :class="[`terminal-${terminalPlace}`, { guided: isGuided, filled: isFilled, snug: isSnug }]">
      <Sidebar
        v-show="!isPresenting"
        translate="no"
        :current="view"
        :counts-problems="isSettled || view.name === 'problems'"
      />
      <main
        v-show="terminalPlace !== 'maximised' && !isFilled"
        id="main"
        ref="main"
        :class="{ starting: lab.state?.phase === 'starting' && view.destination === 'components' }"
        tabindex="-1"
        :aria-label="view.title"
        :translate="['lessons', 'manual', 'settings'].includes(view.name) ? undefined : 'no'"
      >
        <EmptyState
          v-if="lab.remote && !lab.remote.version && view.name !== 'manual'"
          :title="`Not connected to ${lab.remote.context} yet`"
          :busy="lab.remote.status === 'connecting'"
          >{{ lab.remote.server }}</EmptyState
        >
        <EmptyState v-else-if="components.awaitsApiServer && view.showsObjects" title="There is no API server yet"
          >This view shows the cluster’s objects, and fills in once an API server runs.</EmptyState
        >
        <component :is="view.component" v-else :key="view.name" />
        <PresentNotice v-if="isPast && view.inPast" :text="view.inPast" />
        <ConnectionNotice v-if="view.name !== 'manual'" />
      </main>
      <PictureCaptions
        translate="no"
        :style="{ zoom: isPresenting ? presentationScale : 1 }"
        :is-view-shown="terminalPlace !== 'maximised'"
      />
      <WindowPanel translate="no" :is-view-shown="terminalPlace !== 'maximised'" />
      <TerminalDock v-if="hasTerminal" translate="no" :place="terminalPlace" :width="terminalWidth" />
      <div ref="room" class="floating" translate="no">
        <DownloadPrompt />
        <Toasts />
        <button v-if="isPresenting" class="button stop" @click="commands.run('view.present')">Stop presenting</button>
      </div>
      <GuidePanel v-if="lesson.state && lesson.presentation.panel === 'guide'" class="guide" :state="lesson.state" />
      <DemonstrationPanel
        v-else-if="lesson.state && lesson.presentation.panel === 'question'"
        class="guide"
        :state="lesson.state"
      />
      <LessonPanel v-else-if="lesson.state && !lesson.state.exam" class="guide" :state="lesson.state" />
      <CardPanel v-else-if="cards.round" class="guide" :round="cards.round" />
    </div>
    <WindowDialogs :is-settled="isSettled" />
  </div>
</template>

<style scoped>
.window {
  display: flex;
  flex-direction: column;
  height: 100%;
  /* A terminal that has just lost rows overflows for a frame, and its cursor would scroll the page. */
  overflow: clip;
}
.real {
  --frame: var(--real-cluster);
  border: 3px solid var(--frame);
}
.writable {
  --frame: var(--danger);
}
.skip {
  position: absolute;
  z-index: 50;
  top: 6px;
  left: 6px;
  padding: 6px 10px;
  border-radius: var(--radius);
  background: var(--depth-2);
  transform: translateY(-60px);
}
.skip:focus-visible {
  transform: none;
}
.below {
  display: grid;
  flex: 1;
  grid-template:
    'sidebar picture side panel guide' minmax(0, 1fr)
    'sidebar captions side panel guide' auto
    'sidebar bottom bottom panel guide' auto
    / auto minmax(0, 1fr) auto auto auto;
  min-height: 0;
}
.sidebar {
  grid-area: sidebar;
}
main {
  position: relative;
  grid-area: picture;
  min-width: 0;
  min-height: 0;
  outline: none !important;
  container: main / size;
}
/* A dashboard still says what a starting component lacks, but that is no error yet. */
main.starting {
  --danger: var(--text-second);
  --danger-quiet: var(--depth-hover);
}
main:has(> .present-notice) {
  --notice-height: 24px;
  padding-top: var(--notice-height);
}
.captions {
  grid-area: captions;
}
.below > .window-panel {
  grid-area: panel;
  max-width: max(300px, 100vw - 560px);
}
.below > .terminal {
  grid-area: bottom;
}
.terminal-beside > .terminal {
  grid-area: 1 / side / -1;
}
.below > .guide {
  grid-area: guide;
  min-height: 0;
  max-width: 45vw;
}
/* A lesson or a card has the full height, and the panel then stands in the picture's place. */
.below:is(.guided, .filled):not(.terminal-beside, .terminal-maximised) > .window-panel {
  grid-row: picture;
}
.below:is(.guided, .filled):not(.terminal-beside, .terminal-maximised) > :is(.captions, .terminal) {
  grid-column: picture / panel;
}
.guided > .window-panel {
  max-width: max(260px, (100vw - 460px) / 2);
}
.below.filled > .window-panel {
  grid-column: picture / panel;
  width: auto;
  max-width: none;
}
.below.filled.terminal-beside > .window-panel {
  grid-area: picture;
}
/* An object's picture takes the height that it draws, and the terminal the rest. */
.snug:has(.object-picture.full:not(.stretches), .files-picture) {
  grid-template-rows: minmax(0, max-content) auto minmax(min-content, 1fr);
}
.snug:has(.object-picture.full:not(.stretches), .files-picture) :deep(aside.panel-part) {
  flex-basis: auto;
}
/* They span the terminal's row, and would otherwise make it as high as their content. */
.snug:has(.object-picture.full:not(.stretches), .files-picture) > :is(.guide, .sidebar) {
  height: 0;
  min-height: 100%;
}
.terminal-maximised {
  grid-template-rows: 0 auto minmax(0, 1fr);
}
/* Over the picture and the terminal, and never over a lesson's checks and buttons. */
.floating {
  position: relative;
  grid-area: 1 / picture / -1 / side;
  pointer-events: none;
}
.stop {
  position: absolute;
  z-index: 5;
  right: var(--space-4);
  bottom: var(--space-3);
  color: var(--text-second);
  pointer-events: auto;
}
.presenting :deep(.terminal .tabs) {
  display: none;
}
</style>
