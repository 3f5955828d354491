<script setup lang="ts">
import { FitAddon } from '@xterm/addon-fit'
import { SearchAddon } from '@xterm/addon-search'
import '@xterm/xterm/css/xterm.css'
import { nextTick, onBeforeUnmount, onMounted, ref, useTemplateRef, watch } from 'vue'
import { onResize } from '../../shared/design/on-resize.ts'
import type { TerminalSession } from '../../../preload/contract/terminal.ts'
import { useCodeCommand } from '../../objects/editor/code-command.ts'
import { onlyWhen, provideCommands } from '../../shared/stores/app-commands.ts'
import { useLesson } from '../../shared/stores/lessons.ts'
import { reportFailure } from '../../shared/stores/report-failure.ts'
import { useShells } from '../../shared/stores/shells.ts'
import { labelOf, useTerminals } from '../../shared/stores/terminals.ts'
import { call } from '../../shared/bridge/bridge.ts'
import { reviewPasted, takePaste } from '../files/paste.ts'
import { Blocks } from './blocks/blocks.ts'
import CommandBlocks from './blocks/CommandBlocks.vue'
import { useConnection } from './connection.ts'
import { useEditCommands } from './edit-commands.ts'
import ExplainLine from './explain/ExplainLine.vue'
import { useTerminalKeys } from './keys.ts'
import { SpanIndex } from './links/span-index.ts'
import LineHelp from './line/LineHelp.vue'
import TerminalLinks from './links/TerminalLinks.vue'
import { MarkedWriter } from './marked-writer.ts'
import { useFitAnswers } from './room/fit-answers.ts'
import TerminalMenu from './TerminalMenu.vue'
import TerminalSearch from './TerminalSearch.vue'
import { useWebLinks } from './web-links.ts'
import { useXterm } from './xterm.ts'

/** Renders one terminal session. */
const props = defineProps<{ session: TerminalSession; active: boolean }>()
const terminals = useTerminals()
const host = useTemplateRef('host')
const searchBox = useTemplateRef('searchBox')
const searching = ref(false)
/** The keys move through the output's links, so nothing that belongs to the line may cover them. */
const isAmongLinks = ref(false)
const { windowsBuild } = props.session

const terminal = useXterm(
  { scrollback: 10_000, ...(windowsBuild ? { windowsPty: { backend: 'conpty', buildNumber: windowsBuild } } : {}) },
  refit,
)
const fit = new FitAddon()
const search = new SearchAddon()
terminal.loadAddon(fit)
terminal.loadAddon(search)
const notResized = reportFailure('The terminal was not resized', 'not-found', 'unsupported')

const writer = new MarkedWriter(terminal)
const spans = new SpanIndex(terminal, writer)
const shells = useShells()
writer.onMoment((moment, isReplay) => shells.take(props.session.id, moment, isReplay))
const code = useCodeCommand()
writer.onMoment((moment, isReplay) => isReplay || code.take(props.session.id, moment))
const blocks = new Blocks(terminal)
writer.onMoment((moment) => blocks.take(moment))
useConnection(terminal, writer, blocks, props.session)
useTerminalKeys(terminal)
useWebLinks(terminal)
useFitAnswers(terminal, writer, blocks, props.session.id)
const isExam = Boolean(useLesson().state?.exam)
const hasMarks = !isExam && props.session.target.kind === 'node'
const lastOutput = (): number | undefined => blocks.last.value && blocks.rowsOf(blocks.last.value)?.first
terminal.buffer.onBufferChange(({ type }) =>
  terminals.fullScreen[type === 'alternate' ? 'add' : 'delete'](props.session.id),
)
terminal.onResize(({ cols, rows }) => {
  terminals.setSize(cols, rows)
  void call('terminal.resize', { id: props.session.id, columns: cols, rows }).catch(notResized)
})

const isAtNodePrompt = (): boolean => shells.emptyPromptMachine(props.session.id) !== undefined
useEditCommands(terminal, (text) => (isAtNodePrompt() && reviewPasted(text, true)) || terminal.paste(text))
watch(
  () => props.active && terminals.pasted,
  (text) => {
    if (!text) return
    terminals.pasted = undefined
    terminal.paste(text)
  },
)

provideCommands(
  onlyWhen(() => props.active, {
    'terminal.find': { run: openSearch },
    'terminal.clear': { run: () => terminal.clear() },
    'terminal.split': { when: () => terminals.canSplit, run: terminals.split },
    'terminal.close': { run: () => terminals.requestClose([props.session.id]) },
  }),
)

function refit(): void {
  if (host.value && host.value.clientHeight > 20 && host.value.clientWidth > 60) fit.fit()
}
/** Gives the terminal the focus after a click beside or below its rows, which xterm.js does not see. */
function focusFromMargin(event: MouseEvent): void {
  if (event.target !== event.currentTarget && event.target !== host.value) return
  event.preventDefault()
  terminal.focus()
}
function openSearch(): void {
  searching.value = true
  void nextTick(() => searchBox.value?.focus())
}
function closeSearch(): void {
  searching.value = false
  search.clearDecorations()
  terminal.focus()
}

onResize(() => [host.value], refit)
onMounted(() => {
  terminal.open(host.value!)
  terminal.textarea?.setAttribute('aria-label', `Terminal ${labelOf(props.session)}`)
  refit()
  // A terminal that the user opened takes the focus. Restored terminals do not.
  if (props.active && terminals.focusRequests > 0) terminal.focus()
})
onBeforeUnmount(() => {
  terminals.fullScreen.delete(props.session.id)
  shells.prompts.delete(props.session.id)
})
watch(
  [() => props.active, () => terminals.focusRequests],
  () =>
    props.active &&
    nextTick(() => {
      refit()
      if (terminals.focusRequests > 0 && !document.activeElement?.closest('[role=search]')) terminal.focus()
    }),
)
</script>

<template>
  <div
    class="screen"
    :data-session="session.id"
    @focusin="terminals.activeId = session.id"
    @mousedown.left="focusFromMargin"
  >
    <CommandBlocks v-if="!isExam" v-bind="{ terminal, writer, blocks, spans, session, active }" />
    <TerminalMenu @closed="active && terminal.focus()">
      <div class="host">
        <div ref="host" class="host" @paste.capture="isAtNodePrompt() && takePaste($event, true)" />
      </div>
    </TerminalMenu>
    <LineHelp v-if="!isAmongLinks" :terminal="terminal" :session-id="session.id" />
    <TerminalLinks
      v-if="hasMarks"
      :terminal="terminal"
      :spans="spans"
      :active="active"
      :last-output="lastOutput"
      @visit="isAmongLinks = $event"
    />
    <ExplainLine :terminal="terminal" :writer="writer" :session-id="session.id" :active="active && !isAmongLinks" />
    <TerminalSearch v-if="searching" ref="searchBox" :search="search" @close="closeSearch" />
  </div>
</template>

<style scoped>
.screen {
  position: absolute;
  inset: 0;
  padding: 2px 4px 4px 22px;
}
.host {
  height: 100%;
}
/* xterm.js checks the contrast of inverse text with the wrong colour, and turns it grey. 257 is its inverse default. */
.host :deep(.xterm-bg-257[style*='color']) {
  color: var(--depth-1) !important;
}
</style>
