<script setup lang="ts">
import { computed, defineAsyncComponent, ref, useTemplateRef, watchEffect } from 'vue'
import { useDiscovery } from '../../shared/api/discovery.ts'
import { isPast } from '../../shared/bridge/past.ts'
import BranchBar from '../../experiments/branch/BranchBar.vue'
import EmptyState from '../../shared/design/EmptyState.vue'
import { lazyView } from '../../shared/design/view-content.ts'
import DownloadPrompt from '../downloads/DownloadPrompt.vue'
import ResumeBanner from '../../learning/exam/ResumeBanner.vue'
import ContinueBanner from '../../learning/lessons/ContinueBanner.vue'
import { useBranches } from '../../shared/stores/branches.ts'
import { useCards } from '../../shared/stores/cards.ts'
import { useDebugger } from '../../shared/stores/debugger.ts'
import { useLesson } from '../../shared/stores/lessons.ts'
import { useReplay } from '../../experiments/rehearsal/replay-store.ts'
import { rehearseMenu } from '../../shared/stores/rehearsal.ts'
import Welcome from '../../learning/lessons/Welcome.vue'
import TimeBanner from '../timeline/TimeBanner.vue'
import { useTraffic } from '../../experiments/traffic/store.ts'
import LabBanner from './LabBanner.vue'
import ConnectionNotice from './ConnectionNotice.vue'
import { useCommandTable } from '../menu/use-command-table.ts'
import { provideCommands } from '../../shared/stores/app-commands.ts'
import { useComponents } from '../../shared/stores/components.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { usePlayer } from '../../shared/stores/player.ts'
import { useKeepFocus } from './keep-focus.ts'
import PresentNotice from './PresentNotice.vue'
import Rail from './Rail.vue'
import { defaultHeights, useSettings } from '../../shared/stores/settings.ts'
import { overlay } from '../../shared/stores/overlay.ts'
import { windowCommands } from './window-commands.ts'
import Splitter from '../../shared/design/Splitter.vue'
import { useTerminals } from '../../shared/stores/terminals.ts'
import { useTyping } from '../terminal/typing.ts'
import Toasts from '../../shared/components/Toasts.vue'
import TopBar from './TopBar.vue'
import { availableViews, views } from './views.ts'
import SettingWarnings from './SettingWarnings.vue'

const Inspector = lazyView(() => import('../../objects/inspector/Inspector.vue'))
const SubjectStrip = defineAsyncComponent(() => import('../follow/SubjectStrip.vue'))
const TerminalPanel = lazyView(() => import('../terminal/TerminalPanel.vue'))
const LessonPanel = defineAsyncComponent(() => import('../../learning/lessons/LessonPanel.vue'))
const CardBar = defineAsyncComponent(() => import('../../learning/cards/CardBar.vue'))
const loadPalette = () => import('./CommandPalette.vue')
const CommandPalette = defineAsyncComponent(loadPalette)
const LabsDialog = defineAsyncComponent(() => import('../labs/LabsDialog.vue'))
const ConnectDialog = defineAsyncComponent(() => import('../remote/ConnectDialog.vue'))
const RemoteBanner = defineAsyncComponent(() => import('../remote/RemoteBanner.vue'))
const TrafficStrip = defineAsyncComponent(() => import('../../experiments/traffic/TrafficStrip.vue'))
const TrafficDialog = defineAsyncComponent(() => import('../../experiments/traffic/TrafficDialog.vue'))
const RehearseDialog = defineAsyncComponent(() => import('../../experiments/rehearsal/RehearseDialog.vue'))
const RehearseMenu = defineAsyncComponent(() => import('../../experiments/rehearsal/RehearseMenu.vue'))
const ReplayBar = defineAsyncComponent(() => import('../../experiments/rehearsal/ReplayBar.vue'))
const BreakpointBar = defineAsyncComponent(() => import('../../dashboards/debugger/BreakpointBar.vue'))
const BreakpointDialog = defineAsyncComponent(() => import('../../dashboards/debugger/BreakpointDialog.vue'))
const GlossaryTip = defineAsyncComponent(() => import('../glossary/GlossaryTip.vue'))
const NotesDialog = defineAsyncComponent(() => import('./NotesDialog.vue'))
const ShortcutList = defineAsyncComponent(() => import('./ShortcutList.vue'))

