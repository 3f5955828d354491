<script setup lang="ts">
import type { Terminal } from '@xterm/xterm'
import { computed, onScopeDispose, ref } from 'vue'
import { gridOf } from '../cells/cells.ts'

/** Keeps a table's header in the top row. It gives way to the pointer, so that the row below it can be used. */
const props = defineProps<{ terminal: Terminal; text: string; rowHeight: number }>()
const isPointed = ref(false)

/** The columns of a header must stand over those of its table. */
const style = computed(() => ({
  lineHeight: `${props.rowHeight}px`,
  letterSpacing: props.terminal.element?.querySelector<HTMLElement>('.xterm-rows')?.style.letterSpacing,
  fontSize: `${props.terminal.options.fontSize}px`,
}))

const listening = new AbortController()
const options = { signal: listening.signal }
props.terminal.element?.addEventListener(
  'mousemove',
  ({ clientY }) => (isPointed.value = clientY < (gridOf(props.terminal)?.top ?? 0) + props.rowHeight),
  options,
)
props.terminal.element?.addEventListener('mouseleave', () => (isPointed.value = false), options)
onScopeDispose(() => listening.abort())
</script>

<template>
  <div v-show="!isPointed" class="pinned-header" :style="style" aria-hidden="true">{{ text }}</div>
</template>

<style scoped>
.pinned-header {
  position: absolute;
  z-index: 4;
  top: 0;
  /* The scrollbar stays in sight. */
  right: 14px;
  left: 0;
  overflow: hidden;
  background: var(--depth-1);
  box-shadow: inset 0 -1px var(--hairline-strong);
  color: var(--text-second);
  font-family: var(--face-facts);
  font-variant-ligatures: none;
  white-space: pre;
  pointer-events: none;
}
</style>
