<script setup lang="ts">
import { computed } from 'vue'
import EmptyState from '../../shared/design/EmptyState.vue'
import { showLabs } from '../labs/labs.ts'
import { useLesson } from '../../shared/stores/lessons.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { hostHas } from '../../shared/bridge/host.ts'
import { restartLab } from '../labs/restart-lab.ts'

/** Covers the main view while the lab is unreachable or not running. */
const lab = useLab()
const lesson = useLesson()
const navigation = useNavigation()
const restart = (): void => restartLab('lab.restart')
const otherLab = computed(() => (hostHas('savedLabs') ? 'Open another lab' : 'Reset or replace the lab'))
</script>

<template>
  <div
    v-if="!lab.connected || (lab.state && lab.state.phase !== 'ready' && lab.state.phase !== 'degraded')"
    class="cover"
    :class="{ beside: navigation.place.view === 'editor' }"
  >
    <EmptyState v-if="lab.port === 'connecting'" title="Connecting to the lab" busy>One moment.</EmptyState>
    <EmptyState v-else-if="!lab.connected && !hostHas('commandLine')" title="The lab has stopped"
      >Reload the page to start it again.</EmptyState
    >
    <EmptyState v-else-if="!lab.connected" title="The lab cannot be reached" busy>
      Its process has stopped or the connection was lost. This window reconnects automatically. If you started
      <code class="fact">orrery serve</code> in a terminal, check that it is still running.
    </EmptyState>
    <EmptyState v-else-if="lab.state?.crashed" title="The cluster stopped unexpectedly">
      <span class="fact selectable">{{ lab.state.failure }}</span>
      <template #actions>
        <button v-if="!lab.state.ephemeral" class="button primary" @click="restartLab('lab.safeStart')">
          Restart with workloads stopped
        </button>
        <button class="button" @click="restart">Restart normally</button>
        <button class="button" @click="showLabs()">{{ otherLab }}</button>
      </template>
    </EmptyState>
    <EmptyState v-else-if="lab.state?.phase === 'failed'" title="The lab could not start">
      <span class="fact selectable">{{ lab.state.failure }}</span>
      <template #actions>
        <button class="button primary" @click="restart">Try again</button>
        <button class="button" @click="showLabs()">{{ otherLab }}</button>
      </template>
    </EmptyState>
    <EmptyState v-else-if="lab.state?.phase === 'stopped'" title="The lab is stopped">
      Its data is safe on disk.
      <template #actions><button class="button primary" @click="restart">Start it</button></template>
    </EmptyState>
    <p v-else class="strip" role="status">
      <span class="dot" />{{ lab.state?.phase === 'stopping' ? 'The lab is stopping…' : 'The cluster is starting…' }}
      <span v-if="lab.state?.phase === 'starting' && !lesson.state">{{ lab.state.progress }}</span>
    </p>
  </div>
</template>

<style scoped>
.cover {
  position: absolute;
  z-index: 20;
  inset: 0;
  display: grid;
  place-items: center;
  background: color-mix(in srgb, var(--depth-0) 72%, transparent);
}
.cover > .empty {
  height: auto;
  min-width: 380px;
  border: 1px solid var(--hairline-strong);
  border-radius: 12px;
  background: var(--depth-2);
}
/* In the editor, the notice moves aside so that a draft can still be edited and copied. */
.beside:not(:has(.strip)) {
  inset: 76px var(--space-5) auto auto;
  width: min-content;
  background: none;
}
.cover:has(.strip) {
  inset: auto 0 76px;
  display: grid;
  justify-content: center;
  background: none;
  pointer-events: none;
}
.strip {
  display: flex;
  align-items: center;
  gap: 8px;
  padding: 6px 14px;
  border: 1px solid var(--hairline-strong);
  border-radius: 99px;
  background: var(--depth-2);
}
.dot {
  width: 7px;
  height: 7px;
  border-radius: 50%;
  background: var(--accent);
}
</style>