const navigation = useNavigation()
const settings = useSettings()
const components = useComponents()
const lab = useLab()
const lesson = useLesson()
const cards = useCards()
const branches = useBranches()
const terminals = useTerminals()
const traffic = useTraffic()
const replay = useReplay()
const debug = useDebugger()
const player = usePlayer()
useDiscovery()
const root = useTemplateRef('root')
useKeepFocus(() => root.value)
useCommandTable()
provideCommands(windowCommands())

const hasTerminal = computed(() => settings.terminalOpen && lab.state !== undefined && lab.can('terminal'))
useTyping(() => {
  if (!lab.can('terminal') || lab.port === 'closed') return 'none'
  if (!lab.state || lesson.state === undefined) return 'unknown'
  if (!lesson.terminalAllowed) return 'none'
  return settings.terminalOpen ? 'shown' : 'hidden'
})
/** When the lab is down, the main view shows recovery actions, which the terminal must not cover. */
const labIsDown = computed(() => !lab.connected || lab.state?.phase === 'failed' || lab.state?.phase === 'stopped')
const maximised = computed(() => hasTerminal.value && terminals.maximised && !labIsDown.value)
/** An editor or a pager gets about 20 lines while it is open. */
const terminalHeight = computed(() => Math.max(settings.terminalHeight, terminals.isEditing ? 420 : 0))
/**
 * In a short window, the traffic strip and the terminal give way until the view has this height, at which the map is
 * near its full size. Dragging either above its default height takes the difference from the view.
 */
const viewHeight = computed(() => {
  const overTerminal = Math.max(0, terminalHeight.value - defaultHeights.terminal)
  const overTraffic = traffic.exists ? Math.max(0, settings.trafficHeight - defaultHeights.traffic) : 0
  return Math.max(200, 350 - overTerminal - overTraffic)
})
/** An object's picture beside a lesson needs the most room. */
const sidebarYieldsUpTo = computed(() => {
  if (lesson.state && navigation.filled) return 1_400
  return navigation.selection || lesson.state ? 1_000 : 0
})
const view = computed(() => availableViews().find((candidate) => candidate.name === navigation.place.view) ?? views[0]!)
watchEffect(
  () => (document.title = `${view.value.title} · ${lab.remote ? `${lab.remote.context} (real cluster) · ` : ''}Orrery`),
)
// `orrery connect` opens this URL.
if (location.hash === '#/connect') {
  navigation.go('map')
  overlay.value = 'connect'
}
/** Background work waits this long after the lab has started, so that it does not compete with the first view. */
const backgroundAfterMs = 1_200
const isSettled = ref(false)
watchEffect((onCleanup) => {
  if (lab.isStarting || isSettled.value) return
  const timer = setTimeout(() => {
    isSettled.value = true
    // The user types as soon as the palette or the menu opens.
    void loadPalette()
    void import('../menu/AppMenu.vue')
  }, backgroundAfterMs)
  onCleanup(() => clearTimeout(timer))
})
</script>

