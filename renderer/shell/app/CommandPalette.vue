<script setup lang="ts">
import { DialogContent, DialogDescription, DialogOverlay, DialogPortal, DialogRoot, DialogTitle } from 'reka-ui'
import { computed, nextTick, ref, watch } from 'vue'
import StateMark from '../../shared/design/StateMark.vue'
import type { PaletteEntry } from '../../shared/design/palette-entry.ts'
import { usePaletteEntries } from './palette-entries.ts'
import { paletteMatches } from './palette-matches.ts'

const emit = defineEmits<{ close: [] }>()
const query = ref('')
const chosen = ref(0)
const list = ref<HTMLElement>()
const { entries, found } = usePaletteEntries(() => query.value)
const shown = computed(() => paletteMatches(query.value.trim(), entries.value, found.value))
watch(query, () => (chosen.value = 0))

function move(by: number): void {
  const count = shown.value.length
  if (count === 0) return
  chosen.value = (chosen.value + by + count) % count
  void nextTick(() => list.value?.querySelector('[aria-selected="true"]')?.scrollIntoView({ block: 'nearest' }))
}

/** An entry runs once the focus is back where it was. */
async function run(entry: PaletteEntry | undefined): Promise<void> {
  if (!entry || entry.disabled) return
  emit('close')
  await nextTick()
  entry.run()
}
</script>

<template>
  <DialogRoot open @update:open="(open) => !open && emit('close')">
    <DialogPortal>
      <DialogOverlay class="shade" />
      <!-- DialogContent would attach each listener twice. -->
      <DialogContent class="palette-sheet">
        <DialogTitle class="visually-hidden">Command palette</DialogTitle>
        <DialogDescription class="visually-hidden"
          >Ask a question, or type to find a view, a lesson, an object, a kind or a command</DialogDescription
        >
        <input
          v-model="query"
          class="query"
          type="text"
          placeholder="Ask a question, or name a view, object or command…"
          aria-label="Search"
          role="combobox"
          aria-expanded="true"
          aria-controls="palette-list"
          :aria-activedescendant="shown.length ? `palette-${chosen}` : undefined"
          maxlength="300"
          spellcheck="false"
          @keydown.down.prevent="move(1)"
          @keydown.up.prevent="move(-1)"
          @keydown.enter.prevent="$event.isComposing || run(shown[chosen])"
        />
        <ul id="palette-list" ref="list" role="listbox" aria-label="Matches" @mousedown.prevent>
          <li
            v-for="(entry, index) in shown"
            :id="`palette-${index}`"
            :key="entry.id"
            role="option"
            :aria-selected="index === chosen"
            :aria-disabled="entry.disabled || undefined"
            @click="run(entry)"
            @pointermove="chosen = index"
          >
            <StateMark v-if="entry.mark" :mark="entry.mark" :size="11" />
            <component :is="entry.icon" v-else-if="entry.icon" :size="14" :stroke-width="1.75" class="third" />
            <i v-else />
            <span class="clip" :class="{ fact: entry.fact }">{{ entry.title }}</span>
            <span class="third clip hint">{{ entry.hint }}</span>
            <kbd v-if="entry.keys">{{ entry.keys }}</kbd>
          </li>
          <li v-if="shown.length === 0" class="none second">No matches.</li>
        </ul>
      </DialogContent>
    </DialogPortal>
  </DialogRoot>
</template>

<style>
.palette-sheet {
  position: fixed;
  z-index: 31;
  top: 12vh;
  left: 50%;
  width: min(620px, calc(100vw - 32px));
  border: 1px solid var(--hairline-strong);
  border-radius: 12px;
  background: var(--depth-2);
  box-shadow: var(--shadow-float);
  transform: translateX(-50%);
  overflow: hidden;
}
.palette-sheet .query {
  width: 100%;
  height: 46px;
  padding: 0 var(--space-4);
  border: 0;
  border-bottom: 1px solid var(--hairline);
  background: none;
  font-size: var(--size-lead);
  outline: none;
}
.palette-sheet .query::placeholder {
  color: var(--text-third);
}
.palette-sheet ul {
  max-height: 50vh;
  padding: 6px;
  overflow: auto;
}
.palette-sheet li {
  display: grid;
  grid-template-columns: 16px auto 1fr auto;
  align-items: center;
  gap: 8px;
  height: 32px;
  padding: 0 10px;
  border-radius: var(--radius);
}
.palette-sheet li[aria-selected='true'] {
  background: var(--depth-hover);
}
.palette-sheet .hint {
  font-size: var(--size-text);
}
.palette-sheet li[aria-disabled] {
  opacity: 0.5;
}
.palette-sheet .none {
  display: block;
  line-height: 32px;
}
</style>
