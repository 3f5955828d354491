<script setup lang="ts">
import { Bot, ChevronDown, CircleSlash, List, Search, SquareTerminal } from '@lucide/vue'
import { computed, defineAsyncComponent } from 'vue'
import { useTraffic } from '../../experiments/traffic/store.ts'
import { commandKeyText } from '../../shared/design/keys.ts'
import { counted } from '../../../main/text/number.ts'
import { useBranches } from '../../shared/stores/branches.ts'
import { useDebugger } from '../../shared/stores/debugger.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useLesson } from '../../shared/stores/lessons.ts'
import { useNotes } from '../../shared/stores/notes.ts'
import { overlay } from '../../shared/stores/overlay.ts'
import { useTerminals } from '../../shared/stores/terminals.ts'
import { useAssistant } from '../assistant/store.ts'
import { showLabs } from '../labs/labs.ts'
import { useLately } from '../lately/store.ts'
import MenuButton from '../menu/MenuButton.vue'
import ClockControls from '../timeline/ClockControls.vue'
import ClusterStatus from './ClusterStatus.vue'
import { isOffered } from '../../shared/bridge/availability.ts'

const BranchControls = defineAsyncComponent(() => import('../../experiments/branch/BranchControls.vue'))
const DebuggerStatus = defineAsyncComponent(() => import('../../dashboards/debugger/DebuggerStatus.vue'))
const RemoteBar = defineAsyncComponent(() => import('../remote/RemoteBar.vue'))
const TrafficStatus = defineAsyncComponent(() => import('../../experiments/traffic/TrafficStatus.vue'))

/** Which cluster the window shows, the way to everything else, and what is in force. */
const assistant = useAssistant()
const assistantText = computed(() => {
  if (assistant.hasTyped) return 'Assistant typed a command'
  return assistant.access === 'off' ? 'Assistant off' : 'Assistant'
})
const branches = useBranches()
const debug = useDebugger()
const lab = useLab()
const lately = useLately()
const lesson = useLesson()
const notes = useNotes()
const terminals = useTerminals()
const traffic = useTraffic()
const shown = computed(() => {
  if (lesson.isPractising)
    return { kind: lesson.state ? `The ${lesson.presentation.panel}’s` : 'The cards’', name: 'own cluster' }
  return { kind: 'Lab', name: lab.state?.name }
})
const isDebugging = computed(
  () => debug.present.holds.length + debug.present.delays.length + debug.present.breakpoints.length > 0,
)
</script>

<template>
  <header class="bar">
    <div class="left">
      <MenuButton />
      <span class="brand">Orrery</span>
      <RemoteBar v-if="lab.remote" :remote="lab.remote" />
      <button
        v-else-if="lab.state"
        class="status-button lab"
        aria-haspopup="dialog"
        title="Switch or manage labs"
        @click="showLabs()"
      >
        {{ shown.kind }} <span class="name clip">{{ shown.name }}</span>
        <ChevronDown :size="13" aria-hidden="true" />
      </button>
      <BranchControls v-if="branches.replay || branches.branch" />
    </div>

    <button class="search" aria-label="Command palette" @click="overlay = 'palette'">
      <Search :size="14" aria-hidden="true" /><span class="clip">Find, ask or do anything</span>
      <span class="key">{{ commandKeyText('view.palette') }}</span>
    </button>

    <div class="right">
      <DebuggerStatus v-if="isDebugging" />
      <TrafficStatus v-if="traffic.exists" />
      <button
        v-if="notes.count > 0"
        class="status-button"
        aria-haspopup="dialog"
        :aria-label="`${notes.count} not simulated`"
        :title="`This lab uses ${counted(notes.count, 'feature')} that Orrery does not simulate`"
        @click="overlay = 'notes'"
      >
        <CircleSlash class="limit" :size="13" aria-hidden="true" />{{ notes.count }}
        <span class="wide">not simulated</span>
      </button>
      <button
        v-if="assistant.clients.length > 0 || assistant.hasTyped"
        class="status-button"
        aria-haspopup="dialog"
        :aria-label="assistantText"
        title="See what your assistant asked"
        @click="overlay = 'assistant'"
      >
        <Bot :size="14" aria-hidden="true" /><span class="wide">{{ assistantText }}</span>
      </button>
      <ClusterStatus />
      <button
        v-if="isOffered('terminal.open') && !terminals.isShown"
        class="icon-button"
        aria-label="Terminal"
        :title="`Terminal (${commandKeyText('terminal.toggle')})`"
        @click="terminals.focus()"
      >
        <SquareTerminal :size="16" :stroke-width="1.75" />
      </button>
      <button
        v-if="isOffered('observe.story')"
        class="status-button"
        :aria-expanded="lately.isShown"
        title="What you and the cluster did lately"
        @click="lately.toggle()"
      >
        <List :size="14" aria-hidden="true" />Lately
      </button>
      <ClockControls v-if="isOffered('time.pause')" />
    </div>
  </header>
</template>

<style scoped>
/* The search stands in the middle, and gives way when the sides need its room. */
.bar {
  display: grid;
  flex: none;
  grid-template-columns: minmax(max-content, 1fr) minmax(34px, 400px) minmax(max-content, 1fr);
  align-items: center;
  gap: var(--space-3);
  height: var(--bar-height);
  padding: 0 var(--space-2) 0 10px;
  border-bottom: 1px solid var(--hairline);
  background: color-mix(in srgb, var(--frame, var(--depth-1)) 12%, var(--depth-1));
}
.real .bar {
  grid-template-columns: minmax(0, max-content) minmax(34px, 1fr) max-content;
}
.left,
.right {
  display: flex;
  align-items: center;
  gap: var(--space-1);
  min-width: 0;
}
.right {
  justify-content: end;
}
.icon-button {
  flex: none;
}
.brand {
  margin: 0 var(--space-2) 0 2px;
  font-size: 14px;
  font-weight: 650;
  letter-spacing: -0.01em;
}
.lab {
  gap: 5px;
}
.name {
  max-width: 150px;
  color: var(--text);
}
.limit {
  color: var(--warning);
}
.search {
  display: flex;
  align-items: center;
  gap: var(--space-2);
  justify-self: end;
  width: 100%;
  max-width: 400px;
  height: 30px;
  padding: 0 10px;
  border-radius: 8px;
  background: var(--depth-hover);
  color: var(--text-second);
  container-type: inline-size;
}
.search:hover {
  color: var(--text);
}
.search svg {
  flex: none;
}
.key {
  margin-left: auto;
  white-space: nowrap;
}
@container (width < 240px) {
  .key {
    display: none;
  }
}
@container (width < 176px) {
  .search .clip {
    display: none;
  }
}
@media (max-width: 1300px) {
  .wide {
    display: none;
  }
}
@media (max-width: 1000px) {
  .bar {
    gap: var(--space-1);
  }
  .brand {
    display: none;
  }
  .name {
    max-width: 80px;
  }
}
</style>