<template>
  <div ref="root" class="window" :class="{ real: lab.remote, writable: lab.remote?.writable }">
    <a class="skip" href="#main" @click.prevent="($refs['main'] as HTMLElement).focus()">Skip to the main view</a>
    <TopBar />
    <div class="below">
      <Rail
        :current="view.name"
        :counts-problems="isSettled || view.name === 'problems'"
        :yields-up-to="sidebarYieldsUpTo"
      />
      <div class="stage">
        <RemoteBanner v-if="lab.remote" :remote="lab.remote" />
        <Welcome v-else-if="lesson.showWelcome && !replay.exists" />
        <ContinueBanner />
        <ResumeBanner
          v-if="lab.state && !lab.remote && lesson.state === null && !cards.round && !replay.exists && !branches.branch"
        />
        <ReplayBar v-if="replay.exists" />
        <BranchBar />
        <LabBanner />
        <SettingWarnings />
        <BreakpointBar v-if="debug.state.hit && !isPast" :hit="debug.state.hit" />
        <TimeBanner v-else />
        <SubjectStrip v-if="player.isShown && !maximised" />
        <div v-show="!maximised" class="upper" :style="{ flexBasis: `${viewHeight}px` }">
          <main id="main" ref="main" tabindex="-1" :aria-label="view.title">
            <EmptyState
              v-if="lab.remote && !lab.remote.version && view.name !== 'manual'"
              :title="`Not connected to ${lab.remote.context} yet`"
              :busy="lab.remote.status === 'connecting'"
              >{{ lab.remote.server }}</EmptyState
            >
            <EmptyState v-else-if="components.awaitsApiServer && view.showsObjects" title="There is no API server yet"
              >This view shows the cluster’s objects, and fills in once an API server runs.</EmptyState
            >
            <component :is="(lab.remote && view.remote) || view.component" v-else :key="view.name" />
            <PresentNotice v-if="isPast && view.inPast" :text="view.inPast" />
            <ConnectionNotice v-if="view.name !== 'manual'" />
          </main>
          <aside
            v-if="navigation.selection"
            :style="{ width: `${settings.inspectorWidth}px` }"
            tabindex="-1"
            aria-label="Inspector"
          >
            <Splitter
              v-model="settings.inspectorWidth"
              label="Width of the inspector"
              side="right"
              :min="300"
              :max="720"
            />
            <Inspector />
          </aside>
        </div>
        <TrafficStrip v-if="traffic.exists" />
        <DownloadPrompt />
        <CardBar v-if="cards.round" :round="cards.round" />
        <section
          v-if="hasTerminal"
          class="terminal"
          :class="{ maximised }"
          :style="{
            height: `${terminalHeight}px`,
            minHeight: `min(${Math.min(settings.terminalHeight, 168)}px, 24vh)`,
          }"
          aria-label="Terminal"
        >
          <Splitter
            v-if="!maximised"
            v-model="settings.terminalHeight"
            label="Height of the terminal"
            side="bottom"
            :min="96"
            :max="640"
          />
          <TerminalPanel v-if="lesson.terminalAllowed" />
          <EmptyState v-else-if="maximised" title="Setting up the cluster" busy />
        </section>
        <Toasts />
      </div>
      <LessonPanel v-if="lesson.state && !lesson.state.exam" :state="lesson.state" />
    </div>
    <GlossaryTip v-if="isSettled" />
    <CommandPalette v-if="overlay === 'palette'" @close="overlay = undefined" />
    <LabsDialog v-if="overlay === 'labs'" @close="overlay = undefined" />
    <ConnectDialog v-if="overlay === 'connect'" />
    <TrafficDialog v-if="overlay === 'traffic'" />
    <RehearseDialog v-if="overlay === 'rehearse'" />
    <RehearseMenu v-if="rehearseMenu" :key="`${rehearseMenu.x},${rehearseMenu.y}`" v-bind="rehearseMenu" />
    <BreakpointDialog v-if="overlay === 'breakpoints'" />
    <NotesDialog v-if="overlay === 'notes'" @close="overlay = undefined" />
    <ShortcutList v-if="overlay === 'shortcuts'" @close="overlay = undefined" />
  </div>
</template>

<style scoped>
.window {
  display: flex;
  flex-direction: column;
  height: 100%;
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
  display: flex;
  flex: 1;
  min-height: 0;
}
/* Positions the toasts, which must not cover a lesson's checks and buttons. */
.stage {
  position: relative;
  display: flex;
  flex: 1;
  flex-direction: column;
  min-width: 0;
}
.upper {
  display: flex;
  flex: 1;
  min-height: 0;
}
main {
  position: relative;
  flex: 1;
  min-width: 0;
  min-height: 0;
  outline: none !important;
  container: main / size;
}
main:has(> .present-notice) {
  --notice-height: 24px;
  padding-top: var(--notice-height);
}
aside {
  outline: none !important;
  position: relative;
  flex: none;
  max-width: max(min(300px, 52%), 100% - 470px);
  min-height: 0;
  background: var(--depth-1);
}
aside:has(> .filled) {
  flex: 1;
  max-width: none;
}
main:has(+ aside > .filled),
aside:has(> .filled) > :not(.filled) {
  display: none;
}
.terminal {
  position: relative;
  flex: 0 1000 auto;
  max-height: 70%;
  background: var(--depth-1);
}
.maximised {
  flex: 1;
  max-height: none;
}
</style>
