<script setup lang="ts">
import { Ellipsis, Laptop, Minimize2, Plus, SquareTerminal, X } from '@lucide/vue'
import { computed, defineAsyncComponent, nextTick, onMounted, ref, useTemplateRef, watch } from 'vue'
import ActionMenu from '../../shared/design/ActionMenu.vue'
import { commandKeyText } from '../../shared/design/keys.ts'
import { onResize } from '../../shared/design/on-resize.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useSettings } from '../../shared/stores/settings.ts'
import { defaultTarget, isHost, labelOf, useTerminals, type TerminalTab } from '../../shared/stores/terminals.ts'
import { isPast } from '../../shared/bridge/past.ts'
import { useTime } from '../../shared/stores/time.ts'
import { hostHas, whyMissing } from '../../shared/bridge/host.ts'
import { commandAction } from '../menu/command-action.ts'
import KubeconfigMenus from './KubeconfigMenus.vue'
import HeldHeight from './room/HeldHeight.vue'
import { useTerminalRoom } from './room/store.ts'
import MoreOutput from './blocks/MoreOutput.vue'
import TerminalHint from './TerminalHint.vue'
import TerminalPanes from './TerminalPanes.vue'

// It needs the diagnoses, which a new terminal should not wait for.
const MissingImageNotice = defineAsyncComponent(() => import('./MissingImageNotice.vue'))
const CloseDialog = defineAsyncComponent(() => import('./CloseDialog.vue'))

/** In an exam, the panel is always maximised and offers only node logins. */
const props = defineProps<{ exam?: boolean }>()
const terminals = useTerminals()
const settings = useSettings()
const room = useTerminalRoom()
const lab = useLab()
const time = useTime()
const list = useTemplateRef('list')

onMounted(() => void terminals.restore())
watch(
  () => lab.connected,
  (connected) => connected && void terminals.restore(),
)

const status = computed(() => {
  const session = terminals.activeTab?.panes[0]
  if (!session || props.exam) return { text: '', warning: false }
  if (isHost(session)) return { text: 'Not simulated: commands run on your computer', warning: true }
  if (lab.isStarting) return { text: 'The cluster is starting: kubectl may not connect yet', warning: true }
  if (isPast.value) return { text: 'The picture shows the past', warning: true }
  if (time.paused) return { text: 'Paused: reads work, writes and timers wait', warning: true }
  return { text: `Simulated ${session.target.kind}`, warning: false }
})

const menu = computed(() => [
  [
    ...(terminals.maximised ? [] : [commandAction('terminal.maximise', 'Maximise the terminal')]),
    commandAction('terminal.dock', `Dock the terminal ${room.prefersBeside ? 'below' : 'beside'} the picture`),
    ...(settings.isTerminalArranged ? [commandAction('terminal.automatic')] : []),
    commandAction('terminal.toggle', 'Hide the terminal'),
    commandAction('terminal.leave'),
  ],
  (['terminal.split', 'terminal.find', 'terminal.clear'] as const).map((id) => commandAction(id)),
])
const maximiseKeys = commandKeyText('terminal.maximise')
const leaveKeys = commandKeyText('terminal.leave')

/** Tab does not lead out of a terminal. Whoever came in with it, or tries it on an empty line, is told what does. */
const seeksWayOut = ref(false)
function watchForTab({ key, shiftKey }: KeyboardEvent): void {
  if (key === 'Tab') seeksWayOut.value ||= shiftKey || !terminals.isMidLine
  else if (key === 'Enter' || key.length === 1) seeksWayOut.value = false
}

function showActiveTab(): void {
  list.value?.querySelector('[aria-selected=true]')?.scrollIntoView({ block: 'nearest', inline: 'nearest' })
}
watch(() => terminals.activeTab, showActiveTab, { flush: 'post' })
onResize(() => [list.value], showActiveTab)

function closeTab(tab: TerminalTab): void {
  void terminals.requestClose(tab.panes.map(({ id }) => id))
}

function move(by: number): void {
  const { tabs } = terminals
  const index = tabs.findIndex((tab) => tab === terminals.activeTab)
  const next = tabs[(index + by + tabs.length) % tabs.length]
  if (!next) return
  terminals.activeId = next.panes[0].id
  void nextTick(() => list.value?.querySelector<HTMLElement>('[aria-selected=true]')?.focus())
}
</script>

