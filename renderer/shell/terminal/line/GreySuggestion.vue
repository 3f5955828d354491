<script setup lang="ts">
import type { Terminal } from '@xterm/xterm'
import { onScopeDispose, shallowRef, watch, type CSSProperties } from 'vue'
import { cellSizeOf, screenOf, typeOf } from '../cells/cells.ts'
import { suggestionRows } from './suggestion-rows.ts'

/** Draws a suggestion over the empty cells after the cursor. It is not in the terminal's buffer, so no copy has it. */
const props = defineProps<{ terminal: Terminal; typed: string; text: string }>()
const screen = screenOf(props.terminal)
const drawn = shallowRef<{ readonly rows: readonly string[]; readonly style: CSSProperties }>()

function draw(): void {
  const { terminal, typed, text } = props
  const { cursorX, cursorY, baseY, viewportY } = terminal.buffer.active
  const row = baseY + cursorY - viewportY
  const grid = cellSizeOf(terminal)
  // A background job's output may have carried the cursor away from the line.
  const beforeCursor = terminal.buffer.active.getLine(baseY + cursorY)?.translateToString(false, 0, cursorX) ?? ''
  if (!grid || row >= terminal.rows || !beforeCursor.endsWith(typed.slice(-1))) return void (drawn.value = undefined)
  drawn.value = {
    rows: suggestionRows(text, cursorX, terminal.cols, terminal.rows - row),
    style: {
      top: `${row * grid.cellHeight}px`,
      ...typeOf(terminal, grid.cellHeight),
      '--start': `${cursorX * grid.cellWidth}px`,
      '--cursor-width': `${grid.cellWidth}px`,
    },
  }
}

watch(() => [props.typed, props.text], draw, { immediate: true })
const rendering = props.terminal.onRender(draw)
onScopeDispose(() => rendering.dispose())
</script>

<template>
  <Teleport v-if="screen" :to="screen">
    <div v-if="drawn" class="grey-suggestion" :style="drawn.style" aria-hidden="true">
      <div v-for="(row, index) in drawn.rows" :key="index" :data-text="row" />
    </div>
  </Teleport>
</template>

<style scoped>
.grey-suggestion {
  position: absolute;
  right: 0;
  left: 0;
  overflow: hidden;
  color: var(--text-third);
  font-family: var(--face-facts);
  font-kerning: none;
  font-variant-ligatures: none;
  white-space: pre;
  pointer-events: none;
}
.grey-suggestion > div {
  height: 1lh;
}
.grey-suggestion > div::before {
  content: attr(data-text);
}
/* The first letter stands on the cursor's block, where grey could not be read. */
.grey-suggestion > div:first-child {
  margin-left: var(--start);
  background: linear-gradient(to right, var(--depth-1) var(--cursor-width), var(--text-third) 0) text;
  color: transparent;
}
@media (forced-colors: active) {
  .grey-suggestion > div {
    color: GrayText !important;
  }
}
</style>
