<script setup lang="ts">
import { useTemplateRef, watch } from 'vue'
import ScrollRow from './ScrollRow.vue'

/** A tab list with arrow-key navigation. It scrolls where it does not fit, and keeps the chosen tab in sight. */
const props = defineProps<{ tabs: readonly string[]; label: string }>()
const chosen = defineModel<string>({ required: true })
const row = useTemplateRef('row')
const strip = useTemplateRef('strip')
watch([row, chosen], () => row.value && strip.value?.reveal(...row.value.querySelectorAll('[aria-selected=true]')), {
  flush: 'post',
})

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
  <ScrollRow ref="strip" class="tabs"
    ><div ref="row" class="list" role="tablist" :aria-label="label" @keydown="move">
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
    </div></ScrollRow
  >
</template>

<style scoped>
.tabs {
  flex: none;
  padding: 0 var(--space-4);
  border-bottom: 1px solid var(--hairline);
}
.tabs :deep(.items) {
  padding: 0;
}
.list {
  display: flex;
  gap: var(--tab-gap, var(--space-4));
  white-space: nowrap;
}
button {
  position: relative;
  outline-offset: -2px;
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
  inset: auto 0 0;
  height: 2px;
  background: var(--accent);
}
@container inspector (width < 300px) {
  .tabs {
    --tab-gap: var(--space-2);
    padding: 0 var(--space-2);
  }
}
</style>
