<script setup lang="ts">
import { X } from '@lucide/vue'
import { SplitterGroup, SplitterPanel, SplitterResizeHandle } from 'reka-ui'
import { isHost, useTerminals, type TerminalTab } from '../../shared/stores/terminals.ts'
import TerminalScreen from './TerminalScreen.vue'

defineProps<{ tab: TerminalTab }>()
const terminals = useTerminals()
</script>

<template>
  <div class="panes" :class="{ 'on-host': isHost(tab.panes[0]) }">
    <SplitterGroup direction="horizontal">
      <template v-for="(session, index) in tab.panes" :key="session.id">
        <SplitterResizeHandle v-if="index > 0" class="handle" aria-label="Pane width" />
        <SplitterPanel class="pane" :order="index" :min-size="15">
          <TerminalScreen :session="session" :active="session.id === terminals.activeId" />
          <button
            v-if="tab.panes.length > 1"
            class="icon-button close"
            aria-label="Close the pane"
            @click="terminals.requestClose([session.id])"
          >
            <X :size="12" />
          </button>
        </SplitterPanel>
      </template>
    </SplitterGroup>
  </div>
</template>

<style scoped>
.panes {
  position: absolute;
  inset: 0;
  isolation: isolate;
}
.on-host {
  box-shadow: inset 3px 0 var(--warning);
}
.pane {
  position: relative;
}
.handle {
  width: 1px;
  background: var(--hairline-strong);
}
.close {
  position: absolute;
  z-index: 12;
  top: 0;
  right: 0;
}
</style>
