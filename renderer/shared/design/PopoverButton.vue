<script setup lang="ts">
import { ref, useId, useTemplateRef } from 'vue'

/** A link-like button that opens its slot, a column, over the view. The browser's popover needs no library. */
defineProps<{ text: string; /** Names the opened content. */ label: string }>()
const id = useId()
const list = useTemplateRef('list')
const isOpen = ref(false)
const close = (): void => list.value?.hidePopover()

/** Escape closes only the popover, and not also what the window would close. */
function escape(event: KeyboardEvent): void {
  if (isOpen.value) event.stopPropagation()
}
</script>

<template>
  <span @click.stop @keydown.esc="escape">
    <button type="button" :popovertarget="id">{{ text }}</button>
    <span
      :id="id"
      ref="list"
      class="dropdown-menu"
      popover
      role="group"
      :tabindex="isOpen ? 0 : undefined"
      :aria-label="isOpen ? label : undefined"
      @beforetoggle="isOpen = $event.newState === 'open'"
    >
      <slot v-if="isOpen" :close="close" />
    </span>
  </span>
</template>

<style scoped>
button {
  color: var(--text-second);
  text-decoration: underline dotted;
  text-underline-offset: 2px;
  white-space: nowrap;
}
button:hover {
  color: var(--accent-text);
}
:popover-open {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  grid-auto-rows: max-content;
  justify-items: start;
  gap: 4px;
  max-width: min(560px, 48vw);
  max-height: min(320px, 45vh);
  padding: 8px;
  color: var(--text);
  font: var(--size-text) / 1.45 var(--face-words);
  overflow-wrap: anywhere;
  text-align: left;
  white-space: normal;
}
/* Elsewhere it opens in the middle of the window. */
@supports (position-area: bottom) {
  :popover-open {
    inset: auto;
    margin: 4px 0;
    position-area: bottom span-right;
    position-visibility: always;
    position-try-fallbacks:
      flip-block,
      flip-inline,
      flip-block flip-inline;
  }
}
</style>
