<script setup lang="ts">
import { useEventListener } from '@vueuse/core'
import type { Terminal } from '@xterm/xterm'
import { defineAsyncComponent, nextTick, onScopeDispose, ref, shallowRef, useTemplateRef, watch } from 'vue'
import { counted } from '../../../../main/text/number.ts'
import type { TerminalSession } from '../../../../preload/contract/terminal.ts'
import { commandKeyText } from '../../../shared/design/keys.ts'
import type { MenuAction } from '../../../shared/design/menu-action.ts'
import { onlyWhen, provideCommands } from '../../../shared/stores/app-commands.ts'
import { usePlayer } from '../../../shared/stores/player.ts'
import { isHost, useTerminals } from '../../../shared/stores/terminals.ts'
import { useToasts } from '../../../shared/stores/toasts.ts'
import { isEditorFocused } from '../../menu/work-focus.ts'
import { cellSizeOf } from '../cells/cells.ts'
import type { SpanIndex } from '../links/span-index.ts'
import type { MarkedWriter } from '../marked-writer.ts'
import { dotRow, type Block, type Blocks } from './blocks.ts'
import { commandIn, useCommandLinks } from './command-links.ts'
import CommandDot from './CommandDot.vue'
import { moreLines, moreLinesOf } from './more-lines.ts'
import { cutNote, hasOutput, outputText } from './output.ts'
import PinnedHeader from './PinnedHeader.vue'
import { TableHeaders } from './table-header.ts'

const OutputReader = defineAsyncComponent(() => import('./OutputReader.vue'))

/** Shows each command of a terminal as one thing: its dot and menu, its table's header, and its whole output. */
const props = defineProps<{
  terminal: Terminal
  writer: MarkedWriter
  blocks: Blocks
  spans: SpanIndex
  session: TerminalSession
  active: boolean
}>()
const { terminal, writer, blocks, spans, session } = props
const player = usePlayer()
const terminals = useTerminals()
const toasts = useToasts()
const headers = new TableHeaders(terminal, writer, blocks, spans)
useCommandLinks(terminal, blocks, isHost(session))

interface Dot {
  readonly block: Block
  /** From the top of the screen. */
  readonly row: number
  readonly rows: number
  readonly hasOutput: boolean
}
const root = useTemplateRef('root')
const dots = shallowRef<readonly Dot[]>([])
const header = ref<string>()
const rowHeight = ref(0)
/** The command whose dot has the focus, or had it before a menu or the palette. */
const chosen = shallowRef<Block>()
const opened = shallowRef<Block>()

/** The command that the user is looking at. */
function current(): Block | undefined {
  const { viewportY, baseY } = terminal.buffer.normal
  const block =
    chosen.value ??
    (viewportY < baseY ? blocks.at(viewportY + (terminal.rows >> 1)) : undefined) ??
    blocks.all.value.findLast((each) => hasOutput(blocks, each))
  return block && hasOutput(blocks, block) ? block : undefined
}

function dotsInSight(): Dot[] {
  const { type, viewportY } = terminal.buffer.active
  const bottom = viewportY + terminal.rows - 1
  const byRow = new Map<number, Dot>()
  for (const block of type === 'normal' ? blocks.all.value : []) {
    const row = dotRow(block)
    if (row === undefined || row < viewportY || row > bottom) continue
    const rows = Math.min(blocks.rowsOf(block)?.last ?? row, bottom) - row + 1
    byRow.set(row, { block, row: row - viewportY, rows, hasOutput: hasOutput(blocks, block) })
  }
  return [...byRow.values()]
}

const keyOf = (all: readonly Dot[]): string => all.map((dot) => [dot.block.id, dot.row, dot.rows, dot.hasOutput]).join()
/** The terminal may grow to fit an output, and the count should not flash before that. */
const countAfterMs = 300
let counting: ReturnType<typeof setTimeout> | undefined

/** Runs for every key's echo, so it reads no layout, and changes nothing that is the same. */
function update(): void {
  rowHeight.value = cellSizeOf(terminal)?.cellHeight ?? 0
  const next = dotsInSight()
  if (keyOf(next) !== keyOf(dots.value)) dots.value = next
  header.value = headers.current()
  counting ??= setTimeout(count, countAfterMs)
}

function count(): void {
  counting = undefined
  const { type, viewportY, baseY } = terminal.buffer.active
  const block = type === 'normal' ? current() : undefined
  // At the prompt, the count goes with the next command.
  const isRead = block && (block === blocks.last.value || viewportY < baseY)
  const top = viewportY + (header.value ? 1 : 0)
  const more = isRead ? moreLinesOf(blocks, block, top, viewportY + terminal.rows - 1) : undefined
  if (!more) moreLines.delete(session.id)
  else if (more.count !== moreLines.get(session.id)?.count) moreLines.set(session.id, more)
}

