<script setup lang="ts">
import { useEventListener } from '@vueuse/core'
import type { Terminal } from '@xterm/xterm'
import { computed, ref } from 'vue'
import { gridOf, typeOf } from '../cells/cells.ts'

/** Keeps a table's header in the top row. It gives way to the pointer, so that the row below it can be used. */
const props = defineProps<{ terminal: Terminal; text: string; rowHeight: number }>()
const isPointed = ref(false)

/** The columns of a header must stand over those of its table. */
const style = computed(() => typeOf(props.terminal, props.rowHeight))

useEventListener(props.terminal.element, 'mousemove', ({ clientY }: MouseEvent) => {
  isPointed.value = clientY < (gridOf(props.terminal)?.top ?? 0) + props.rowHeight
})
useEventListener(props.terminal.element, 'mouseleave', () => (isPointed.value = false))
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