<template>
  <div class="panel">
    <div class="tabs">
      <div
        ref="list"
        role="tablist"
        aria-label="Terminals"
        class="list"
        @wheel.passive="list?.scrollBy($event.deltaY, 0)"
      >
        <button
          v-for="tab in terminals.tabs"
          :key="tab.id"
          role="tab"
          class="tab fact"
          :class="{
            here: tab === terminals.activeTab,
            warning: isHost(tab.panes[0]),
            exited: tab.panes.every(({ id }) => terminals.exited.has(id)),
          }"
          :aria-selected="tab === terminals.activeTab"
          :tabindex="tab === terminals.activeTab ? 0 : -1"
          aria-keyshortcuts="Delete"
          :title="`${labelOf(tab.panes[0])} (Delete closes it)`"
          @click="((terminals.activeId = tab.panes[0].id), terminals.focus())"
          @click.middle.prevent="closeTab(tab)"
          @keydown.delete.prevent="closeTab(tab)"
          @keydown.right.prevent="move(1)"
          @keydown.left.prevent="move(-1)"
        >
          <component :is="isHost(tab.panes[0]) ? Laptop : SquareTerminal" :size="13" aria-hidden="true" />
          {{ labelOf(tab.panes[0]) }}
          <span class="close" title="Close" @click.stop="closeTab(tab)"><X :size="12" aria-hidden="true" /></span>
        </button>
      </div>
      <button
        class="icon-button"
        aria-label="New terminal"
        data-repeats
        :title="exam ? 'New terminal' : 'New terminal on the simulated control-plane node'"
        @click="terminals.openAndFocus(defaultTarget)"
      >
        <Plus :size="15" />
      </button>
      <button
        v-if="!exam"
        class="icon-button"
        aria-label="New shell on this computer"
        :title="whyMissing('hostShell') ?? 'New shell on this computer, for Helm, k9s and editors'"
        :disabled="!hostHas('hostShell')"
        @click="terminals.openAndFocus({ kind: 'shell' })"
      >
        <Laptop :size="15" />
      </button>
      <MoreOutput />
      <span class="kind" :class="{ warning: status.warning }" role="status" :title="status.text">{{
        status.text
      }}</span>
      <span v-if="!exam" class="leave second" aria-live="polite">
        <template v-if="seeksWayOut"
          ><kbd>{{ leaveKeys }}</kbd> leaves the terminal</template
        >
      </span>
      <KubeconfigMenus v-if="!exam" />
      <button
        v-if="!exam && terminals.maximised"
        class="icon-button"
        aria-label="Restore the terminal"
        :title="`Restore (${maximiseKeys})`"
        @click="terminals.setMaximised(false)"
      >
        <Minimize2 :size="14" />
      </button>
      <ActionMenu
        v-if="!exam"
        class="icon-button"
        aria-label="Terminal menu"
        title="Maximise, dock, hide or split"
        :groups="menu"
      >
        <Ellipsis :size="16" />
      </ActionMenu>
    </div>
    <MissingImageNotice v-if="!exam && !lab.isStarting" />
    <div
      class="screens"
      @focusin="seeksWayOut = terminals.isLeft"
      @focusout="seeksWayOut = false"
      @keydown.capture="watchForTab"
    >
      <TerminalPanes v-for="tab in terminals.tabs" v-show="tab === terminals.activeTab" :key="tab.id" :tab="tab" />
      <p v-if="terminals.sessions.length === 0" class="second none">
        No terminal is open.
        <button class="button" @click="terminals.openAndFocus(defaultTarget)">Open a terminal</button>
      </p>
    </div>
    <HeldHeight v-if="!exam" class="hints"><TerminalHint /></HeldHeight>
    <CloseDialog v-if="terminals.closing" v-bind="terminals.closing" />
  </div>
</template>

<style scoped>
.panel {
  display: flex;
  flex-direction: column;
  height: 100%;
  min-height: 0;
}
.tabs {
  display: flex;
  flex: none;
  align-items: center;
  height: 26px;
  padding: 2px 6px 0;
  container: terminal-bar / inline-size;
}
.list {
  display: flex;
  flex: none;
  max-width: 60%;
  overflow: auto hidden;
  scrollbar-width: none;
}
/* Several tabs scroll before a warning is cut. */
.list:has(.tab + .tab) {
  flex-shrink: 100;
  min-width: 160px;
}
.tab {
  display: flex;
  flex: none;
  align-items: center;
  gap: 6px;
  height: 24px;
  padding: 0 5px 0 9px;
  border-radius: var(--radius);
  color: var(--text-second);
}
.tab:hover {
  color: var(--text);
}
.here {
  background: var(--depth-hover);
  color: var(--text);
}
.exited {
  text-decoration: line-through;
}
.close {
  display: grid;
  place-items: center;
  width: 18px;
  height: 18px;
  border-radius: 4px;
  opacity: 0;
}
.close:hover {
  background: var(--depth-2);
}
.tab:hover .close,
.here .close {
  opacity: 1;
}
.leave {
  flex: none;
  white-space: nowrap;
}
.leave:has(kbd) {
  margin-right: var(--space-2);
}
/* The buttons for the last command shorten before the tabs do. */
.tabs > :deep(.button) {
  flex: 0 10 auto;
  min-width: 30px;
  justify-content: flex-start;
  overflow: hidden;
}
.tabs > :deep(.button svg) {
  flex: none;
}
.kind:not(.warning) {
  flex-shrink: 1000;
}
.kind {
  flex: 1 1 auto;
  overflow: hidden;
  margin: 0 var(--space-2);
  color: var(--text-second);
  text-align: right;
  text-overflow: ellipsis;
  white-space: nowrap;
}
/* A label that the buttons would cut to a few letters is left out. */
@container terminal-bar (width < 900px) {
  .button ~ .kind:not(.warning) {
    flex-basis: 0;
    margin: 0;
    visibility: hidden;
  }
}
.warning,
.warning:hover {
  color: var(--warning);
}
.tabs :deep(button) {
  min-height: 0;
  max-height: 24px;
}
.tabs :deep(.icon-button) {
  flex: none;
}
.screens {
  position: relative;
  flex: 1;
  min-height: var(--screens-height, 0);
}
.hints {
  flex: none;
}
.none {
  padding: var(--space-3) var(--space-4);
}
</style>
