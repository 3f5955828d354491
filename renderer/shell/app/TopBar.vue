<script setup lang="ts">
import {
  ChevronDown,
  CircleDashed,
  CircleSlash,
  Command,
  Pause,
  Play,
  StepBack,
  StepForward,
  SquareTerminal,
} from '@lucide/vue'
import { computed, defineAsyncComponent } from 'vue'
import StateMark from '../../shared/design/StateMark.vue'
import { counted } from '../../shared/format/number.ts'
import { showLabs } from '../labs/labs.ts'
import MenuButton from '../menu/MenuButton.vue'
import { useTimeline } from '../timeline/store.ts'
import TimelineSlider from '../timeline/TimelineSlider.vue'
import { useCluster } from '../../shared/stores/cluster.ts'
import { useComponents } from '../../shared/stores/components.ts'
import { useDebugger } from '../../shared/stores/debugger.ts'
import { commandKeyText } from '../../shared/design/keys.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { useNotes } from '../../shared/stores/notes.ts'
import { useSettings } from '../../shared/stores/settings.ts'
import { overlay } from '../../shared/stores/overlay.ts'
import { speeds, speedText, useTime } from '../../shared/stores/time.ts'
import { apiOutage } from '../../shared/stores/api-server-health.ts'
import LabClock from './LabClock.vue'

const DebuggerStatus = defineAsyncComponent(() => import('../../dashboards/debugger/DebuggerStatus.vue'))
const RemoteBar = defineAsyncComponent(() => import('../remote/RemoteBar.vue'))

const lab = useLab()
const time = useTime()
const timeline = useTimeline()
const cluster = useCluster()
const components = useComponents()
const navigation = useNavigation()
const notes = useNotes()
const settings = useSettings()
const debug = useDebugger()
const isDebugging = computed(
  () => debug.state.holds.length + debug.state.delays.length + debug.state.breakpoints.length > 0,
)

const allSpeeds = computed(() => (speeds.includes(time.speed) ? speeds : [...speeds, time.speed]))
const outage = computed(
  () =>
    lab.connected &&
    lab.machines.length > 0 &&
    lab.state?.phase !== 'starting' &&
    apiOutage(lab.named('kube-apiserver')),
)
const health = computed(() => {
  const all = cluster.nodes.length
  if (!lab.connected) return { mark: 'unknown', text: '–', description: 'The lab cannot be reached' } as const
  if (all === 0) return { mark: 'pending', text: '0/0', description: 'No node has registered yet' } as const
  const ready = cluster.readyNodes
  return {
    mark: ready === all ? 'running' : ready === 0 ? 'failed' : 'pending',
    text: `${ready}/${all}`,
    description: `${ready} of ${all} nodes are Ready`,
  } as const
})
const paletteKeys = commandKeyText('view.palette')
</script>

