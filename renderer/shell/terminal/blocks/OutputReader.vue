<script setup lang="ts">
import { Copy, TextWrap, X } from '@lucide/vue'
import { FitAddon } from '@xterm/addon-fit'
import { FocusScope } from 'reka-ui'
import { computed, onBeforeUnmount, ref, shallowRef, useTemplateRef, watch } from 'vue'
import { counted } from '../../../../main/text/number.ts'
import { eventChords, pressesKeyOf } from '../../../shared/design/keys.ts'
import { onResize } from '../../../shared/design/on-resize.ts'
import StateMark from '../../../shared/design/StateMark.vue'
import { provideCommands, useAppCommands } from '../../../shared/stores/app-commands.ts'
import { useNavigation } from '../../../shared/stores/navigation.ts'
import { useEditCommands } from '../edit-commands.ts'
import { printedLines, type BufferLine } from '../cells/buffer-lines.ts'
import { SpanIndex } from '../links/span-index.ts'
import TerminalLinks from '../links/TerminalLinks.vue'
import { MarkedWriter } from '../marked-writer.ts'
import { useWebLinks } from '../web-links.ts'
import { useXterm } from '../xterm.ts'
import type { Block, Blocks } from './blocks.ts'
import { cutNote, hasOverflowed, outputOptions } from './output.ts'
import OutputSearch from './OutputSearch.vue'
import { markOf, statusText } from './status.ts'

/**
 * Shows one command's output from its first line, over the picture and the terminal. It writes the output again in a
 * terminal of its own, so the session keeps its size. `close` goes back to the prompt, and `leave` to another place.
 */
const props = defineProps<{ blocks: Blocks; block: Block }>()
const emit = defineEmits<{ close: []; leave: []; copy: [] }>()
const { blocks, block } = props
const commands = useAppCommands()
const navigation = useNavigation()
const host = useTemplateRef('host')
const output = useTemplateRef('output')
const search = useTemplateRef('search')
const lines = shallowRef<readonly BufferLine[]>([])
const isCut = ref(false)
/** A table that wraps cannot be read, so it scrolls sideways, until the user chooses. */
const isTable = ref(false)
const chosenWrap = ref<boolean>()
const wraps = computed(() => chosenWrap.value ?? !isTable.value)
const scrolledPx = ref(0)

const terminal = useXterm(outputOptions, refit)
const fit = new FitAddon()
terminal.loadAddon(fit)
const writer = new MarkedWriter(terminal)
const spans = new SpanIndex(terminal, writer)
writer.onRun((run) => (isTable.value ||= run.some(({ meaning }) => meaning.type === 'column')))
useWebLinks(terminal)
terminal.attachCustomKeyEventHandler(() => false)
useEditCommands(terminal)

const hideCursor = '\x1b[?25l'
/** A command that still runs is read again this often. */
const followMs = 500
/** Longer lines always wrap, because every row takes memory for the whole width. */
const columnsMax = 320
const sidewaysPx = 80
let written = block.from
let isAtStart = false
let isClosed = false

/** Writes what the command has printed since the last call. */
function write(): void {
  if (isClosed) return
  const end = blocks.endOf(block)
  const isRunning = block.state === 'running'
  isCut.value ||= written < blocks.log.start
  const pieces = blocks.log.slice(written, end)
  written = end
  for (const piece of pieces) writer.write(piece, true, holdStart)
  terminal.write(hideCursor, () => {
    if (pieces.length > 0 && !isClosed) readLines()
    if (isRunning) setTimeout(write, followMs)
  })
}
/** A terminal follows its output, until it is scrolled up. */
function holdStart(): void {
  if (isAtStart || isClosed || terminal.buffer.normal.baseY === 0) return
  isAtStart = true
  terminal.scrollToTop()
}
function readLines(): void {
  lines.value = printedLines(terminal.buffer.normal)
  isCut.value ||= hasOverflowed(terminal)
}

function refit(): void {
  const { cols, rows } = fit.proposeDimensions() ?? terminal
  const widest = wraps.value ? 0 : lines.value.reduce((most, { text }) => Math.max(most, text.length), 0)
  if (cols > 0 && rows > 0) terminal.resize(Math.max(cols, Math.min(widest, columnsMax)), rows)
}
watch([wraps, lines], refit)

onResize(
  () => [host.value],
  () => {
    if (terminal.element) return refit()
    terminal.open(host.value!)
    terminal.textarea?.setAttribute('aria-label', 'Output')
    fit.fit()
    terminal.onResize(readLines)
    write()
  },
)
onBeforeUnmount(() => (isClosed = true))
// What the user asks for must not open behind the output. A link leaves the keyboard at the prompt, as it does there.
navigation.$onAction(({ name }) => {
  if (name === 'selectObject' && document.activeElement === terminal.textarea) emit('close')
  else if (['go', 'open', 'selectObject', 'selectProcess'].includes(name)) emit('leave')
})

