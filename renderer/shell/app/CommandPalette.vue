<script setup lang="ts">
import { DialogContent, DialogDescription, DialogOverlay, DialogPortal, DialogRoot, DialogTitle } from 'reka-ui'
import { computed, nextTick, ref, watch } from 'vue'
import CauseText from '../../shared/design/CauseText.vue'
import StateMark from '../../shared/design/StateMark.vue'
import type { PaletteEntry } from '../../shared/design/palette-entry.ts'
import { askFirst } from '../../shared/stores/confirmation.ts'
import { takePaste } from '../files/paste.ts'
import { usePaletteMatches } from './palette-entries.ts'

const emit = defineEmits<{ close: [] }>()
const query = ref('')
const list = ref<HTMLElement>()
const matches = usePaletteMatches(() => query.value)
const shown = computed(() => matches.value.entries)
/** Entries come and go with the cluster, so this is an id. */
const pointed = ref<string>()
/** Where nothing fits, Enter runs nothing until the user chooses. */
const chosen = computed(() => {
  const index = shown.value.findIndex(({ id }) => id === pointed.value)
  return index < 0 && pointed.value === undefined && matches.value.fits ? 0 : index
})
watch(query, () => (pointed.value = undefined))

const status = computed(() => {
  if (matches.value.fits) return ''
  if (matches.value.isLoading) return 'Searching the manual…'
  return shown.value.length > 0 ? 'Nothing here fits that. These come nearest.' : 'Nothing here fits that.'
})

function move(by: number): void {
  const count = shown.value.length
  if (count === 0) return
  pointed.value = shown.value.at(chosen.value < 0 ? Math.min(by, 0) : (chosen.value + by) % count)!.id
  void nextTick(() => list.value?.querySelector('[aria-selected="true"]')?.scrollIntoView({ block: 'nearest' }))
}

const needsConfirming = ({ warning, title, isConfirmedByName }: PaletteEntry): boolean =>
  warning !== undefined && !(isConfirmedByName && title.toLowerCase() === query.value.trim().toLowerCase())

/** An entry runs once the focus is back where it was. A held key runs nothing. */
async function run(entry: PaletteEntry | undefined, isRepeated = false): Promise<void> {
  if (!entry || entry.disabled || isRepeated) return
  const { title, warning = '', command } = entry
  const asks = needsConfirming(entry)
  emit('close')
  await nextTick()
  const commands = command === undefined ? [] : [command]
  if (!asks || (await askFirst({ title, text: warning, action: 'Continue', commands }))) entry.run()
}
</script>

<template>
  <DialogRoot open @update:open="(open) => !open && emit('close')">
    <DialogPortal>
      <DialogOverlay class="shade" />
      <!-- DialogContent would attach each listener twice. -->
      <DialogContent class="dialog palette-sheet">
        <DialogTitle class="visually-hidden">Command palette</DialogTitle>
        <DialogDescription class="visually-hidden"
          >Say what is wrong or what you want to do, or name a view, lesson, object or command</DialogDescription
        >
        <input
          v-model="query"
          class="query"
          type="text"
          placeholder="Say what is wrong or what you want, or type a name"
          aria-label="Search"
          role="combobox"
          :aria-expanded="shown.length > 0"
          aria-controls="palette-list"
          :aria-activedescendant="chosen >= 0 ? `palette-${chosen}` : undefined"
          maxlength="300"
          spellcheck="false"
          @keydown.down.prevent="move(1)"
          @keydown.up.prevent="move(-1)"
          @keydown.enter.prevent="run(shown[chosen], $event.repeat)"
          @paste="takePaste($event, false)"
        />
        <p v-if="!matches.fits" class="notice second" aria-hidden="true">{{ status }}</p>
        <ul
          v-show="shown.length > 0"
          id="palette-list"
          ref="list"
          role="listbox"
          aria-label="Matches"
          :aria-busy="matches.isLoading"
          @mousedown.prevent
        >
          <li
            v-for="(entry, index) in shown"
            :id="`palette-${index}`"
            :key="entry.id"
            role="option"
            :aria-selected="index === chosen"
            :aria-disabled="entry.disabled || undefined"
            @click="run(entry)"
            @pointermove="pointed = entry.id"
          >
            <StateMark v-if="entry.mark" :mark="entry.mark" :size="11" />
            <component :is="entry.icon" v-else-if="entry.icon" :size="14" :stroke-width="1.75" class="third" />
            <i v-else />
            <span class="clip" :class="{ fact: entry.fact }">{{ entry.title }}</span>
            <span class="third clip hint">{{ entry.hint }}</span>
            <kbd v-if="entry.keys">{{ entry.keys }}</kbd>
            <CauseText v-if="entry.detail" class="below" :text="entry.detail" />
            <code v-if="entry.command" class="below fact second">{{ entry.command }}</code>
          </li>
        </ul>
        <p class="visually-hidden" role="status">{{ status }}</p>
      </DialogContent>
    </DialogPortal>
  </DialogRoot>
</template>

<style>
.palette-sheet {
  --top: 12vh;
  width: min(620px, calc(100vw - 32px));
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
  grid-template-columns: 16px minmax(0, max-content) minmax(60px, 1fr) auto;
  align-items: center;
  gap: 2px 8px;
  min-height: 32px;
  padding: 6px 10px;
  border-radius: var(--radius);
}
.palette-sheet li[aria-selected='true'] {
  background: var(--depth-hover);
}
.palette-sheet li[aria-disabled] {
  opacity: 0.5;
}
.palette-sheet .below {
  grid-column: 2 / -1;
  font-size: var(--size-text);
  overflow-wrap: anywhere;
}
.palette-sheet .notice {
  padding: var(--space-3) var(--space-4);
}
</style>