<template>
  <header class="bar">
    <div class="brand">
      <MenuButton />
      <svg viewBox="0 0 24 24" width="20" height="20" aria-hidden="true">
        <circle cx="12" cy="12" r="9.4" fill="none" stroke="var(--hairline-strong)" stroke-width="1.2" />
        <circle cx="12" cy="12" r="5.4" fill="none" stroke="var(--hairline-strong)" stroke-width="1.2" />
        <circle cx="12" cy="12" r="2.5" fill="var(--accent)" />
        <circle cx="15.8" cy="8.2" r="1.5" fill="var(--text-second)" />
        <circle cx="3.3" cy="15.6" r="1.9" fill="var(--text)" />
      </svg>
      <span>Orrery</span>
    </div>
    <RemoteBar v-if="lab.remote" :remote="lab.remote" />
    <button
      v-else-if="lab.state"
      class="button lab"
      aria-haspopup="dialog"
      title="Switch, create and manage labs"
      @click="showLabs()"
    >
      <span class="second">Lab</span> <span class="fact clip">{{ lab.state.name }}</span>
      <ChevronDown :size="13" aria-hidden="true" />
    </button>

    <div v-if="lab.can('simulation')" class="time" role="group" aria-label="Time">
      <button
        class="icon-button"
        :disabled="!lab.connected"
        aria-label="Previous change"
        title="Go back to the previous change (,)"
        @click="timeline.step('previous')"
      >
        <StepBack :size="15" :stroke-width="1.75" />
      </button>
      <button
        class="icon-button"
        :disabled="!lab.connected"
        :aria-label="time.paused ? 'Resume' : 'Pause'"
        :title="time.paused ? 'Resume (Space)' : 'Pause (Space)'"
        @click="time.toggle()"
      >
        <component :is="time.paused ? Play : Pause" :size="15" fill="currentColor" :stroke-width="1.5" />
      </button>
      <button
        class="icon-button"
        :disabled="!lab.connected"
        aria-label="Step to the next change"
        title="Step to the next change (.) · one event (>)"
        @click="timeline.step('next')"
      >
        <StepForward :size="15" :stroke-width="1.75" />
      </button>
      <select
        class="field speed fact"
        aria-label="Speed"
        :value="time.speed"
        :disabled="!lab.connected"
        @change="time.setSpeed(Number(($event.target as HTMLSelectElement).value))"
      >
        <option v-for="speed in allSpeeds" :key="speed" :value="speed">{{ speedText(speed) }}</option>
      </select>
      <LabClock v-if="time.known" />
    </div>

    <TimelineSlider v-if="time.known && lab.can('simulation')" />

    <div class="right" :class="{ debugging: isDebugging }">
      <DebuggerStatus v-if="isDebugging" />
      <button
        v-if="notes.entries.length > 0"
        class="health"
        aria-haspopup="dialog"
        :title="`This lab has used ${counted(notes.entries.length, 'feature')} that Orrery does not simulate`"
        @click="overlay = 'notes'"
      >
        <CircleSlash class="limit" :size="13" aria-hidden="true" /><span class="fact">{{ notes.entries.length }}</span>
        <span class="third">not simulated</span>
      </button>
      <button v-if="components.awaitsApiServer" class="health" @click="navigation.go('map')">
        <CircleDashed class="third" :size="13" aria-hidden="true" /><span class="second">No API server yet</span>
      </button>
      <button
        v-else-if="outage"
        class="health"
        title="Node and pod status may be out of date"
        @click="navigation.go('problems')"
      >
        <StateMark mark="failed" />{{ outage }}
      </button>
      <button
        v-else-if="!lab.remote || (lab.remote.status === 'connected' && !cluster.nodesUnknown)"
        class="health"
        :aria-label="health.description"
        :title="health.description"
        @click="navigation.open({ view: 'nodes', path: [], tab: 'nodes' })"
      >
        <StateMark :mark="health.mark" /><span class="fact">{{ health.text }}</span
        ><span class="third wide">nodes ready</span>
      </button>
      <button
        v-if="lab.can('terminal') && !settings.terminalOpen"
        class="icon-button"
        aria-label="Terminal"
        :title="`Terminal (${commandKeyText('terminal.toggle')})`"
        @click="settings.terminalOpen = true"
      >
        <SquareTerminal :size="16" :stroke-width="1.75" />
      </button>
      <button class="palette" aria-label="Command palette" @click="overlay = 'palette'">
        <Command :size="13" aria-hidden="true" /><span class="wide">Commands</span><kbd>{{ paletteKeys }}</kbd>
      </button>
    </div>
  </header>
</template>

<style scoped>
.bar {
  display: flex;
  flex: none;
  align-items: center;
  gap: var(--space-4);
  height: var(--bar-height);
  padding: 0 var(--space-3) 0 10px;
  border-bottom: 1px solid var(--hairline);
  background: color-mix(in srgb, var(--frame, var(--depth-1)) 12%, var(--depth-1));
}
.brand {
  display: flex;
  align-items: center;
  gap: 8px;
  padding-right: 4px;
  font-weight: 650;
  letter-spacing: -0.01em;
}
.lab {
  max-width: 200px;
}
.lab svg {
  flex: none;
}
.time {
  display: flex;
  align-items: center;
  gap: 2px;
}
.speed {
  width: 64px;
  margin-left: 6px;
}
.right {
  display: flex;
  align-items: center;
  gap: var(--space-2);
  margin-left: auto;
}
.health {
  display: flex;
  align-items: center;
  gap: 7px;
  height: 28px;
  padding: 0 8px;
  border-radius: var(--radius);
  white-space: nowrap;
}
.limit {
  color: var(--warning);
}
.health:hover {
  background: var(--depth-hover);
}
.palette {
  display: flex;
  align-items: center;
  gap: 8px;
  height: 28px;
  padding: 0 5px 0 9px;
  border: 1px solid var(--hairline-strong);
  border-radius: var(--radius);
  color: var(--text-third);
  font-size: var(--size-2);
}
.palette:hover {
  background: var(--depth-hover);
  color: var(--text-second);
}
@media (max-width: 1400px) {
  .debugging .wide,
  .real .wide {
    display: none;
  }
}
@media (max-width: 1080px) {
  .wide {
    display: none;
  }
}
@media (max-width: 960px) {
  .bar {
    gap: var(--space-2);
  }
  .brand span,
  .debugging kbd {
    display: none;
  }
}
</style>