provideCommands({
  'terminal.find': { run: () => search.value?.focus() },
  'terminal.output': { run: () => emit('close') },
  'terminal.copyOutput': { run: () => emit('copy') },
})

/** These work in the search field too, which has the focus at first. */
const keys: Readonly<Record<string, () => unknown>> = {
  Escape: () => emit('close'),
  ArrowUp: () => terminal.scrollLines(-1),
  ArrowDown: () => terminal.scrollLines(1),
  PageUp: () => terminal.scrollPages(-1),
  PageDown: () => terminal.scrollPages(1),
  'mod+Home': () => terminal.scrollToTop(),
  'mod+End': () => terminal.scrollToBottom(),
  'mod+ArrowUp': () => terminal.scrollToTop(),
  'mod+ArrowDown': () => terminal.scrollToBottom(),
  'mod+f': () => search.value?.focus(),
}
const outputKeys: typeof keys = {
  ...keys,
  Home: keys['mod+Home']!,
  End: keys['mod+End']!,
  ArrowLeft: () => output.value?.scrollBy(-sidewaysPx, 0),
  ArrowRight: () => output.value?.scrollBy(sidewaysPx, 0),
  ' ': keys['PageDown']!,
  '/': keys['mod+f']!,
  'mod+a': () => terminal.selectAll(),
}

function onKey(event: KeyboardEvent): void {
  if (event.defaultPrevented || event.isComposing) return
  const isInOutput = event.target === terminal.textarea
  const chords = eventChords(event)
  const act =
    isInOutput && terminal.hasSelection() && pressesKeyOf('edit.copy', event)
      ? () => commands.run('edit.copy')
      : chords.map((chord) => (isInOutput ? outputKeys : keys)[chord]).find(Boolean)
  if (act) {
    event.preventDefault()
    act()
  } else if (isInOutput && chords[0]?.length === 1) search.value?.focus()
}
</script>

<template>
  <Teleport to=".floating">
    <FocusScope
      loop
      class="output-reader"
      role="dialog"
      :aria-label="block.text ? `Output of ${block.text}` : 'Output'"
      @keydown="onKey"
      @unmount-auto-focus.prevent
    >
      <div class="bar">
        <StateMark :mark="markOf(block)" :label="statusText(block)" />
        <span class="command fact" :title="block.text">{{ block.text || 'Output' }}</span>
        <span class="count second">{{ isCut ? 'The last ' : '' }}{{ counted(lines.length, 'line') }}</span>
        <span class="status second">{{ block.state === 'succeeded' ? '' : statusText(block) }}</span>
        <OutputSearch ref="search" :terminal="terminal" :lines="lines" />
        <button
          class="icon-button"
          aria-label="Wrap long lines"
          title="Wrap long lines"
          :aria-pressed="wraps"
          @click="chosenWrap = !wraps"
        >
          <TextWrap :size="14" />
        </button>
        <button class="icon-button" aria-label="Copy output" title="Copy output" @click="emit('copy')">
          <Copy :size="14" />
        </button>
        <button
          class="icon-button"
          aria-label="Close the output"
          title="Back to the prompt (Esc)"
          @click="emit('close')"
        >
          <X :size="16" />
        </button>
      </div>
      <p v-if="isCut" class="cut">{{ cutNote }} To keep all of an output, send it to a file.</p>
      <div ref="output" class="output" :class="{ wraps }" @scroll="scrolledPx = output!.scrollLeft">
        <div ref="host" class="host" :style="{ '--scrolled': `${scrolledPx}px` }" />
      </div>
      <TerminalLinks :terminal="terminal" :spans="spans" active />
    </FocusScope>
  </Teleport>
</template>

<style scoped>
.output-reader {
  position: absolute;
  z-index: 21;
  inset: 0;
  display: flex;
  flex-direction: column;
  overflow: clip;
  outline: none;
  background: var(--depth-1);
  pointer-events: auto;
}
.bar {
  display: flex;
  flex: none;
  align-items: center;
  gap: var(--space-2);
  height: 42px;
  padding: 0 var(--space-2) 0 var(--space-4);
  border-bottom: 1px solid var(--hairline);
}
.command,
.status {
  overflow: hidden;
  text-overflow: ellipsis;
  white-space: nowrap;
}
.command {
  font-weight: 600;
}
.count {
  flex: none;
}
.status {
  flex: 1 4 auto;
}
[aria-pressed='true'] {
  background: var(--depth-hover);
}
.bar > .icon-button {
  flex: none;
}
.cut {
  padding: var(--space-2) var(--space-4) 0;
  color: var(--warning);
}
.output {
  position: relative;
  flex: 1;
  overflow: auto hidden;
}
.wraps {
  overflow: clip;
}
/* It stays at the right edge while the output scrolls sideways. */
.host :deep(.scrollbar.vertical) {
  translate: var(--scrolled);
}
.host {
  position: absolute;
  inset: var(--space-2) 4px 4px var(--space-4);
}
</style>