terminal.onRender(update)
watch([blocks.last, () => blocks.last.value?.state], update)
// Keys must not go to a prompt that an opened output covers.
useEventListener('focusin', ({ target }) => target === terminal.textarea && (chosen.value = opened.value = undefined))
onScopeDispose(() => {
  clearTimeout(counting)
  moreLines.delete(session.id)
})

async function copyOutput(block: Block): Promise<void> {
  const { text, isCut } = await outputText(blocks, block, { cols: terminal.cols, rows: terminal.rows })
  const lines = `${counted(text.split('\n').length, 'line')} of output`
  toasts.copy(text, isCut ? `The last ${lines}. ${cutNote}` : lines)
}

function actionsOf({ block, hasOutput }: Dot): MenuAction[] {
  const command = commandIn(block)
  const action = (title: string, run: () => unknown, disabled = false): MenuAction => ({
    title,
    disabled,
    run: () => (terminal.focus(), run()),
  })
  return [
    ...(command ? [action('Open its story', () => player.openLine(command))] : []),
    { ...action('Open the output', () => (opened.value = block), !hasOutput), note: commandKeyText('terminal.output') },
    action('Copy output', () => copyOutput(block), !hasOutput),
    action('Copy command', () => toasts.copy(block.text), block.text === ''),
  ]
}

function toPrompt(): void {
  chosen.value = opened.value = undefined
  terminal.scrollToBottom()
  terminal.focus()
}

/** Moves the focus to the dot of the previous or next command. The prompt follows the last one. */
async function step(by: -1 | 1): Promise<void> {
  const all = blocks.all.value.filter((block) => dotRow(block) !== undefined)
  const index = chosen.value ? all.indexOf(chosen.value) : -1
  const block = all[Math.max(0, (index < 0 ? all.length : index) + by)]
  if (!block) return toPrompt()
  const row = dotRow(block)!
  const { viewportY } = terminal.buffer.normal
  const last = Math.min(blocks.rowsOf(block)?.last ?? row, row + terminal.rows - 1)
  if (row < viewportY || last >= viewportY + terminal.rows) terminal.scrollToLine(row)
  chosen.value = block
  update()
  await nextTick()
  root.value?.querySelector<HTMLElement>(`[data-block="${block.id}"]`)?.focus({ preventScroll: true })
}

/** It comes before the dot's own handler, for which Down opens the menu. */
function onDotKey(event: KeyboardEvent): void {
  const { key, shiftKey } = event
  if (key === 'Escape') toPrompt()
  else if (key === 'ArrowUp' && !shiftKey) void step(-1)
  else if (key === 'ArrowDown' && !shiftKey) void step(1)
  else if (key === 'ArrowDown') opened.value = current()
  else return
  event.preventDefault()
  event.stopPropagation()
}

/** An editor, in the terminal or beside it, has its own use for these keys. */
const isReachable = (): boolean =>
  props.active && terminals.isShown && !opened.value && !terminals.fullScreen.has(session.id) && !isEditorFocused()
const hasCommands = (): boolean => blocks.last.value !== undefined
/** The log is not reactive, so a command that still runs counts before it has printed anything. */
const hasAnyOutput = (): boolean => blocks.all.value.some(({ isSilent }) => !isSilent)
function withCurrent(use: (block: Block) => unknown): void {
  const block = current()
  if (block) use(block)
  else toasts.note('This command has no output')
}
provideCommands(
  onlyWhen(isReachable, {
    'terminal.previousCommand': { when: hasCommands, run: () => step(-1) },
    'terminal.nextCommand': { when: hasCommands, run: () => step(1) },
    'terminal.output': { when: hasAnyOutput, run: () => withCurrent((block) => (opened.value = block)) },
    'terminal.copyOutput': { when: hasAnyOutput, run: () => withCurrent(copyOutput) },
  }),
)
watch([() => props.active, () => terminals.focusRequests, () => terminals.isShown], () => (opened.value = undefined))
</script>

<template>
  <div ref="root" class="command-blocks" :style="{ '--row-height': `${rowHeight}px` }" @keydown.capture="onDotKey">
    <CommandDot
      v-for="dot in dots"
      :key="dot.block.id"
      :block="dot.block"
      :rows="dot.rows"
      :actions="actionsOf(dot)"
      :style="{ top: `${dot.row * rowHeight}px` }"
      @focusin="chosen = dot.block"
    />
    <PinnedHeader v-if="header" :terminal="terminal" :text="header" :row-height="rowHeight" />
    <OutputReader
      v-if="opened"
      :blocks="blocks"
      :block="opened"
      @copy="copyOutput(opened)"
      @close="toPrompt"
      @leave="opened = undefined"
    />
  </div>
</template>

<style scoped>
/* It has no height, and stands at the terminal's first cell. */
.command-blocks {
  position: relative;
}
</style>
