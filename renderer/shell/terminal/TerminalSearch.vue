<script setup lang="ts">
import { ChevronDown, ChevronUp, X } from '@lucide/vue'
import type { SearchAddon } from '@xterm/addon-search'
import { onBeforeUnmount, ref, useTemplateRef } from 'vue'

const props = defineProps<{ search: SearchAddon }>()
const emit = defineEmits<{ close: [] }>()
const box = useTemplateRef('box')
const text = ref('')
const result = ref('')

const decorations = {
  matchBorder: '#7b8494',
  matchOverviewRuler: '#7b8494',
  activeMatchBorder: '#d08a1a',
  activeMatchColorOverviewRuler: '#d08a1a',
}
const previous = (incremental = false): boolean => props.search.findPrevious(text.value, { decorations, incremental })
const next = (): boolean => props.search.findNext(text.value, { decorations })

const results = props.search.onDidChangeResults(({ resultIndex, resultCount }) => {
  if (resultCount === 0) result.value = 'No results'
  else result.value = resultIndex < 0 ? `${resultCount}+` : `${resultIndex + 1} of ${resultCount}`
})
onBeforeUnmount(() => results.dispose())
defineExpose({ focus: () => box.value?.select() })
</script>

<template>
  <div class="search" role="search" @keydown.esc.prevent.stop="emit('close')">
    <input
      ref="box"
      v-model="text"
      class="field"
      type="text"
      placeholder="Find"
      aria-label="Search in the terminal"
      @input="previous(true)"
      @keydown.enter.exact="previous()"
      @keydown.shift.enter="next"
    />
    <span class="second" role="status">{{ text && result }}</span>
    <button class="icon-button" aria-label="Previous match" data-repeats @click="previous()">
      <ChevronUp :size="14" />
    </button>
    <button class="icon-button" aria-label="Next match" data-repeats @click="next"><ChevronDown :size="14" /></button>
    <button class="icon-button" aria-label="Close search" @click="emit('close')"><X :size="14" /></button>
  </div>
</template>

<style scoped>
.search {
  position: absolute;
  z-index: 12;
  top: 2px;
  right: 32px;
  display: flex;
  align-items: center;
  max-width: calc(100% - 40px);
  padding: 3px;
  border: 1px solid var(--hairline-strong);
  border-radius: var(--radius);
  background: var(--depth-2);
}
input {
  width: 180px;
  min-width: 0;
}
span {
  min-width: 76px;
  text-align: center;
}
</style>
