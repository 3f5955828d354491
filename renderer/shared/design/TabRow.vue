<script setup lang="ts">
import { useTemplateRef } from 'vue'

/** A tab list with arrow-key navigation. */
const props = defineProps<{ tabs: readonly string[]; label: string }>()
const chosen = defineModel<string>({ required: true })
const row = useTemplateRef('row')

function move(event: KeyboardEvent): void {
  const step = { ArrowRight: 1, ArrowLeft: -1 }[event.key]
  if (!step) return
  const next = (props.tabs.indexOf(chosen.value) + step + props.tabs.length) % props.tabs.length
  chosen.value = props.tabs[next]!
  row.value?.querySelectorAll('button')[next]?.focus()
  event.preventDefault()
  event.stopPropagation()
}
</script>

<template>
  <div ref="row" class="tabs" role="tablist" :aria-label="label" @keydown="move">
    <button
      v-for="(tab, index) in tabs"
      :key="tab"
      role="tab"
      :aria-selected="tab === chosen"
      :tabindex="index === Math.max(tabs.indexOf(chosen), 0) ? 0 : -1"
      @click="chosen = tab"
    >
      {{ tab }}
    </button>
  </div>
</template>

<style scoped>
.tabs {
  display: flex;
  flex: none;
  gap: var(--space-4);
  padding: 0 var(--space-4);
  border-bottom: 1px solid var(--hairline);
}
button {
  position: relative;
  height: 32px;
  color: var(--text-second);
}
button:hover {
  color: var(--text);
}
button[aria-selected='true'] {
  color: var(--text);
  font-weight: 600;
}
button[aria-selected='true']::after {
  content: '';
  position: absolute;
  inset: auto 0 -1px;
  height: 2px;
  background: var(--accent);
}
@container inspector (width < 300px) {
  .tabs {
    justify-content: space-between;
    gap: 4px;
    padding: 0 var(--space-2);
  }
}
</style>
